package io.parley.replica;

import io.parley.merkle.Hash;
import io.parley.replica.internal.Owner;
import io.parley.replica.internal.Owners;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes, for one batch, who has created each stream and group. It caches what it has
 * read from the store, because every entry of a large append may ask again.
 */
final class BatchOwners implements Owners {
  private final WriteBatch batch;
  private final Map<String, Optional<Owner>> lookups = new HashMap<>();
  private @Nullable Map<String, Owner> stored;

  BatchOwners(WriteBatch batch) {
    this.batch = batch;
  }

  @Override
  public Optional<Owner> of(String subject) {
    WriteSet cells = batch.writeSet();
    return cells.staged(OwnerCell.KIND, subject).stream()
        .findFirst()
        .map(OwnerCell::owner)
        .or(
            () ->
                lookups.computeIfAbsent(
                    subject,
                    name -> cells.store().only(OwnerCell.KIND, name).map(OwnerCell::owner)));
  }

  @Override
  public Map<String, Owner> all() {
    if (stored == null) {
      stored = batch.writeSet().store().owners();
    }
    Map<String, Owner> all = new HashMap<>(stored);
    batch
        .writeSet()
        .cells()
        .forEach(
            cell -> {
              if (cell instanceof OwnerCell staged) {
                all.put(staged.name(), staged.owner());
              }
            });
    return all;
  }

  @Override
  public void put(String subject, @Nullable Hash user, long generation) {
    batch.write(stamp -> new OwnerCell(stamp, subject, user, generation));
  }
}

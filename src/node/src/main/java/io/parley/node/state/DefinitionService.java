package io.parley.node.state;

import io.parley.concurrent.CachedCells;
import io.parley.node.error.LimitReachedException;
import io.parley.node.error.UnknownNameException;
import io.parley.node.writer.Write;
import io.parley.replica.CellKind;
import io.parley.replica.CellKinds;
import io.parley.replica.Changes;
import io.parley.replica.NamedCell;
import io.parley.replica.Stamp;
import io.parley.replica.Store;
import io.parley.replica.UserCell;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.kind.Definition;
import io.parley.replica.internal.kind.DefinitionKind;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores definitions, which are the named, replicated JSON documents that configure views, sinks,
 * sites and other features. It does not parse their JSON. Thread-safe.
 */
public final class DefinitionService {
  private static final DefinitionKind<CellKind<?>, NamedCell, Stamp> CELLS =
      CellKinds.definitions();

  /**
   * The result of a write.
   *
   * @param created whether the name was free
   */
  public record Stored(Definition definition, boolean created) {}

  private final CellService cells;
  private final CachedCells<?, List<Definition>> cached;
  private final DefinitionConflicts conflicts;

  /**
   * @param generation see {@link io.parley.replica.LogIndex#generation}
   */
  public DefinitionService(CellService cells, Store store, LongSupplier generation) {
    this.cells = cells;
    this.cached = new CachedCells<>(store, generation, CELLS.kind(), DefinitionService::live);
    this.conflicts = new DefinitionConflicts(store, generation);
  }

  private static List<Definition> live(List<? extends NamedCell> cells) {
    return cells.stream()
        .flatMap(cell -> Stream.ofNullable(CELLS.read(cell)))
        .sorted(Comparator.comparing(Definition::name))
        .toList();
  }

  /** Takes note of a commit, without blocking. */
  public void committed(Changes changes) {
    cached.committed(changes);
    conflicts.committed(changes);
  }

  public DefinitionConflicts conflicts() {
    return conflicts;
  }

  /** Of all kinds, by name. */
  public List<Definition> all() {
    return cached.get();
  }

  /** By name. */
  public List<Definition> all(String kind) {
    return all().stream().filter(one -> one.kind().equals(kind)).toList();
  }

  /**
   * Creates or replaces a definition, and settles its conflict if it has one. A definition that
   * already has this text is not written again.
   *
   * @param max how many definitions of this kind there may be
   */
  public Write<Stored> putting(String kind, String name, String json, int max) {
    return cells.writing(
        CELLS.kind(),
        CELLS.cellName(kind, name),
        batch -> {
          Optional<Definition> present = present(batch, kind, name);
          if (present.isPresent() && present.get().json().equals(json)) {
            if (DefinitionConflicts.in(batch, kind, name).isPresent()) {
              conflicts.settle(batch, kind, name);
            }
            return new Stored(present.get(), false);
          }
          if (present.isEmpty() && all(kind).size() >= max) {
            throw new LimitReachedException(
                "The cluster has %d %ss, which is the limit. Delete one first"
                    .formatted(max, kind));
          }
          NamedCell cell = write(batch, kind, name, json);
          return new Stored(new Definition(kind, name, json, cell.timestamp()), present.isEmpty());
        });
  }

  /** Stages a new text, or a deletion for null, with the record that detects concurrent changes. */
  private NamedCell write(WriteBatch batch, String kind, String name, @Nullable String json) {
    return conflicts.recording(
        batch, kind, name, () -> batch.write(stamp -> CELLS.cell(stamp, kind, name, json)));
  }

  /** Changes or removes a user of the cluster, and blocks until that is committed. */
  public void writeUser(String name, Function<Stamp, UserCell> cell) {
    cells.writeAndWait(
        UserCell.KIND,
        name,
        batch ->
            conflicts.recording(batch, DefinitionConflict.USER, name, () -> batch.write(cell)));
  }

  /** Deletes a definition as the consequence of another write. No storage limit applies. */
  public void deleteImplied(WriteBatch batch, String kind, String name) {
    var _ = conflicts.recording(batch, kind, name, () -> record(batch, kind, name, null));
  }

  /**
   * Writes a record that a feature keeps for itself, or deletes it. No storage limit applies to it.
   */
  public static Stamp record(WriteBatch batch, String kind, String name, @Nullable String json) {
    return batch.write(stamp -> CELLS.cell(stamp, kind, name, json)).stamp();
  }

  /** Includes staged writes. */
  public static Optional<Definition> present(WriteBatch batch, String kind, String name) {
    return live(batch.named(CELLS.kind(), CELLS.cellName(kind, name))).stream().findFirst();
  }

  /**
   * What a deletion would remove: the definition, or else one that has lost to a deletion, so that
   * deleting it again settles the conflict.
   */
  public static Optional<Definition> deletable(WriteBatch batch, String kind, String name) {
    return present(batch, kind, name)
        .or(
            () ->
                DefinitionConflicts.in(batch, kind, name)
                    .map(conflict -> conflict.lost().get(0))
                    .map(
                        lost ->
                            new Definition(
                                kind, name, Objects.requireNonNull(lost.json()), lost.time())));
  }

  /** Deletes a definition, and returns it. Fails with an {@link UnknownNameException}. */
  public Write<Definition> deleting(String kind, String name) {
    return cells.removing(
        batch -> {
          Definition present = deletable(batch, kind, name).orElseThrow(() -> unknown(kind, name));
          write(batch, kind, name, null);
          return present;
        });
  }

  public static UnknownNameException unknown(String kind, String name) {
    return new UnknownNameException("%s \"%s\": unknown at this node".formatted(kind, name));
  }

  /** The definitions of a kind in a store on which no node runs. */
  public static List<Definition> stored(Store store, String kind) {
    return live(store.all(CELLS.kind())).stream().filter(one -> one.kind().equals(kind)).toList();
  }
}

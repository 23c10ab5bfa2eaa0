package io.parley.node.backup;

import io.parley.export.internal.PendingErasures;
import io.parley.merkle.Hash;
import io.parley.node.state.DefinitionService;
import io.parley.persistence.admin.LocalRows;
import io.parley.replica.CellKind;
import io.parley.replica.CellKinds;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.NamedCell;
import io.parley.replica.Replica;
import io.parley.replica.UserCell;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.kind.Definition;
import io.parley.replica.internal.retention.ErasureTimes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Applies the erasures and revocations of the {@link LaterParts} to a restored replica, so that
 * going back in time revives no erased person, revoked token or removed user. For example, Ann's
 * entries are erased on Tuesday, and on Wednesday the node is restored to Monday. Monday's parts
 * bring her entries back, so Tuesday's erasure is repeated.
 *
 * <p>They are written anew under the node's new incarnation, because the restored log ends before
 * the original writes. An erasure keeps its time, so it takes no entry that is written afterwards.
 * Repeating all this changes nothing.
 */
final class Revocations {
  /** The kinds of the cells that it reads. */
  static final List<CellKind<?>> KINDS =
      List.of(
          ErasureCell.KIND,
          UserCell.KIND,
          CellKinds.definitions().kind(),
          CellKinds.records().kind());

  private static final String OF_TOKENS = "token-revocation";

  /**
   * What makes two records the same erasure. It has no stamp, because an erasure that an
   * interrupted restore has already written again has a new one.
   */
  private record ErasureKey(
      Hash target,
      @Nullable String stream,
      @Nullable EntryRef entry,
      @Nullable Object scope,
      long time) {
    static ErasureKey of(ErasureCell cell) {
      return new ErasureKey(
          cell.target(), cell.stream(), cell.entry(), cell.scope(), identifyingTime(cell));
    }
  }

  private final Restorer.Parts node;
  private final Replica replica;
  private final LaterParts later;
  private final boolean applies;
  private final LaterUsers users;
  private int erasures;
  private int revocations;

  /**
   * @param applies false if it should only count them
   */
  Revocations(Restorer.Parts node, Replica replica, LaterParts later, boolean applies) {
    this.node = node;
    this.replica = replica;
    this.later = later;
    this.applies = applies;
    this.users = new LaterUsers(node.rows(), later, applies);
  }

  /** Applies them all. {@code ownUsers} are the users of this node alone, as they were restored. */
  void run(Map<String, LocalRows.User> ownUsers) {
    Map<String, byte[]> records = new HashMap<>();
    later
        .cells(CellKinds.records().kind())
        .forEach(cell -> records.put(cell.name(), CellKinds.records().value(cell)));
    repeatErasures(records);
    stageAndApply(this::revokeTokens);
    stageAndApply(
        batch -> revocations += users.apply(batch, replica.store().all(UserCell.KIND), ownUsers));
    stageAndApply(this::revokeOfApplications);
  }

  /** Passes the records one by one, because a revocation may be the earlier of concurrent ones. */
  private void revokeOfApplications(WriteBatch batch) {
    for (NamedCell cell : later.cells(CellKinds.records().kind())) {
      revocations +=
          node.applications()
              .revokeAgain(batch, Map.of(cell.name(), CellKinds.records().value(cell)));
    }
  }

  /** As {@link LaterUsers#updateFile}. */
  void updateUsersFile(Optional<Path> file, byte[] local) throws IOException {
    if (file.isPresent()) {
      users.updateFile(file.get(), local);
    }
  }

  private void repeatErasures(Map<String, byte[]> records) {
    Map<ErasureKey, ErasureCell> missing = new LinkedHashMap<>();
    later.cells(ErasureCell.KIND).forEach(cell -> missing.put(ErasureKey.of(cell), cell));
    replica.store().all(ErasureCell.KIND).forEach(cell -> missing.remove(ErasureKey.of(cell)));
    // Group the records by what follows their first slash, which is the entry in a name such as
    // "event-erased/ENTRY".
    Map<String, Map<String, byte[]>> byEntry = new HashMap<>();
    records.forEach(
        (name, value) ->
            byEntry
                .computeIfAbsent(name.substring(name.indexOf('/') + 1), any -> new TreeMap<>())
                .put(name, value));
    for (ErasureCell cell : missing.values()) {
      EntryRef entry = cell.entry();
      // An entry that was written after the restored time is not back, and needs no erasure.
      if (entry == null || entry.isCoveredBy(replica.state().version())) {
        erasures++;
        // The records that are named after an entry say how far its erasure reaches.
        stageAndApply(
            batch ->
                stageErasure(batch, cell, byEntry.getOrDefault(String.valueOf(entry), Map.of())));
      }
    }
    PendingErasures.finish(replica);
  }

  private static long identifyingTime(ErasureCell cell) {
    return ErasureTimes.identifying(cell.narrowed(), cell.original(), cell.absence().time());
  }

  private static void stageErasure(
      WriteBatch batch, ErasureCell cell, Map<String, byte[]> records) {
    batch.write(
        stamp ->
            new ErasureCell(
                stamp,
                cell.reason(),
                cell.by(),
                cell.target(),
                cell.stream(),
                cell.except(),
                cell.entry(),
                identifyingTime(cell),
                cell.narrowed(),
                cell.scope()));
    var kind = CellKinds.records();
    records.forEach(
        (name, value) -> {
          List<? extends NamedCell> present = batch.named(kind.kind(), name);
          batch.write(stamp -> kind.cell(stamp, name, present, value));
        });
  }

  private void revokeTokens(WriteBatch batch) {
    for (NamedCell cell : later.cells(CellKinds.definitions().kind())) {
      Definition one = CellKinds.definitions().read(cell);
      if (one != null
          && one.kind().equals(OF_TOKENS)
          && DefinitionService.present(batch, OF_TOKENS, one.name()).isEmpty()) {
        revocations++;
        DefinitionService.record(batch, OF_TOKENS, one.name(), one.json());
      }
    }
  }

  /**
   * Runs work on a new batch, and commits that only if {@link #applies}. The work runs either way,
   * because it also counts what the report says was undone.
   */
  private void stageAndApply(Consumer<WriteBatch> work) {
    WriteBatch batch = replica.begin(node.time().getAsLong());
    work.accept(batch);
    if (applies && !batch.isEmpty()) {
      replica.store().write(batch.changes());
      replica.install(batch);
    }
  }

  /** Adds what it has done, and what is left to a person. */
  void report(RestoreReport report) {
    String counts =
        "%d erasure%s and %d revocation%s of tokens, users or sites"
            .formatted(
                erasures, erasures == 1 ? "" : "s", revocations, revocations == 1 ? "" : "s");
    if (erasures + revocations > 0) {
      report.fact(
          applies
              ? "Applied again from after that time: " + counts
              : "Undone as you asked: " + counts);
    }
    users.report(report);
    later
        .unread()
        .filter(cause -> applies)
        .ifPresent(
            cause ->
                report.fault(
                    "Erasures and revocations may be undone"
                        + (report.mentions(cause) ? " too" : ", because " + cause)));
  }
}

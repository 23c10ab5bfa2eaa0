package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import io.parley.merkle.SetHash;
import io.parley.replica.RepairStore.Rewrite;
import io.parley.replica.RepairStore.Row;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Repairs one origin's damaged or missing named cells with copies from peers. A copy is stored only
 * if something here proves it. There are three cases.
 *
 * <ul>
 *   <li>Usually enough is left of a damaged row to prove the copy, which is then stored at once.
 *   <li>Other copies are held until they and the intact rows together give the origin's hash.
 *   <li>A cell that the peers have replaced meanwhile has no copy. Its row is dropped once the
 *       replacement is here, and the origin's hash is computed anew.
 * </ul>
 *
 * <p>The <b>origin's hash</b> is {@link OriginState#cells}, which covers its named cells other than
 * tombstones. A row <b>proves</b> a copy if the row's checksum, or its timestamp and content, still
 * match the copy.
 *
 * <p>The caller asks {@link #position} which cells to fetch, passes them to {@link #offer}, and
 * then calls {@link #finish}, which succeeds only if it {@link #covers} all damage. Only the writer
 * may use it, between its transactions.
 */
public final class CellRepair {
  private static final long READ_BYTES = 1L << 20;

  /** The limit on the weight of {@link #unprovedCopies}. Further copies are ignored. */
  private static final long MAX_HELD_BYTES = 16L << 20;

  private final Replica replica;
  private final RepairStore store;
  private final Origin origin;

  /** The copies that no row proves, by version. They wait for {@link #finish}. */
  private final Map<Long, NamedCell> unprovedCopies = new TreeMap<>();

  /** The versions of damaged rows whose cells were replaced, and which are to be dropped. */
  private final Set<Long> replaced = new TreeSet<>();

  /** By peer, its latest hash of all named cells of this origin. */
  private final Map<String, Hash> peerHashes = new TreeMap<>();

  /** The versions that this node needs in order to have the replacements of {@link #replaced}. */
  private VersionVector awaited = VersionVector.EMPTY;

  /** How far the peers have purged this origin's tombstones, capped at the version here. */
  private Pruning peersPurged = Pruning.NONE;

  private long unprovedBytes;

  /** All rows up to this version have been compared with a peer's cells. */
  private long compared;

  /** The origin's version when the comparison began, at which it is complete. */
  private long lastToCompare;

  /** Begins a repair; {@code store} holds the replica's cells. */
  public CellRepair(Replica replica, RepairStore store, Origin origin) {
    this.replica = replica;
    this.store = store;
    this.origin = origin;
    this.lastToCompare = state().version();
  }

  private OriginState state() {
    return replica.state().of(origin);
  }

  /**
   * The version after which a peer's cells are needed next for this damage. For a damaged row, that
   * is the version just before it. If a row is missing or counts as replaced, all of the origin's
   * cells are compared, so the result is where that comparison continues.
   */
  public long position(Damage damage) {
    return damage.part() == Damage.Part.CELL && !replaced.contains(damage.number())
        ? Math.max(0, damage.number() - 1)
        : Math.max(0, Math.min(compared, lastToCompare - 1));
  }

  /**
   * Takes a peer's named cells, and returns what can be written at once.
   *
   * @param has versions that the peer had
   * @param hash the peer's hash of all named cells of this origin
   */
  public Optional<Rewrite> offer(String peer, Delta delta, VersionVector has, Hash hash) {
    // Ignore a peer that lacks a version up to which this node has purged tombstones. Suppose
    // that n1's row of a register is damaged, and that n1 deletes the register and purges the
    // tombstone. If n2 has not seen the deletion, its copy would bring the value back (I20).
    if (replica.state().latestWritten().stream()
        // The peer lists at most MAX_LATEST origins. If its list is full, an origin's
        // absence does not mean that the peer lacks it.
        .filter(of -> has.get(of.origin()) > 0 || has.size() < ReplicaState.MAX_LATEST)
        .anyMatch(
            of -> has.get(of.origin()) < Math.min(of.version(), of.pruning().purgedVersion()))) {
      return Optional.empty();
    }
    // Note how far the peer has purged, because finish() may have to adopt that. This node
    // cannot have purged versions that it does not have yet, so the note ends at its own
    // version.
    Stamp purged = delta.purged();
    if (purged != null && purged.version() <= state().version()) {
      peersPurged = peersPurged.purged(purged.version(), purged.timestamp());
    } else if (purged != null) {
      peersPurged = peersPurged.purged(state().version(), state().timestamp());
    }
    peerHashes.put(peer, hash);
    long to = Math.min(delta.to(), state().version());
    Map<Long, NamedCell> copies = new TreeMap<>();
    for (Cell cell : delta.cells()) {
      if (cell instanceof NamedCell named && cell.version() <= to) {
        copies.put(cell.version(), named);
      }
    }
    List<NamedCell> proved = new ArrayList<>();
    forRows(
        delta.from(),
        to,
        row -> {
          NamedCell copy = copies.remove(row.version());
          if (row.intact()) {
            return;
          }
          if (copy == null) {
            // The peer has no such cell, so one of its other writes has replaced it. The row can go
            // once this node has all that the peer had.
            if (replaced.add(row.version())) {
              awaited = awaited.merge(has);
            }
          } else if (row.held().test(copy)) {
            proved.add(copy);
            unprovedCopies.remove(row.version());
            replaced.remove(row.version());
          } else {
            hold(copy);
          }
        });
    // Cells that were fetched for one damaged row may begin beyond the compared range. They do
    // not extend it, because the versions in between were not compared.
    if (delta.from() <= compared) {
      compared = Math.max(compared, to);
    }
    // The remaining copies have no row here. Unless they were replaced or purged, the row is lost.
    copies.values().stream()
        .filter(copy -> new LateMerge(replica).isMissing(copy) && !hasUnseenDamage(copy, has))
        .forEach(this::hold);
    return proved.isEmpty()
        ? Optional.empty()
        : Optional.of(new LateMerge(replica).rewrite(state(), proved, List.of()));
  }

  /**
   * Whether the copy's name has a damaged row here that the peer has not received. That row may be
   * what has replaced the copy, such as its tombstone.
   */
  private boolean hasUnseenDamage(NamedCell copy, VersionVector has) {
    try {
      replica.store().named(copy.kind(), copy.name());
      return false;
    } catch (DamagedException e) {
      // A damaged key may give a version that does not exist, and a full list may lack an origin.
      return e.damage().stream()
          .filter(row -> has.get(row.origin()) > 0 || has.size() < ReplicaState.MAX_LATEST)
          .anyMatch(
              row ->
                  has.get(row.origin())
                      < Math.min(row.number(), replica.state().version(row.origin())));
    }
  }

  private void hold(NamedCell copy) {
    if (unprovedBytes < MAX_HELD_BYTES && unprovedCopies.put(copy.version(), copy) == null) {
      unprovedBytes += copy.weight();
    }
  }

  /** Marks a damaged row as replaced if this node can tell that without a peer. */
  public void checkObsolete(long version) {
    if (version > state().version()) {
      replaced.add(version);
    }
    forRows(
        version - 1,
        version,
        row -> {
          NamedCell cell = row.cell().orElse(null);
          // The row's own timestamp may be what is damaged, so it is not compared. A rival wins for
          // certain if it is a later version of this origin, or later than all of this origin's
          // writes.
          if (cell != null
              && cell.lastWriterWins()
              && new LateMerge(replica)
                  .rivals(cell).stream()
                      .filter(NamedCell::lastWriterWins)
                      .anyMatch(
                          rival ->
                              rival.origin().equals(origin)
                                  ? rival.version() > version
                                  : rival.timestamp() > state().timestamp())) {
            replaced.add(version);
          }
        });
  }

  /** Whether enough is known about this damage to {@link #finish}. */
  public boolean covers(Damage damage) {
    if (!replica.state().version().covers(awaited)) {
      return false;
    }
    if (damage.part() == Damage.Part.CELL_SET) {
      return compared >= lastToCompare;
    }
    // A row may seem replaced only because its key is damaged, so that it lies at a version
    // which the peer has no cell for. Dropping it would then lose a cell. So either its
    // successor must be here, or all versions must have been compared, which finds the cell at
    // its true version.
    return replaced.contains(damage.number())
        ? compared >= lastToCompare || hasSuccessor(damage.number())
        : unprovedCopies.containsKey(damage.number());
  }

  /**
   * Whether the damaged row can still be decoded, and an intact cell here replaces it. For a kind
   * with a cell for each origin, such as a counter, only a cell of the same origin counts.
   */
  private boolean hasSuccessor(long version) {
    return store.rows(origin, version - 1, version, 1).stream()
        .flatMap(row -> row.cell().stream())
        .filter(cell -> CellKinds.behavior(cell).mergesByName())
        .flatMap(
            cell ->
                new LateMerge(replica).rivals(cell).stream().filter(rival -> rival.replaces(cell)))
        .anyMatch(rival -> !rival.kind().ofEachOrigin() || rival.origin().equals(origin));
  }

  /** Whether every row is intact, but their hash is not the origin's. Reads all rows. */
  public boolean isIncomplete() {
    Sum sum = new Sum();
    return sum.damaged.isEmpty() && !sum.hash.toSetHash().equals(state().cells());
  }

  /**
   * Reads all rows and returns what completes the repair; empty if that cannot be proved.
   *
   * <p>The repaired set of cells consists of the intact rows and the unproved copies. It is
   * accepted if it gives the origin's recorded hash. But that hash may include a cell that was
   * replaced while its row was unreadable, and then no correct set matches it. So the set is also
   * accepted if enough peers report the same hash for this origin:
   *
   * <ul>
   *   <li>Without copies or missing rows, no peer is needed. The repair only drops replaced rows,
   *       and each remaining row has a valid checksum.
   *   <li>Without copies but with missing rows, one peer must confirm that the remaining rows are
   *       all there should be.
   *   <li>With copies and dropped rows, one peer is enough. The dropped rows explain the mismatch,
   *       and a cluster of two nodes has no second peer to ask.
   *   <li>With copies but no dropped row, two peers must agree. Nothing here explains the mismatch,
   *       so a single peer may have sent a false copy.
   * </ul>
   *
   * @param incomplete whether rows are known to be missing
   */
  public Optional<Rewrite> finish(boolean incomplete) {
    Sum sum = new Sum();
    if (!sum.damaged.keySet().stream().allMatch(version -> covers(Damage.cell(origin, version)))) {
      return Optional.empty();
    }
    List<Long> dropped = sum.damaged.keySet().stream().filter(replaced::contains).toList();
    List<NamedCell> copies =
        unprovedCopies.values().stream()
            .filter(copy -> !replaced.contains(copy.version()))
            .toList();
    copies.forEach(sum::add);
    SetHash hash = sum.hash.toSetHash();
    int peersNeeded = copies.isEmpty() ? (incomplete ? 1 : 0) : (dropped.isEmpty() ? 2 : 1);
    boolean proved =
        hash.equals(state().cells())
            || Collections.frequency(peerHashes.values(), hash.digest()) >= peersNeeded;
    // If this attempt fails, the next one compares from the beginning.
    unprovedCopies.clear();
    unprovedBytes = 0;
    compared = 0;
    lastToCompare = state().version();
    if (!proved) {
      return Optional.empty();
    }
    long freed = dropped.stream().mapToLong(version -> sum.damaged.getOrDefault(version, 0)).sum();
    // The recorded bytes also count the log's entries, so the sum of the rows is only a lower
    // bound.
    Usage usage = new Usage(sum.names, Math.max(sum.bytes, state().usage().bytes() - freed));
    OriginState repaired = state().with(hash, usage);
    long purged = peersPurged.purgedVersion();
    if (dropped.stream().anyMatch(version -> version <= purged)) {
      // The dropped row may be a tombstone that the peers have purged. While it was unreadable,
      // it could not remove a value that arrived here. So this node counts it as purged too, and
      // will compare its named cells with a peer's, which removes such a value (I20).
      repaired =
          repaired.with(
              repaired
                  .pruning()
                  .purged(purged, peersPurged.purgedTimestamp())
                  .unreconciledUpTo(purged));
    }
    return Optional.of(new LateMerge(replica).rewrite(repaired, copies, dropped));
  }

  /** What the intact rows add up to. */
  private final class Sum {
    final SetHash.Accumulator hash = SetHash.empty().accumulate();

    /** The weights of the other rows by version, as far as they can be told. */
    final Map<Long, Integer> damaged = new TreeMap<>();

    long names;
    long bytes;

    Sum() {
      forRows(
          0,
          Limits.MAX_VERSION,
          row -> {
            if (row.intact()) {
              unprovedCopies.remove(row.version());
              add(row.cell().orElseThrow());
            } else {
              damaged.put(row.version(), row.cell().map(Cell::weight).orElse(0));
            }
          });
    }

    void add(NamedCell cell) {
      names += cell.usage().names();
      bytes += cell.usage().bytes();
      if (cell.live()) {
        hash.add(cell.canonical());
      }
    }
  }

  private void forRows(long after, long last, Consumer<Row> action) {
    for (long at = Math.max(0, after); at < last; ) {
      List<Row> rows = store.rows(origin, at, last, READ_BYTES);
      rows.forEach(action);
      at = rows.isEmpty() ? last : rows.get(rows.size() - 1).version();
    }
  }
}

package io.parley.replica;

import io.parley.crdt.Bucket;
import io.parley.crdt.Origin;
import io.parley.crdt.OriginMap;
import io.parley.replica.internal.Owner;
import io.parley.replica.internal.scan.Scans;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Port: where a node's cells are kept. Reads see committed data only and may be called by several
 * threads at once; every method throws {@link StoreException} when the store is unavailable.
 */
public interface Store {

  /**
   * What the store holds at start-up: the origins, never the log.
   *
   * @param current the origin under which this store was last written; empty for a new store
   * @param checkpoints all cells of checkpoints
   */
  record Contents(
      Optional<Origin> current, OriginMap<OriginState> states, List<CheckpointCell> checkpoints) {
    /** Copies the list. */
    public Contents {
      checkpoints = List.copyOf(checkpoints);
    }

    /** Takes the origins' states in any order. */
    public Contents(
        Optional<Origin> current, List<OriginState> origins, List<CheckpointCell> checkpoints) {
      this(
          current,
          OriginMap.of(
              origins.stream().collect(Collectors.toMap(OriginState::origin, state -> state))),
          checkpoints);
    }

    /** The states, sorted by origin. */
    public List<OriginState> origins() {
      return List.copyOf(states.sorted(Bucket.ALL).values());
    }
  }

  /** Reads the origins, and the checkpoints, which are few. */
  Contents load();

  /** The cells of a kind under a name; none if it is unknown. */
  <C extends NamedCell> List<C> named(CellKind<C> kind, String name);

  /** Announces reads of these names, so that a store with a cache can fill it in few queries. */
  default void prefetch(Collection<CellKey> names) {}

  /** All cells of a kind that has few, tombstones included. A large store needs its own query. */
  default <C extends NamedCell> List<C> all(CellKind<C> kind) {
    List<C> all = new ArrayList<>();
    for (OriginState origin : load().origins()) {
      for (List<NamedCell> page : OriginPages.<NamedCell>of(this::named, origin)) {
        page.stream()
            .filter(cell -> cell.kind().tag() == kind.tag())
            .map(kind.type()::cast)
            .forEach(all::add);
      }
    }
    return all;
  }

  /** The only cell with this name, for a kind that keeps one cell per name. */
  default <C extends NamedCell> Optional<C> only(CellKind<C> kind, String name) {
    List<C> cells = named(kind, name);
    return cells.isEmpty() ? Optional.empty() : Optional.of(cells.get(0));
  }

  /**
   * The writer's state, with versions that cover every named cell read so far. They differ only if
   * other threads can read a commit before the writer has published it.
   */
  default ReplicaState visible(ReplicaState published) {
    return published;
  }

  /** As {@link #named(CellKind, String)}, but only for one origin. */
  <C extends NamedCell> List<C> named(CellKind<C> kind, String name, Origin origin);

  /**
   * An origin's cells of all kinds in version order, from the lowest.
   *
   * @param after exclusive
   * @param upTo inclusive; while the writer runs, at most a committed version
   * @param max the maximum number of cells
   * @param bytes stops after the first cell with which their weights reach this sum; so one cell at
   *     least, if any
   */
  List<Cell> cells(Origin origin, long after, long upTo, int max, long bytes);

  /**
   * A lower bound on the timestamps of an origin's cells after a version; {@code Long.MAX_VALUE} if
   * there are none. It must cost no query. Readers use it to skip origins whose turn has not come.
   */
  default long earliest(Origin origin, long after) {
    return 0;
  }

  /** The sequence at which an origin's stored log begins. Earlier entries do not count as lost. */
  default long firstSequence(Origin origin) {
    return 0;
  }

  /** The last {@link LogStart} that was committed for an origin. */
  default Optional<LogStart> start(Origin origin) {
    return Optional.empty();
  }

  /**
   * The first {@code max} of {@link #entries}, without reading their bodies.
   *
   * @param stream null: of all streams
   */
  default List<EntrySummary> summaries(
      Origin origin, @Nullable String stream, long after, long upTo, int max) {
    return Scans.<Entry>of(this::entries, origin, after, upTo)
        .filter(entry -> stream == null || stream.equals(entry.stream()))
        .limit(max)
        .map(EntrySummary::of)
        .toList();
  }

  /** Up to {@code max} entries that have a body and that an erasure covers. */
  default List<EntrySummary> erasable(ErasureCell erasure, int max) {
    return Scans.<Entry>all(this::entries, this)
        .filter(entry -> entry.hasBody() && erasure.covers(entry))
        .limit(max)
        .map(EntrySummary::of)
        .toList();
  }

  /** An origin's first {@code max} tombstones in ({@code after}, {@code upTo}], by version. */
  default List<NamedCell> tombstones(Origin origin, long after, long upTo, int max) {
    return Scans.<NamedCell>of(this::named, origin, after, upTo)
        .filter(cell -> !cell.live())
        .limit(max)
        .toList();
  }

  /**
   * Up to {@code max} registers that have expired at this time; fewer if their values are large.
   */
  default List<RegisterCell> expired(long time, int max) {
    return all(RegisterCell.KIND).stream().filter(cell -> cell.isExpired(time)).limit(max).toList();
  }

  /** As {@link #expired}, for the values of all kinds that can expire. */
  default List<NamedCell> expiredCells(long time, int max) {
    return Scans.<NamedCell>all(this::named, this)
        .filter(cell -> CellKinds.traits(cell.kind()).isExpired(cell, time))
        .limit(max)
        .toList();
  }

  /** As {@link #cells}, but only entries. */
  List<Entry> entries(Origin origin, long after, long upTo, int max, long bytes);

  /** As {@link #cells}, all but the entries. */
  List<NamedCell> named(Origin origin, long after, long upTo, int max, long bytes);

  /**
   * Writes all in one durable transaction; when it returns, a kill of the process loses none of it.
   * A store that is pruned must apply the {@link BodyChange} and {@link LogStart} attachments.
   */
  void write(Changes changes);

  /** Replaces timestamps of one origin's last cells, in one durable transaction. */
  void restamp(Restamping restamping);

  /**
   * Restamps and starts a new incarnation, in one durable transaction. A node that signs needs it.
   */
  default void reissue(Reissue reissue) {
    throw new UnsupportedOperationException("This store cannot move entries");
  }

  /** Removes an origin's last cells, in one durable transaction. Resolving a fork needs it. */
  default void truncate(Truncation truncation) {
    throw new UnsupportedOperationException("This store cannot remove entries");
  }

  /**
   * Commits this many bytes of extra dummy data, then removes them. An update in place would not
   * reveal a full disk.
   */
  void probe(int bytes);

  /** Who has created streams and groups, by subject. Programs cannot use the result's type. */
  default Map<String, Owner> owners() {
    Map<String, Owner> owners = new HashMap<>();
    all(OwnerCell.KIND).forEach(cell -> owners.put(cell.name(), cell.owner()));
    return owners;
  }
}

package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.replica.Absence;
import io.parley.replica.BodyChange;
import io.parley.replica.Cell;
import io.parley.replica.CellKinds;
import io.parley.replica.Changes;
import io.parley.replica.ElementCell;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.ExpiryCell;
import io.parley.replica.GroupCell;
import io.parley.replica.MaxCell;
import io.parley.replica.NamedCell;
import io.parley.replica.OriginState;
import io.parley.replica.PartitionCell;
import io.parley.replica.Pruning;
import io.parley.replica.RegisterCell;
import io.parley.replica.ReplicaState;
import io.parley.replica.RetentionCell;
import io.parley.replica.RetentionLimits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that nodes drop only what they may, and in the end all that they must (I19 to I21). */
final class RetentionChecker extends Checker {

  private static final List<String> STREAMS =
      Stream.concat(
              Stream.of(RetentionWorkload.SOFT, RetentionWorkload.HARD),
              PatternWorkload.STREAMS.stream())
          .toList();

  final ExpectedValues values;
  final ExpectedExpiries expiries;

  private final SimulatedWorld world;

  /** All erasures and expiries that were ever committed, including those lost with a disk. */
  private final List<NamedCell> records = new ArrayList<>();

  /** Stability covers neither of these. */
  private boolean diskLost;

  private boolean peerRemoved;

  RetentionChecker(SimulatedWorld world) {
    super(world.history());
    this.world = world;
    this.values = new ExpectedValues(world);
    this.expiries = new ExpectedExpiries(world);
  }

  void diskLost() {
    diskLost = true;
  }

  void peerRemoved() {
    peerRemoved = true;
  }

  static <C extends Cell> List<C> stored(SimulatedNode node, Class<C> type) {
    return node.vector().asMap().keySet().stream()
        .flatMap(
            origin ->
                node
                    .store()
                    .cells(origin, 0, Long.MAX_VALUE, Integer.MAX_VALUE, Long.MAX_VALUE)
                    .stream())
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }

  private Cell written(Cell cell) {
    return world.history().write(cell.origin(), cell.version()).cell();
  }

  private static boolean covers(NamedCell record, Entry entry) {
    if (record instanceof ExpiryCell expiry) {
      return expiry.name().equals(entry.stream())
          && expiry.upTo().origin().equals(entry.origin())
          && expiry.upTo().version() >= entry.version();
    }
    return record instanceof ErasureCell erasure
        && (erasure.entry() != null
            ? erasure.target().equals(entry.digest())
            : erasure.reason().equals(entry.attributes().key())
                && entry.timestamp() < erasure.timestamp()
                && !(entry.stream().equals(PatternWorkload.KEPT)
                    && erasure.except().contains(PatternWorkload.LOCKED))
                && (erasure.stream() == null || erasure.stream().equals(entry.stream())));
  }

  private boolean isCovered(Entry entry, List<NamedCell> by) {
    Entry whole = (Entry) written(entry);
    return by.stream().anyMatch(record -> covers(record, whole));
  }

  @Override
  boolean hasExpired(Origin origin, long version) {
    Entry last = (Entry) world.history().lastEntry(origin, version).cell();
    return records.stream().anyMatch(one -> one instanceof ExpiryCell && covers(one, last));
  }

  @Override
  void isAsWritten(SimulatedNode node, Cell cell) {
    super.isAsWritten(
        node,
        cell instanceof Entry entry
                && !entry.hasBody()
                && written(cell) instanceof Entry whole
                && whole.leaf().equals(entry.leaf())
            ? whole
            : cell);
  }

  /** A cut divides commits. */
  @Override
  void commitsAreWhole(SimulatedNode node, Changes changes) {
    if (records.isEmpty()) {
      super.commitsAreWhole(node, changes);
    }
  }

  /** Values are compared at the end, because a node may hold deleted ones while it catches up. */
  @Override
  void followsFromVector(SimulatedNode node) {}

  @Override
  void committed(SimulatedNode node, ReplicaState before, Changes changes) {
    for (NamedCell cell : changes.put()) {
      if (cell.origin().equals(changes.current())
          && (cell instanceof ErasureCell || cell instanceof ExpiryCell)) {
        if (cell instanceof ExpiryCell expiry) {
          mayExpire(node, expiry);
        }
        records.add(cell);
      }
    }
    super.committed(node, before, changes);
    for (BodyChange change : changes.attached(BodyChange.class)) {
      Entry entry = change.entry();
      world.count(entry.hasBody() ? "body fetched" : "body " + entry.absence().cause());
      isAsWritten(node, entry);
      mayLackBody(node, entry);
    }
    for (OriginState after : changes.origins()) {
      pruned(
          node,
          before == null ? OriginState.empty(after.origin()) : before.of(after.origin()),
          after);
    }
  }

  private void mayLackBody(SimulatedNode node, Entry entry) {
    Violation.unless(
        entry.hasBody()
            || isCovered(entry, records)
            || ((diskLost || peerRemoved) && entry.absence().cause() == Absence.Cause.LOST),
        "I19 %s gives up the body of %s without a record: %s",
        node.id(),
        entry,
        entry.absence());
  }

  private void mayExpire(SimulatedNode node, ExpiryCell expiry) {
    EntryRef upTo = expiry.upTo();
    Violation.unless(
        !expiry.name().startsWith(RetentionWorkload.KEPT),
        "I19 %s has no limit, but %s",
        expiry.name(),
        expiry);
    if (node.store().named(RetentionCell.KIND, expiry.name()).isEmpty() && expiry.cutAt() == null) {
      world.count("expired by a pattern");
    }
    if (expiry.cutAt() != null) {
      world.count("expired for a jump");
      Violation.unless(hasExpired(upTo.origin(), upTo.version()), "I19 %s follows no cut", expiry);
    } else if (!expiry.name().startsWith(RetentionWorkload.HARD)) {
      isEverywhere("I21 " + node.id() + " expires", upTo);
      Violation.unless(
          node.store().all(GroupCell.KIND).isEmpty()
              || node.store().all(PartitionCell.KIND).stream()
                  .anyMatch(one -> upTo.isCoveredBy(one.checkpoints().get(0).cursor())),
          "I21 %s expires %s, which the group needs",
          node.id(),
          upTo);
    }
  }

  private void isEverywhere(String what, EntryRef write) {
    for (SimulatedNode other : world.nodes()) {
      Violation.unless(
          diskLost || peerRemoved || write.isCoveredBy(other.vector()),
          "%s %s, which %s lacks",
          what,
          write,
          other.id());
    }
  }

  private void pruned(SimulatedNode node, OriginState before, OriginState after) {
    Origin origin = after.origin();
    Pruning was = before.pruning();
    Pruning is = after.pruning();
    if (is.firstSequence() > was.firstSequence()) {
      world.count(is.firstSequence() > before.log().size() ? "jump" : "cut");
      for (long version = was.cutVersion() + 1; version <= is.cutVersion(); version++) {
        Violation.unless(
            !(world.history().write(origin, version).cell() instanceof Entry)
                || hasExpired(origin, version),
            "I19 %s cuts version %d of %s, which has not expired",
            node.id(),
            version,
            origin);
      }
    }
    if (is.purgedVersion() > was.purgedVersion()) {
      world.count("purged");
      isEverywhere("I20 " + node.id() + " purges", new EntryRef(origin, is.purgedVersion()));
    }
    if (is.removals() > was.removals()) {
      world.count("reconciled away");
    }
  }

  /** Work that the node has yet to do. */
  Optional<String> unfinished(SimulatedNode node) {
    ReplicaState state = node.state();
    if (!state.isReconciled() || state.unverified().size() > 0) {
      return Optional.of(
          "unreconciled " + state.unreconciled() + ", unverified " + state.unverified());
    }
    List<NamedCell> cells = stored(node, NamedCell.class);
    List<Entry> entries = stored(node, Entry.class);
    for (NamedCell cell : cells) {
      boolean due =
          cell instanceof RegisterCell register
              ? register.deleted() || register.expires() > 0
              : cell instanceof MaxCell max && max.reset();
      if (due || (cell instanceof ElementCell one && (!one.live() || one.expires() > 0))) {
        return Optional.of(cell.toString());
      }
    }
    for (RetentionCell policy :
        CellKinds.policies(cells).cells(entries.stream().map(Entry::stream))) {
      if (!(policy.retention().equals(RetentionLimits.NONE)
              && policy.hardLimit().equals(RetentionLimits.NONE))
          && bodies(entries, policy.name()) > RetentionWorkload.LIMIT) {
        return Optional.of(policy.toString());
      }
    }
    return entries.stream()
        .filter(entry -> entry.hasBody() && isCovered(entry, cells))
        .findFirst()
        .map(entry -> "I19 " + entry + " keeps its body")
        .or(() -> expiries.unfinished(node, cells));
  }

  private static long bodies(List<Entry> entries, String stream) {
    return entries.stream().filter(one -> one.hasBody() && one.stream().equals(stream)).count();
  }

  void finish(SimulatedNode node) {
    stored(node, Entry.class).forEach(entry -> mayLackBody(node, entry));
    long bytes = stored(node, Cell.class).stream().mapToLong(cell -> cell.usage().bytes()).sum();
    Violation.unless(
        // A repair cannot tell what a dropped row weighed.
        world.has("cells damaged")
            || world.has("entries damaged")
            || bytes == node.state().usage().bytes(),
        "%s counts %s, and stores %d bytes",
        node.id(),
        node.state().usage(),
        bytes);
    for (String stream : diskLost ? List.<String>of() : STREAMS) {
      world.history().writes(Entry.class, node.vector()).stream()
          .map(write -> (Entry) write.cell())
          .filter(entry -> entry.stream().equals(stream))
          .sorted(
              Comparator.comparingLong(Entry::timestamp).thenComparing(Entry::origin).reversed())
          .limit(RetentionWorkload.LIMIT)
          .forEach(
              entry ->
                  Violation.unless(
                      !hasExpired(entry.origin(), entry.version()),
                      "I21 %s has expired within the limit",
                      entry));
    }
    values.check(node, diskLost || peerRemoved);
  }
}

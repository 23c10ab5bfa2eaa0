package io.parley.gossip;

import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import io.parley.replica.Changes;
import io.parley.replica.Deduplicator;
import io.parley.replica.Deduplicator.Status;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.Feed;
import io.parley.replica.Identity;
import io.parley.replica.LogIndex;
import io.parley.replica.NamedCell;
import io.parley.replica.NewEntry;
import io.parley.replica.Stamp;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.identity.IdentityPolicy;
import io.parley.retention.CutCursors;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * Knows every entry with an identity of a {@link OnceWorld}, and judges appends and feeds by it.
 */
@NullMarked
final class OnceChecker {
  /**
   * An entry as it was written.
   *
   * @param seen what its writer had
   * @param retention its writer's, in microseconds
   */
  private record Written(Entry entry, VersionVector seen, long retention) {
    boolean isNumber() {
      return entry.attributes().identity().id() == null;
    }

    /** Its writer took it for a new entry, although it knew the other. */
    boolean follows(Written other) {
      return other.entry.timestamp() < entry.timestamp() - retention
          && EntryRef.of(other.entry).isCoveredBy(seen);
    }

    boolean isSoonAfter(Written other) {
      long later = entry.timestamp() - other.entry.timestamp();
      return later >= 0 && later <= retention;
    }
  }

  final Map<String, Long> counted = new TreeMap<>();
  private final RemovalLedger records = new RemovalLedger();
  private final Map<Stamp, Written> written = new LinkedHashMap<>();
  private final Map<Hash, List<Written>> byIdentity = new HashMap<>();

  /** An erasure in the same commit can drop a body. */
  private final Map<Stamp, Entry> originals = new HashMap<>();

  void count(String what) {
    counted.merge(what, 1L, Long::sum);
  }

  Reader reader() {
    return new Reader();
  }

  private static IdentityPolicy policy(ArchiveMachine machine) {
    return machine.disk.store.index().identities().policy();
  }

  void committing(ArchiveMachine machine, Changes changes) {
    for (Entry entry : changes.entries()) {
      if (entry.header().identity() != null && !written.containsKey(entry.stamp())) {
        Written one =
            new Written(
                originals.getOrDefault(entry.stamp(), entry),
                machine.state().version(),
                TimeUnit.MICROSECONDS.convert(machine.idRetention));
        written.put(entry.stamp(), one);
        byIdentity.computeIfAbsent(entry.header().identity(), same -> new ArrayList<>()).add(one);
      }
    }
    for (NamedCell cell : changes.put()) {

      if (!cell.live()) {
        count("list deleted");
      }
      records.add(cell);
    }
  }

  /** A node that has an entry recognises its repeats for its whole retention, and no longer. */
  void append(ArchiveMachine machine, WriteBatch batch, Deduplicator deduplicator, NewEntry next) {
    IdentityPolicy policy = policy(machine);
    List<Entry> had =
        byIdentity.getOrDefault(next.identity(), List.of()).stream()
            .map(Written::entry)
            .filter(one -> EntryRef.of(one).isCoveredBy(machine.state().version()))
            .toList();
    List<Entry> recent =
        had.stream().filter(one -> batch.now() - one.timestamp() <= policy.retention()).toList();
    Deduplicator.Result got = deduplicator.append(batch, next);
    if (got.status() == Status.NEW) {
      originals.put(got.entry().stamp(), got.entry());
    }
    boolean staged = !EntryRef.of(got.entry()).isCoveredBy(machine.state().version());
    if (got.status() != Status.NEW && staged) {
      return;
    }
    boolean id = next.attributes().identity().id() != null;
    if (!recent.isEmpty() && policy.isSettled(machine.state().cuts())) {
      boolean equal =
          recent.stream().anyMatch(one -> one.payload().length == next.payload().length);
      Violation.unless(
          equal
              ? got.status() == Status.DUPLICATE
              : got.status() != Status.NEW
                  && (got.status() == Status.CONFLICT
                      || got.entry().header().size() == next.payload().length),
          "I15 a repeat of %s at %s gives %s",
          recent,
          machine.id,
          got);
      if (EntryRef.of(got.entry()).isCoveredBy(machine.state().cuts())) {
        count(got.status() + " of a cut entry");
      }
    } else if (recent.isEmpty() && !had.isEmpty() && id && policy.silent().isEmpty()) {
      Violation.unless(
          got.status() == Status.NEW || batch.now() - got.entry().timestamp() <= policy.retention(),
          "I15 %s still refuses the id of %s",
          machine.id,
          had);
      count("id used again");
    }
  }

  /** All nodes, also the one that joined last, deliver the same and know the source's numbers. */
  void finish(List<ArchiveMachine> machines, List<Reader> consumers) {
    SortedSet<Long> numbers = new TreeSet<>();
    written.values().stream()
        .filter(Written::isNumber)
        .forEach(one -> numbers.add(one.entry().attributes().identity().sequence()));
    Set<Set<Stamp>> feeds = new HashSet<>();
    for (ArchiveMachine machine : machines) {
      consumers.forEach(consumer -> consumer.drain(machine));
      Reader fresh = reader();
      fresh.drain(machine);
      feeds.add(fresh.delivered);
      SortedSet<Long> known = new TreeSet<>();
      LogIndex index = machine.disk.store.index();
      for (LogIndex.SequenceRange range : index.sequences(OnceWorld.SOURCE, 1000)) {
        for (long number = range.first(); number <= range.last(); number++) {
          known.add(number);
        }
      }
      Violation.unless(
          known.equals(numbers), "I15 %s knows %s, want %s", machine.id, known, numbers);
      machine.turn(batch -> numbers.forEach(number -> requireKnown(machine, batch, number)));
    }
    Violation.unless(feeds.size() == 1, "I15 the nodes deliver %d different feeds", feeds.size());
  }

  private static void requireKnown(ArchiveMachine machine, WriteBatch batch, long number) {
    EntryAttributes again = new EntryAttributes(null, Identity.of(OnceWorld.SOURCE, number), null);
    Violation.unless(
        machine
            .deduplicator
            .find(batch, new NewEntry(OnceWorld.STREAM, "text/plain", new byte[2], again))
            .isPresent(),
        "I15 %s takes the number %d again",
        machine.id,
        number);
  }

  /** A consumer that changes nodes. */
  final class Reader {
    /** The entries with an identity that it got with their bodies. */
    private final Set<Stamp> delivered = new HashSet<>();

    private VersionVector cursor = VersionVector.EMPTY;

    /** Reads a page, and returns whether there is more. */
    boolean read(ArchiveMachine machine, int max) {
      LogIndex index = machine.reader.index();
      Feed feed =
          Feed.read(
              machine.disk.store,
              index,
              machine.state(),
              cursor,
              EntryFilter.ALL,
              machine.server.gossip.lostWrites(),
              max,
              1 << 20);
      Optional<VersionVector> first =
          CutCursors.firstPosition(
              machine.disk.store, index, machine.state(), cursor, EntryFilter.ALL);
      if (first.isEmpty()) {
        feed.entries().stream()
            .filter(entry -> entry.hasBody() && entry.header().identity() != null)
            .forEach(entry -> take(written.get(entry.stamp()), machine));
      }
      VersionVector next = first.orElse(feed.next());
      for (Written one : written.values()) {
        EntryRef ref = EntryRef.of(one.entry());
        if (ref.isCoveredBy(next)
            && !ref.isCoveredBy(cursor)
            && !delivered.contains(one.entry().stamp())
            && !records.removes(one.entry())) {
          requireCopy(one, next, machine);
        }
      }
      cursor = next;
      return first.isPresent() || feed.more();
    }

    private List<Written> alike(Written one) {
      return byIdentity.get(one.entry().header().identity()).stream()
          .filter(other -> !other.equals(one))
          .filter(other -> other.entry().payload().length == one.entry().payload().length)
          .toList();
    }

    private void take(Written one, ArchiveMachine machine) {
      for (Written other : alike(one)) {
        Violation.unless(
            !delivered.contains(other.entry().stamp())
                || !(one.isSoonAfter(other) || other.isSoonAfter(one)),
            "I15 delivered twice: %s, and %s at %s",
            other.entry(),
            one.entry(),
            machine.id);
      }
      delivered.add(one.entry().stamp());
    }

    private void requireCopy(Written one, VersionVector next, ArchiveMachine machine) {
      List<Written> copies =
          alike(one).stream()
              .filter(other -> EntryRef.of(other.entry()).isCoveredBy(next))
              .filter(other -> one.isNumber() || !(one.follows(other) || other.follows(one)))
              .toList();
      Violation.unless(!copies.isEmpty(), "I15 %s skips the new %s", machine.id, one.entry());
      count(
          one.isNumber()
                  || copies.stream().anyMatch(it -> one.isSoonAfter(it) || it.isSoonAfter(one))
              ? "copy skipped"
              : "copy from a long split");
    }

    void drain(ArchiveMachine machine) {
      for (int pages = 0; read(machine, 1000); pages++) {
        Violation.unless(pages < 100, "I15 %s stays behind", machine.id);
      }
    }
  }
}

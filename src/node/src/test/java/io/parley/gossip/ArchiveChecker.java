package io.parley.gossip;

import io.parley.archive.ArchiveStatus;
import io.parley.archive.MemoryObjects;
import io.parley.archive.ObjectStore;
import io.parley.archive.format.BodyObject;
import io.parley.archive.format.Layout;
import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import io.parley.replica.Absence;
import io.parley.replica.ArchiveCell;
import io.parley.replica.BodyChange;
import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.replica.ExpiryCell;
import io.parley.replica.LogStart;
import io.parley.replica.NamedCell;
import io.parley.replica.OriginState;
import io.parley.replica.Replicas;
import io.parley.replica.RetentionLimits;
import io.parley.replica.Stamp;
import io.parley.tlog.Bundle;
import io.parley.tlog.SignedNote;
import io.parley.tlog.Tile;
import io.parley.tlog.TreeHead;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Sees every commit and every change of the archive, and keeps each entry as it was written (I22).
 */
final class ArchiveChecker {
  final Map<String, Long> counted = new TreeMap<>();

  /** Includes the records that were lost with a disk. */
  final RemovalLedger records = new RemovalLedger();

  private final MemoryObjects objects;
  private final ArchiveWorkload workload;
  private final Map<Origin, List<Entry>> logs = new TreeMap<>();
  private final Map<Origin, Long> signed = new HashMap<>();

  /** By object, the entries for which some node relies on it. */
  private final Map<String, Set<Entry>> dropped = new HashMap<>();

  private final Set<Stamp> erased = new HashSet<>();

  ArchiveChecker(MemoryObjects objects, ArchiveWorkload workload) {
    this.objects = objects;
    this.workload = workload;
  }

  void count(String what) {
    counted.merge(what, 1L, Long::sum);
  }

  List<Entry> log(Origin origin) {
    return logs.getOrDefault(origin, List.of());
  }

  List<Entry> written() {
    return logs.values().stream().flatMap(List::stream).toList();
  }

  Entry original(Entry entry) {
    return log(entry.origin()).get((int) entry.sequence());
  }

  void committing(ArchiveMachine machine, Changes changes) {
    for (Entry entry : changes.entries()) {
      if (entry.sequence() == log(entry.origin()).size()) {
        logs.computeIfAbsent(entry.origin(), origin -> new ArrayList<>()).add(entry);
      }
    }
    for (NamedCell cell : changes.put()) {

      if (cell instanceof ExpiryCell expiry && cell.origin().equals(changes.current())) {
        requireDue(expiry);
      }
      count(cell.getClass().getSimpleName());
      records.add(cell);
    }
    List<Entry> leaving = new ArrayList<>();
    for (BodyChange change : changes.attached(BodyChange.class)) {
      Entry entry = change.entry();
      if (!entry.hasBody()) {
        count("body " + entry.absence().cause());
        Violation.unless(
            entry.absence().cause() != Absence.Cause.LOST || records.removes(original(entry)),
            "I22 %s gives up the archived %s",
            machine.id,
            entry);
        leaving.add(original(entry));
      }
    }
    for (LogStart cut : changes.attached(LogStart.class)) {
      OriginState before = machine.state().of(cut.origin());
      if (cut.archived() != null) {
        count(cut.size() > before.log().size() ? "jump" : "cut");
      }
      leaving.addAll(
          log(cut.origin()).subList((int) before.pruning().firstSequence(), (int) cut.size()));
    }
    leaving.stream()
        .filter(one -> !records.removes(one))
        .collect(Collectors.groupingBy(Layout::body))
        .forEach(
            (key, entries) -> {
              dropped.computeIfAbsent(key, same -> new HashSet<>()).addAll(entries);
              checkBodies(key);
            });
  }

  /** No node can count more than was ever written. */
  private void requireDue(ExpiryCell expiry) {
    Entry last =
        log(expiry.upTo().origin()).stream()
            .filter(one -> one.version() == expiry.upTo().version())
            .findFirst()
            .orElseThrow();
    LongSummaryStatistics rest =
        written().stream()
            .filter(
                one -> one.stream().equals(expiry.name()) && one.timestamp() >= last.timestamp())
            .mapToLong(one -> one.header().size())
            .summaryStatistics();
    RetentionLimits limits = workload.kept(expiry.name());
    Violation.unless(
        records.expires(last)
            || limits.isExceeded(
                expiry.timestamp() - last.timestamp(), rest.getCount(), rest.getSum()),
        "I22 %s expires what %s keeps: %s",
        expiry,
        limits,
        rest);
  }

  /** Call it after an object was written or deleted. */
  void changed(String key) {
    Origin origin = Origin.parse(key.substring(0, key.indexOf('/')));
    if (key.contains("/bodies/")) {
      checkBodies(key);
      for (BodyObject.Item item : bodies(key).values()) {
        Entry entry = log(origin).get((int) item.sequence());
        if (item.body() == null && item.absence().cause() == Absence.Cause.ERASED) {
          count("erased in the archive");
          erased.add(entry.stamp());
        }
        // A node that is behind may upload an expired object again, until its next sweep.
        Violation.unless(
            item.body() == null || !erased.contains(entry.stamp()) || records.expires(entry),
            "I19 the erased %s is back in the archive",
            entry);
      }
    } else if (key.equals(Layout.checkpoint(origin)) || bytes(key) == null) {
      checkTree(origin);
    }
  }

  private void checkBodies(String key) {
    Map<Long, BodyObject.Item> items = bodies(key);
    for (Entry entry : dropped.getOrDefault(key, Set.of())) {
      boolean present =
          Optional.ofNullable(items.get(entry.sequence()))
              .flatMap(item -> item.complete(entry))
              .filter(Entry::hasBody)
              .isPresent();
      Violation.unless(
          (present && entry.sequence() < signed.getOrDefault(entry.origin(), 0L))
              || records.removes(entry),
          "I22 a node has dropped %s, and the archive lacks it",
          entry);
    }
  }

  private void checkTree(Origin origin) {
    TreeHead head =
        TreeHead.parse(
            SignedNote.parse(new String(bytes(Layout.checkpoint(origin)), StandardCharsets.UTF_8))
                .text());
    Violation.unless(
        head.size() >= signed.getOrDefault(origin, 0L), "the checkpoint goes back to %s", head);
    signed.put(origin, head.size());
    List<Entry> log = log(origin).subList(0, (int) head.size());
    List<Hash> leaves = log.stream().map(Entry::leaf).toList();
    Violation.unless(MerkleTree.root(leaves).equals(head.root()), "%s is of another log", head);
    long expired = log.stream().takeWhile(records::expires).count();
    List<Hash> roots = new ArrayList<>();
    for (int from = 0; from < log.size(); from += Tile.WIDTH) {
      int to = Math.min(log.size(), from + Tile.WIDTH);
      Tile tile = new Tile(0, from / Tile.WIDTH, to - from);
      if (to > expired) {
        require(Layout.tile(origin, tile), Tile.encode(leaves.subList(from, to)));
        require(
            Layout.bundle(origin, tile),
            Bundle.encode(log.subList(from, to).stream().map(Entry::canonical).toList()));
      }
      if (tile.width() == Tile.WIDTH) {
        roots.add(MerkleTree.root(leaves.subList(from, to)));
      }
    }
    if (!roots.isEmpty()) {
      require(Layout.tile(origin, new Tile(1, 0, roots.size())), Tile.encode(roots));
    }
  }

  private void require(String key, byte[] content) {
    Violation.unless(
        Arrays.equals(content, bytes(key)),
        "I22 the checkpoint needs %s, which is missing or wrong",
        key);
  }

  private byte[] bytes(String key) {
    ObjectStore.Stored stored = objects.contents().get(key);
    return stored == null ? null : stored.bytes();
  }

  /** None for a missing or damaged object. */
  private Map<Long, BodyObject.Item> bodies(String key) {
    try {
      return bytes(key) == null ? Map.of() : BodyObject.decode(bytes(key));
    } catch (IllegalArgumentException e) {
      return Map.of();
    }
  }

  /** The work that a node has left, once it has all writes. */
  Optional<String> unfinished(ArchiveMachine machine) {
    RemovalLedger known = RemovalLedger.of(machine.disk.store);
    List<String> left = new ArrayList<>();
    ArchiveStatus status = machine.archiver.status();
    if (status.problem() != null || status.pendingErasures() > 0) {
      left.add(status.toString());
    }
    List<Entry> all =
        written().stream()
            .filter(one -> one.version() <= machine.state().version(one.origin()))
            .toList();
    Map<String, Map<Long, BodyObject.Item>> decoded = new HashMap<>();
    for (Entry entry : all) {
      BodyObject.Item item =
          decoded.computeIfAbsent(Layout.body(entry), this::bodies).get(entry.sequence());
      if (item != null && item.body() != null && known.removes(entry)) {
        left.add(
            "the archive keeps the %s %s"
                .formatted(known.expires(entry) ? "expired" : "erased", entry));
      }
    }
    List<Entry> live = all.stream().filter(one -> !records.removes(one)).toList();
    long now = Replicas.NOW + machine.server.elapsed;
    beyond(live, workload::kept, now).forEach(entry -> left.add("not expired: " + entry));
    Set<Entry> due = beyond(live, workload::local, now);
    // An erased entry moves with the next one of its stream.
    Map<String, Long> lastDue =
        due.stream().collect(Collectors.toMap(Entry::stream, Entry::timestamp, Math::max));
    for (OriginState state : machine.state().origins().values()) {
      long free =
          log(state.origin()).stream()
              .limit(state.log().size())
              .takeWhile(
                  one ->
                      known.expires(one)
                          || one.timestamp() < lastDue.getOrDefault(one.stream(), 0L))
              .count();
      if (free - state.pruning().firstSequence() >= Tile.WIDTH) {
        left.add("%s is not cut up to %d".formatted(state.origin(), free));
      }
    }
    for (ArchiveCell cell : machine.reader.archived()) {
      LongSummaryStatistics sizes =
          log(cell.upTo().origin()).stream()
              .filter(
                  one ->
                      one.stream().equals(cell.name())
                          && cell.covers(one.stamp())
                          && !known.expires(one))
              .mapToLong(one -> one.header().size())
              .summaryStatistics();
      if (sizes.getCount() != cell.entries() || sizes.getSum() != cell.bytes()) {
        left.add(cell + " miscounts " + sizes);
      }
    }
    return left.stream().findFirst().map(what -> machine.id + ": " + what);
  }

  /** The entries that are beyond their stream's limits. */
  private static Set<Entry> beyond(
      List<Entry> entries, Function<String, RetentionLimits> limits, long now) {
    Map<String, LongSummaryStatistics> later = new HashMap<>();
    Set<Entry> beyond = new LinkedHashSet<>();
    for (Entry entry :
        entries.stream()
            .sorted(
                Comparator.comparingLong(Entry::timestamp).thenComparing(Entry::origin).reversed())
            .toList()) {
      LongSummaryStatistics sizes =
          later.computeIfAbsent(entry.stream(), stream -> new LongSummaryStatistics());
      sizes.accept(entry.header().size());
      if (limits
          .apply(entry.stream())
          .isExceeded(now - entry.timestamp(), sizes.getCount(), sizes.getSum())) {
        beyond.add(entry);
      }
    }
    return beyond;
  }
}

package io.parley.retention;

import io.parley.group.Group;
import io.parley.group.Partition;
import io.parley.group.internal.LoadRecord;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.GroupCell;
import io.parley.replica.NamedCell;
import io.parley.replica.Partitions;
import io.parley.replica.Stamp;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.stream.Corrections;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the <b>holds</b> that keep an entry from expiring: a peer that lacks it, a consumer group
 * that may still read it, a view that has not billed it, or a site that has not received it. Use an
 * instance for one step of the {@link Cleaner}.
 */
final class Holds {

  /**
   * A consumer group, with a filter that ignores its start time.
   *
   * @param load present if the group's cursors were loaded from a savepoint
   */
  private record Reader(Group group, EntryFilter filter, Optional<LoadRecord> load) {
    /**
     * Whether any partition, and not only the entry's own, holds it while catching up with a loaded
     * savepoint. {@link LoadRecord} says why.
     */
    boolean holdsAfterLoad(EntryRef entry) {
      return load.isPresent()
          && group.partitions().stream()
              .anyMatch(one -> load.get().holds(one.latest().cursor(), entry));
    }
  }

  private final Step step;

  /** By view, the latest timestamp of an entry that it needed and that a hard limit has expired. */
  private final Map<String, Long> overrun = new TreeMap<>();

  private final Map<String, Function<Entry, List<String>>> sites = new HashMap<>();

  private @Nullable List<Reader> readers;
  private @Nullable Set<String> corrected;

  Holds(Step step) {
    this.step = step;
  }

  /**
   * The holds of the peers that lack a write; none if it is stable. A write can be unstable
   * although no known peer lacks it, as during a fork. It then gets one hold with the name {@code
   * *}.
   */
  List<Hold> ofPeers(String stream, Stamp write) {
    List<Hold> holds = new ArrayList<>();
    if (write.version() > step.stable().get(write.origin())) {
      List<String> lagging = step.peers().lagging(write);
      for (String peer : lagging.isEmpty() ? List.of("*") : lagging) {
        holds.add(new Hold(stream, Hold.Kind.PEER, peer, write.timestamp()));
      }
    }
    return holds;
  }

  /** Everything that still needs an entry. If the list is empty, the entry may expire. */
  List<Hold> on(Entry entry) {
    List<Hold> holds = ofPeers(entry.stream(), entry.stamp());
    for (String view : step.statements().views(entry, corrected())) {
      holds.add(new Hold(entry.stream(), Hold.Kind.STATEMENT, view, entry.timestamp()));
    }
    for (String site :
        sites.computeIfAbsent(entry.stream(), step.statements()::sites).apply(entry)) {
      holds.add(new Hold(entry.stream(), Hold.Kind.SITE, site, entry.timestamp()));
    }
    for (Reader reader : readers()) {
      if (reader.filter().matches(entry)) {
        need(reader, entry)
            .ifPresent(
                kind ->
                    holds.add(
                        new Hold(entry.stream(), kind, reader.group().name(), entry.timestamp())));
      }
    }
    return holds;
  }

  /**
   * Notes that a hard limit expires an entry regardless of holds, so that the views which needed it
   * can be told.
   */
  void force(Entry entry) {
    step.statements()
        .views(entry, corrected())
        .forEach(view -> overrun.merge(view, entry.timestamp(), Math::max));
  }

  /** Call it before the expiries of the forced entries are written. */
  void recordOverruns() {
    overrun.forEach((view, timestamp) -> step.statements().overrun(step.batch(), view, timestamp));
    overrun.clear();
  }

  /** The streams that get a correction in this batch, which the views cannot have seen yet. */
  private Set<String> corrected() {
    if (corrected == null) {
      corrected =
          step.batch().changes().entries().stream()
              .filter(one -> Corrections.isCorrection(one.mediaType(), null))
              .map(Entry::stream)
              .collect(Collectors.toSet());
    }
    return corrected;
  }

  /** Includes the groups that this batch creates or rewinds. */
  private List<Reader> readers() {
    if (readers == null) {
      WriteBatch batch = step.batch();
      readers =
          Stream.concat(step.store().all(GroupCell.KIND).stream(), batch.changes().put().stream())
              .filter(GroupCell.class::isInstance)
              .map(NamedCell::name)
              .distinct()
              .sorted()
              .flatMap(name -> Group.find(batch::named, name, batch.now()).stream())
              .map(
                  group ->
                      new Reader(
                          group,
                          group.definition().startingAt(0).filter(),
                          LoadRecord.of(batch, group.cell())))
              .toList();
    }
    return readers;
  }

  /** Why a group still needs an entry that its filter selects; empty if it does not. */
  private Optional<Hold.Kind> need(Reader reader, Entry entry) {
    Group group = reader.group();
    Partition partition = group.partition(Partitions.of(entry, group.definition().partitions()));
    EntryRef ref = EntryRef.of(entry);
    // An entry before the group's start is needed only if a rewind has left it parked.
    boolean delivered = entry.timestamp() >= group.definition().from();
    // The group needs the entry if the entry's partition has not passed it, or while the group
    // catches up with a savepoint. A sink's group may also have to read it again, to restore a row
    // of its table after a correction was lost.
    if (delivered
        && (!ref.isCoveredBy(partition.latest().cursor())
            || reader.holdsAfterLoad(ref)
            || step.statements().mayReread(group.name()))) {
      return Optional.of(Hold.Kind.GROUP);
    }
    if (partition.parked().stream().anyMatch(one -> one.ref().equals(ref))) {
      return Optional.of(Hold.Kind.PARKED);
    }
    // The group may be restored to an older checkpoint. The newest is first, and was checked above.
    boolean restorable =
        partition.checkpoints().stream()
            .skip(1)
            .anyMatch(
                kept ->
                    (delivered && !ref.isCoveredBy(kept.cursor()))
                        || kept.parked().stream().anyMatch(one -> one.ref().equals(ref)));
    return restorable ? Optional.of(Hold.Kind.STATE) : Optional.empty();
  }
}

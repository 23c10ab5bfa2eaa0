package io.parley.app.erasure.service;

import io.parley.app.erasure.service.AssessedErasures.Assessed;
import io.parley.archive.ArchiveException;
import io.parley.crdt.VersionVector;
import io.parley.entry.PendingSearch;
import io.parley.node.retention.ErasureTargets;
import io.parley.node.retention.ErasureTargets.Target;
import io.parley.node.retention.RetentionService;
import io.parley.node.state.WholeLog;
import io.parley.node.writer.Write;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.StoreException;
import io.parley.replica.internal.stream.StatementStreams;
import io.parley.retention.Erasures;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Prepares the erasure of one key. It collects:
 *
 * <ol>
 *   <li>the entries that have the key as their own;
 *   <li>the entries and lines that a scan finds, as far as {@link Mentions} chooses them;
 *   <li>the earlier versions of events that a correction has moved to this key;
 *   <li>the rows of all these in views, and the lines that quote those rows.
 * </ol>
 */
final class KeyErasure {
  /** The most events that one commit erases one by one. */
  private static final int AT_ONCE = 1000;

  private final AssessedErasures node;
  private final KeyRequest request;
  private final String reason;
  private final @Nullable String by;
  private final RetentionService retention;
  private final WholeLog log;
  private final NameFinder finder;
  private final Mentions mentions;
  private final Impact impact = new Impact();
  private final List<String> obstacles = new ArrayList<>();

  /** The headers of the entries with the key, as far as they are needed. */
  private final Map<EntryRef, Entry> withKey = new LinkedHashMap<>();

  private final Set<EntryRef> erased = new HashSet<>();
  private final Map<EntryRef, Target> targets = new LinkedHashMap<>();
  private final Set<String> streams = new HashSet<>();
  private Predicate<String> mayBeCorrected = stream -> true;
  private boolean searching;

  KeyErasure(AssessedErasures node, KeyRequest request, String reason, @Nullable String by) {
    this.node = node;
    this.request = request;
    this.reason = reason;
    this.by = by;
    this.retention = node.data().retention();
    this.log = node.data().wholeLog();
    this.finder = new NameFinder(request, new Customers(node.data(), node.views()));
    this.mentions = new Mentions(request, finder);
  }

  Assessed assess() {
    VersionVector read = scan();
    ErasureTargets.Moved moved =
        retention.targets().earlierVersions(request.key(), List.copyOf(withKey.values()));
    // These entries are erased although the key is not their own.
    List<Entry> further = new ArrayList<>(moved.headers());
    mentions.chosen.keySet().forEach(ref -> further.addAll(target(ref).entries()));
    assessViews(further);
    erased.addAll(withKey.keySet());
    erased.addAll(mentions.chosen.keySet());
    further.forEach(one -> erased.add(EntryRef.of(one)));
    mentions.count(erased, impact);
    // The customer's own entries go even if they arrive later, but a mention must be confirmed.
    if (mentions.hasEvents()) {
      for (String peer : log.silentPeers()) {
        obstacles.add(
            "node %s is unreachable, and may have more entries that mention the name"
                .formatted(peer));
      }
    }
    boolean searched =
        moved.searched() && targets.values().stream().noneMatch(Target::hasUnknownCorrections);
    SearchReport report =
        SearchReport.ofKey(
            request, moved.cutOffFromSite(), obstacles.isEmpty() && impact.incomplete().isEmpty());
    List<Write<Erasures.Result>> commits = commits(moved);
    return new Assessed(
        request,
        commits.subList(0, commits.size() - 1),
        report.addTo(
            commits.getLast(),
            batch -> {
              PendingSearch.add(batch, read);
              node.scans().forget(request, log);
            }),
        impact,
        erased.size(),
        report,
        obstacles,
        searching,
        false,
        false,
        !searched);
  }

  /** Returns how far the log was read. */
  private VersionVector scan() {
    Scans.Scan scan = node.scans().take(request, log, finder);
    try {
      if (scan.advance(request, log, finder)) {
        mayBeCorrected = Set.copyOf(scan.corrected)::contains;
      } else {
        obstacles.add("the search has not reached the end of the log yet");
        searching = !request.keepsMentions();
      }
    } catch (ArchiveException e) {
      obstacles.add("the archive cannot be read");
    } catch (StoreException e) {
      obstacles.add("a part of the log cannot be read");
    }
    if (!searching) {
      erased.addAll(scan.withKey);
      streams.addAll(scan.streams);
      scan.corrections.forEach(ref -> read(ref).ifPresent(one -> withKey.put(ref, one)));
      scan.found.forEach(ref -> read(ref).ifPresent(mentions::add));
      retention.stored(request.key()).stream()
          .filter(one -> finder.isReached(one.stream()))
          .forEach(one -> withKey.put(EntryRef.of(one), one));
    }
    VersionVector read = scan.pass.read;
    node.scans().keep(request, log, scan);
    return read;
  }

  /** Reads an entry again, because it may have lost its body since an earlier request found it. */
  private Optional<Entry> read(EntryRef ref) {
    return log.entry(ref, EntryFilter.ALL).filter(Entry::hasBody);
  }

  private Target target(EntryRef entry) {
    return targets.computeIfAbsent(
        entry,
        ref -> {
          String stream = Objects.requireNonNull(mentions.chosen.get(ref));
          return retention
              .targets()
              .mention(ref, !StatementStreams.includes(stream) && mayBeCorrected.test(stream));
        });
  }

  /** Reads only the views that the erasure may concern, so that no other can hold it up. */
  private void assessViews(List<Entry> further) {
    withKey.values().forEach(one -> streams.add(one.stream()));
    further.forEach(one -> streams.add(one.stream()));
    node.assessViews(
        impact,
        view ->
            mentions.concerns(view.name()) || streams.stream().anyMatch(view.definition()::reads),
        row -> finder.isReached(row.stream()) && request.key().equals(row.reading().key()),
        view -> {
          view.addKey(request.key(), finder::isReached);
          view.addAll(further);
          mentions.findInSummaries(view.books);
          view.forEachLine(
              line -> {
                mentions.findQuotes(line);
                // findQuotes may just have chosen the line. If the line itself is erased, its rows
                // cannot return to the totals.
                if (!mentions.chosen.containsKey(EntryRef.of(line.stored().entry()))) {
                  view.countReturning(line, node.views().removals());
                }
              });
        });
  }

  /**
   * The key and all lines are in the last commit. So after a crash in between, a repeated request
   * finds all that is left, and totals can tell the key's own lines from the others.
   */
  private List<Write<Erasures.Result>> commits(ErasureTargets.Moved moved) {
    List<Write<Erasures.Result>> commits = new ArrayList<>();
    List<Write<Erasures.Result>> last = new ArrayList<>();
    List<Target> beforeKey = new ArrayList<>();
    List<Write<Erasures.Result>> events = new ArrayList<>();
    mentions.chosen.forEach(
        (ref, stream) -> {
          if (mentions.afterKey.contains(ref)) {
            last.add(retention.erasing(target(ref), reason, by));
          } else if (StatementStreams.holdsStatements(stream) || beforeKey.size() < AT_ONCE) {
            beforeKey.add(target(ref));
          } else {
            events.add(retention.erasing(target(ref), reason, by));
          }
        });
    events.stream()
        .gather(Gatherers.windowFixed(AT_ONCE))
        .forEach(some -> commits.add(together(some)));
    last.addFirst(
        retention.erasingKey(request.key(), request.stream(), moved, beforeKey, reason, by));
    commits.add(together(last));
    return commits;
  }

  /** One write that stages all of these in order, and adds up their erased entries. */
  private Write<Erasures.Result> together(List<Write<Erasures.Result>> writes) {
    return new Write<>(
        batch -> {
          List<Erasures.Result> results = new ArrayList<>();
          batch.together(() -> writes.forEach(one -> results.add(one.operation().stage(batch))));
          Erasures.Result result = results.getFirst();
          int entries = results.stream().mapToInt(Erasures.Result::entries).sum();
          return new Erasures.Result(
              result.absence(), entries, result.more(), result.skippedStreams());
        },
        writes.getFirst().bytes());
  }
}

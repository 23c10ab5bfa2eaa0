package io.parley.app.erasure.service;

import io.parley.app.erasure.service.Impact.ViewPeriod;
import io.parley.app.statement.service.Statements;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.service.View;
import io.parley.app.view.service.Views;
import io.parley.node.retention.ErasureTargets.Target;
import io.parley.node.retention.RetentionService;
import io.parley.node.state.ArchivedCounts;
import io.parley.node.state.WholeLog;
import io.parley.node.writer.Write;
import io.parley.replica.ArchiveCell;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.internal.Corrections;
import io.parley.replica.internal.StatementStreams;
import io.parley.retention.Erasures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Prepares erasures together with their {@link Impact}. It reads views and the archive, and may
 * block for seconds, so the writer must not call it. Thread-safe.
 */
public record AssessedErasures(
    RetentionService retention, WholeLog log, Views views, Statements statements) {
  private static final Duration TO_REPORT = Duration.ofSeconds(5);

  /** A request that erases what it finds is worth a longer search. */
  private static final Duration TO_ERASE = Duration.ofSeconds(15);

  /** The entries of a key that are listed, in order to find their rows. */
  private static final int MAX_LISTED = 100_000;

  /** An erasure that is ready for the writer. */
  public record Assessed(Write<Erasures.Result> write, Impact impact) {}

  /** The erasure of an entry, its equal copies and its corrections. */
  public Assessed ofEntry(Target target, String reason, @Nullable String by) {
    Search search = new Search(TO_REPORT);
    List<Entry> entries = target.entries();
    Set<EntryRef> refs = refs(entries.stream());
    boolean corrected =
        entries.stream().anyMatch(one -> Corrections.isCorrection(one.mediaType(), null));
    Map<ViewPeriod, Long> unbilled = new LinkedHashMap<>();
    for (View view : views.all()) {
      if (view.hasPeriods() && entries.stream().anyMatch(one -> reads(view, one.stream()))) {
        search.attempt(view, () -> unbilled.putAll(unbilled(view, search, refs, corrected)));
      }
    }
    return new Assessed(
        retention.erasing(target, reason, by),
        new Impact(unbilled, Map.of(), search.incomplete, entries.isEmpty()));
  }

  private Map<ViewPeriod, Long> unbilled(
      View view, Search search, Set<EntryRef> copies, boolean corrected) {
    UnbilledRows rows = new UnbilledRows(view, search, row -> copies.contains(row.ref()));
    if (corrected) {
      search.revised(view, rows::see);
      return rows.count(statements.books(view).chain(), Set.of(), List.of());
    }
    log.entry(copies.iterator().next(), EntryFilter.ALL)
        .map(entry -> entry.attributes().key())
        .ifPresent(key -> search.counted(view, Search.byKey(key), rows::see));
    // A view counts only one of the copies.
    return rows.count(
        statements.books(view).chain(), rows.isEmpty() ? copies : Set.of(), List.of());
  }

  /** The erasure of a key and, if the request says so, of its mentions. */
  public Assessed ofKey(KeyRequest request, String reason, @Nullable String by) {
    EntryAttributes.check("key", request.key());
    Search search = new Search(request.mentions() ? TO_ERASE : TO_REPORT);
    Mentions mentions = new Mentions(request, retention.policies().all(), log, search);
    Map<View, UnbilledRows> billing = findInViews(request, mentions, search);
    List<Entry> withKey = retention.stored(request.key());
    findInStatements(billing.keySet(), withKey, mentions, search);
    List<Target> targets =
        mentions.chosen.stream()
            .filter(one -> !mentions.afterKey.contains(one))
            .map(one -> retention.targets().mention(one, mentions.voided.contains(one)))
            .toList();

    Map<ViewPeriod, Long> unbilled = new LinkedHashMap<>();
    billing.forEach(
        (view, rows) -> {
          // If the view's key is the entry's own, the search for mentions has seen those rows.
          boolean otherKey = view.definition().key() != null;
          Predicate<String> unseen =
              stream -> otherKey && mentions.reaches(stream) && reads(view, stream);
          Set<EntryRef> entries =
              refs(
                  Stream.concat(
                      withKey.stream().filter(one -> unseen.test(one.stream())),
                      targets.stream()
                          .flatMap(target -> target.entries().stream().limit(1))
                          .filter(one -> reads(view, one.stream()))));
          if (otherKey && withKey.size() == MAX_LISTED) {
            search.incomplete.add(view.name());
          }
          search.attempt(
              view,
              () ->
                  unbilled.putAll(
                      rows.count(statements.books(view).chain(), entries, lastArchived(unseen))));
        });
    Write<Erasures.Result> write =
        retention.erasingKey(
            request.key(),
            request.stream(),
            retention
                .targets()
                .earlierVersions(
                    request.key(),
                    withKey.stream().filter(one -> mentions.reaches(one.stream())).toList()),
            targets,
            reason,
            by);
    List<Write<Erasures.Result>> later =
        mentions.afterKey.stream()
            .map(line -> retention.erasing(retention.targets().mention(line, false), reason, by))
            .toList();
    return new Assessed(
        later.isEmpty() ? write : followed(write, later),
        new Impact(unbilled, mentions.remaining, search.incomplete, false));
  }

  private static Write<Erasures.Result> followed(
      Write<Erasures.Result> first, List<Write<Erasures.Result>> later) {
    return new Write<>(
        batch -> {
          List<Erasures.Result> results = new ArrayList<>();
          batch.together(
              () -> {
                results.add(first.operation().stage(batch));
                later.forEach(one -> results.add(one.operation().stage(batch)));
              });
          Erasures.Result result = results.get(0);
          int entries = results.stream().mapToInt(Erasures.Result::entries).sum();
          return new Erasures.Result(
              result.absence(), entries, result.more(), result.skippedStreams());
        },
        first.bytes());
  }

  /** Returns the views that have periods, with the rows that were seen to be taken from them. */
  private Map<View, UnbilledRows> findInViews(
      KeyRequest request, Mentions mentions, Search search) {
    Predicate<ViewRow> taken =
        row ->
            mentions.chosen.contains(row.ref())
                || (request.key().equals(row.entryKey()) && mentions.reaches(row.stream()));
    Map<View, UnbilledRows> billing = new LinkedHashMap<>();
    for (View view : views.all()) {
      UnbilledRows rows = new UnbilledRows(view, search, taken);
      if (view.hasPeriods()) {
        billing.put(view, rows);
      }
      search.attempt(view, () -> mentions.findIn(view, rows::see));
    }
    return billing;
  }

  private void findInStatements(
      Set<View> billing, List<Entry> withKey, Mentions mentions, Search search) {
    // The log also has the statements of deleted views.
    withKey.stream()
        .filter(one -> StatementStreams.holdsStatements(one.stream()))
        .forEach(mentions::foundLine);
    Set<String> unsearched = new HashSet<>(log.counts().streams());
    for (View view : billing) {
      search.attempt(view, () -> mentions.findIn(view, statements.books(view)));
      unsearched.remove(StatementStreams.of(view.name()));
    }
    unsearched.stream()
        .filter(stream -> StatementStreams.holdsStatements(stream) && !mentions.reaches(stream))
        .forEach(
            stream -> search.incomplete.add(stream.substring(StatementStreams.PREFIX.length())));
  }

  /** The archive has no index of keys, so any entry up to these may have the key. */
  private List<EntryRef> lastArchived(Predicate<String> streams) {
    ArchivedCounts archived = log.counts();
    return archived.streams().stream()
        .filter(streams)
        .flatMap(stream -> archived.of(stream).stream())
        .map(ArchiveCell::upTo)
        .toList();
  }

  private static boolean reads(View view, String stream) {
    return view.definition().filter().matchesStream(stream);
  }

  private static Set<EntryRef> refs(Stream<Entry> entries) {
    return entries.map(EntryRef::of).collect(Collectors.toSet());
  }
}

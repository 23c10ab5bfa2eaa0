package io.parley.app.correction.service;

import io.parley.access.ForbiddenException;
import io.parley.app.columns.StreamColumns;
import io.parley.app.view.Correction;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.service.View;
import io.parley.app.view.service.Views;
import io.parley.archive.ArchiveException;
import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import io.parley.node.Platform;
import io.parley.node.group.EventChanges;
import io.parley.node.group.PollService;
import io.parley.node.retention.CorrectionLocks;
import io.parley.node.retention.EventVersions;
import io.parley.node.state.EventLog;
import io.parley.node.state.RegisterService;
import io.parley.node.state.Value;
import io.parley.node.state.WholeLog;
import io.parley.node.writer.Write;
import io.parley.node.writer.Writes;
import io.parley.replica.CellKinds;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.NamedCell;
import io.parley.replica.Page;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.IdWindow;
import io.parley.replica.internal.kind.Definition;
import io.parley.replica.internal.stream.StatementStreams;
import io.parley.retention.internal.Originals;
import io.parley.retention.internal.StatementHolds;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Voids and replaces events by appending corrections. It also finds all versions of an event for
 * erasures, and turns corrections into changes for consumers. Thread-safe.
 *
 * <p>A request has two phases. {@link EventFinder} first finds the events on the caller's thread,
 * which may read the archive. {@link Plan} then decides and appends on the writer.
 *
 * <p>Views, statements and sites are created after this service, so they plug their checks in
 * through the methods whose names end in {@code With}.
 */
public final class CorrectionService implements EventVersions.Finder, EventChanges {
  /** An allowance for the bytes that a correction's entry takes beyond its line in the request. */
  private static final int LINE_BYTES = 2000;

  /** Counts the corrections of a site's events, in the commit that makes them. */
  public interface SiteCounter {
    void add(WriteBatch batch, String site, long corrections);
  }

  private final Writes writer;
  private final Store store;
  private final WholeLog whole;
  private final EventLog log;
  private final RegisterService registers;
  private final String siteKind;
  private volatile Consumer<Entry> guard = event -> {};
  private volatile ToLongFunction<String> forgotten = stream -> 0;
  private volatile ToLongFunction<String> lost = stream -> 0;
  private volatile BiFunction<String, Supplier<List<Entry>>, Map<Long, String>> goneEvents =
      (stream, entries) -> Map.of();
  private volatile Supplier<List<View>> views = List::of;
  private volatile LongSupplier time = () -> 0;
  private volatile StatementHolds holds = StatementHolds.NONE;
  private volatile SiteCounter siteCounter = (batch, site, corrections) -> {};

  /** {@code siteKind} is the kind of the definitions of sites. */
  public CorrectionService(Platform node, String siteKind) {
    this.siteKind = siteKind;
    this.writer = node.writer();
    this.store = node.store();
    this.whole = node.data().wholeLog();
    this.log = node.data().log();
    this.registers = node.data().registers();
  }

  /**
   * Sets the check that throws a {@link ForbiddenException} for an event that this cluster may not
   * correct. It gets the event's entry, or a correction if that is gone.
   *
   * @param forgottenUntil gives {@link Plan#forgotten} for a stream
   */
  public void guardWith(Consumer<Entry> check, ToLongFunction<String> forgottenUntil) {
    forgotten = forgottenUntil;
    guard = check;
  }

  /**
   * Makes all changes or none. The write fails with a {@link
   * io.parley.node.state.PartRefusedException} for the first one that is refused.
   *
   * @param bytes the size of the request
   */
  public Write<List<Outcome>> correcting(
      String stream, List<Change> changes, String by, int bytes) {
    Plan plan = plan(stream, changes, by, true);
    return new Write<>(
        batch ->
            plan.stage(
                batch,
                log,
                new Expiry(batch, !writer.status().peers().isEmpty(), holds),
                siteCounter),
        bytes + LINE_BYTES * changes.size());
  }

  /**
   * What each change would do. A load of a file asks this about rows that are often new, so the
   * archive is searched for an unknown id only if the row's key was erased.
   */
  public List<Outcome> dryRun(String stream, List<Change> changes, String by) {
    return plan(stream, changes, by, false).dryRun(CorrectionLocks.read(store::named).lock(stream));
  }

  /**
   * Sets what the statements say.
   *
   * @param statements tells which entries retention keeps for them
   * @param uncounted says why views would not count some new entries of a stream, by their
   *     sequences
   */
  public void checkBillsWith(
      StatementHolds statements,
      BiFunction<String, Supplier<List<Entry>>, Map<Long, String>> uncounted) {
    holds = statements;
    goneEvents = uncounted;
  }

  /** Sets what counts the corrections of each site's events. */
  public void countForSitesWith(SiteCounter counter) {
    siteCounter = counter;
  }

  /**
   * The warnings for a {@link #dryRun}, by the position of their change. If the log no longer has
   * an event, the caller will probably append the new payload instead. A statement may still know
   * the id, so that the append would not count.
   */
  public Map<Long, String> warnings(String stream, List<Change> changes, List<Outcome> outcomes) {
    return goneEvents.apply(stream, () -> appendsOfGone(stream, changes, outcomes));
  }

  private List<Entry> appendsOfGone(String stream, List<Change> changes, List<Outcome> outcomes) {
    List<Entry> entries = new ArrayList<>();
    for (int i = 0; i < changes.size(); i++) {
      Change change = changes.get(i);
      Outcome outcome = outcomes.get(i);
      if ((outcome.kind() == Outcome.Kind.UNKNOWN || outcome.was() == Outcome.State.EXPIRED)
          && change.replacement() != null
          && change.event() instanceof EventName.ByIdentity name
          && name.site() == null) {
        var attributes = new EntryAttributes(change.key(), name.identity(), null);
        Value value = change.replacement().apply("");
        entries.add(Review.unwritten(stream, value, attributes, i, time.getAsLong()));
      }
    }
    return entries;
  }

  /** Sets the views and the clock, in microseconds, that a {@link Review} uses. */
  public void checkReplacementsWith(Supplier<List<View>> all, LongSupplier clock) {
    time = clock;
    views = all;
  }

  /** The function gives the microseconds of {@link #lossAtSite} for a stream, or 0. */
  public void warnOfLossWith(ToLongFunction<String> lostUntil) {
    lost = lostUntil;
  }

  /** The time until which this site has lost entries that headquarters has, if it has lost any. */
  public Optional<Instant> lossAtSite(String stream) {
    long until = lost.applyAsLong(stream);
    return until == 0 ? Optional.empty() : Optional.of(Instant.ofEpochSecond(until / 1_000_000));
  }

  @Override
  public @Nullable String describe(Entry entry) {
    return Correction.in(entry).isPresent()
        ? null
        : Correction.of(entry, IdWindow.EMPTY).mediaType();
  }

  @Override
  public List<EventVersions> versionsOf(
      List<Entry> headers, Map<EntryRef, String> described, long scan) {
    String stream = headers.get(0).stream();
    KnownEntries known = new KnownEntries(whole, stream, entry -> {});
    known.limitScans(scan);
    described.forEach((entry, event) -> known.describe(entry, Correction.named(event)));
    EventFinder finder = new EventFinder(store, whole, writer.state(), stream, known);
    try {
      List<EventVersions> events = finder.versionsOf(headers, scan != NO_HEADERS);
      return finder.isComplete() ? events : incomplete(events);
    } catch (ArchiveException e) {
      // The archive is unavailable. An erasure with a limited scan need not wait for it if none of
      // its entries is a correction or has one in the database. The result is then marked as
      // incomplete.
      Set<Hash> identities =
          headers.stream()
              .map(one -> Version.correctionsOf(Originals.subject(one), stream))
              .collect(Collectors.toSet());
      if (scan != NO_HEADERS
          && scan != ALL_HEADERS
          && headers.stream().allMatch(one -> Correction.in(one).isEmpty())
          && whole.local().locate(identities).isEmpty()) {
        return incomplete(Collections.nCopies(headers.size(), EventVersions.UNCORRECTED));
      }
      throw e;
    }
  }

  private static List<EventVersions> incomplete(List<EventVersions> events) {
    return events.stream()
        .map(one -> new EventVersions(one.all(), false, one.cutOffFromSite()))
        .toList();
  }

  @Override
  public boolean hasSites() {
    return !sites(store.all(CellKinds.definitions().kind())).isEmpty();
  }

  @Override
  public Page of(
      List<PollService.Item> read,
      Map<Integer, VersionVector> cursors,
      int partitions,
      EntryFilter filter) {
    return new ChangeReader(writer, store, whole, partitions, filter).convert(read, cursors);
  }

  /**
   * Finds the events of the changes. {@code thorough} is false for a dry run, which searches less.
   */
  private Plan plan(String stream, List<Change> changes, String by, boolean thorough) {
    List<? extends NamedCell> definitions = store.all(CellKinds.definitions().kind());
    KnownEntries known = new KnownEntries(whole, stream, guard);
    EventFinder finder = new EventFinder(store, whole, writer.state(), stream, known);
    List<List<Event>> events =
        finder.find(changes, sites(definitions), change -> thorough || hasErasedKey(change));
    long billed = lastStatement(stream, definitions);
    // At a site, Plan corrects an old event even if nothing seems to change, because headquarters
    // may have a correction that the site has lost. A dry run must not do that: a load of a file
    // uses it to find changed rows, and would take every known row for a changed one.
    long forgottenUntil = thorough ? forgotten.applyAsLong(stream) : 0;
    StreamColumns columns = Payloads.columns(registers, stream);
    Review review = new Review(stream, whole, views.get(), columns, time.getAsLong());
    return new Plan(
        stream,
        by,
        IntStream.range(0, changes.size())
            .mapToObj(i -> review.of(changes.get(i), events.get(i)))
            .toList(),
        events,
        known,
        finder.isComplete(),
        forgottenUntil,
        time -> time <= billed);
  }

  private boolean hasErasedKey(Change change) {
    String key = change.key();
    return key != null
        && store
            .named(
                ErasureCell.KIND,
                ErasureCell.nameOf(new EntryAttributes(key, null, null).partition()))
            .stream()
            .anyMatch(one -> one.target().equals(ErasureCell.hashOf(key)));
  }

  /** The names of all sites, including deleted ones, whose entries stay. */
  private List<String> sites(List<? extends NamedCell> definitions) {
    String prefix = siteKind + "/";
    return definitions.stream()
        .map(NamedCell::name)
        .filter(name -> name.startsWith(prefix))
        .map(name -> name.substring(prefix.length()))
        .toList();
  }

  /**
   * The timestamp of the last statement that may have billed a stream's entries, or -1 if there is
   * none. If a stream of statements has no entries left in the database, their times are unknown,
   * and the result is the maximum.
   */
  private long lastStatement(String stream, List<? extends NamedCell> definitions) {
    return whole.local().streams().entrySet().stream()
        .filter(one -> StatementStreams.holdsStatements(one.getKey()))
        .filter(one -> !one.getKey().equals(StatementStreams.MANIFESTS))
        .filter(one -> definitions.stream().noneMatch(cell -> skips(cell, one.getKey(), stream)))
        .mapToLong(one -> one.getValue().entries() == 0 ? Long.MAX_VALUE : one.getValue().last())
        .max()
        .orElse(-1);
  }

  /** Whether the cell defines the view of these statements, and that does not read the stream. */
  private static boolean skips(NamedCell cell, String statements, String stream) {
    Definition view = CellKinds.definitions().read(cell);
    try {
      return view != null
          && view.kind().equals(Views.KIND)
          && StatementStreams.of(view.name()).equals(statements)
          && !ViewDefinition.parse(view.json()).reads(stream);
    } catch (IllegalArgumentException e) {
      // A later release has written the definition, so the view may read any stream.
      return false;
    }
  }
}

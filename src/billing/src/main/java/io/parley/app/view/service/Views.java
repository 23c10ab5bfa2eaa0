package io.parley.app.view.service;

import io.parley.app.view.ViewDefinition;
import io.parley.app.view.ViewLimits;
import io.parley.app.view.index.Directory;
import io.parley.app.view.index.IndexSource;
import io.parley.app.view.index.RemovalSet;
import io.parley.concurrent.CachedCells;
import io.parley.crdt.VersionVector;
import io.parley.json.DefinitionJson;
import io.parley.node.monitor.ReplicaLag;
import io.parley.node.retention.PolicyService;
import io.parley.node.state.DefinitionConflict;
import io.parley.node.state.DefinitionConflicts;
import io.parley.node.state.DefinitionService;
import io.parley.node.state.WholeLog;
import io.parley.node.token.LinkedViews;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Write;
import io.parley.node.writer.Writes;
import io.parley.replica.Changes;
import io.parley.replica.ErasureCell;
import io.parley.replica.ExpiryCell;
import io.parley.replica.Store;
import io.parley.replica.StreamPattern;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.kind.Definition;
import io.parley.replica.internal.stream.StatementStreams;
import io.parley.segment.Segments;
import io.parley.text.internal.Warning;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The views of one node. It keeps a {@link View} for each replicated definition, and tells the
 * views of commits. It has no thread of its own: {@link ViewTask} calls {@link #advance}.
 * Thread-safe.
 */
public final class Views {
  /** The kind of a view's {@link Definition}. */
  public static final String KIND = "view";

  /** The kind of the records that the closing of periods keeps. */
  public static final String CLOSING = "closing";

  private static final String LINKED = "linked.";

  /**
   * An internal view that indexes the entries of all statements. No user's view can have its name.
   */
  private static final Definition STATEMENTS =
      new Definition(
          KIND,
          "_statements",
          "{\"streams\":[\"%s\"],\"key\":\"/key\",\"fields\":{\"type\":\"/type\"}}"
              .formatted(StatementStreams.of("**")),
          0);

  /**
   * What the last complete pass has shown, so that erasures can tell when the views are done.
   *
   * @param withoutViews the definitions, if they had no view and all indexes were deleted
   * @param erasures those whose rows have left the files of all views
   */
  private record Cleared(@Nullable List<Definition> withoutViews, RemovalSet.Erasures erasures) {}

  private final DefinitionService definitions;
  private final Writes writer;
  private final LongSupplier generation;
  private final CachedCells<ErasureCell, RemovalSet.Erasures> erasures;
  private final CachedCells<ExpiryCell, RemovalSet.Expiries> expiries;
  private final IndexSource source;
  private final FreshEntries fresh;
  private final Store store;
  private final TraceRecords traces;
  private volatile BiConsumer<WriteBatch, String> onDeleting = (batch, name) -> {};
  private volatile Supplier<Optional<ReplicaLag>> nodeLag = Optional::empty;
  private volatile Runnable onBacklog = () -> {};
  private volatile Function<String, List<Warning>> deletionWarnings = name -> List.of();

  /** The list from which {@link #views} were made. */
  private volatile @Nullable List<Definition> known;

  private volatile Map<String, View> views = Map.of();
  private volatile boolean findsStatements;
  private volatile Cleared cleared = new Cleared(null, RemovalSet.Erasures.NONE);

  /** The definitions for which obsolete indexes were last deleted. For {@link #advance} alone. */
  private @Nullable List<Definition> retained;

  /**
   * Reads nothing before its first use. Pass every commit to {@link #committed}.
   *
   * @param rewrites see {@link IndexSource#rewrites}
   */
  public Views(
      DefinitionService definitions,
      Writes writer,
      Store store,
      WholeLog log,
      Segments segments,
      LongSupplier rewrites) {
    this.definitions = definitions;
    this.writer = writer;
    this.store = store;
    this.generation = log.local()::generation;
    this.erasures =
        new CachedCells<>(store, generation, ErasureCell.KIND, RemovalSet.Erasures::new);
    this.expiries = new CachedCells<>(store, generation, ExpiryCell.KIND, RemovalSet.Expiries::new);
    this.fresh = new FreshEntries(generation, Runtime.getRuntime().maxMemory() / 16);
    this.traces = new TraceRecords(writer, store, generation);

    this.source =
        new IndexSource(
            new Directory(segments),
            log.index(),
            fresh,
            rewrites,
            this::isStillIn,
            writer::state,
            () -> new RemovalSet(erasures.get(), expiries.get()),
            traces::get,
            view -> unguarded(view, log));
  }

  /**
   * See {@link IndexSource#unguarded}. Before a view's first statement, a node that has not
   * received its definition may expire anything.
   */
  private long unguarded(String view, WholeLog log) {
    return hasStatements(view, log) ? Overruns.latest(this, view) : Long.MAX_VALUE;
  }

  /** Whether the log has entries of a view's statements, here or in the archive. */
  public static boolean hasStatements(String view, WholeLog log) {
    String stream = StatementStreams.of(view);
    return log.local().streams().containsKey(stream) || log.counts().streams().contains(stream);
  }

  /** Takes note of a commit, without blocking. */
  public void committed(Changes changes) {
    erasures.committed(changes);
    expiries.committed(changes);
    traces.committed(changes);
    if (views.isEmpty()) {
      fresh.clear();
    } else if (fresh.committed(changes)) {
      onBacklog.run();
    }
  }

  /** The listener is told when many entries wait for the views. It must not block. */
  void onBacklog(Runnable listener) {
    onBacklog = listener;
  }

  /** See {@link IndexSource#stillIn}. */
  private boolean isStillIn(long readIn) {
    try {
      return writer.submit(Operation.local(batch -> generation.getAsLong() == readIn), 0).join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  /** Creates or replaces a view. */
  public Write<DefinitionService.Stored> defining(String name, ViewDefinition definition) {
    for (StreamPattern one : definition.streams()) {
      // The parser cannot refuse this, because a signed statement may hold such a view.
      if (definition.period() != null && StatementStreams.holdsNotices(one.text())) {
        throw DefinitionJson.wrong(
            "streams", one.text(), "no stream of notices in a view with a period");
      }
    }
    return withClosingRecords(
        name, definition, definitions.putting(KIND, name, definition.stored(), ViewLimits.VIEWS));
  }

  /**
   * The last definition of a view that was deleted while it may have had customer links. Those
   * would open the next view of that name.
   */
  public Optional<ViewDefinition> linkedBeforeDeletion(String name) {
    return closingRecords().stream()
        .filter(record -> record.name().equals(LINKED + name))
        .findFirst()
        .flatMap(record -> ViewConflicts.parse(record.json()));
  }

  public Write<Definition> deleting(String name) {
    Write<Definition> write = withClosingRecords(name, null, definitions.deleting(KIND, name));
    return new Write<>(
        batch -> {
          Definition deleted = write.operation().stage(batch);
          onDeleting.accept(batch, name);
          new StoredFormulas(this, name).deleteAll(batch);
          return deleted;
        },
        write.bytes());
  }

  /**
   * Adds to a write the updates of {@link Overruns}, {@link DroppedVersions} and {@link
   * #linkedBeforeDeletion}. Retention waits only for a view that is defined, so later statements
   * must know what has expired while it was not.
   */
  private <T> Write<T> withClosingRecords(
      String name, @Nullable ViewDefinition next, Write<T> write) {
    // Apply pending removals first. The change may discard the index, and only its rows can give
    // the traces of those removals.
    find(name).filter(View::hasPeriods).ifPresent(view -> view.reach(VersionVector.EMPTY));
    boolean leavesLinks = next == null && LinkedViews.contains(definitions, name);
    return new Write<>(
        batch -> {
          Optional<Definition> present = DefinitionService.present(batch, KIND, name);
          ViewDefinition before = Overruns.withPeriods(batch, name);
          DefinitionConflict settled = DefinitionConflicts.in(batch, KIND, name).orElse(null);
          T result = write.operation().stage(batch);
          Overruns.redefined(batch, name, before, next, expiries.get());
          DroppedVersions.redefined(batch, name, before, next, settled);
          if (leavesLinks) {
            present.ifPresent(
                one -> DefinitionService.record(batch, CLOSING, LINKED + name, one.json()));
          } else if (DefinitionService.present(batch, CLOSING, LINKED + name).isPresent()) {
            DefinitionService.record(batch, CLOSING, LINKED + name, null);
          }
          return result;
        },
        write.bytes());
  }

  /**
   * The listener runs on the writer, and deletes what belongs to the named view. The function says
   * beforehand what that is.
   */
  public void onDeleting(
      BiConsumer<WriteBatch, String> listener, Function<String, List<Warning>> warnings) {
    onDeleting = listener;
    deletionWarnings = warnings;
  }

  /** Says what else the deletion of a view deletes. It may read the store. */
  public List<Warning> deletedWith(String name) {
    return deletionWarnings.apply(name);
  }

  /** All views, by name. It may read the store. */
  public List<View> all() {
    refresh();
    return known();
  }

  /** The views as of the last pass or request, without reading the store. */
  public List<View> known() {
    return views.values().stream().filter(view -> !view.stored().equals(STATEMENTS)).toList();
  }

  /**
   * Makes {@link #ofStatements} exist from now on, so that the statements of a deleted view can be
   * found.
   */
  public synchronized void findStatements() {
    if (!findsStatements) {
      findsStatements = true;
      refresh();
      cleared = new Cleared(null, RemovalSet.Erasures.NONE);
    }
  }

  /** The view over the entries of all statements. It exists while any view has periods. */
  public Optional<View> ofStatements() {
    refresh();
    return Optional.ofNullable(views.get(STATEMENTS.name()));
  }

  public void reportLagOf(Supplier<Optional<ReplicaLag>> node) {
    nodeLag = node;
  }

  /** Empty unless the log that the views read is far behind those of the node's peers. */
  public Optional<ReplicaLag> nodeLag() {
    return nodeLag.get();
  }

  public DefinitionService definitions() {
    return definitions;
  }

  /** The policies whose hard limits can delete entries that a view bills. It reads the store. */
  public List<String> hardLimitsOn(ViewDefinition view) {
    return view.period() == null
        ? List.of()
        : PolicyService.hardLimitsOn(
            store, view.streams().stream().map(StreamPattern::text).toList());
  }

  /** All erasures and expiries that the node knows. It may read the store. */
  public RemovalSet removals() {
    return source.removals().get();
  }

  /** The records of the kind {@link #CLOSING}. It may read the store. */
  public List<Definition> closingRecords() {
    return definitions.all(CLOSING);
  }

  /**
   * The named view. Throws an {@link io.parley.node.error.UnknownNameException} if there is none.
   */
  public View get(String name) {
    return find(name).orElseThrow(() -> DefinitionService.unknown(KIND, name));
  }

  /** The named view, even one that this release cannot read. It may read the store. */
  public Optional<View> find(String name) {
    refresh();
    return Optional.ofNullable(views.get(name)).filter(view -> !view.stored().equals(STATEMENTS));
  }

  /** Repeats a read that has failed because the named view has got another definition meanwhile. */
  public <T> T retrying(String name, Supplier<T> read) {
    while (true) {
      View before = views.get(name);
      try {
        return read.get();
      } catch (RuntimeException e) {
        refresh();
        if (Objects.equals(before, views.get(name))) {
          throw e;
        }
      }
    }
  }

  private synchronized List<Definition> refresh() {
    List<Definition> now = definitions.all();
    if (!isSame(now, known) || (findsStatements && !views.containsKey(STATEMENTS.name()))) {
      Map<String, View> next = new LinkedHashMap<>();
      for (Definition one : now) {
        if (one.kind().equals(KIND)) {
          next.put(one.name(), viewOf(one));
        }
      }
      if (findsStatements || next.values().stream().anyMatch(View::hasPeriods)) {
        next.put(STATEMENTS.name(), viewOf(STATEMENTS));
      }
      views.values().stream().filter(view -> !next.containsValue(view)).forEach(View::retire);
      views = next;
      known = now;
    }
    return now;
  }

  private View viewOf(Definition definition) {
    View present = views.get(definition.name());
    return present != null && present.stored().equals(definition)
        ? present
        : new View(definition, source, present);
  }

  /**
   * Compares by identity on purpose. A reload of the store gives a new list even for equal
   * definitions, and the stored indexes may have changed with it.
   */
  @SuppressWarnings("ReferenceEquality")
  private static boolean isSame(List<Definition> one, @Nullable List<Definition> other) {
    return one == other;
  }

  /**
   * Takes one step for each view, and deletes the indexes of former ones. Only one thread at a time
   * may call it. Without views it costs no query.
   *
   * @return whether more is due at once
   */
  public boolean advance() {
    return advance(true);
  }

  /**
   * As {@link #advance()}.
   *
   * @param ticked whether a second has passed since the last tick. The views time their commits by
   *     these
   */
  boolean advance(boolean ticked) {
    List<Definition> now = refresh();
    if (isSame(now, cleared.withoutViews())) {
      return traces.publish();
    }
    List<View> all = List.copyOf(views.values());
    // Read before the steps, so that an erasure which arrives during them is not reported as done.
    RemovalSet.Erasures due = all.isEmpty() ? RemovalSet.Erasures.NONE : erasures.get();
    if (!isSame(now, retained)) {
      source.directory().retain(this::servedNames);
      retained = now;
    }
    boolean more = false;
    for (View view : all) {
      more |= view.advance();
    }
    boolean endsRound = ticked && !more;
    more |= traces.publish();
    for (View view : all) {
      more |= view.maintain(endsRound);
    }
    List<VersionVector> cursors = all.stream().filter(View::isServed).map(View::cursor).toList();
    cursors.stream().reduce(VersionVector::minimum).ifPresentOrElse(fresh::forget, fresh::clear);
    VersionVector log = source.state().get().version();
    fresh.lag(cursors.stream().mapToLong(cursor -> cursor.lacks(log)).min().orElse(0));
    if (all.stream().allMatch(view -> view.hasPurged(due))) {
      cleared = new Cleared(all.isEmpty() ? now : null, due);
    }
    return more;
  }

  /** Commits what the views have read. Call it when the background work has stopped. */
  public void flush() {
    views.values().forEach(View::flush);
  }

  private Set<String> servedNames() {
    return views.values().stream()
        .filter(View::isServed)
        .map(View::name)
        .collect(Collectors.toSet());
  }

  /** Whether no row that the erasure covers is stored any more, nor can be. */
  public boolean hasApplied(ErasureCell erasure) {
    Cleared last = cleared;
    return last.erasures().has(erasure) || isSame(definitions.all(), last.withoutViews());
  }

  /** The views that this node cannot serve. It does not read the store. */
  public List<String> warnings() {
    return views.values().stream().flatMap(view -> view.warning().stream()).toList();
  }
}

package io.parley.app.sink.service;

import io.parley.app.sink.SinkDefinition;
import io.parley.app.sink.Target;
import io.parley.app.sink.service.sql.NodeLog;
import io.parley.app.sink.service.sql.TableReport;
import io.parley.app.view.service.BilledPeriods;
import io.parley.app.view.service.Views;
import io.parley.group.Group;
import io.parley.node.DataServices;
import io.parley.node.Platform;
import io.parley.node.error.MergeConflictException;
import io.parley.node.group.GroupLag;
import io.parley.node.group.GroupService;
import io.parley.node.group.PollService;
import io.parley.node.state.DefinitionService;
import io.parley.node.writer.Write;
import io.parley.node.writer.Writes;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.Feed;
import io.parley.replica.GroupCell;
import io.parley.replica.PartitionCheckpoint;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.kind.Definition;
import io.parley.replica.internal.stream.Patterns;
import io.parley.retention.internal.RowQuery;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The entry point to the sinks of one node. A <b>sink</b> delivers log entries to a webhook or a
 * SQL table. This class keeps one {@link Sink} running for each stored definition, and offers the
 * administrator's operations: define, pause, test, check and repair. Thread-safe.
 */
public final class Sinks {
  /** The kind of a sink's {@link Definition}. */
  public static final String KIND = SinkDefinition.KIND;

  /** The size in bytes that is assumed for a small write; see {@link Writes#submit}. */
  static final int WEIGHT = 2000;

  /**
   * What the sinks need of the node.
   *
   * @param time in microseconds since the epoch
   * @param threads gives each task a thread at once, because a target may block it
   */
  record Parts(
      Views views,
      BilledPeriods reads,
      Writes writer,
      Store store,
      GroupService groups,
      PollService polls,
      GroupLag lag,
      LongSupplier time,
      Targets targets,
      Executor threads) {

    String self() {
      return writer.state().current().node();
    }

    Target.Past past() {
      return new Target.Past(Feed.moved(store::named), views.removals().erasures());
    }

    boolean hasExpiries(List<String> streams) {
      return views.removals().expiries().latest(one -> Patterns.anyCovers(streams, one.name())) > 0;
    }

    NodeLog log(@Nullable String view) {
      return new NodeLog(views, reads, writer, store, groups.log(), time, view);
    }

    CompletableFuture<?> submit(Consumer<WriteBatch> change) {
      return writer.submit(
          batch -> {
            change.accept(batch);
            return true;
          },
          WEIGHT);
    }

    /** Waits for the commit. */
    void commit(Consumer<WriteBatch> change) {
      try {
        submit(change).join();
      } catch (CompletionException e) {
        throw e.getCause() instanceof RuntimeException cause ? cause : e;
      }
    }
  }

  /** The result of a test. */
  public record Tested(boolean ok, String message, long millis) {}

  final Parts parts;
  private final DefinitionService definitions;

  private final Checks checks;
  private final SinkWrites writes;
  private volatile Map<String, Sink> sinks = Map.of();
  private volatile boolean loaded;
  private boolean stopped;

  public Sinks(Platform node, Views views, BilledPeriods reads, SinkPorts ports) {
    DataServices data = node.data();
    this.parts =
        new Parts(
            views,
            reads,
            node.writer(),
            node.store(),
            data.groups(),
            data.polls(),
            data.groupLag(),
            node.time(),
            ports.targets(),
            ports.threads());
    this.definitions = parts.views().definitions();

    this.checks = new Checks(parts);
    this.writes = new SinkWrites(parts, this::refresh);
  }

  /** The name of the consumer group that has a sink's cursor, lease and parked entries. */
  public static String groupOf(String sink) {
    return GroupService.OF_SINK + sink;
  }

  /**
   * Whether a consumer group still has the settings that {@link SinkWrites} gives it for this sink.
   */
  static boolean fits(Group group, SinkDefinition definition) {
    return group.definition().streams().equals(definition.patterns())
        && group.definition().partitions() == 1
        && group.definition().maxTries() == 1;
  }

  /** Brings the running sinks in line with the stored definitions, and returns them by name. */
  private synchronized Map<String, Sink> refresh() {
    if (stopped) {
      return sinks;
    }
    Map<String, Sink> next = new LinkedHashMap<>();
    for (Definition one : definitions.all(KIND)) {
      Sink sink = sinks.get(one.name());
      if (sink == null
          || !sink.setup().stored().equals(one)
          || sink.setup().isOutdated(parts.views())) {
        Setup setup = Setup.of(one, parts);
        // The definition may name another table, so the applied erasures must be forgotten.
        if (sink == null || setup.mayHaveTable()) {
          sink = new Sink(parts, setup);
        } else {
          sink.change(setup);
        }
      }
      next.put(one.name(), sink);
    }
    sinks.values().stream().filter(one -> !next.containsValue(one)).forEach(Sink::retire);
    sinks = next;
    loaded = true;
    return Collections.unmodifiableMap(next);
  }

  private Sink get(String name) {
    Sink sink = refresh().get(GroupCell.requireName(KIND, name));
    if (sink == null) {
      throw DefinitionService.unknown(KIND, name);
    }
    return sink;
  }

  /**
   * Keeps the leases, and starts the work that is due. Call it once a second, from one thread at a
   * time. Without sinks it costs no query.
   */
  public void supervise() {
    var all = refresh().values();
    // Taking a lease is a write.
    if (!parts.writer().status().awaitsPeers()) {
      all.forEach(Sink::supervise);
    }
    checks.advance(sinks.values());
  }

  /**
   * Whether retention must wait for a sink's group; see {@link Sink#mayReread}. It never blocks.
   */
  public boolean mayReread(String group) {
    if (!group.startsWith(GroupService.OF_SINK)) {
      return false;
    }
    return !loaded
        || Optional.ofNullable(sinks.get(group.substring(GroupService.OF_SINK.length())))
            .filter(Sink::mayReread)
            .isPresent();
  }

  /** The status of each sink, sorted by name. It reads the store. */
  public List<SinkStatus> all() {
    return refresh().values().stream().map(Sink::status).toList();
  }

  /** Throws an {@link io.parley.node.error.UnknownNameException} if there is none. */
  public SinkStatus status(String name) {
    return get(name).status();
  }

  /** Validates a definition, and returns the write that creates or changes the sink. */
  public Write<DefinitionService.Stored> putting(String name, String json) {
    return writes.putting(name, json);
  }

  /** The harm that {@link #putting} does, in sentences. */
  public List<String> definitionLosses(String name, String json) {
    return writes.losses(name, json);
  }

  /** Deletes a sink with its cursor and parked entries. Its table stays. */
  public Write<Definition> deleting(String name) {
    return writes.deleting(name);
  }

  /** The harm that deleting a sink does, in sentences. */
  public List<String> deletionLosses(String name) {
    Sink sink = refresh().get(name);
    if (sink == null || !sink.setup().mayHaveTable()) {
      return List.of();
    }
    return List.of(
        "The table of sink \"%s\" would stay, and later erasures would not reach it.%s You must then drop the table, or erase its rows yourself."
            .formatted(
                name, sink.owesErasures() ? " It may still have rows of erased entries." : ""));
  }

  /** Pauses all sinks of a restored copy. */
  public static void isolate(WriteBatch batch, Store store) {
    DefinitionService.stored(store, KIND).forEach(one -> Notes.isolate(batch, one.name()));
  }

  /** Pauses or resumes a sink. Resuming also ends a backoff. The result is {@code paused}. */
  public Write<Boolean> pausing(String name, boolean paused) {
    get(name);
    return new Write<>(
        batch -> {
          Notes.pause(batch, name, paused);
          return paused;
        },
        WEIGHT);
  }

  /** Asks the sender to park the entry at which the sink has stopped, and to go on at once. */
  public Write<EntryRef> settingAside(String name, EntryRef entry) {
    SinkStatus status = status(name);
    return new Write<>(
        batch -> {
          if (status.blocker().filter(one -> one.ref().equals(entry)).isEmpty()) {
            throw new MergeConflictException(
                "sink \"%s\": it has not stopped at entry %s. Only the entry that its status names can be set aside"
                    .formatted(name, entry));
          }
          if (status.parked() >= PartitionCheckpoint.MAX_FAILED) {
            throw new MergeConflictException(
                "sink \"%s\": it has %d parked entries, which is the limit. Replay or discard some first"
                    .formatted(name, status.parked()));
          }
          Notes.setAside(batch, name, entry);
          return entry;
        },
        WEIGHT);
  }

  /** Sends an entry that is not in the log from this node, also while the sink is paused. */
  public CompletableFuture<Tested> test(String name) {
    return checks.test(get(name));
  }

  /** Compares a sink's table with its view at this node, also while the sink is paused. */
  public CompletableFuture<TableReport> check(String name) {
    return checks.check(get(name));
  }

  /** Begins a {@link Repair}, which goes on as long as {@link #supervise} is called. */
  public CompletableFuture<TableReport> repair(String name, Repair.Options options) {
    return checks.repair(get(name), options);
  }

  /** Whether no table has a row that the erasure covers, nor will get one from this node. */
  public boolean hasApplied(ErasureCell erasure) {
    return refresh().values().stream().allMatch(sink -> sink.hasApplied(erasure));
  }

  /** The rows of expired entries that erasures ask for; empty if a table cannot be asked now. */
  public Optional<List<RowQuery.Found>> findRows(List<RowQuery> queries) {
    return new TableSearch(parts).find(refresh().values(), queries);
  }

  /** One for each sink that fails, or that this node cannot serve. It does not read the store. */
  public List<String> warnings() {
    return sinks.values().stream().flatMap(sink -> sink.warning().stream()).toList();
  }

  /** Begins no further request. */
  synchronized void stop() {
    stopped = true;
    sinks.values().forEach(Sink::retire);
  }
}

package io.parley.app.sink.service;

import io.parley.app.sink.SinkDefinition;
import io.parley.app.sink.Target;
import io.parley.app.sink.TargetException;
import io.parley.app.sink.service.sql.SqlTarget;
import io.parley.app.sink.service.sql.TableCheck;
import io.parley.app.sink.service.sql.TableReport;
import io.parley.crdt.InvalidInputException;
import io.parley.group.Group;
import io.parley.group.Partition;
import io.parley.node.error.MergeConflictException;
import io.parley.node.error.ReplicationException;
import io.parley.replica.FailedEntry;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Tests the targets of sinks from this node, and checks and repairs their tables. Thread-safe. */
final class Checks {
  private final Sinks.Parts parts;

  private final Map<Sink, Repair> repairs = new ConcurrentHashMap<>();

  Checks(Sinks.Parts parts) {
    this.parts = parts;
  }

  CompletableFuture<Sinks.Tested> test(Sink sink) {
    Setup setup = Setup.of(sink.setup().stored(), parts);
    Target target = setup.target();
    if (target == null) {
      return CompletableFuture.completedFuture(
          new Sinks.Tested(false, String.valueOf(setup.refusal()), 0));
    }
    return CompletableFuture.supplyAsync(
        () -> test(setup.stored().name(), target), parts.threads());
  }

  private Sinks.Tested test(String name, Target target) {
    long start = System.nanoTime();
    boolean ok = false;
    String message;
    try {
      message = target.test(Sample.of(name, parts.self(), parts.time().getAsLong()));
      ok = true;
    } catch (TargetException e) {
      message = e.getMessage();
    }
    return new Sinks.Tested(ok, message, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
  }

  CompletableFuture<TableReport> check(Sink sink) {
    TableCheck.Progress progress = progress(sink, parts, false);
    SqlTarget table = sink.setup().newTable(parts);
    return CompletableFuture.supplyAsync(
        () -> check(sink.name(), table, progress), parts.threads());
  }

  /**
   * Begins a repair, or joins the one that is under way. A second repair would rewind the sink
   * again, which makes the first one fail.
   */
  synchronized CompletableFuture<TableReport> repair(Sink sink, Repair.Options options) {
    Repair repair = repairs.get(sink);
    if (repair == null || repair.result.isDone()) {
      repair = new Repair(sink, options, parts);
      repairs.put(sink, repair);
    } else if (!repair.options.equals(options)) {
      throw new MergeConflictException(
          "sink \"%s\": a repair with other options is under way. Wait for its end"
              .formatted(sink.name()));
    }
    return repair.result.copy();
  }

  /** Goes on with the repairs of these sinks, and ends the others. For one thread at a time. */
  void advance(Collection<Sink> sinks) {
    repairs.values().removeIf(repair -> repair.result.isDone());
    repairs.forEach((sink, repair) -> repair.advance(sinks.contains(sink)));
  }

  /**
   * Refuses a sink that cannot be checked or repaired, and otherwise returns its consumer group. A
   * check needs a table that is filled from a view, whereas a repair accepts any table.
   *
   * @param repairs true for a repair, and false for a plain check
   */
  static Group requireTable(Sink sink, Sinks.Parts parts, boolean repairs) {
    Setup setup = sink.setup();
    String name = setup.stored().name();
    SinkDefinition definition = setup.definition();
    Group group = sink.group().orElse(null);
    String problem = setup.problem(group, parts.views());
    if (problem != null || definition == null || group == null) {
      throw new MergeConflictException("sink \"%s\": %s".formatted(name, problem));
    }
    if (repairs && !setup.mayHaveTable()) {
      throw new InvalidInputException(
          "sink \"%s\": it has nothing to repair, want a sink that fills a table".formatted(name));
    }
    if (!repairs && (definition.reads() == null || !setup.mayHaveTable())) {
      throw new InvalidInputException(
          "sink \"%s\": it has no view to compare with, want a sink that fills a table from a view"
              .formatted(name));
    }
    return group;
  }

  /** Connects to nothing, and refuses a sink that cannot be checked. */
  static TableCheck.Progress progress(Sink sink, Sinks.Parts parts, boolean repairs) {
    Group group = requireTable(sink, parts, repairs);

    Partition partition = group.partition(0);
    return new TableCheck.Progress(
        parts.past().moved().correct(partition.latest().cursor()),
        sink.notes(group).rewinds().firstStart(group),
        partition.parked().stream().map(FailedEntry::ref).collect(Collectors.toSet()),
        parts.lag().of(group).total().entries() > 0);
  }

  private static TableReport check(String name, SqlTarget table, TableCheck.Progress progress) {
    try {
      return table.check(progress);
    } catch (TargetException e) {
      throw new ReplicationException(
          "sink \"%s\": it cannot be checked. %s".formatted(name, e.getMessage()));
    }
  }
}

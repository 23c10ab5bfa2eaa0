package io.parley.app.sink.service;

import io.parley.app.sink.Doubt;
import io.parley.app.sink.Doubt.Cause;
import io.parley.app.sink.Doubts;
import io.parley.app.sink.TargetException;
import io.parley.app.sink.service.sql.SqlTarget;
import io.parley.app.sink.service.sql.TableReport;
import io.parley.crdt.VersionVector;
import io.parley.group.Group;
import io.parley.node.error.MergeConflictException;
import io.parley.node.error.ReplicationException;
import io.parley.text.internal.Warning;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Repairs a sink's table, so that it no longer counts as unverified (see {@link Doubts}). It
 * rewinds the sink to its earliest start, waits until everything is delivered again, and compares
 * the table with its view. If the two agree, it settles the doubts that concern no expired entry.
 *
 * <p>A repair exists only in the memory of the node that was asked. If that node stops, the doubts
 * stay open.
 */
public final class Repair {
  /** A sink that fails for longer than this ends the repair. */
  private static final long MAX_OUTAGE = TimeUnit.SECONDS.toMicros(30);

  /**
   * What the administrator allows, because neither can be undone.
   *
   * @param deleteLost deletes the rows whose entries the log has lost
   * @param acceptExpired takes the rows of expired entries as they are
   */
  public record Options(boolean deleteLost, boolean acceptExpired) {}

  final Options options;
  final CompletableFuture<TableReport> result = new CompletableFuture<>();

  private final Sink sink;
  private final String name;
  private final Sinks.Parts parts;

  // The doubts and this node's versions when the repair rewound the sink, and the time of that
  // rewind. A different epoch later means that someone has rewound it again.
  private final Doubts doubts;
  private final VersionVector written;
  private final long epoch;

  /** True while a step runs, and for ever once the repair has ended. */
  private final AtomicBoolean busy = new AtomicBoolean();

  /** Rewinds the sink, or refuses one that cannot be repaired now. */
  Repair(Sink sink, Options options, Sinks.Parts parts) {
    this.sink = sink;
    this.name = sink.name();
    this.options = options;
    this.parts = parts;

    Group group = Checks.requireTable(sink, parts, true);
    Notes notes = sink.notes(group);
    requireRewindable(group, notes);
    this.doubts = notes.doubts();
    this.written = parts.writer().state().version();
    VersionVector cursor = group.partition(0).latest().cursor();
    Replay replay = new Replay(parts, group);
    replay.from(
        notes.rewinds().firstStart(group),
        cursor,
        replay.hasExpired(cursor, group.definition().from(), group.cell().began()));
    this.epoch = Sink.epoch(sink.group().orElse(null));
  }

  /**
   * Refuses a sink that is paused, or that warns of erasures which its table may have missed. The
   * repair's rewind would end those warnings before the administrator has dealt with them.
   */
  private void requireRewindable(Group group, Notes notes) {
    if (notes.paused()) {
      throw refusal("it is paused. Resume it first");
    }
    if (notes.loss().erasures()) {
      throw refusal(
          "the log has lost erasures that its table has had. Repeat them and rewind the sink first");
    }
    String missed = sink.missedRows(group).orElse(null);
    if (missed != null) {
      throw refusal("an erasure may have missed rows. " + missed);
    }
  }

  private MergeConflictException refusal(String cause) {
    return new MergeConflictException(
        "sink \"%s\": its table cannot be repaired, because %s".formatted(name, cause));
  }

  /**
   * Compares the table once the sink has caught up. It never waits.
   *
   * @param isCurrent whether the sink still has the same definition
   */
  void advance(boolean isCurrent) {
    if (busy.compareAndSet(false, true)) {
      var _ =
          CompletableFuture.runAsync(() -> step(isCurrent), parts.threads())
              .whenComplete(
                  (done, failure) -> {
                    if (failure != null) {
                      result.completeExceptionally(failure);
                    }
                    busy.set(result.isDone());
                  });
    }
  }

  private void step(boolean isCurrent) {
    Group group = sink.group().orElse(null);
    Notes notes = sink.notes(group);
    SinkStatus.Failure outage =
        notes
            .outage()
            .filter(one -> parts.time().getAsLong() - one.since() > MAX_OUTAGE)
            .orElse(null);
    if (!isCurrent
        || group == null
        || Sink.epoch(group) != epoch
        || notes.paused()
        || sink.setup().problem(group, parts.views()) != null) {
      throw refusal("the sink was changed, paused or rewound meanwhile. Try again");
    }
    if (outage != null) {
      throw failure(outage.message());
    }
    if (new Replay(parts, group).hasDelivered(written)) {
      finish(group);
    }
  }

  private ReplicationException failure(String message) {
    return new ReplicationException(
        "sink \"%s\": its table cannot be repaired. %s".formatted(name, message));
  }

  /**
   * Compares the table with its view, and settles doubts if the two agree. The order matters. Lost
   * rows are deleted first, because the comparison would count them as extra. The doubts are chosen
   * before the comparison, so one that is raised meanwhile has a later time, and stays open. A
   * table that disagrees does not fail the result: the caller gets the report.
   */
  private void finish(Group group) {
    SqlTarget table = sink.setup().newTable(parts);
    try {
      if (options.deleteLost()) {
        table.deleteLost();
      }
      Doubts settleable =
          sink.notes(group).doubts().open().where((cause, doubt) -> canSettle(group, cause, doubt));
      TableReport report = table.check(Checks.progress(sink, parts, true));
      if (report.agrees() && !settleable.isEmpty()) {
        parts.commit(batch -> Notes.addDoubts(batch, name, settleable.settle()));
      }
      result.complete(report);
    } catch (TargetException e) {
      throw failure(e.getMessage());
    }
  }

  /**
   * Whether this repair can settle a doubt. The comparison itself finds the rows that a restore has
   * orphaned. Other doubts need the redelivery, so they must be from before the rewind, unless the
   * administrator accepts the expired rows.
   */
  private boolean canSettle(Group group, Cause cause, Doubt doubt) {
    return cause == Cause.RESTORE
        || options.acceptExpired()
        || (isProvable(parts, group, cause, doubt) && doubt.equals(doubts.all().get(cause)));
  }

  /**
   * Whether a repair can show that a doubt is unfounded. Skipped entries and those of a split are
   * delivered again, if none beyond the doubt's cursor has expired. The last three causes arise
   * only from entries that are gone already, whose rows nothing can be compared with.
   */
  private static boolean isProvable(Sinks.Parts parts, Group group, Cause cause, Doubt doubt) {
    return switch (cause) {
      case RESTORE -> true;
      case SKIP, SPLIT -> !new Replay(parts, group).hasExpired(doubt.after(), 0, 0);
      case OVERRUN, VERDICT, AMBIGUITY -> false;
    };
  }

  /** One for each open doubt, with the repair that can settle it. */
  static List<Warning> warnings(Sinks.Parts parts, Group group, Doubts doubts) {
    return doubts.open().all().entrySet().stream()
        .map(
            one ->
                new Warning(
                    one.getKey().code(),
                    "The table is unverified, because %s. %s"
                        .formatted(
                            one.getKey().text(),
                            advice(parts, group, one.getKey(), one.getValue()))))
        .toList();
  }

  private static String advice(Sinks.Parts parts, Group group, Cause cause, Doubt doubt) {
    if (cause == Cause.RESTORE) {
      return "Append lost entries again if you can, and then run parley sinks check --repair. Add --delete-lost to delete the rows of the others";
    }
    return isProvable(parts, group, cause, doubt)
        ? "Run parley sinks check --repair"
        : "No check can prove the rows of expired entries. Compare them with your statements and mend them, and then run parley sinks check --repair --accept-expired";
  }
}

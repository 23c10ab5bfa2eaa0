package io.parley.app.sink.service;

import io.parley.app.sink.SinkDefinition;
import io.parley.app.sink.TargetException;
import io.parley.app.sink.sql.TableCheck;
import io.parley.app.sink.sql.TableReport;
import io.parley.app.view.ViewDefinition;
import io.parley.crdt.InvalidInputException;
import io.parley.group.Group;
import io.parley.group.Partition;
import io.parley.node.error.MergeConflictException;
import io.parley.node.error.ReplicationException;
import io.parley.replica.FailedEntry;
import java.util.stream.Collectors;

/** Compares a sink's table with its view at this node. */
final class Checks {
  private Checks() {}

  /** Connects to nothing, and refuses a sink that cannot be checked. */
  static TableCheck of(Sink sink, Sinks.Parts parts, Targets targets) {
    Setup setup = sink.setup();
    String name = setup.stored().name();
    SinkDefinition definition = setup.definition();
    Group group = sink.group().orElse(null);
    String problem = setup.problem(group, parts.views());
    if (problem != null || definition == null || group == null) {
      throw new MergeConflictException("sink \"%s\": %s".formatted(name, problem));
    }
    ViewDefinition view = definition.reads();
    if (view == null || !(definition.destination() instanceof SinkDefinition.Sql sql)) {
      throw new InvalidInputException(
          "sink \"%s\": it has no view to compare with, want a sink that fills a table from a view"
              .formatted(name));
    }
    Partition partition = group.partition(0);
    Rewinds rewinds = Notes.of(parts.views().definitions(), name, group.cell().began()).rewinds();
    TableCheck.Progress progress =
        new TableCheck.Progress(
            parts.past().moved().correct(partition.latest().cursor()),
            rewinds.firstStart(group),
            partition.parked().stream().map(FailedEntry::ref).collect(Collectors.toSet()),
            parts.lag().of(group).total().entries() > 0);
    return new TableCheck(
        name, sql, view, targets.dataSources(), new SinkLog(parts, definition.view()), progress);
  }

  static TableReport run(String name, TableCheck check) {
    try {
      return check.run();
    } catch (TargetException e) {
      throw new ReplicationException(
          "sink \"%s\": it cannot be checked. %s".formatted(name, e.getMessage()));
    }
  }
}

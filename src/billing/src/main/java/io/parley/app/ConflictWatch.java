package io.parley.app;

import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.concurrent.SerialTask;
import io.parley.json.Differences;
import io.parley.node.Component;
import io.parley.node.Metrics;
import io.parley.node.Platform;
import io.parley.node.state.DefinitionConflict;
import io.parley.node.state.DefinitionConflicts;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import java.util.ArrayList;
import java.util.List;

/**
 * Reports conflicts in the node's status and metrics. A conflict arises when two nodes change one
 * definition or user at the same time, so that one change is lost. When this node settles a
 * conflict, the lost change is written to the audit log. Thread-safe.
 */
public final class ConflictWatch {
  private static final System.Logger LOG = System.getLogger(ConflictWatch.class.getName());
  private static final System.Logger AUDIT = System.getLogger("io.parley.audit");

  /** The most conflicts that the status shows. Settling these brings up the next ones. */
  private static final int SHOWN = 20;

  private record Review(List<DefinitionConflict> open, List<String> warnings) {}

  private final DefinitionConflicts conflicts;
  private final SerialTask task;
  private volatile Review reviewed = new Review(List.of(), List.of());

  ConflictWatch(Platform node) {
    this.conflicts = node.definitions().conflicts();
    // A failed review is logged only for debugging, because the node's readiness already reports an
    // unavailable store.
    this.task =
        new SerialTask(
            node.executor(),
            this::review,
            e -> LOG.log(System.Logger.Level.DEBUG, "The conflicts will be listed again", e));
    conflicts.onSettled(ConflictWatch::audit);
  }

  Component component() {
    return new Component("the watch for conflicts")
        .metrics(this::register)
        .tick(task::ask)
        .warnings(DefinitionConflict.WARNING_CODE, () -> reviewed.warnings())
        .stop(task::stop);
  }

  private void register(Metrics metrics) {
    metrics.gauge(
        "parley.definition.conflicts",
        "Views, sinks, sites, thresholds and users with a concurrent change that is not settled",
        () -> reviewed,
        review -> (double) review.open().size());
  }

  /** The current warnings. It may read the store. */
  public synchronized List<String> review() {
    List<DefinitionConflict> open = conflicts.all();
    if (!open.equals(reviewed.open())) {
      List<String> warnings = new ArrayList<>();
      open.stream().limit(SHOWN).forEach(one -> warnings.add(new ConflictText(one).warning()));
      if (open.size() > SHOWN) {
        warnings.add("%d more show once these are settled".formatted(open.size() - SHOWN));
      }
      reviewed =
          new Review(open, warnings.stream().map(DefinitionConflict.WARNING::concat).toList());
    }
    return reviewed.warnings();
  }

  /** The conflicts of the last review, for an administrator. It does not read the store. */
  public JsonArrayBuilder json() {
    return Json.array(reviewed.open().stream().limit(SHOWN).toList(), ConflictWatch::json);
  }

  private static JsonObjectBuilder json(DefinitionConflict conflict) {
    ConflictText text = new ConflictText(conflict);
    JsonObjectBuilder json = Json.object().add("kind", conflict.kind()).add("name", text.name());
    text.view().ifPresent(view -> json.add("view", view));
    return json.add("kept", json(text, conflict.kept()))
        .add("lost", Json.array(conflict.lost(), one -> json(text, one)));
  }

  private static JsonObjectBuilder json(ConflictText text, DefinitionConflict.Change change) {
    JsonObjectBuilder json =
        Json.object().add("node", change.node()).add("time", Times.rfc3339(change.time()));
    String definition = change.json();
    return definition == null
        ? json
        : json.add("definition", text.shown(Differences.read(definition)));
  }

  private static void audit(DefinitionConflict settled) {
    try {
      JsonObjectBuilder line =
          Json.object()
              .add("kind", settled.kind())
              .add("name", settled.name())
              .add("lost", new ConflictText(settled).losses());
      AUDIT.log(System.Logger.Level.INFO, Json.object().add("settled", line).build().toString());
    } catch (RuntimeException e) {
      // The write has committed, and the writer's other listeners must hear of it.
      LOG.log(
          System.Logger.Level.WARNING,
          "A conflict was settled, but its line for the audit log could not be written. The change itself is committed, and needs no action",
          e);
    }
  }
}

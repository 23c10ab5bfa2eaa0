package io.parley.app.sink.service;

import io.parley.app.sink.SinkDefinition;
import io.parley.app.view.ViewDefinition;
import io.parley.crdt.InvalidInputException;
import io.parley.group.Group;
import io.parley.group.Groups;
import io.parley.json.DefinitionJson;
import io.parley.node.error.MergeConflictException;
import io.parley.node.retention.PolicyService;
import io.parley.node.state.DefinitionService;
import io.parley.node.writer.Write;
import io.parley.replica.GroupCell;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.kind.Definition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Validates and builds the writes that define and delete a sink, with its group and its notes.
 *
 * @param sinks the present ones, by name
 */
record SinkWrites(Sinks.Parts parts, Supplier<Map<String, Sink>> sinks) {
  /** The most sinks that can be defined. */
  private static final int MAX = 32;

  /** Leaves room for what the names of its group and its notes add. */
  private static final int MAX_NAME_CHARS = 100;

  private static final Duration LEASE = Duration.ofSeconds(15);

  Write<DefinitionService.Stored> putting(String name, String json) {
    if (GroupCell.requireName(Sinks.KIND, name).length() > MAX_NAME_CHARS) {
      throw new InvalidInputException(
          "sink: got %d characters, want at most %d".formatted(name.length(), MAX_NAME_CHARS));
    }
    SinkDefinition.Request request = SinkDefinition.Request.parse(json, this::view);
    SinkDefinition definition = request.definition();
    parts.targets().check(name, definition, parts);
    requireNoConflict(name, definition);
    Write<DefinitionService.Stored> put =
        parts.views().definitions().putting(Sinks.KIND, name, definition.stored(), MAX);
    return Write.together(
        batch -> {
          DefinitionService.Stored stored = put.operation().stage(batch);
          boolean created = stored.created();
          createGroup(batch, name, request, created);
          MissedSearches.defined(batch, name, definition);
          if (created) {
            // A deleted sink of this name may have left notes.
            Notes.delete(batch, name);
            Notes.pause(batch, name, request.paused());
          }
          return stored;
        },
        Sinks.WEIGHT + put.bytes());
  }

  /** An existing sink has none, because its streams cannot change. */
  List<String> losses(String name, String json) {
    if (sinks.get().containsKey(name)) {
      return List.of();
    }
    List<String> patterns = SinkDefinition.Request.parse(json, this::view).definition().patterns();
    return PolicyService.hardLimitsOn(parts.store(), patterns).stream()
        .map(
            "The hard limit of \"%s\" can delete entries before this sink delivers them."
                ::formatted)
        .toList();
  }

  private ViewDefinition view(String name) {
    return parts.views().all().stream()
        .filter(one -> one.name().equals(name))
        .findFirst()
        .orElseThrow(() -> DefinitionJson.wrong("view", name, "the name of a view at this node"))
        .definition();
  }

  /**
   * Refuses a table that another sink fills, and a change to an existing sink's streams, view or
   * table. Only a webhook's settings may change, and whether the sink parks.
   */
  private void requireNoConflict(String name, SinkDefinition next) {
    for (Sink sink : sinks.get().values()) {
      SinkDefinition present = sink.setup().definition();
      String other = sink.name();
      if (present == null) {
        continue;
      }
      boolean sameTarget = present.destination().equals(next.destination());
      if (!other.equals(name)) {
        if (sameTarget && sink.setup().mayHaveTable()) {
          throw new MergeConflictException(
              "sql.table: sink \"%s\" fills it already. Choose another table".formatted(other));
        }
      } else if (!present.patterns().equals(next.patterns())
          || !Objects.equals(present.view(), next.view())
          || !Objects.equals(present.reads(), next.reads())
          || !(sameTarget || (isWebhook(present) && isWebhook(next)))) {
        throw new MergeConflictException(
            "sink \"%s\": its streams, view and table cannot change. Delete it first, or use another name"
                .formatted(name));
      }
    }
  }

  private static boolean isWebhook(SinkDefinition definition) {
    return definition.destination() instanceof SinkDefinition.Webhook;
  }

  private void createGroup(
      WriteBatch batch, String name, SinkDefinition.Request request, boolean newSink) {
    String group = Sinks.groupOf(name);
    Optional<Group> present = Group.find(batch::named, group, batch.now());
    if (present.isPresent()) {
      if (newSink) {
        throw new MergeConflictException(
            "sink \"%s\": it needs the name of the consumer group \"%s\". Delete that, or use another name"
                .formatted(name, group));
      }
      if (Sinks.fits(present.get(), request.definition())) {
        return;
      }
      Groups.delete(batch, group);
    }
    // The group has one partition, so that one node delivers in order. It allows one try, so that
    // an entry is parked at once when the sink asks for that, and keeps one checkpoint.
    Groups.Options options =
        new Groups.Options(
            request.definition().patterns(),
            1,
            request.start().orElse(batch.nextTimestamp()),
            LEASE,
            1,
            1);
    parts.groups().putting(group, null, any -> {}, any -> options).operation().stage(batch);
  }

  Write<Definition> deleting(String name) {
    Sink sink = sinks.get().get(name);
    SinkDefinition definition = sink == null ? null : sink.setup().definition();
    Write<Definition> delete = parts.views().definitions().deleting(Sinks.KIND, name);
    return Write.together(
        batch -> {
          Definition deleted = delete.operation().stage(batch);
          Notes.delete(batch, name);
          Optional<Group> group = Group.find(batch::named, Sinks.groupOf(name), batch.now());
          if (definition != null) {
            MissedSearches.deleted(batch, name, definition, Sink.epoch(group.orElse(null)));
          }
          if (group.isPresent()) {
            Groups.delete(batch, Sinks.groupOf(name));
          }
          return deleted;
        },
        Sinks.WEIGHT);
  }
}

package io.parley.api.group;

import io.parley.access.Rights;
import io.parley.api.http.QueryFlag;
import io.parley.api.problem.RequestException;
import io.parley.api.response.DataWrite;
import io.parley.api.text.Times;
import io.parley.api.text.WarningJson;
import io.parley.checkpoint.StateHead;
import io.parley.group.savepoint.internal.SavepointFile;
import io.parley.node.DataServices;
import io.parley.node.checkpoint.KeptStates;
import io.parley.node.group.PartitionStates;
import io.parley.node.group.Savepoints;
import io.parley.node.writer.Write;
import io.parley.replica.GroupCell;
import jakarta.json.JsonObjectBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A request to download or load a <b>savepoint</b>, which is a file with a consumer group's
 * definition, cursors and states. It runs on a server or in the in-memory cluster.
 */
public record SavepointRequest(
    DataServices data, PartitionStates states, String user, Rights rights, String group) {

  /**
   * The response to a load, and the loaded states. Another node counts as having the load only once
   * it has stored these states too.
   */
  public record Loaded(Supplier<JsonObjectBuilder> json, List<StateHead> states) {}

  /** The caller closes the result. */
  public Savepoints.Saved save() {
    return states.savepoints().save(user, () -> GroupRights.readable(data.groups(), rights, group));
  }

  /** Reads the whole body, and commits the load under the idempotency key. */
  public CompletionStage<Loaded> load(
      InputStream body, @Nullable String discardExpired, @Nullable String key) throws IOException {
    try {
      rights.requireWriteName(GroupCell.requireName("group", group));
      boolean discard = QueryFlag.of("discardExpired", discardExpired);
      return states
          .savepoints()
          .load(
              user,
              group,
              body,
              // A group that exists must have the same streams.
              saved -> GroupRights.requireStreams(rights, group, saved),
              discard,
              (file, write) -> commit(file, write, discard, key));
    } finally {
      passOver(body);
    }
  }

  private CompletionStage<Loaded> commit(
      SavepointFile file, Write<Savepoints.Result> write, boolean discard, @Nullable String key) {
    String time = Times.rfc3339(file.savepoint().time());
    List<StateHead> heads = KeptStates.heads(file.savepoint().states());
    Write<JsonObjectBuilder> described =
        new Write<>(
            batch -> {
              Savepoints.Result result = write.operation().stage(batch);
              return WarningJson.add(
                  GroupJson.summary(result.group()).add("saved", time), result.warnings());
            },
            write.bytes());
    // The list identifies the request, so that a reuse of the key for another load is noticed.
    return new DataWrite<>(
            described, json -> json, List.of("group-load", group, file.id().hex(), discard))
        .commit(key, data)
        .thenApply(json -> new Loaded(json, heads));
  }

  /**
   * Reads and discards the rest of the body, because many clients read a refusal only after they
   * have sent the whole body.
   */
  private static void passOver(InputStream body) throws IOException {
    try {
      body.transferTo(OutputStream.nullOutputStream());
    } catch (RequestException e) {
      // The first failure is the one to report.
    }
  }
}

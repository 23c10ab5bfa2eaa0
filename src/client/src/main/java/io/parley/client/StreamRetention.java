package io.parley.client;

import io.parley.client.internal.Arguments;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.call.Outcome;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Request;
import io.parley.client.internal.json.Json;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Reads and changes the policy of a stream, also before its first entry, or of a pattern. Changes
 * need the role {@code parley-admin}, and return the new policy. One that would drop data at once
 * throws {@link ConfirmationRequiredException}. Immutable.
 *
 * @since 1.0.0
 */
public final class StreamRetention {
  private final Nodes nodes;
  private final String stream;
  private final boolean confirmed;

  StreamRetention(Nodes nodes, String stream, boolean confirmed) {
    this.nodes = nodes;
    this.stream = Arguments.pattern(stream);
    this.confirmed = confirmed;
  }

  /** The same, with another replication level for changes. */
  public StreamRetention withLevel(ReplicationLevel level) {
    return new StreamRetention(nodes.withLevel(level), stream, confirmed);
  }

  /** The same, but its changes may drop data at once. */
  public StreamRetention confirmed() {
    return new StreamRetention(nodes, stream, true);
  }

  /** The policy and its holds. An unknown stream has the default, without limits. */
  public StreamPolicy policy() {
    return Outcome.of(policyAsync());
  }

  /** As {@link #policy}, without waiting. */
  public CompletableFuture<StreamPolicy> policyAsync() {
    return nodes
        .find("streams/" + stream)
        .thenApply(
            found -> found.map(Calls::object).map(StreamPolicy::of).orElse(StreamPolicy.DEFAULT));
  }

  /**
   * Replaces the retention. It waits for peers and consumer groups, but not for a {@link
   * LogConsumer}, whose cursor no node knows.
   */
  public StreamPolicy keep(RetentionLimits limits) {
    return Outcome.of(keepAsync(limits));
  }

  /** As {@link #keep}, without waiting. */
  public CompletableFuture<StreamPolicy> keepAsync(RetentionLimits limits) {
    return patch("retention", limits.patch());
  }

  /** Replaces the hard limit, which also drops entries that a peer or a group still needs. */
  public StreamPolicy hardLimit(RetentionLimits limits) {
    return Outcome.of(hardLimitAsync(limits));
  }

  /** As {@link #hardLimit}, without waiting. */
  public CompletableFuture<StreamPolicy> hardLimitAsync(RetentionLimits limits) {
    return patch("hardLimit", limits.patch());
  }

  /**
   * Replaces how much stays in the nodes' databases. Older entries move to the archive, where
   * consumers still find them. A node without an archive refuses this.
   */
  public StreamPolicy archive(RetentionLimits limits) {
    return Outcome.of(archiveAsync(limits));
  }

  /** As {@link #archive}, without waiting. */
  public CompletableFuture<StreamPolicy> archiveAsync(RetentionLimits limits) {
    return patch("archive", limits.patch());
  }

  /** Drops its own limits, so that those of the most specific matching pattern apply, if any. */
  public StreamPolicy inherit() {
    return Outcome.of(inheritAsync());
  }

  /** As {@link #inherit}, without waiting. */
  public CompletableFuture<StreamPolicy> inheritAsync() {
    return patch("inherit", "true");
  }

  /** Forbids erasure in this stream. This cannot be undone. */
  public StreamPolicy forbidErasure() {
    return Outcome.of(forbidErasureAsync());
  }

  /** As {@link #forbidErasure}, without waiting. */
  public CompletableFuture<StreamPolicy> forbidErasureAsync() {
    return patch("erasable", "false");
  }

  private CompletableFuture<StreamPolicy> patch(String field, String json) {
    String path = "streams/" + stream + (confirmed ? "?confirm=true" : "");
    return nodes
        .call(Request.json("PATCH", path, Json.object(Map.of(field, json))))
        .thenApply(Calls::object)
        .thenApply(StreamPolicy::of);
  }
}

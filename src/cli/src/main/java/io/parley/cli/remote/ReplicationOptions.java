package io.parley.cli.remote;

import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import java.net.http.HttpRequest;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Sends a replicated write that takes effect once, and waits for as many nodes as the user asks.
 */
public final class ReplicationOptions {
  @Option(
      names = "--nodes",
      paramLabel = "N",
      description = "Wait until a number of nodes, a majority or all have the change.")
  @Nullable String nodes;

  public Api.Reply send(Api api, String method, String path, Fields body) {
    return send(api, api.request(method, path, "application/json", body.toString()));
  }

  public Api.Reply send(Api api, HttpRequest.Builder request) {

    // Without the key, a retry could count twice, or undo what someone else has written in between.
    request.header("Idempotency-Key", UUID.randomUUID().toString());
    if (nodes != null) {
      request.header("Parley-Nodes", Api.encode(nodes));
    }
    return api.retrying(() -> api.send(request));
  }

  /** Fails if too few nodes have confirmed the write. */
  public Exit requireConfirmed(Api.Reply reply) {
    if (reply.status() == 202) {
      throw new CommandException(
          Exit.NOT_READY,
          "the node has stored the change, but --nodes "
              + nodes
              + " is not confirmed. Do not repeat the change: the other nodes get it once they are reachable. See parley status");
    }
    return Exit.OK;
  }
}

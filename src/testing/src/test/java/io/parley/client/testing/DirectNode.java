package io.parley.client.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.api.local.Call;
import io.parley.api.local.Reply;
import io.parley.api.local.Routes;
import io.parley.api.problem.Problems;
import io.parley.local.LocalNetwork;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * One node in memory that is called without HTTP. Its clock moves only on request, so the same
 * calls give the same log.
 */
@NullMarked
public final class DirectNode {
  /** A status and a body. */
  public record Response(int status, String body) {}

  private final LocalNetwork network;
  private final MemoryNode node;
  private final Routes<MemoryNode> routes;

  public DirectNode(Instant start) {
    network = new LocalNetwork(ChronoUnit.MICROS.between(Instant.EPOCH, start), 1);
    node = new MemoryNode("n1", network, null);
    List<MemoryNode> all = List.of(node);
    routes = MemoryRoutes.of(new MemoryHeads(network, all), new MemoryStatements(network, all));
  }

  /** Lets a millisecond pass. */
  public void tick() {
    network.advanceTo(network.time() + 1000);
  }

  public void advanceViews() {
    node.advanceViews();
  }

  /** The path is below the API, and begins with a slash. */
  public Response call(String method, String path, String mediaType, String body) {
    Call call =
        new Call(
            HttpRequest.newBuilder(URI.create(MemoryNodes.address("n1") + "/parley/api/v1" + path))
                .method(method, BodyPublishers.noBody())
                .header("Content-Type", mediaType)
                .build(),
            body.getBytes(UTF_8));
    Reply reply;
    try {
      reply = routes.serve(node, call);
    } catch (RuntimeException e) {
      reply = Reply.of(Problems.of(e), call);
    }
    return new Response(reply.statusCode(), new String(reply.body(), UTF_8));
  }
}

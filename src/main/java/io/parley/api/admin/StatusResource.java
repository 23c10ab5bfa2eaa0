package io.parley.api.admin;

import io.parley.api.response.Responses;
import io.parley.api.text.Json;
import io.parley.node.Node;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonArrayBuilder;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;

/** This node's status, with the reasons if it is not ready. */
@Path("status")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class StatusResource {
  @Inject private Node node;

  /** Returns the facts that decide readiness. */
  @GET
  public Response status() {
    List<String> problems = node.problems();
    return Responses.json(
        Json.object()
            .add("node", node.state().current().node())
            .add("origin", node.state().current().toString())
            .addAll(DiscoveryJson.of(node))
            .add("ready", problems.isEmpty())
            .add("joined", node.joined())
            .add("damaged", node.monitor().damaged())
            .add("problems", sentences(problems))
            .add("warnings", sentences(node.warnings())));
  }

  private static JsonArrayBuilder sentences(List<String> texts) {
    JsonArrayBuilder sentences = Json.array();
    texts.forEach(sentences::add);
    return sentences;
  }
}

package io.parley.api.admin;

import io.parley.api.http.RequestBody;
import io.parley.api.response.AsyncResponses;
import io.parley.api.response.Responses;
import io.parley.api.text.Json;
import io.parley.node.Service;
import io.parley.node.admin.Administration;
import io.parley.node.admin.DrainView;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.io.InputStream;

/** Prepares this node to be stopped without stranding data. */
@Path("drain")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class DrainResource {
  @Inject private Service<Administration> administration;
  @Inject private AsyncResponses responses;

  /** The progress of the drain. */
  @GET
  public void progress(@Context UriInfo uri) {
    responses.when(administration.get().drain().progress(), uri, DrainResource::response);
  }

  /** Starts the drain. */
  @PUT
  public void start(InputStream body, @Context HttpHeaders headers, @Context UriInfo uri) {
    RequestBody.none(body, headers);
    responses.when(administration.get().drain().start(), uri, DrainResource::response);
  }

  /** Cancels the drain. */
  @DELETE
  public void cancel(@Context UriInfo uri) {
    responses.when(administration.get().drain().cancel(), uri, DrainResource::response);
  }

  private static Response response(DrainView view) {
    String message =
        switch (view.state()) {
          case SERVING -> "not draining";
          case DRAINING -> "keep this node running";
          case DRAINED -> "safe to stop";
        };
    return Responses.json(
        Json.object()
            .add("state", Json.label(view.state()))
            .add("safeToStop", view.state() == DrainView.State.DRAINED)
            .add("message", message)
            .add("waitingFor", Json.strings(view.waitingFor())));
  }
}

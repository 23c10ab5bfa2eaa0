package io.parley.app.site.http;

import io.parley.api.http.RequestBody;
import io.parley.api.response.DataWrite;
import io.parley.api.response.DataWrites;
import io.parley.api.response.Responses;
import io.parley.api.route.RequestContext;
import io.parley.api.text.Json;
import io.parley.app.site.service.link.Link;
import io.parley.app.site.service.transfer.LinkSettings;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.node.error.UnknownNameException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;

/**
 * A site's own link. JAX-RS prefers the longer path of the routes that sites call at headquarters,
 * so no method here may be at {@code enrol}, {@code up} or {@code down}.
 */
@Path("link")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class LinkResource {
  @Inject private NodeStatus node;
  @Inject private Service<Optional<Link>> link;
  @Inject private DataWrites writes;
  @Inject private HttpServletRequest current;

  @GET
  public Response status() {
    RequestContext.of(current).caller().rights().requireReadEverything("The link's status");
    return response();
  }

  @POST
  @Path("pause")
  public void pause(InputStream body, @Context HttpHeaders headers, @Context UriInfo uri) {
    RequestBody.none(body, headers);
    setPaused(true, uri);
  }

  @POST
  @Path("resume")
  public void resume(InputStream body, @Context HttpHeaders headers, @Context UriInfo uri) {
    RequestBody.none(body, headers);
    setPaused(false, uri);
  }

  private void setPaused(boolean paused, UriInfo uri) {
    writes.respond(
        new DataWrite<>(
            link().pausing(paused), done -> Json.object(), List.of("link-pause", paused)),
        uri,
        none -> response());
  }

  private Response response() {
    return Responses.json(LinkJson.of(link().status(), node.time()));
  }

  private Link link() {
    return link.get()
        .orElseThrow(
            () ->
                new UnknownNameException(
                    "This node is not part of a site, because %s is not set"
                        .formatted(LinkSettings.URL.name())));
  }
}

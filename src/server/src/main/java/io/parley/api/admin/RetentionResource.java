package io.parley.api.admin;

import io.parley.access.Rights;
import io.parley.api.log.RetentionJson;
import io.parley.api.response.Responses;
import io.parley.api.route.RequestContext;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.node.retention.CleanerTask;
import io.parley.node.retention.WipeStatus;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.jspecify.annotations.NullMarked;

/** What retention and erasure wait for at this node. */
@NullMarked
@Path("retention")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class RetentionResource {
  @Inject private NodeStatus node;
  @Inject private Service<CleanerTask> cleaner;
  @Inject private Service<WipeStatus> wipe;

  /** Returns the holds, and where each log begins. */
  @GET
  public Response status(@Context HttpServletRequest request) {
    Rights rights = RequestContext.of(request).caller().rights();
    return Responses.json(
        RetentionJson.status(node.state(), cleaner.get().status(), wipe.get().isPending(), rights));
  }
}

package io.parley.app.threshold.http;

import io.parley.access.Scope;
import io.parley.api.response.Responses;
import io.parley.api.route.RequestContext;
import io.parley.app.threshold.service.Thresholds;
import io.parley.app.view.http.ViewReads;
import io.parley.node.Service;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.jspecify.annotations.Nullable;

/** Shows how much of its thresholds a key has used. */
@Path("views/{view}/usage")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class UsageResource {
  @Inject private Service<Thresholds> thresholds;

  @Inject private ViewReads reads;

  @GET
  public Response usage(
      @PathParam("view") String view,
      @QueryParam("key") @Nullable String key,
      @QueryParam("period") @Nullable String period,
      @QueryParam("partial") @Nullable String partial,
      @Context HttpServletRequest request) {
    ThresholdCalls calls = new ThresholdCalls(thresholds.get(), ViewReads.rights(request), view);
    Scope scope = RequestContext.of(request).caller().scope();
    return Responses.json(reads.limited(request, () -> calls.usage(key, period, partial, scope)));
  }
}

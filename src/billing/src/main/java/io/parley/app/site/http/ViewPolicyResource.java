package io.parley.app.site.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.access.Caller;
import io.parley.api.route.RequestContext;
import io.parley.api.tlog.PolicyText;
import io.parley.api.tlog.SignedLogs;
import io.parley.app.site.service.hub.Sites;
import io.parley.app.statement.service.Statements;
import io.parley.app.view.http.ViewReads;
import io.parley.app.view.http.ViewType;
import io.parley.app.view.query.Slice;
import io.parley.app.view.service.Views;
import io.parley.node.Service;
import io.parley.node.head.HeadService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The policy that verifies a view's statements down to the signatures of its sites. */
@Path("views/{view}/policy")
@ApplicationScoped
public class ViewPolicyResource {
  @Inject private Service<HeadService> heads;
  @Inject private Service<Views> views;
  @Inject private Service<Statements> statements;
  @Inject private Service<Sites> sites;
  @Inject private ViewReads reads;

  @GET
  @Produces(SignedLogs.TEXT)
  public Response policy(
      @PathParam("view") String view,
      @QueryParam("quorum") @Nullable String quorum,
      @Context HttpServletRequest request) {
    Caller caller = RequestContext.of(request).caller();
    ViewType type =
        new ViewType(views.get(), statements.get(), ViewReads.rights(request))
            .within(caller.scope());
    ViewSites senders = new ViewSites(type.get(view), statements.get(), sites.get());
    Slice slice = type.slice(senders.view(), Map.of());
    var keys =
        reads.limited(request, () -> type.caughtUp(() -> senders.keys(caller.rights(), slice)));
    String policy = PolicyText.of(heads.get(), quorum) + PolicyText.ofSites(keys);
    return Response.ok(policy.getBytes(UTF_8), SignedLogs.TEXT).build();
  }
}

package io.parley.api.data;

import io.parley.api.http.RequestBody;
import io.parley.api.response.PageBudget;
import io.parley.api.route.RequestContext;
import io.parley.node.DataServices;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import org.jspecify.annotations.NullMarked;

/** Reads many named items of any data type in one request. */
@NullMarked
@Path("reads")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class ReadsResource {
  @Inject private Service<DataServices> data;
  @Inject private NodeStatus node;
  @Inject private PageBudget budget;

  /** Reads each name. It is a POST because the names would not fit in a URL. */
  @POST
  public Response read(InputStream body, @Context HttpServletRequest request) {
    NamedReads reads = NamedReads.of(RequestBody.fields(body, request, NamedReads.FIELDS));
    RequestContext call = RequestContext.of(request);
    return budget.page(
        request,
        reads.maxBytes(),
        node.state().states().size(),
        () -> reads.read(data.get(), call.caller().rights(), node.lag(), call.path()));
  }
}

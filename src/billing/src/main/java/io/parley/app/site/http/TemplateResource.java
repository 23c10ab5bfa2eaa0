package io.parley.app.site.http;

import io.parley.api.definition.Definitions;
import io.parley.api.http.QueryFlag;
import io.parley.api.http.RequestBody;
import io.parley.api.problem.Confirmation;
import io.parley.api.response.DataWrites;
import io.parley.api.response.Responses;
import io.parley.api.route.RequestContext;
import io.parley.app.site.service.hub.Sites;
import io.parley.node.Service;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** The routes of site templates, which hold the rules that many sites share. */
@Path("site-templates")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class TemplateResource {
  @Inject private Service<Sites> sites;
  @Inject private DataWrites writes;
  @Inject private HttpServletRequest current;

  @GET
  public Response list() {
    RequestContext.of(current).caller().rights().requireReadEverything("The list of templates");
    return Responses.json(definitions().list());
  }

  @GET
  @Path("{template}")
  public Response one(@PathParam("template") String template) {
    RequestContext.of(current).caller().rights().requireReadEverything("A template");
    return Responses.json(definitions().one(template));
  }

  @PUT
  @Path("{template}")
  public void put(
      @PathParam("template") String template,
      @QueryParam("confirm") @Nullable String confirm,
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri) {
    Definitions definitions =
        new Definitions(new TemplateType(sites.get(), QueryFlag.confirmation(confirm)));
    writes.respond(
        definitions.put(template, RequestBody.json(body, headers)),
        uri,
        result ->
            Responses.jsonBuilder(Response.Status.OK, definitions.one(template))
                .status(Definitions.putStatus(result))
                .build());
  }

  @DELETE
  @Path("{template}")
  public void delete(
      @PathParam("template") String template,
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri) {
    RequestBody.none(body, headers);
    writes.respond(definitions().delete(template), uri, none -> Response.noContent().build());
  }

  private Definitions definitions() {
    return new Definitions(new TemplateType(sites.get(), Confirmation.NONE));
  }
}

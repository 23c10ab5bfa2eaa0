package io.parley.app.view.http;

import io.parley.api.http.RequestBody;
import io.parley.api.http.TextBody;
import io.parley.api.response.DataWrite;
import io.parley.api.response.DataWrites;
import io.parley.api.text.Json;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.service.BilledPeriods;
import io.parley.app.view.service.StoredFormulas;
import io.parley.app.view.service.Views;
import io.parley.node.Service;
import io.parley.node.writer.Write;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.io.InputStream;
import java.util.List;

/** Stores and deletes a view's formulas over totals. The view's status lists them. */
@Path("views/{view}/formulas/{formula}")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class FormulaResource {
  @Inject private Service<Views> views;
  @Inject private Service<BilledPeriods> statements;
  @Inject private DataWrites writes;

  @PUT
  public void put(
      @PathParam("view") String view,
      @PathParam("formula") String name,
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri,
      @Context HttpServletRequest request) {
    byte[] json = RequestBody.json(body, headers);
    ViewDefinition definition =
        new ViewType(views.get(), statements.get(), ViewReads.rights(request))
            .get(view)
            .definition();
    respond(
        new StoredFormulas(views.get(), view).putting(definition, name, TextBody.text(json)),
        List.of("define", StoredFormulas.KIND, view, name, json),
        uri);
  }

  @DELETE
  public void delete(
      @PathParam("view") String view,
      @PathParam("formula") String name,
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri) {
    RequestBody.none(body, headers);
    respond(
        new StoredFormulas(views.get(), view).deleting(name),
        List.of("undefine", StoredFormulas.KIND, view, name),
        uri);
  }

  private void respond(Write<?> write, List<Object> request, UriInfo uri) {
    writes.respond(
        new DataWrite<>(write, result -> Json.object(), request),
        uri,
        none -> Response.noContent().build());
  }
}

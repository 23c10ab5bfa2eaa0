package io.parley.app.view.http;

import io.parley.api.csv.CsvRequest;
import io.parley.api.definition.Definitions;
import io.parley.api.http.QueryFlag;
import io.parley.api.http.RequestBody;
import io.parley.api.problem.RequestException;
import io.parley.api.response.DataWrite;
import io.parley.api.response.DataWrites;
import io.parley.api.response.PageBudget;
import io.parley.api.response.Responses;
import io.parley.api.route.QueryNames;
import io.parley.api.text.Json;
import io.parley.app.view.query.QueryParser;
import io.parley.app.view.service.BilledPeriods;
import io.parley.app.view.service.Views;
import io.parley.node.DataServices;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.persistence.query.LogPage;
import io.parley.persistence.query.LogReader;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The routes that define views and read their totals and entries. A method that returns null
 * responds asynchronously.
 */
@Path("views")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class ViewResource {
  @Inject private NodeStatus node;
  @Inject private Service<Views> views;
  @Inject private Service<BilledPeriods> statements;
  @Inject private Service<DataServices> data;
  @Inject private Service<LogReader> logReader;
  @Inject private DataWrites writes;
  @Inject private PageBudget budget;
  @Inject private ViewReads reads;

  @GET
  public Response list(@Context HttpServletRequest request) {
    return budget.page(request, () -> Json.bytes(definitions(request).list()));
  }

  @GET
  @Path("{view}")
  public Response one(@PathParam("view") String view, @Context HttpServletRequest request) {
    type(request, null).requireFetched(view, true);
    return Responses.json(definitions(request).one(view));
  }

  /** Creates or replaces a view, or only tries its definition. */
  @PUT
  @Path("{view}")
  public @Nullable Response put(
      @PathParam("view") String view,
      @QueryParam("dryRun") @Nullable String dryRun,
      @QueryParam("limit") @Nullable String limit,
      @QueryParam("from") @Nullable String from,
      @QueryParam("ifAbsent") @Nullable String ifAbsent,
      @QueryParam("confirm") @Nullable String confirm,
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri,
      @Context HttpServletRequest request) {
    byte[] json = RequestBody.json(body, headers);
    if (QueryFlag.of("dryRun", dryRun)) {
      return budget.page(
          request, () -> DryRun.of(type(request, from), view, json, limit, this::latest));
    }
    if (limit != null) {
      throw RequestException.invalid("limit: got one, want it only with dryRun=true");
    }
    ViewType type = type(request, from).ifAbsent(ifAbsent).with(QueryFlag.confirmation(confirm));
    Definitions definitions = new Definitions(type);
    DataWrite<?> write = definitions.put(view, json);
    // This must precede the write, because it compares with the present definition. The type keeps
    // the warnings, and definitions.one adds them to the response.
    type.examine(view, json, this::latest);
    writes.respond(
        write,
        uri,
        result ->
            Responses.jsonBuilder(Response.Status.OK, definitions.one(view))
                .status(Definitions.putStatus(result))
                .build());
    return null;
  }

  private List<Entry> latest(EntryFilter filter, int max) {
    LogPage page =
        logReader.get().latest(node.state(), filter, Optional.empty(), max, PageBudget.PAGE_BYTES);
    return data.get().wholeLog().resolve(page, PageBudget.PAGE_BYTES).entries();
  }

  @GET
  @Path("{view}/deletion")
  public Response previewDeletion(@PathParam("view") String view) {
    return Responses.json(new ViewDeletion(views.get(), statements.get(), view).preview());
  }

  @DELETE
  @Path("{view}")
  public void delete(
      @PathParam("view") String view,
      @QueryParam("confirm") @Nullable String confirm,
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri,
      @Context HttpServletRequest request) {
    RequestBody.none(body, headers);
    // Count them now, because the view's rows are gone after the deletion.
    String unbilled = new ViewDeletion(views.get(), statements.get(), view).unbilled().orElse(null);
    writes.respond(
        new Definitions(type(request, null).with(QueryFlag.confirmation(confirm))).delete(view),
        uri,
        none -> Response.noContent().header(ViewDeletion.UNBILLED, unbilled).build());
  }

  @GET
  @Path("{view}/totals")
  @Produces({MediaType.APPLICATION_JSON, CsvRequest.MEDIA_TYPE})
  @QueryNames(
      value = {
        "from",
        "to",
        "key",
        "site",
        "filter",
        "q",
        "window",
        "having",
        "limit",
        "after",
        "partial",
        "separator",
        "raw"
      },
      lists = {"stream", "missing", "by", "values", "sort", "derive"},
      prefixes = QueryParser.FIELD)
  public @Nullable Response totals(
      @PathParam("view") String view, @Context UriInfo uri, @Context HttpServletRequest request) {
    return read(view, "totals", ViewQuery::readTotals, ViewCsv::totals, uri, request);
  }

  @GET
  @Path("{view}/entries")
  @Produces({MediaType.APPLICATION_JSON, CsvRequest.MEDIA_TYPE})
  @QueryNames(
      value = {
        "from",
        "to",
        "key",
        "site",
        "filter",
        "q",
        "order",
        "sort",
        "limit",
        "after",
        "partial",
        "separator",
        "raw"
      },
      lists = {"stream", "missing"},
      prefixes = QueryParser.FIELD)
  public @Nullable Response entries(
      @PathParam("view") String view, @Context UriInfo uri, @Context HttpServletRequest request) {
    return read(view, "entries", ViewQuery::readEntries, ViewCsv::entries, uri, request);
  }

  @GET
  @Path("{view}/rejected")
  @Produces({MediaType.APPLICATION_JSON, CsvRequest.MEDIA_TYPE})
  @QueryNames(
      value = {"limit", "after", "partial", "separator", "raw"},
      lists = "stream")
  public @Nullable Response rejected(
      @PathParam("view") String view, @Context UriInfo uri, @Context HttpServletRequest request) {
    return read(view, "rejected", ViewQuery::readRejected, ViewCsv::rejected, uri, request);
  }

  private @Nullable Response read(
      String view,
      String result,
      Function<ViewQuery, Supplier<byte[]>> json,
      Function<ViewCsv, CsvRequest.Table> table,
      UriInfo uri,
      HttpServletRequest request) {
    Supplier<ViewQuery> queries =
        () ->
            new ViewQuery(
                views.get(),
                statements.get(),
                data.get().wholeLog(),
                ViewReads.rights(request),
                ViewReads.scope(request),
                view,
                Map.copyOf(uri.getQueryParameters()));
    // A query is bound to one definition of the view. So each attempt at the JSON makes a new one,
    // in case the view was replaced meanwhile.
    ViewQuery query = queries.get();
    return reads.jsonOrCsv(
        request,
        query.parameter("separator"),
        query.parameter("raw"),
        view + "-" + result,
        () -> views.get().retrying(view, () -> json.apply(queries.get())),
        () -> table.apply(new ViewCsv(query)));
  }

  private Definitions definitions(HttpServletRequest request) {
    return new Definitions(type(request, null));
  }

  private ViewType type(HttpServletRequest request, @Nullable String from) {
    return new ViewType(views.get(), statements.get(), ViewReads.rights(request), from)
        .within(ViewReads.scope(request));
  }
}

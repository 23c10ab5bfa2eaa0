package io.parley.app.statement.http;

import io.parley.access.Caller;
import io.parley.api.csv.CsvRequest;
import io.parley.api.http.Paths;
import io.parley.api.http.RequestBody;
import io.parley.api.response.AsyncResponses;
import io.parley.api.response.Download;
import io.parley.api.response.Downloads;
import io.parley.api.route.QueryNames;
import io.parley.api.route.RequestContext;
import io.parley.api.server.Scheduler;
import io.parley.api.tlog.ReceiptResponses;
import io.parley.app.statement.service.Statements;
import io.parley.app.view.http.ViewReads;
import io.parley.app.view.service.Views;
import io.parley.node.Service;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Closing periods, and reading their statements. A method returns null to respond later. */
@Path("views/{view}/periods")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class StatementResource {
  /**
   * How long a request waits for a closing before it gets 202. It is below the response timeout.
   */
  private static final Duration CLOSING_WAIT = Duration.ofSeconds(20);

  /**
   * Ends a download that fails midway. It makes the saved file invalid JSON, so that it is noticed.
   */
  private static final String INCOMPLETE = "\nINCOMPLETE: the download failed here\n";

  private final SlowClosings closings = new SlowClosings();

  @Inject private Service<Views> views;
  @Inject private Service<Statements> statements;
  @Inject private ViewReads reads;
  @Inject private ReceiptResponses receipts;
  @Inject private Downloads downloads;
  @Inject private AsyncResponses responses;
  @Inject private Scheduler scheduler;

  @GET
  @QueryNames({"limit", "after", "state"})
  public Response periods(
      @PathParam("view") String view, @Context UriInfo uri, @Context HttpServletRequest request) {
    return reads.json(request, read(view, uri, request, StatementQuery::periods));
  }

  @GET
  @Path("{period}")
  @QueryNames("partial")
  public Response period(
      @PathParam("view") String view,
      @PathParam("period") String period,
      @Context UriInfo uri,
      @Context HttpServletRequest request) {
    return reads.json(request, read(view, uri, request, query -> query.period(period)));
  }

  @GET
  @Path("{period}/unbilled")
  @Produces({MediaType.APPLICATION_JSON, CsvRequest.MEDIA_TYPE})
  @QueryNames(
      value = {"site", "limit", "after", "separator", "raw", "partial"},
      lists = {"by", "missing"})
  public @Nullable Response unbilled(
      @PathParam("view") String view,
      @PathParam("period") String period,
      @Context UriInfo uri,
      @Context HttpServletRequest request) {
    StatementQuery query = query(view, uri, request);
    return reads.jsonOrCsv(
        request,
        query.parameter("separator"),
        query.parameter("raw"),
        String.join("-", view, period, "unbilled"),
        read(view, uri, request, current -> current.unbilled(period)),
        () -> new StatementCsv(query).unbilled(period));
  }

  @GET
  @Path("{period}/statements")
  public Response list(
      @PathParam("view") String view,
      @PathParam("period") String period,
      @Context UriInfo uri,
      @Context HttpServletRequest request) {
    return reads.json(request, read(view, uri, request, query -> query.statements(period)));
  }

  /** Makes the period's next statement. */
  @POST
  @Path("{period}/statements")
  @QueryNames({"force", "partial"})
  public void close(
      @PathParam("view") String view,
      @PathParam("period") String period,
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri,
      @Context HttpServletRequest request) {
    RequestBody.none(body, headers);
    StatementQuery query = query(view, uri, request);
    String by = RequestContext.of(request).caller().name();
    String base = Paths.base(request);
    Function<Statements.Closed, byte[]> json = query.closingResponse();
    responses.when(
        closings.await(
            new SlowClosings.Order(view, period, query.isForced(), query.isPartial()),
            () -> query.close(period, by),
            task -> scheduler.after(CLOSING_WAIT, task)),
        uri,
        outcome ->
            outcome
                .map(one -> closed(one, json.apply(one), base))
                .orElseGet(() -> underWay(query, period)));
  }

  private static Response closed(Statements.Closed closed, byte[] json, String base) {
    Response.ResponseBuilder response = Response.ok(json, MediaType.APPLICATION_JSON_TYPE);
    if (closed.created()) {
      response
          .status(Response.Status.CREATED)
          .header(
              HttpHeaders.LOCATION, StatementQuery.location(URI.create(base), closed.statement()));
    }
    return response.build();
  }

  private static Response underWay(StatementQuery query, String period) {
    return Response.accepted(query.period(period).get())
        .type(MediaType.APPLICATION_JSON_TYPE)
        .header(HttpHeaders.RETRY_AFTER, "1")
        .build();
  }

  @GET
  @Path("{period}/statements/{number}")
  @Produces({MediaType.APPLICATION_JSON, CsvRequest.MEDIA_TYPE})
  @QueryNames(
      value = {"key", "site", "limit", "after", "separator", "raw", "ids"},
      lists = {"by", "missing"})
  public @Nullable Response statement(
      @PathParam("view") String view,
      @PathParam("period") String period,
      @PathParam("number") String number,
      @Context UriInfo uri,
      @Context HttpServletRequest request) {
    StatementQuery query = query(view, uri, request);
    return reads.jsonOrCsv(
        request,
        query.parameter("separator"),
        query.parameter("raw"),
        String.join("-", view, period, number),
        read(view, uri, request, current -> current.statement(period, number)),
        () -> new StatementCsv(query).statement(period, number));
  }

  /** The file for the customer with one key. */
  @GET
  @Path("{period}/statements/{number}/receipt")
  @QueryNames({"key", "entries", "corrections", "totalsOnly", "witnesses", "wait"})
  public @Nullable Response receipt(
      @PathParam("view") String view,
      @PathParam("period") String period,
      @PathParam("number") String number,
      @Context UriInfo uri,
      @Context HttpServletRequest request) {
    StatementQuery query = query(view, uri, request);
    Caller caller = RequestContext.of(request).caller();
    CustomerFile file =
        reads.limited(
            request, () -> new CustomerFile(query, receipts.logs(), caller, period, number));
    if (!file.hasEntries()) {
      return receipts.respond(
          request,
          file.awaited(),
          file.payloadBytes(),
          file::bytes,
          response ->
              response
                  .type(MediaType.APPLICATION_JSON_TYPE)
                  .header(
                      HttpHeaders.CONTENT_DISPOSITION,
                      "attachment; filename=\"" + file.name() + "\""));
    }
    CompletableFuture<?> signed = receipts.signatures(file.awaited());
    Download.Body body =
        out -> {
          signed.join();
          file.writeTo(out);
        };
    downloads.respondCompressed(
        request, new Download(MediaType.APPLICATION_JSON, file.name(), body, INCOMPLETE));
    return null;
  }

  private <T> Supplier<T> read(
      String view, UriInfo uri, HttpServletRequest request, Function<StatementQuery, T> read) {
    return () -> views.get().retrying(view, () -> read.apply(query(view, uri, request)));
  }

  private StatementQuery query(String view, UriInfo uri, HttpServletRequest request) {
    return new StatementQuery(
        views.get(),
        statements.get(),
        ViewReads.rights(request),
        ViewReads.scope(request),
        view,
        Map.copyOf(uri.getQueryParameters()));
  }
}

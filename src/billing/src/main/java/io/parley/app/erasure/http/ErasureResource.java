package io.parley.app.erasure.http;

import io.parley.api.http.JsonFields;
import io.parley.api.http.QueryFlag;
import io.parley.api.http.RequestBody;
import io.parley.api.log.Appends;
import io.parley.api.log.RetentionJson;
import io.parley.api.problem.Confirmation;
import io.parley.api.problem.RequestException;
import io.parley.api.response.AsyncResponses;
import io.parley.api.response.DataWrites;
import io.parley.api.response.Responses;
import io.parley.api.route.RequestContext;
import io.parley.api.session.IdempotencyKey;
import io.parley.app.erasure.service.Scans;
import io.parley.app.statement.service.Statements;
import io.parley.app.view.service.Views;
import io.parley.node.DataServices;
import io.parley.node.Service;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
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
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The routes that erase an entry or a key, and that list the erasures. */
@Path("log")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class ErasureResource {
  @Inject private Service<DataServices> data;
  @Inject private Service<Views> views;
  @Inject private Service<Statements> statements;
  @Inject private DataWrites writes;
  @Inject private AsyncResponses responses;

  /** A request searches for much less than the 30 s that clients wait. */
  private final Scans scans = new Scans(Duration.ofSeconds(10));

  private ErasureWrites erasures() {
    return new ErasureWrites(data.get(), views.get(), statements.get(), scans);
  }

  /** Erases an entry, its equal copies and all versions of its event. */
  @DELETE
  @Path("entries/{origin}/{sequence}/payload")
  public void eraseEntry(
      @PathParam("origin") String origin,
      @PathParam("sequence") String sequence,
      @QueryParam("reason") @Nullable String reason,
      @QueryParam("dryRun") @Nullable String dryRun,
      @QueryParam("confirm") @Nullable String confirm,
      @QueryParam("partial") @Nullable String partial,
      @QueryParam("keepCredits") @Nullable String keepCredits,
      @Context UriInfo uri,
      @Context HttpServletRequest request) {
    String by = Appends.writer(RequestContext.of(request).caller());
    Options options = Options.of(dryRun, confirm, partial, keepCredits);
    respond(erasures().eraseEntry(origin, sequence, reason, by), options, uri, request);
  }

  /** Erases all entries with a key. The key is in the body, because paths are logged. */
  @POST
  @Path("erasures")
  public void eraseKey(
      InputStream body,
      @Context HttpHeaders headers,
      @QueryParam("dryRun") @Nullable String dryRun,
      @QueryParam("confirm") @Nullable String confirm,
      @QueryParam("partial") @Nullable String partial,
      @QueryParam("keepCredits") @Nullable String keepCredits,
      @Context UriInfo uri,
      @Context HttpServletRequest request) {
    JsonFields fields = RequestBody.fields(body, headers, ErasureWrites.KEY_FIELDS);
    String by = Appends.writer(RequestContext.of(request).caller());
    Options options = Options.of(dryRun, confirm, partial, keepCredits);
    respond(erasures().eraseKey(fields, by), options, uri, request);
  }

  private record Options(boolean dryRun, Confirmation confirmation, boolean partial) {
    /** {@code keepCredits} asks for what every unconfirmed request gets. */
    static Options of(
        @Nullable String dryRun,
        @Nullable String confirm,
        @Nullable String partial,
        @Nullable String keepCredits) {
      Confirmation confirmation = QueryFlag.confirmation(confirm);
      if (QueryFlag.of("keepCredits", keepCredits) && confirmation.given()) {
        throw RequestException.invalid(
            "keepCredits: got it with confirm=true, which accepts a lost credit, want only one");
      }
      return new Options(
          QueryFlag.of("dryRun", dryRun), confirmation, QueryFlag.of("partial", partial));
    }
  }

  private void respond(
      ErasureWrites.Prepared erasure, Options options, UriInfo uri, HttpServletRequest request) {
    if (options.dryRun()) {
      responses.when(CompletableFuture.completedFuture(erasure.preview()), uri, Responses::json);
    } else {
      writes.respond(
          erasure.write(options.confirmation(), options.partial(), IdempotencyKey.of(request)),
          uri);
    }
  }

  /** Returns a page of the records that earlier erasures have left. */
  @GET
  @Path("erasures")
  public Response list(
      @QueryParam("limit") @Nullable String limit, @QueryParam("after") @Nullable String after) {
    return Responses.json(RetentionJson.erasures(data.get(), limit, after));
  }
}

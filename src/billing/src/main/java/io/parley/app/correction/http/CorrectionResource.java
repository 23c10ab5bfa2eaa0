package io.parley.app.correction.http;

import io.parley.api.body.BatchBudget;
import io.parley.api.http.QueryFlag;
import io.parley.api.http.RequestBody;
import io.parley.api.response.AsyncResponses;
import io.parley.api.response.PageBudget;
import io.parley.api.response.Responses;
import io.parley.api.route.RequestContext;
import io.parley.api.session.IdempotencyKey;
import io.parley.api.text.Json;
import io.parley.app.correction.service.CorrectionService;
import io.parley.node.DataServices;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.node.config.LimitSettings;
import io.parley.persistence.query.LogReader;
import io.parley.persistence.query.LogSieve;
import io.parley.replica.EntryFilter;
import io.parley.replica.ReplicaState;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.servlet.http.HttpServletRequest;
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
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** The routes that correct a stream's events, and list the corrections. */
@Path("streams/{stream}/corrections")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class CorrectionResource {
  @Inject private Service<DataServices> services;
  @Inject private Service<CorrectionService> corrections;
  @Inject private AsyncResponses responses;
  @Inject private BatchBudget budget;
  @Inject private PageBudget pages;
  @Inject private NodeStatus node;
  @Inject private Service<LogReader> logReader;

  /** Who has changed what in a stream, or in those that match a pattern. */
  @GET
  public Response list(
      @PathParam("stream") String stream,
      @QueryParam("key") @Nullable String key,
      @QueryParam("from") @Nullable String from,
      @QueryParam("to") @Nullable String to,
      @QueryParam("limit") @Nullable String limit,
      @QueryParam("after") @Nullable String after,
      @Context HttpServletRequest request) {
    EntryFilter filter =
        CorrectionList.filter(RequestContext.of(request).caller(), stream, key, from, to);
    ReplicaState state = node.state();
    LogSieve.Source newest =
        (before, max) -> logReader.get().latest(state, filter, before, max, PageBudget.PAGE_BYTES);
    return pages.page(
        request,
        () -> CorrectionList.page(services.get().wholeLog(), filter, newest, limit, after));
  }

  /** Voids or replaces one event, or one for each line. */
  @POST
  public void correct(
      @PathParam("stream") String stream,
      @QueryParam("dryRun") @Nullable String dryRun,
      InputStream body,
      @Context HttpServletRequest request) {
    RequestContext call = RequestContext.of(request);
    DataServices data = services.get();
    CorrectionWrites writes =
        new CorrectionWrites(
            data,
            corrections.get(),
            call.caller(),
            stream,
            request.getHeader(HttpHeaders.CONTENT_TYPE),
            QueryFlag.of("dryRun", dryRun));
    String key = IdempotencyKey.of(request);
    int max = data.settings().get(LimitSettings.MAX_LINES_BYTES);
    byte[] bytes = RequestBody.read(body, request, max, LimitSettings.MAX_LINES_BYTES.name());
    budget.reserve(call, bytes, CorrectionWrites.MAX_LINES);
    responses.when(
        writes.write(bytes, key),
        request,
        done -> {
          JsonObject json = done.get().build();
          return Responses.jsonBuilder(
                  Response.Status.fromStatusCode(writes.status(json)),
                  Json.PROVIDER.createObjectBuilder(json))
              .build();
        });
  }
}

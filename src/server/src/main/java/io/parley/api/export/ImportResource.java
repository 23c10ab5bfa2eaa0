package io.parley.api.export;

import io.parley.api.guard.ApiPlugin;
import io.parley.api.http.LimitedBody;
import io.parley.api.http.QueryFlag;
import io.parley.api.http.ServletResponses;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.Problems;
import io.parley.api.problem.RequestException;
import io.parley.api.response.LongTransfers;
import io.parley.api.response.Responses;
import io.parley.api.route.RequestContext;
import io.parley.api.stream.FeedCursor;
import io.parley.api.text.Json;
import io.parley.api.text.WarningJson;
import io.parley.export.ExportException;
import io.parley.export.ExportSummary;
import io.parley.export.ImportResult;
import io.parley.export.Importer;
import io.parley.node.Service;
import io.parley.node.export.NodeExports;
import io.parley.node.writer.Bulkhead;
import io.parley.replica.internal.stream.Patterns;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonArrayBuilder;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.SortedSet;
import java.util.TreeSet;

/** Verifies and merges an export. */
@Path("replica/import")
@ApplicationScoped
public class ImportResource {
  private final Bulkhead places = new Bulkhead("imports", 1);

  @Inject private Service<NodeExports> node;
  @Inject private ApiPlugin plugin;
  @Inject private LongTransfers transfers;

  /** Merges the body while it arrives. */
  @POST
  @Produces(MediaType.APPLICATION_JSON)
  public void merge(@QueryParam("foreign") String foreign, @Context HttpServletRequest current) {
    RequestContext call = RequestContext.of(current);
    call.caller().rights().requireUnrestricted("An import");
    boolean anyCluster = QueryFlag.of("foreign", foreign);
    transfers.respond(
        current,
        (request, response) ->
            ServletResponses.write(
                response,
                request,
                run(call, LimitedBody.paced(request.getInputStream()), anyCluster)));
  }

  private Response run(RequestContext call, InputStream body, boolean foreign) throws IOException {
    try {
      Bulkhead.Permit place = places.take(call.caller().name());
      try (place) {
        return json(Importer.run(node.get(), body, foreign));
      }
    } catch (RequestException e) {
      return Problems.of(e).response(call.path());
    } catch (RuntimeException e) {
      discard(body);
      return Problems.of(e instanceof ExportException refused ? problem(refused) : e)
          .response(call.path());
    }
  }

  /** Many clients read the response only after they have sent the whole body. */
  private static void discard(InputStream body) throws IOException {
    try {
      body.transferTo(OutputStream.nullOutputStream());
    } catch (RequestException e) {
      // The first failure is the one to report.
    }
  }

  private static RequestException problem(ExportException e) {
    ProblemKind kind =
        switch (e.kind()) {
          case MALFORMED -> ProblemKind.SERIALISATION;
          case CONFLICT -> ProblemKind.MERGE_CONFLICT;
          case UNAVAILABLE -> ProblemKind.REPLICATION;
        };
    return new RequestException(
        kind, String.valueOf(e.getMessage()), Json.object().add("position", e.position()).build());
  }

  /**
   * Lists the streams, or else the stream patterns, for which the import has skipped erasures or a
   * policy because they are <b>locked</b> here, which means that they forbid erasure.
   */
  private static JsonArrayBuilder locked(ImportResult result, boolean patterns) {
    SortedSet<String> streams = new TreeSet<>(result.skippedErasures().keySet());
    streams.addAll(result.skippedPolicies());
    return Json.array(
        streams.stream().filter(name -> Patterns.hasWildcard(name) == patterns).toList(),
        stream ->
            Json.object()
                .add(patterns ? "pattern" : "stream", stream)
                .add("skippedErasures", result.skippedErasures().getOrDefault(stream, 0L))
                .add("skippedPolicy", result.skippedPolicies().contains(stream)));
  }

  private Response json(ImportResult result) {
    ExportSummary file = result.file();
    return Responses.json(
        Json.object()
            .add("node", file.node())
            .add("bytes", file.bytes())
            .add("entries", result.entries())
            .add("cells", result.cells())
            .add("states", result.states())
            .add("skipped", result.skipped())
            .add("removed", result.removed())
            .add("lockedStreams", locked(result, false))
            .add("lockedPatterns", locked(result, true))
            .addAll(WarningJson.addAlways(Json.object(), plugin.importWarnings()))
            .add("unsignedEntries", result.unsignedEntries())
            .add("archivedEntries", file.archivedEntries())
            .add("missingStates", file.missingStates())
            .add("cursor", FeedCursor.encode(result.version())));
  }
}

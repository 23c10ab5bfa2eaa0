package io.parley.api.log;

import io.parley.api.body.BatchBudget;
import io.parley.api.cloudevents.CloudEventHeaders;
import io.parley.api.cloudevents.CloudEventReader;
import io.parley.api.cloudevents.ContentMode;
import io.parley.api.cloudevents.KnativeDelivery;
import io.parley.api.http.Paths;
import io.parley.api.http.RequestBody;
import io.parley.api.response.AsyncResponses;
import io.parley.api.response.Responses;
import io.parley.api.route.RequestContext;
import io.parley.api.session.IdempotencyKey;
import io.parley.api.text.Json;
import io.parley.api.text.WarningJson;
import io.parley.node.DataServices;
import io.parley.node.Service;
import io.parley.node.config.LimitSettings;
import io.parley.node.config.Setting;
import io.parley.node.config.Settings;
import io.parley.node.state.Appended;
import io.parley.replica.StreamPattern;
import io.parley.text.internal.Warning;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObjectBuilder;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;

/** Appending CloudEvents to a stream. */
@NullMarked
@Path("streams/{stream}/events")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class CloudEventResource {
  @Inject private Service<DataServices> services;
  @Inject private AsyncResponses responses;
  @Inject private BatchBudget budget;

  /** Appends each event as one entry, all or none. */
  @POST
  public void append(
      @PathParam("stream") String stream, InputStream body, @Context HttpServletRequest request) {
    RequestContext call = RequestContext.of(request);
    call.caller().rights().requireAppend(StreamPattern.requireName(stream));
    String contentType = request.getHeader(HttpHeaders.CONTENT_TYPE);
    boolean batched = ContentMode.of(contentType) == ContentMode.BATCHED;
    String key = IdempotencyKey.of(request);
    boolean knative = KnativeDelivery.is(Collections.list(request.getHeaders("Prefer")));
    DataServices data = services.get();
    Settings settings = data.settings();
    Setting<Integer> limit = batched ? LimitSettings.MAX_LINES_BYTES : LimitSettings.MAX_VALUE;
    byte[] bytes = RequestBody.read(body, request, settings.get(limit), limit.name());
    int maxEvents = settings.get(LimitSettings.MAX_LINES);
    if (batched) {
      budget.reserve(call, bytes, maxEvents);
    }
    CloudEventReader.Result read =
        new CloudEventReader(
                stream,
                Appends.writer(call.caller()),
                maxEvents,
                settings.get(LimitSettings.MAX_VALUE),
                knative)
            .read(contentType, CloudEventHeaders.of(request), bytes);
    Optional<String> warning = read.warning();
    String base = Paths.base(request);
    CompletionStage<List<Appended>> appended =
        read.entries().isEmpty()
            ? CompletableFuture.completedFuture(List.of())
            : data.log().append(read.entries(), key, call.caller().tenant());
    responses.when(
        appended,
        request,
        done -> {
          JsonObjectBuilder json = batched ? batch(stream, done) : Appends.one(stream, done.get(0));
          warning.ifPresent(
              text -> WarningJson.add(json, new Warning(CloudEventHeaders.WARNING_CODE, text)));
          Response response =
              done.isEmpty() ? Responses.json(json) : Appends.response(base, done, json);
          // Knative would take a response body for a reply event, so it gets none.
          return knative
              ? Response.status(response.getStatus())
                  .header(
                      HttpHeaders.LOCATION, response.getHeaders().getFirst(HttpHeaders.LOCATION))
                  .build()
              : response;
        });
  }

  private static JsonObjectBuilder batch(String stream, List<Appended> all) {
    long duplicates = all.stream().filter(Appended::duplicate).count();
    return Json.object()
        .add("items", Json.array(all, one -> Appends.one(stream, one)))
        .add("count", all.size() - duplicates)
        .addAll(Appends.duplicates(all));
  }
}

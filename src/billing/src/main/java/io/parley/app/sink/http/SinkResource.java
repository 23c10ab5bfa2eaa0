package io.parley.app.sink.http;

import io.parley.access.Caller;
import io.parley.access.Rights;
import io.parley.api.definition.Definitions;
import io.parley.api.group.GroupFields;
import io.parley.api.group.GroupReads;
import io.parley.api.group.GroupRequests;
import io.parley.api.group.GroupResponse;
import io.parley.api.group.GroupWrites;
import io.parley.api.http.QueryFlag;
import io.parley.api.http.RequestBody;
import io.parley.api.response.AsyncResponses;
import io.parley.api.response.DataWrite;
import io.parley.api.response.DataWrites;
import io.parley.api.response.Responses;
import io.parley.api.route.RequestContext;
import io.parley.api.text.Json;
import io.parley.app.sink.service.Repair;
import io.parley.app.sink.service.Sinks;
import io.parley.crdt.InvalidInputException;
import io.parley.node.DataServices;
import io.parley.node.Service;
import io.parley.node.writer.Write;
import io.parley.replica.EntryRef;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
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
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Defining sinks, and their administration. */
@Path("sinks")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class SinkResource {
  /** Longer than a webhook's longest timeout. */
  private static final Duration TEST_WAIT = Duration.ofSeconds(150);

  private static final Duration CHECK_WAIT = Duration.ofMinutes(9);

  @Inject private Service<Sinks> sinks;
  @Inject private Service<DataServices> data;
  @Inject private DataWrites writes;
  @Inject private GroupRequests groups;
  @Inject private AsyncResponses responses;
  @Inject private HttpServletRequest current;

  @GET
  public Response list() {
    return Responses.json(new Definitions(type(null)).list());
  }

  @GET
  @Path("{sink}")
  public Response one(@PathParam("sink") String sink) {
    return Responses.json(new Definitions(type(sink)).one(sink));
  }

  @PUT
  @Path("{sink}")
  public void put(
      @PathParam("sink") String sink,
      @QueryParam("confirm") @Nullable String confirm,
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri) {
    Definitions definitions = new Definitions(type(sink, confirm));
    writes.respond(
        definitions.put(sink, RequestBody.json(body, headers)),
        uri,
        result ->
            Responses.jsonBuilder(Response.Status.OK, definitions.one(sink))
                .status(Definitions.putStatus(result))
                .build());
  }

  @DELETE
  @Path("{sink}")
  public void delete(
      @PathParam("sink") String sink,
      @QueryParam("confirm") @Nullable String confirm,
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri) {
    RequestBody.none(body, headers);

    writes.respond(
        new Definitions(type(sink, confirm)).delete(sink),
        uri,
        none -> Response.noContent().build());
  }

  @POST
  @Path("{sink}/pause")
  public void pause(
      @PathParam("sink") String sink,
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri) {
    RequestBody.none(body, headers);
    setPaused(sink, true, uri);
  }

  @POST
  @Path("{sink}/resume")
  public void resume(
      @PathParam("sink") String sink,
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri) {
    RequestBody.none(body, headers);
    setPaused(sink, false, uri);
  }

  private void setPaused(String sink, boolean paused, UriInfo uri) {
    change(sink, sinks.get().pausing(sink, paused), List.of("sink-pause", sink, paused), uri);
  }

  /** Commits a write, and responds with the sink. */
  private void change(String sink, Write<?> write, List<?> request, UriInfo uri) {
    Definitions definitions = new Definitions(type(sink));
    writes.respond(
        new DataWrite<>(write, _ -> Json.object(), request),
        uri,
        _ -> Responses.json(definitions.one(sink)));
  }

  @POST
  @Path("{sink}/rewind")
  public void rewind(
      @PathParam("sink") String sink, InputStream body, @Context HttpHeaders headers) {
    SinkType type = type(sink);
    GroupResponse rewound = new GroupResponse(200, () -> new Definitions(type).one(sink));
    groups.write(
        type.group(sink),
        body,
        headers,
        request -> GroupWrites.rewindStateless(request).thenApply(group -> rewound));
  }

  @POST
  @Path("{sink}/test")
  public void test(
      @PathParam("sink") String sink,
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri) {
    RequestBody.none(body, headers);
    responses.when(
        sinks.get().test(sink),
        uri,
        TEST_WAIT,
        tested ->
            Responses.json(
                Json.object()
                    .add("ok", tested.ok())
                    .add("message", tested.message())
                    .add("millis", tested.millis())));
  }

  @POST
  @Path("{sink}/check")
  public void check(
      @PathParam("sink") String sink,
      @QueryParam("repair") @Nullable String repair,
      @QueryParam("deleteLost") @Nullable String deleteLost,
      @QueryParam("acceptExpired") @Nullable String acceptExpired,
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri) {
    RequestBody.none(body, headers);
    boolean repairs = QueryFlag.of("repair", repair);
    Repair.Options options =
        new Repair.Options(
            QueryFlag.of("deleteLost", deleteLost), QueryFlag.of("acceptExpired", acceptExpired));
    if (!repairs && (options.deleteLost() || options.acceptExpired())) {
      throw new InvalidInputException(
          "repair: got false, want true with deleteLost or acceptExpired");
    }
    Sinks all = sinks.get();
    responses.when(
        (repairs ? all.repair(sink, options) : all.check(sink))
            .thenApply(report -> ReportJson.of(report, all.status(sink))),
        uri,
        CHECK_WAIT,
        json -> Responses.json(json));
  }

  @GET
  @Path("{sink}/parked")
  public Response parked(
      @PathParam("sink") String sink,
      @QueryParam("limit") @Nullable String limit,
      @QueryParam("after") @Nullable String after) {
    String group = type(sink).group(sink);
    // Whoever may see a sink needs no right to the name of its group.
    Rights rights =
        new Rights(
            caller().rights().readStreams(),
            List.of(),
            List.of(group),
            List.of(),
            caller().rights().statements());
    return Responses.json(new GroupReads(data.get(), rights).parked(group, limit, after));
  }

  @POST
  @Path("{sink}/parked")
  public void park(
      @PathParam("sink") String sink,
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri) {
    EntryRef ref = GroupFields.ref(GroupFields.body(body, headers).read(List.of("ref")));
    change(sink, sinks.get().settingAside(sink, ref), List.of("sink-park", sink, ref), uri);
  }

  @POST
  @Path("{sink}/parked/replay")
  public void replay(
      @PathParam("sink") String sink, InputStream body, @Context HttpHeaders headers) {
    groups.write(type(sink).group(sink), body, headers, GroupWrites::replay);
  }

  @POST
  @Path("{sink}/parked/discard")
  public void discard(
      @PathParam("sink") String sink, InputStream body, @Context HttpHeaders headers) {
    groups.write(type(sink).group(sink), body, headers, GroupWrites::discard);
  }

  /** The sinks as the caller may see them: only the named one, or all if the name is null. */
  private SinkType type(@Nullable String only) {
    return type(only, null);
  }

  private SinkType type(@Nullable String only, @Nullable String confirm) {
    return new SinkType(sinks.get(), caller(), only, QueryFlag.confirmation(confirm));
  }

  private Caller caller() {
    return RequestContext.of(current).caller();
  }
}

package io.parley.api.data;

import io.parley.api.route.RequestContext;
import io.parley.api.stream.EventStreamAdmission;
import io.parley.api.stream.EventStreams;
import io.parley.api.stream.FeedCursor;
import io.parley.crdt.VersionVector;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HEAD;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import jakarta.ws.rs.sse.Sse;
import jakarta.ws.rs.sse.SseEventSink;
import java.util.List;
import java.util.Optional;

/** Streams the current values of named items, and their changes. */
@Path("watch")
@Produces(MediaType.SERVER_SENT_EVENTS)
@ApplicationScoped
public class WatchResource {
  @Inject private DataReads reads;

  @Inject private EventStreams streams;

  /** Sends an event for each existing item, and another whenever an item changes. */
  @GET
  @EventStreamAdmission.Required
  @WatchAdmission.Required
  public void watch(
      @QueryParam("counter") List<String> counter,
      @QueryParam("counters") List<String> counters,
      @QueryParam("maximum") List<String> maximum,
      @QueryParam("maxima") List<String> maxima,
      @QueryParam("register") List<String> register,
      @QueryParam("registers") List<String> registers,
      @QueryParam("set") List<String> set,
      @QueryParam("sets") List<String> sets,
      @QueryParam("map") List<String> map,
      @QueryParam("maps") List<String> maps,
      @QueryParam("after") String after,
      @QueryParam(WatchQuery.SYNCED) String synced,
      @QueryParam(WatchQuery.PAGES) String pages,
      @HeaderParam(HttpHeaders.LAST_EVENT_ID_HEADER) String lastEventId,
      @Context SseEventSink sink,
      @Context Sse sse,
      @Context UriInfo uri,
      @Context HttpServletRequest request) {
    // The parameters above declare which names SignatureFilter accepts. WatchQuery reads their
    // values from the URI.
    WatchQuery query =
        WatchQuery.of(uri.getQueryParameters())
            .within(RequestContext.of(request).caller().rights());
    VersionVector seen = FeedCursor.position(after, lastEventId);
    // Without a cursor in the URL or the header, the client has seen nothing, and gets all values.
    streams.openWatch(
        sink,
        sse,
        reads.watch(query),
        after == null && (lastEventId == null || lastEventId.isEmpty())
            ? Optional.empty()
            : Optional.of(seen),
        query.format(),
        request);
  }

  /** Returns the headers of a GET without opening a stream. */
  @HEAD
  @WatchAdmission.Required
  public Response head(
      @QueryParam("counter") List<String> counter,
      @QueryParam("counters") List<String> counters,
      @QueryParam("maximum") List<String> maximum,
      @QueryParam("maxima") List<String> maxima,
      @QueryParam("register") List<String> register,
      @QueryParam("registers") List<String> registers,
      @QueryParam("set") List<String> set,
      @QueryParam("sets") List<String> sets,
      @QueryParam("map") List<String> map,
      @QueryParam("maps") List<String> maps,
      @QueryParam("after") String after,
      @QueryParam(WatchQuery.SYNCED) String synced,
      @QueryParam(WatchQuery.PAGES) String pages,
      @HeaderParam(HttpHeaders.LAST_EVENT_ID_HEADER) String lastEventId) {
    // This only refuses an invalid cursor, as a GET would.
    FeedCursor.position(after, lastEventId);
    return Response.ok().type(MediaType.SERVER_SENT_EVENTS_TYPE).build();
  }
}

package io.parley.api.log;

import io.parley.api.http.Paging;
import io.parley.api.http.RequestBody;
import io.parley.api.http.TextBody;
import io.parley.api.response.PageBudget;
import io.parley.api.stream.EventStreamAdmission;
import io.parley.api.stream.EventStreams;
import io.parley.api.stream.FeedCursor;
import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.crdt.VersionVector;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.node.config.LimitSettings;
import io.parley.node.config.Settings;
import io.parley.node.state.EventLog;
import io.parley.persistence.query.LogReader;
import io.parley.replica.Entry;
import io.parley.replica.Feed;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HEAD;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.sse.Sse;
import jakarta.ws.rs.sse.SseEventSink;
import java.io.InputStream;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The log for consumers: each entry once, in an order that respects causality. */
@Path("log")
@ApplicationScoped
public class FeedResource {

  @Inject private NodeStatus node;
  @Inject private Service<Settings> settings;
  @Inject private Service<EventLog> log;
  @Inject private Service<LogReader> logReader;

  @Inject private EventStreams streams;

  @Inject private PageBudget budget;

  /** A page of the feed. It always has {@code next}, because consumers keep polling. */
  @GET
  @Path("feed")
  @Produces(MediaType.APPLICATION_JSON)
  public Response feed(
      @QueryParam("limit") String limit,
      @QueryParam("after") @Nullable String after,
      @Context HttpServletRequest request) {

    int max = Paging.limit(limit);
    return page(
        request,
        after,
        () -> {
          Feed feed = log.get().feed(FeedCursor.decode(after), max);
          return EntryJson.page(
              feed.entries(),
              Json.object().add("next", FeedCursor.encode(feed.next())).add("more", feed.more()));
        });
  }

  /** How far a consumer with this cursor is behind this node. */
  @GET
  @Path("lag")
  @Produces(MediaType.APPLICATION_JSON)
  public Response lag(
      @QueryParam("after") @Nullable String after, @Context HttpServletRequest request) {

    return page(
        request,
        after,
        () -> {
          VersionVector cursor = FeedCursor.decode(after);
          List<Entry> next = log.get().feed(cursor, 1).entries();
          long entries = next.isEmpty() ? 0 : logReader.get().countAfter(node.state(), cursor);
          long micros = next.isEmpty() ? 0 : Math.max(0, node.time() - next.get(0).timestamp());
          return Json.bytes(
              Json.object().add("entries", entries).add("age", Times.duration(micros)));
        });
  }

  /** As {@link #feed}, for a cursor that is too long for a URL. */
  @POST
  @Path("feed")
  @Produces(MediaType.APPLICATION_JSON)
  public Response feedAfterBody(
      @QueryParam("limit") String limit,
      InputStream body,
      @Context HttpHeaders headers,
      @Context HttpServletRequest request) {
    return feed(limit, cursor(body, headers), request);
  }

  /** As {@link #lag}, for a cursor that is too long for a URL. */
  @POST
  @Path("lag")
  @Produces(MediaType.APPLICATION_JSON)
  public Response lagAfterBody(
      InputStream body, @Context HttpHeaders headers, @Context HttpServletRequest request) {
    return lag(cursor(body, headers), request);
  }

  /** A cursor takes memory for each of its origins, even for those that are unknown here. */
  private Response page(
      HttpServletRequest request, @Nullable String cursor, Supplier<byte[]> page) {
    int origins =
        Math.max(
            node.state().states().size(),
            cursor == null ? 0 : cursor.length() / FeedCursor.MIN_ORIGIN_CHARS);
    return budget.page(request, PageBudget.PAGE_BYTES, origins, page);
  }

  private @Nullable String cursor(InputStream body, HttpHeaders headers) {
    int max = settings.get().get(LimitSettings.MAX_LINES_BYTES);
    String cursor =
        TextBody.text(RequestBody.read(body, headers, max, LimitSettings.MAX_LINES_BYTES.name()))
            .strip();
    return cursor.isEmpty() ? null : cursor;
  }

  /** The feed as server-sent events, until the client disconnects. */
  @GET
  @Path("events")
  @Produces(MediaType.SERVER_SENT_EVENTS)
  @EventStreamAdmission.Required
  public void events(
      @QueryParam("after") String after,
      @HeaderParam(HttpHeaders.LAST_EVENT_ID_HEADER) String lastEventId,
      @Context SseEventSink sink,
      @Context Sse sse,
      @Context HttpServletRequest request) {
    streams.openLog(
        sink, sse, new LogEvents(log.get(), FeedCursor.position(after, lastEventId)), request);
  }

  /** Returns the headers of a GET without opening a stream. */
  @HEAD
  @Path("events")
  @Produces(MediaType.SERVER_SENT_EVENTS)
  public Response eventsHead(
      @QueryParam("after") String after,
      @HeaderParam(HttpHeaders.LAST_EVENT_ID_HEADER) String lastEventId) {
    FeedCursor.position(after, lastEventId);
    return Response.ok().type(MediaType.SERVER_SENT_EVENTS_TYPE).build();
  }

  /** The latest entries, for display. Consumers can continue from the {@code feed} cursor. */
  @GET
  @Path("latest")
  @Produces(MediaType.APPLICATION_JSON)
  public Response latest(
      @QueryParam("limit") String limit,
      @QueryParam("before") String before,
      @Context HttpServletRequest request) {
    int max = Paging.limit(limit);
    return page(
        request, null, () -> LatestEntries.page(logReader.get(), node.state(), before, max));
  }
}

package io.parley.api.log;

import io.parley.api.cloudevents.CloudEventFeed;
import io.parley.api.csv.CsvRequest;
import io.parley.api.http.Paging;
import io.parley.api.http.QueryFlag;
import io.parley.api.http.RequestBody;
import io.parley.api.http.TextBody;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.response.AsyncResponses;
import io.parley.api.response.Downloads;
import io.parley.api.response.PageBudget;
import io.parley.api.route.RequestContext;
import io.parley.api.session.Sessions;
import io.parley.api.stream.EventStreamAdmission;
import io.parley.api.stream.EventStreams;
import io.parley.api.stream.FeedCursor;
import io.parley.api.stream.FeedPosition;
import io.parley.api.stream.FilterQuery;
import io.parley.crdt.VersionVector;
import io.parley.node.DataServices;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.node.config.LimitSettings;
import io.parley.node.config.Settings;
import io.parley.node.group.EventChanges;
import io.parley.node.state.ConsumerChoices;
import io.parley.node.state.FeedService;
import io.parley.persistence.query.LogReader;
import io.parley.replica.EntryFilter;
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
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The log for consumers: each entry once, in an order that respects causality. */
@Path("log")
@ApplicationScoped
public class FeedResource {

  @Inject private NodeStatus node;
  @Inject private Service<Settings> settings;
  @Inject private Service<DataServices> data;
  @Inject private Service<LogReader> logReader;
  @Inject private Service<EventChanges> eventChanges;
  @Inject private EventStreams streams;
  @Inject private PageBudget budget;
  @Inject private Sessions sessions;
  @Inject private AsyncResponses responses;
  @Inject private Downloads downloads;

  /**
   * A page of the feed. It always has {@code next}, because consumers keep polling.
   *
   * @return null if the response follows later, because it is CSV or this node must catch up with
   *     the cursor
   */
  @GET
  @Path("feed")
  @Produces({MediaType.APPLICATION_JSON, CloudEventFeed.MEDIA_TYPE, CsvRequest.MEDIA_TYPE})
  public @Nullable Response feed(
      @QueryParam("limit") String limit,
      @QueryParam("after") @Nullable String after,
      @QueryParam("stream") List<String> stream,
      @QueryParam("key") String key,
      @QueryParam("from") String from,
      @QueryParam("to") String to,
      @QueryParam("corrections") @Nullable String corrections,
      @QueryParam("changes") @Nullable String changes,
      @QueryParam("partial") @Nullable String partial,
      @QueryParam("separator") @Nullable String separator,
      @QueryParam("raw") @Nullable String raw,
      @Context HttpServletRequest request) {
    int max = Paging.limit(limit);
    RequestContext call = RequestContext.of(request);
    EntryFilter filter = new FilterQuery(stream, key, from, to).readableBy(call.caller());
    Optional<CsvRequest> csv = CsvRequest.of(call.accept(), separator, raw);
    boolean wantsChanges = QueryFlag.of("changes", changes);
    ConsumerChoices choices = FeedPages.choices(corrections, wantsChanges, partial);
    if (wantsChanges) {
      if (csv.isPresent()
          || call.accept().prefers(CloudEventFeed.MEDIA_TYPE, MediaType.APPLICATION_JSON)) {
        throw RequestException.invalid(
            "changes: only application/json can show them; send Accept: application/json, or leave the parameter out");
      }
      return whenCaughtUp(
          request,
          after,
          () ->
              page(
                  call,
                  after,
                  () ->
                      FeedPages.changes(
                          data.get().feed(),
                          eventChanges.get(),
                          FeedPosition.parse(after),
                          filter,
                          choices,
                          max)));
    }
    if (csv.isPresent()
        && call.accept().prefers(CsvRequest.MEDIA_TYPE, CloudEventFeed.MEDIA_TYPE)) {
      FeedCsv table =
          new FeedCsv(
              feedService(corrections),
              FeedPosition.parse(after).cursor(),
              node.state().version(),
              filter,
              limit == null ? Paging.MAX : max);
      downloads.respond(request, csv.get().download("feed", table));
      return null;
    }
    FeedService feed = FeedPages.forConsumer(data.get().feed(), corrections);
    return whenCaughtUp(
        request,
        after,
        () ->
            feedPage(
                feed,
                call,
                after,
                () -> FeedPages.consume(feed, FeedPosition.parse(after), filter, choices, max)));
  }

  /**
   * Builds the page. If this node is behind the cursor, it returns null instead, waits briefly for
   * the missing writes without a thread, and responds with the outcome of a second attempt.
   */
  private @Nullable Response whenCaughtUp(
      HttpServletRequest request, @Nullable String after, Supplier<Response> page) {
    RequestContext call = RequestContext.of(request);
    try {
      return page.get();
    } catch (RequestException e) {
      if (e.kind() != ProblemKind.BEHIND) {
        throw e;
      }
    }
    responses.when(
        sessions.catchUp(FeedPosition.parse(after).cursor(), call.caller().name()),
        request,
        waited -> {
          try {
            return page.get();
          } finally {
            // This method has returned long ago, so nothing else would release the page's budget.
            call.onEnd(call::returned);
          }
        });
    return null;
  }

  private FeedService feedService(@Nullable String corrections) {
    return data.get().feed().withCorrections(FilterQuery.wantsCorrections(corrections));
  }

  private Response feedPage(
      FeedService feed,
      RequestContext call,
      @Nullable String after,
      Supplier<FeedPages.Page> read) {
    Response page =
        call.accept().prefers(CloudEventFeed.MEDIA_TYPE, MediaType.APPLICATION_JSON)
            ? cloudEvents(call, after, read)
            : page(call, after, () -> FeedPages.json(feed, read.get()));
    page.getHeaders().add(HttpHeaders.VARY, HttpHeaders.ACCEPT);
    return page;
  }

  /**
   * A page as CloudEvents. The feed is read inside the memory budget's callback, and is handed out
   * through an array because the response's headers need its cursor.
   */
  private Response cloudEvents(
      RequestContext call, @Nullable String after, Supplier<FeedPages.Page> read) {
    FeedPages.Page[] feed = new FeedPages.Page[1];
    Response page =
        page(
            call,
            after,
            () -> {
              feed[0] = read.get();
              return CloudEventFeed.batch(feed[0].feed());
            });
    return CloudEventFeed.response(page, feed[0].next().text(), feed[0].feed().more());
  }

  /** How far a consumer with this cursor is behind this node. */
  @GET
  @Path("lag")
  @Produces(MediaType.APPLICATION_JSON)
  public Response lag(
      @QueryParam("after") @Nullable String after,
      @QueryParam("stream") List<String> stream,
      @QueryParam("key") String key,
      @QueryParam("from") String from,
      @QueryParam("to") String to,
      @QueryParam("corrections") @Nullable String corrections,
      @Context HttpServletRequest request) {
    EntryFilter filter =
        new FilterQuery(stream, key, from, to).readableBy(RequestContext.of(request).caller());
    return page(
        RequestContext.of(request),
        after,
        () -> {
          VersionVector cursor = FeedPosition.parse(after).cursor();
          return FeedPages.lag(
              data.get().wholeLog(),
              feedService(corrections),
              cursor,
              filter,
              () ->
                  logReader
                      .get()
                      .countAfter(node.state(), filter, data.get().feed().corrected(cursor)),
              node.time());
        });
  }

  /** As {@link #feed}, for a cursor that is too long for a URL. */
  @POST
  @Path("feed")
  @Produces({MediaType.APPLICATION_JSON, CloudEventFeed.MEDIA_TYPE, CsvRequest.MEDIA_TYPE})
  public @Nullable Response feedAfterBody(
      @QueryParam("limit") String limit,
      @QueryParam("stream") List<String> stream,
      @QueryParam("key") String key,
      @QueryParam("from") String from,
      @QueryParam("to") String to,
      @QueryParam("corrections") @Nullable String corrections,
      @QueryParam("changes") @Nullable String changes,
      @QueryParam("partial") @Nullable String partial,
      @QueryParam("separator") @Nullable String separator,
      @QueryParam("raw") @Nullable String raw,
      InputStream body,
      @Context HttpHeaders headers,
      @Context HttpServletRequest request) {
    return feed(
        limit,
        cursor(body, headers),
        stream,
        key,
        from,
        to,
        corrections,
        changes,
        partial,
        separator,
        raw,
        request);
  }

  /** As {@link #lag}, for a cursor that is too long for a URL. */
  @POST
  @Path("lag")
  @Produces(MediaType.APPLICATION_JSON)
  public Response lagAfterBody(
      @QueryParam("stream") List<String> stream,
      @QueryParam("key") String key,
      @QueryParam("from") String from,
      @QueryParam("to") String to,
      @QueryParam("corrections") @Nullable String corrections,
      InputStream body,
      @Context HttpHeaders headers,
      @Context HttpServletRequest request) {
    return lag(cursor(body, headers), stream, key, from, to, corrections, request);
  }

  /**
   * Builds a page within the {@link PageBudget}. A cursor takes memory for each of its origins,
   * even for unknown ones, so their number is estimated from its length before it is decoded.
   */
  private Response page(RequestContext call, @Nullable String cursor, Supplier<byte[]> page) {
    int origins =
        Math.max(
            node.state().states().size(),
            cursor == null ? 0 : cursor.length() / FeedCursor.MIN_ORIGIN_CHARS);
    return budget.page(call, PageBudget.PAGE_BYTES, origins, page);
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
  @FeedAdmission.Required
  public void events(
      @QueryParam("after") String after,
      @QueryParam("stream") List<String> stream,
      @QueryParam("key") String key,
      @QueryParam("from") String from,
      @QueryParam("to") String to,
      @QueryParam("corrections") @Nullable String corrections,
      @QueryParam("partial") @Nullable String partial,
      @HeaderParam(HttpHeaders.LAST_EVENT_ID_HEADER) String lastEventId,
      @Context SseEventSink sink,
      @Context Sse sse,
      @Context HttpServletRequest request) {
    EntryFilter filter =
        new FilterQuery(stream, key, from, to).readableBy(RequestContext.of(request).caller());
    streams.openLog(
        sink,
        sse,
        new LogEvents(
            FeedPages.forConsumer(data.get().feed(), corrections),
            FeedPosition.parse(after, lastEventId),
            filter,
            FeedPages.choices(corrections, false, partial)),
        request);
  }

  /** Returns the headers of a GET without opening a stream. */
  @HEAD
  @Path("events")
  @Produces(MediaType.SERVER_SENT_EVENTS)
  @FeedAdmission.Required
  public Response eventsHead(
      @QueryParam("after") String after,
      @QueryParam("stream") List<String> stream,
      @QueryParam("key") String key,
      @QueryParam("from") String from,
      @QueryParam("to") String to,
      @QueryParam("corrections") @Nullable String corrections,
      @QueryParam("partial") @Nullable String partial,
      @HeaderParam(HttpHeaders.LAST_EVENT_ID_HEADER) String lastEventId) {
    // These calls only validate, so that a HEAD refuses the same parameters as the GET.
    FeedPosition.parse(after, lastEventId);
    QueryFlag.of("partial", partial);
    new FilterQuery(stream, key, from, to).parse();
    FilterQuery.wantsCorrections(corrections);
    return Response.ok().type(MediaType.SERVER_SENT_EVENTS_TYPE).build();
  }
}

package io.parley.api.log;

import io.parley.api.data.CounterJson;
import io.parley.api.http.Lines;
import io.parley.api.http.MediaTypes;
import io.parley.api.http.Paging;
import io.parley.api.http.Paths;
import io.parley.api.http.RequestBody;
import io.parley.api.http.TextBody;
import io.parley.api.problem.RequestException;
import io.parley.api.response.AsyncResponses;
import io.parley.api.response.DataWrite;
import io.parley.api.response.DataWrites;
import io.parley.api.response.PageBudget;
import io.parley.api.response.Responses;
import io.parley.api.response.StoredBytes;
import io.parley.api.session.IdempotencyKey;
import io.parley.api.text.Json;
import io.parley.api.text.Quoted;
import io.parley.crdt.Origin;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.node.config.LimitSettings;
import io.parley.node.config.Settings;
import io.parley.node.error.UnknownNameException;
import io.parley.node.state.Appended;
import io.parley.node.state.EventLog;
import io.parley.node.state.Value;
import io.parley.persistence.query.LogPage;
import io.parley.persistence.query.LogPosition;
import io.parley.persistence.query.LogReader;
import io.parley.replica.Counters;
import io.parley.replica.Entry;
import io.parley.replica.ReplicaState;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObjectBuilder;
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
import jakarta.ws.rs.core.UriInfo;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;

/** The log: appending, reading, and recording removals. */
@Path("log")
@ApplicationScoped
public class LogResource {

  private static final String SEQUENCE = "0|[1-9][0-9]{0,17}";

  @Inject private NodeStatus node;
  @Inject private Service<Settings> settings;
  @Inject private Service<EventLog> log;
  @Inject private Service<LogReader> logReader;

  @Inject private AsyncResponses responses;
  @Inject private DataWrites writes;

  @Inject private PageBudget budget;

  /** Appends the body as one entry, or each of its lines. */
  @POST
  @Path("entries")
  @Produces(MediaType.APPLICATION_JSON)
  public void append(InputStream body, @Context HttpServletRequest request) {
    String mediaType = MediaTypes.ofBody(request.getHeader(HttpHeaders.CONTENT_TYPE));
    String key = IdempotencyKey.of(request);
    // Read this outside the callback: injected objects work only on the request thread.
    String entries = Paths.base(request) + "log/entries/";
    int maxValue = settings.get().get(LimitSettings.MAX_VALUE);
    boolean many = MediaTypes.isLines(mediaType);
    List<Value> values;
    if (many) {
      int maxBytes = settings.get().get(LimitSettings.MAX_LINES_BYTES);
      byte[] bytes = RequestBody.read(body, request, maxBytes, "parley.max-lines-bytes");
      values =
          Lines.split(bytes, settings.get().get(LimitSettings.MAX_LINES), maxValue).stream()
              .map(line -> new Value(MediaTypes.JSON, line.json()))
              .toList();
    } else {
      byte[] payload = RequestBody.read(body, request, maxValue, "parley.max-value");
      values = List.of(new Value(mediaType, TextBody.payload(mediaType, payload)));
    }
    responses.when(
        log.get().append(values, key),
        request,
        done -> created(entries, done, many ? EntryJson.many(done) : EntryJson.one(done)));
  }

  private static Response created(String entries, Appended appended, JsonObjectBuilder body) {
    String location =
        entries + Paths.encoded(appended.origin().toString()) + "/" + appended.first();
    return Responses.jsonBuilder(Response.Status.CREATED, body)
        .header(HttpHeaders.LOCATION, location)
        .build();
  }

  /** A page in log order. */
  @GET
  @Path("entries")
  @Produces(MediaType.APPLICATION_JSON)
  public Response entries(
      @QueryParam("origin") String origin,
      @QueryParam("limit") String limitText,
      @QueryParam("after") String after,
      @Context HttpServletRequest request) {
    int limit = Paging.limit(limitText);
    Optional<LogPosition> from = Optional.ofNullable(after).map(EntryJson::position);
    Optional<Origin> one = Optional.ofNullable(origin).map(Origin::parse);
    return budget.page(
        request,
        () -> {
          LogPage page =
              one.isEmpty()
                  ? logReader.get().page(node.state(), from, limit, PageBudget.PAGE_BYTES)
                  : stream(one.get(), from, limit);
          JsonObjectBuilder next = Json.object();
          if (page.more()) {
            next.add("next", EntryJson.cursor(page.entries().get(page.entries().size() - 1)));
          }
          return EntryJson.page(page.entries(), next);
        });
  }

  private LogPage stream(Origin origin, Optional<LogPosition> after, int limit) {
    ReplicaState state = node.state();
    if (state.version(origin) == 0 && !origin.equals(state.current())) {
      throw new UnknownNameException(
          "origin: got %s, of which this node has nothing".formatted(origin));
    }
    if (after.isPresent() && !after.get().origin().equals(origin)) {
      throw RequestException.invalid(
          "after: got a place in another list, want one that this call gave for " + origin);
    }
    long from = after.map(place -> place.sequence() + 1).orElse(0L);
    return logReader.get().page(state, origin, from, limit, PageBudget.PAGE_BYTES);
  }

  /** The payload as it was written. */
  @GET
  @Path("entries/{origin}/{sequence}")
  public Response payload(
      @PathParam("origin") String originText,
      @PathParam("sequence") String sequenceText,
      @Context HttpHeaders headers,
      @Context HttpServletRequest request) {
    Origin origin = Origin.parse(originText);
    if (!sequenceText.matches(SEQUENCE)) {
      throw RequestException.invalid(
          "sequence: got %s, want a whole number from 0".formatted(Quoted.of(sequenceText)));
    }
    long sequence = Long.parseLong(sequenceText);
    Entry entry =
        logReader
            .get()
            .entry(node.state(), origin, sequence)
            .orElseThrow(() -> unknown(origin, sequence));
    return StoredBytes.of(entry).read(headers, request);
  }

  private UnknownNameException unknown(Origin origin, long sequence) {
    long size = node.state().of(origin).log().size();
    return new UnknownNameException(
        "entry: got %d of %s, this node has %s"
            .formatted(
                sequence,
                origin,
                size == 0 ? "none of this origin" : "those from 0 to " + (size - 1)));
  }

  /** Records one removal. */
  @POST
  @Path("removals")
  @Produces(MediaType.APPLICATION_JSON)
  public void remove(InputStream body, @Context HttpHeaders headers, @Context UriInfo uri) {
    RequestBody.none(body, headers);
    writes.respond(
        new DataWrite<>(
            log.get().removing(),
            activity -> CounterJson.of(Counters.ACTIVITY, activity),
            List.of("removal")),
        uri);
  }
}

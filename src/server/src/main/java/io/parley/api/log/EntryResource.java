package io.parley.api.log;

import io.parley.api.http.Paging;
import io.parley.api.problem.LocatedException;
import io.parley.api.problem.RequestException;
import io.parley.api.response.PageBudget;
import io.parley.api.response.StoredBytes;
import io.parley.api.route.RequestContext;
import io.parley.api.stream.FilterQuery;
import io.parley.api.text.Quoted;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.node.DataServices;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.node.error.UnknownNameException;
import io.parley.node.state.WholeLog;
import io.parley.persistence.query.LogPage;
import io.parley.persistence.query.LogPosition;
import io.parley.persistence.query.LogReader;
import io.parley.persistence.query.LogSieve;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.ReplicaState;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Lists of the log, and single entries. Unlike the feed, they show every stored copy. */
@Path("log")
@ApplicationScoped
public class EntryResource {
  private static final Pattern ID = Pattern.compile("([^/]+)/([0-9]{1,18})");

  @Inject private NodeStatus node;
  @Inject private Service<LogReader> logReader;
  @Inject private PageBudget budget;
  @Inject private Service<DataServices> data;

  /** A page in log order, or in its reverse. */
  @GET
  @Path("entries")
  @Produces(MediaType.APPLICATION_JSON)
  public Response entries(
      @QueryParam("origin") String origin,
      @QueryParam("limit") String limit,
      @QueryParam("after") String after,
      @QueryParam("order") String order,
      @QueryParam("stream") List<String> stream,
      @QueryParam("key") String key,
      @QueryParam("from") String from,
      @QueryParam("to") String to,
      @QueryParam("corrections") @Nullable String corrections,
      @Context HttpServletRequest request) {
    int max = Paging.limit(limit);
    boolean descending = Paging.isDescending(order);
    EntryFilter filter =
        new FilterQuery(stream, key, from, to).readableBy(RequestContext.of(request).caller());
    Optional<LogPosition> start = Optional.ofNullable(after).map(EntryJson::position);
    Optional<Origin> one = Optional.ofNullable(origin).map(Origin::parse);
    ReplicaState state = node.state();
    one.ifPresent(listed -> checkOrigin(state, listed, start));
    return budget.page(
        request,
        () ->
            EntryJson.list(
                resolved(
                    LogSieve.page(
                        (at, count) ->
                            descending
                                ? backwards(state, filter, one, at, count)
                                : forwards(state, filter, one, at, count),
                        start,
                        max,
                        PageBudget.PAGE_BYTES,
                        FilterQuery.listed(corrections))),
                omitsArchived(state, filter, one)));
  }

  private LogPage resolved(LogPage page) {
    return data.get().wholeLog().resolve(page, PageBudget.PAGE_BYTES);
  }

  /**
   * Whether the archive has entries that the list would show if they were still in the database.
   */
  private boolean omitsArchived(ReplicaState state, EntryFilter filter, Optional<Origin> only) {
    // The count is of the entries after a cursor. To count only one origin, build a cursor that is
    // at the end of all the others.
    Map<Origin, Long> unlisted = new HashMap<>(only.isEmpty() ? Map.of() : state.version().asMap());
    only.ifPresent(unlisted::remove);
    return data.get().wholeLog().counts().after(VersionVector.of(unlisted), filter).entries() > 0;
  }

  private LogPage forwards(
      ReplicaState state,
      EntryFilter filter,
      Optional<Origin> origin,
      Optional<LogPosition> after,
      int max) {
    if (origin.isEmpty()) {
      return logReader.get().page(state, filter, after, max, PageBudget.PAGE_BYTES);
    }
    long first = after.map(place -> place.sequence() + 1).orElse(0L);
    return logReader.get().page(state, filter, origin.get(), first, max, PageBudget.PAGE_BYTES);
  }

  private LogPage backwards(
      ReplicaState state,
      EntryFilter filter,
      Optional<Origin> origin,
      Optional<LogPosition> before,
      int max) {
    if (origin.isEmpty()) {
      return logReader.get().latest(state, filter, before, max, PageBudget.PAGE_BYTES);
    }
    long end = before.map(LogPosition::sequence).orElse(Long.MAX_VALUE);
    return logReader.get().latest(state, filter, origin.get(), end, max, PageBudget.PAGE_BYTES);
  }

  private static void checkOrigin(ReplicaState state, Origin origin, Optional<LogPosition> after) {
    if (state.version(origin) == 0 && !origin.equals(state.current())) {
      throw new UnknownNameException(
          "origin: got %s, of which this node has nothing; GET /replica lists the origins"
              .formatted(origin));
    }
    if (after.isPresent() && !after.get().origin().equals(origin)) {
      throw RequestException.invalid(
          "after: got a cursor of another list, want the next of an earlier page with origin="
              + origin);
    }
  }

  /**
   * The latest entries, for display. Consumers can continue from the {@code feed} cursor.
   *
   * @param before an entry, as {@code origin/sequence}. It is no cursor, because a reader must also
   *     be able to page back from an entry that it got through an event stream
   */
  @GET
  @Path("latest")
  @Produces(MediaType.APPLICATION_JSON)
  public Response latest(
      @QueryParam("limit") String limit,
      @QueryParam("before") String before,
      @QueryParam("stream") List<String> stream,
      @QueryParam("key") String key,
      @QueryParam("from") String from,
      @QueryParam("to") String to,
      @QueryParam("corrections") @Nullable String corrections,
      @Context HttpServletRequest request) {
    int max = Paging.limit(limit);
    EntryFilter filter =
        new FilterQuery(stream, key, from, to).readableBy(RequestContext.of(request).caller());
    ReplicaState state = node.state();
    return budget.page(
        request,
        PageBudget.PAGE_BYTES,
        state.states().size(),
        () -> {
          Optional<LogPosition> end =
              Optional.ofNullable(before)
                  .filter(id -> !id.isEmpty())
                  .map(id -> LogPosition.of(readable(find(state, id), request)));
          return EntryJson.latest(
              resolved(
                  LogSieve.page(
                      (at, count) -> backwards(state, filter, Optional.empty(), at, count),
                      end,
                      max,
                      PageBudget.PAGE_BYTES,
                      FilterQuery.listed(corrections))),
              state.version(),
              omitsArchived(state, filter, Optional.empty()));
        });
  }

  private Entry find(ReplicaState state, String id) {
    Matcher parts = ID.matcher(id);
    if (!parts.matches()) {
      throw RequestException.invalid(
          "before: got %s, want an entry's origin, '/' and its sequence".formatted(Quoted.of(id)));
    }
    try {
      return find(state, Origin.parse(parts.group(1)), Long.parseLong(parts.group(2)));
    } catch (UnknownNameException e) {
      throw new LocatedException("before", e);
    }
  }

  private Entry find(ReplicaState state, Origin origin, long sequence) {
    WholeLog log = data.get().wholeLog();
    return logReader
        .get()
        .entry(state, origin, sequence)
        .or(() -> log.cutHeader(origin, sequence))
        .orElseThrow(
            () -> EntryAccess.unknown(state.of(origin), log.firstSequence(origin), sequence));
  }

  /** The payload as it was written. */
  @GET
  @Path("entries/{origin}/{sequence}")
  public Response payload(
      @PathParam("origin") String originText,
      @PathParam("sequence") String sequenceText,
      @Context HttpServletRequest request) {
    Origin origin = Origin.parse(originText);
    long sequence = EntryAccess.sequence(sequenceText);
    ReplicaState state = node.state();
    Entry found = readable(find(state, origin, sequence), request);
    Entry entry = EntryAccess.withBody(state, data.get().wholeLog().resolve(found));
    Response response = StoredBytes.of(entry).read(request);
    PayloadHeaders.of(entry).forEach(response.getHeaders()::add);
    return response;
  }

  private static Entry readable(Entry entry, HttpServletRequest request) {
    return EntryAccess.readable(entry, RequestContext.of(request).caller());
  }
}

package io.parley.api.log;

import io.parley.access.Caller;
import io.parley.access.Rights;
import io.parley.api.cloudevents.CloudEventHeaders;
import io.parley.api.http.JsonFields;
import io.parley.api.http.Lines;
import io.parley.api.http.MediaTypes;
import io.parley.api.http.Paths;
import io.parley.api.http.RequestBody;
import io.parley.api.http.TextBody;
import io.parley.api.response.AsyncResponses;
import io.parley.api.response.DataWrites;
import io.parley.api.response.Responses;
import io.parley.api.route.RequestContext;
import io.parley.api.session.IdempotencyKey;
import io.parley.node.DataServices;
import io.parley.node.Service;
import io.parley.node.config.LimitSettings;
import io.parley.node.retention.CleanerTask;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.NewEntry;
import io.parley.replica.StreamPattern;
import io.parley.replica.internal.stream.Patterns;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObjectBuilder;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PATCH;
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
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Appending to a stream, and the totals and policies of streams. */
@NullMarked
@Path("streams")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class StreamResource {
  @Inject private Service<DataServices> services;
  @Inject private AsyncResponses responses;
  @Inject private Service<CleanerTask> cleaner;
  @Inject private DataWrites writes;

  /** Appends the body as one entry, or each of its lines. */
  @POST
  @Path("{stream}/entries")
  public void append(
      @PathParam("stream") String stream, InputStream body, @Context HttpServletRequest request) {
    CloudEventHeaders.of(request).requireNone(StreamPattern.requireName(stream));
    CloudEventHeaders.requireNoEvent(request.getHeader(HttpHeaders.CONTENT_TYPE), stream);
    write(stream, body, request);
  }

  /** For {@code /log/entries}, which stores a body of any media type. */
  public void appendToDefault(InputStream body, HttpServletRequest request) {
    CloudEventHeaders.of(request).requireNone(Entry.DEFAULT_STREAM);
    write(Entry.DEFAULT_STREAM, body, request);
  }

  private void write(String stream, InputStream body, HttpServletRequest request) {
    Caller caller = RequestContext.of(request).caller();
    caller.rights().requireAppend(stream);
    String mediaType = MediaTypes.ofBody(request.getHeader(HttpHeaders.CONTENT_TYPE));
    String key = IdempotencyKey.of(request);
    EntryAttributes attributes =
        AppendFields.ofHeaders(
            name -> Collections.list(request.getHeaders(name)), Appends.writer(caller));
    // Read this outside the callback: injected objects work only on the request thread.
    String base = Paths.base(request);
    DataServices data = services.get();
    int maxValue = data.settings().get(LimitSettings.MAX_VALUE);
    boolean many = MediaTypes.isLines(mediaType);
    List<NewEntry> entries = new ArrayList<>();
    if (many) {
      int maxBytes = data.settings().get(LimitSettings.MAX_LINES_BYTES);
      int maxLines = data.settings().get(LimitSettings.MAX_LINES);
      byte[] bytes = RequestBody.read(body, request, maxBytes, "parley.max-lines-bytes");
      for (Lines.Line line : Lines.split(bytes, maxLines, maxValue)) {
        EntryAttributes own = AppendFields.numbered(attributes, entries.size());
        entries.add(new NewEntry(stream, MediaTypes.JSON, line.json(), own));
      }
    } else {
      byte[] bytes = RequestBody.read(body, request, maxValue, "parley.max-value");
      entries.add(new NewEntry(stream, mediaType, TextBody.payload(mediaType, bytes), attributes));
    }
    responses.when(
        data.log().append(entries, key, caller.tenant()),
        request,
        done -> {
          JsonObjectBuilder json =
              many ? Appends.many(stream, done) : Appends.one(stream, done.get(0));

          return Appends.response(base, done, json);
        });
  }

  /** A page of the streams that the caller may read, by name. */
  @GET
  public Response list(
      @QueryParam("stream") List<String> patterns,
      @QueryParam("limit") @Nullable String limit,
      @QueryParam("after") @Nullable String after,
      @Context HttpServletRequest request) {
    Rights rights = RequestContext.of(request).caller().rights();
    return Responses.json(
        StreamJson.list(services.get(), cleaner.get().status(), rights, patterns, limit, after));
  }

  /** The totals and policy of one stream, or the policy of a pattern. */
  @GET
  @Path("{stream}")
  public Response one(@PathParam("stream") String stream, @Context HttpServletRequest request) {
    Rights rights = RequestContext.of(request).caller().rights();
    return Responses.json(StreamJson.one(services.get(), cleaner.get().status(), rights, stream));
  }

  /** Removes a stream that has no entries left, or the limits of a pattern. */
  @DELETE
  @Path("{stream}")
  public void remove(
      @PathParam("stream") String stream,
      @QueryParam("confirm") @Nullable String confirm,
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri) {
    RequestBody.none(body, headers);
    writes.respond(
        Patterns.hasWildcard(stream)
            ? RetentionWrites.deletePattern(services.get(), stream, confirm)
            : StreamRemoval.of(services.get(), stream),
        uri);
  }

  /** Changes what a stream keeps, or all that match a pattern. */
  @PATCH
  @Path("{stream}")
  public void change(
      @PathParam("stream") String stream,
      @QueryParam("confirm") @Nullable String confirm,
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri) {
    JsonFields fields = RequestBody.patch(body, headers, RetentionWrites.POLICY_FIELDS);
    writes.respond(
        RetentionWrites.policy(services.get(), cleaner.get().status(), stream, fields, confirm),
        uri);
  }
}

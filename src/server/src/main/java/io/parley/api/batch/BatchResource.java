package io.parley.api.batch;

import io.parley.access.Caller;
import io.parley.access.RightsFormat;
import io.parley.api.body.BatchBudget;
import io.parley.api.data.RivalReport;
import io.parley.api.http.Lines;
import io.parley.api.http.MediaTypes;
import io.parley.api.http.Preferences;
import io.parley.api.http.QueryFlag;
import io.parley.api.http.RequestBody;
import io.parley.api.log.Appends;
import io.parley.api.problem.LocatedException;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.response.AsyncResponses;
import io.parley.api.response.DataWrite;
import io.parley.api.response.JsonBody;
import io.parley.api.route.RequestContext;
import io.parley.api.session.IdempotencyKey;
import io.parley.api.text.Json;
import io.parley.api.text.Quoted;
import io.parley.node.DataServices;
import io.parley.node.Service;
import io.parley.node.config.LimitSettings;
import io.parley.node.config.Settings;
import io.parley.node.error.MergeConflictException;
import io.parley.node.error.TooLargeException;
import io.parley.node.state.Appended;
import io.parley.node.state.Part;
import io.parley.node.state.PartRefusedException;
import io.parley.replica.Entry;
import io.parley.replica.NewEntry;
import io.parley.replica.internal.lane.Attempt;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Many small writes of any kind in one request and one commit. */
@Path("batch")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class BatchResource {
  @Inject private Service<DataServices> services;

  @Inject private AsyncResponses responses;
  @Inject private BatchBudget budget;

  /**
   * Writes each line, or each item of an array; all lines or none, unless {@code atomic=false}. A
   * batch with an idempotency key or a lane is written in one commit, and only once.
   */
  @POST
  public void write(
      @QueryParam("atomic") @Nullable String atomic,
      InputStream body,
      @Context HttpServletRequest request) {

    boolean all = isAtomic(atomic);
    String mediaType = MediaTypes.ofBody(request.getHeader(HttpHeaders.CONTENT_TYPE));
    boolean array = MediaTypes.essence(mediaType).equals(MediaTypes.JSON);
    if (!array && !MediaTypes.isLines(mediaType)) {
      throw new RequestException(
          ProblemKind.UNSUPPORTED_MEDIA_TYPE,
          "Content-Type: got %s, want %s, or an array as %s"
              .formatted(Quoted.of(mediaType), MediaTypes.LINES, MediaTypes.JSON));
    }
    BatchTerms terms =
        BatchTerms.of(
            IdempotencyKey.of(request),
            all,
            Preferences.minimal(Collections.list(request.getHeaders(Preferences.HEADER))),
            header -> IdempotencyKey.single(request, header.label()));
    DataServices data = services.get();
    byte[] bytes =
        RequestBody.read(
            body,
            request,
            data.settings().get(LimitSettings.MAX_LINES_BYTES),
            "parley.max-lines-bytes");
    int maxLines = data.settings().get(LimitSettings.MAX_LINES);
    budget.reserve(RequestContext.of(request), bytes, maxLines);
    List<Lines.Line> source =
        array ? Lines.ofArray(bytes, maxLines) : split(data.settings(), bytes);
    boolean shared = atomic == null && SharedRequest.is(request);
    if (shared) {
      SharedRequest.refuseResets(source);
    }
    CompletionStage<JsonBody> written =
        write(
            data,
            RequestContext.of(request).caller(),
            bytes,
            source,
            terms,
            request.getRequestURI());
    responses.whenWritten(
        shared && source.size() > 1 ? SharedRequest.askingToSplit(written) : written,
        request,
        answer -> Response.ok(answer.bytes(), MediaType.APPLICATION_JSON_TYPE).build());
  }

  /** Reads the parameter {@code atomic}, which is true if it is left out. */
  public static boolean isAtomic(@Nullable String parameter) {
    return parameter == null || QueryFlag.of("atomic", parameter);
  }

  /** Writes a batch. The result builds the answer, so that the caller's thread does that work. */
  public static CompletionStage<JsonBody> write(
      DataServices data,
      Caller caller,
      byte[] body,
      @Nullable String key,
      boolean atomic,
      String instance) {

    return write(data, caller, body, new BatchTerms(key, atomic, false, null), instance);
  }

  /** The same, on any terms. */
  public static CompletionStage<JsonBody> write(
      DataServices data, Caller caller, byte[] body, BatchTerms terms, String instance) {
    return write(data, caller, body, split(data.settings(), body), terms, instance);
  }

  private static CompletionStage<JsonBody> write(
      DataServices data,
      Caller caller,
      byte[] body,
      List<Lines.Line> source,
      BatchTerms terms,
      String instance) {
    // Only the numbers are kept, so that the lines' bytes are freed while the batch waits.
    String unit = source.get(0).unit();
    BatchParser.Parsed parsed = new BatchParser(data, caller, terms, instance).parse(source);
    List<Integer> numbers = parsed.numbers();
    List<BatchLine<?>> lines = parsed.lines();
    boolean hasElements = lines.stream().anyMatch(BatchLine::isOfElement);
    return commit(data, caller, body, lines, terms, instance)
        // The wrapper lets the response count the concurrent values of sets and maps again, once
        // the write has reached the requested nodes.
        .thenApply(written -> hasElements ? new RivalReport(written, data) : written)
        .exceptionally(
            failure -> {
              Throwable cause =
                  failure instanceof CompletionException ? failure.getCause() : failure;
              // One line has failed the whole batch, so the error names it, as in "line 7".
              if (cause instanceof PartRefusedException part && part.getCause() != null) {
                throw new LocatedException(unit + " " + numbers.get(part.index()), part.getCause());
              }
              throw new CompletionException(cause);
            });
  }

  private static CompletionStage<JsonBody> commit(
      DataServices data,
      Caller caller,
      byte[] body,
      List<BatchLine<?>> lines,
      BatchTerms terms,
      String instance) {
    String key = terms.key();
    boolean atomic = terms.atomic();
    Attempt attempt = terms.attempt();
    if (key != null
        && attempt == null
        && lines.stream().allMatch(line -> line.plain().isPresent())) {
      // Under an idempotency key, the node must remember the response. A batch of only plain
      // appends (see BatchLine) becomes one append, for which a range of entries is enough.
      List<NewEntry> entries = lines.stream().map(line -> line.plain().orElseThrow()).toList();
      return data.log()
          .append(entries, key)
          .<JsonBody>thenApply(appended -> () -> answer(appended))
          .exceptionallyCompose(
              failure ->
                  // A stream's hard limit refuses the whole append, although it may admit some
                  // lines. The batch is then written line by line, and the key is stored for that
                  // form. So a retry gets a conflict from the append above, and takes the same way.
                  !atomic
                          && (failure.getCause() instanceof TooLargeException
                              || failure.getCause() instanceof MergeConflictException)
                      ? commitLines(data, caller, body, lines, terms, instance)
                      : CompletableFuture.failedStage(failure));
    }
    return commitLines(data, caller, body, lines, terms, instance);
  }

  private static CompletionStage<JsonBody> commitLines(
      DataServices data,
      Caller caller,
      byte[] body,
      List<BatchLine<?>> lines,
      BatchTerms terms,
      String instance) {
    String key = terms.key();
    boolean atomic = terms.atomic();
    Attempt attempt = terms.attempt();
    List<Part<?>> parts = BatchLine.parts(lines);
    if (key != null) {
      // The rights are part of what identifies the request. A retry with other rights is then a
      // conflict, instead of replaying a response that the caller may no longer see.
      List<?> request =
          caller.rights().isRestricted()
              ? List.of("batch", atomic, body, RightsFormat.text(caller.rights()))
              : List.of("batch", atomic, body);
      DataWrite<?> write =
          new DataWrite<>(
              attempt == null
                  ? data.batches().inOneCommit(parts, atomic)
                  : data.batches().attempting(parts, attempt),
              done -> BatchLine.answer(lines, instance),
              request);
      return data.batches().commit(write.remembered(key, data)).thenApply(JsonBody::of);
    }
    return (atomic ? data.batches().writeAll(parts) : data.batches().write(parts))
        .thenApply(done -> () -> BatchLine.answer(lines, instance));
  }

  private static List<Lines.Line> split(Settings settings, byte[] body) {
    return Lines.split(
        body, settings.get(LimitSettings.MAX_LINES), settings.get(LimitSettings.MAX_LINES_BYTES));
  }

  private static JsonObjectBuilder answer(List<Appended> appended) {
    JsonArrayBuilder items = Json.array();
    appended.forEach(
        one ->
            items.add(
                Json.object()
                    .add("status", Response.Status.CREATED.getStatusCode())
                    .add("body", Appends.one(Entry.DEFAULT_STREAM, one))));
    return Json.object().add("items", items);
  }
}

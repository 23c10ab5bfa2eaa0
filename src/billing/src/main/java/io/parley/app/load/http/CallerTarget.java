package io.parley.app.load.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.access.Caller;
import io.parley.api.batch.BatchResource;
import io.parley.api.body.BatchBudget;
import io.parley.api.cloudevents.CloudEventHeaders;
import io.parley.api.cloudevents.CloudEventReader;
import io.parley.api.http.LimitedBody;
import io.parley.api.http.MediaTypes;
import io.parley.api.http.Names;
import io.parley.api.log.Appends;
import io.parley.api.log.EntryJson;
import io.parley.api.log.SourceView;
import io.parley.api.log.StreamJson;
import io.parley.api.problem.Problem;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.Problems;
import io.parley.api.problem.RequestException;
import io.parley.api.response.AsyncResponses;
import io.parley.api.response.PageBudget;
import io.parley.api.route.RequestContext;
import io.parley.api.stream.FilterQuery;
import io.parley.api.text.Json;
import io.parley.app.correction.http.CorrectionWrites;
import io.parley.app.correction.service.CorrectionService;
import io.parley.app.load.Target;
import io.parley.app.load.option.JsonText;
import io.parley.node.DataServices;
import io.parley.node.NodeStatus;
import io.parley.node.config.LimitSettings;
import io.parley.node.error.UnconfirmedException;
import io.parley.persistence.query.LogPage;
import io.parley.persistence.query.LogPosition;
import io.parley.persistence.query.LogReader;
import io.parley.persistence.query.NamedCellReader;
import io.parley.persistence.query.NamedPage;
import io.parley.persistence.query.RegisterHead;
import io.parley.replica.EntryFilter;
import io.parley.replica.NewEntry;
import io.parley.replica.RegisterCell;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets the loader run inside the node for an uploaded file. It calls the services behind each route
 * directly, with the checks that the caller's own requests would have to pass.
 *
 * @param afterBatch runs whenever some rows have been stored or compared
 */
record CallerTarget(
    DataServices data,
    CorrectionService corrections,
    NodeStatus node,
    NamedCellReader names,
    LogReader log,
    BatchBudget budget,
    RequestContext call,
    Caller caller,
    String stream,
    Runnable afterBatch)
    implements Target {
  private static final int PAGE_SIZE = 1000;
  private static final String EVENTS = "application/cloudevents-batch+json";

  CallerTarget reporting(Runnable progress) {
    return new CallerTarget(
        data, corrections, node, names, log, budget, call, caller, stream, progress);
  }

  @Override
  public List<String> registers(String prefix) {
    return guarded(
        () -> {
          caller.rights().requireReadName(prefix);
          List<String> all = new ArrayList<>();
          Optional<String> after = Optional.of("");
          while (after.isPresent()) {
            NamedPage<RegisterHead> page =
                names.registers(node.time(), prefix, after.get(), PAGE_SIZE);
            page.items().forEach(head -> all.add(head.name()));
            after = page.next();
          }
          return all;
        });
  }

  @Override
  public Optional<JsonObject> register(String name) {
    return guarded(
        () -> {
          caller.rights().requireReadName(Names.check(name));
          return data.registers()
              .read(name)
              .map(RegisterCell::value)
              .map(value -> parse(name, value));
        });
  }

  private static JsonObject parse(String name, byte[] value) {
    try {
      return JsonText.parse(new String(value, UTF_8));
    } catch (JsonException e) {
      throw new RequestException(
          ProblemKind.MERGE_CONFLICT,
          "register %s: got another value, want the JSON object that a load wrote; delete it"
              .formatted(name));
    }
  }

  @Override
  public JsonObject source(String name) {
    SourceView view = new SourceView(caller.rights(), Appends.writer(caller), stream);
    return guarded(() -> StreamJson.source(data.streams(), view, name).build());
  }

  @Override
  public JsonObject entries(@Nullable String after) {
    return guarded(
        () -> {
          caller.rights().requireReadStream(stream);
          EntryFilter filter =
              new FilterQuery(List.of(stream), null, null, null).readableBy(caller);
          Optional<LogPosition> before = Optional.ofNullable(after).map(EntryJson::position);
          LogPage page = log.latest(node.state(), filter, before, PAGE_SIZE, PageBudget.PAGE_BYTES);
          boolean archived = data.wholeLog().counts().entries(stream) > 0;
          return parse(
              stream,
              EntryJson.list(data.wholeLog().resolve(page, PageBudget.PAGE_BYTES), archived));
        });
  }

  @Override
  public boolean hasLostEntries() {
    return guarded(() -> corrections.lossAtSite(stream).isPresent());
  }

  @Override
  public JsonObject batch(String lines) {
    return post(lines, body -> BatchResource.write(data, caller, body, null, true, call.path()));
  }

  @Override
  public JsonObject events(String array) {
    return post(array, this::appendEvents);
  }

  private CompletionStage<Supplier<JsonObjectBuilder>> appendEvents(byte[] body) {
    caller.rights().requireAppend(stream);
    List<NewEntry> entries =
        new CloudEventReader(
                stream,
                Appends.writer(caller),
                data.settings().get(LimitSettings.MAX_LINES),
                data.settings().get(LimitSettings.MAX_VALUE),
                false)
            .read(EVENTS, new CloudEventHeaders(new TreeMap<>()), body)
            .entries();
    if (entries.isEmpty()) {
      return CompletableFuture.completedFuture(Json::object);
    }
    return data.log()
        .append(entries, null, caller.tenant())
        .thenApply(
            all ->
                () -> Json.object().add("items", Json.array(all, one -> Appends.one(stream, one))));
  }

  @Override
  public JsonObject corrections(String lines, boolean dryRun) {
    return post(
        lines,
        body ->
            new CorrectionWrites(data, corrections, caller, stream, MediaTypes.LINES, dryRun)
                .write(body, null));
  }

  private JsonObject post(
      String text, Function<byte[], CompletionStage<? extends Supplier<JsonObjectBuilder>>> route) {
    // Each batch has a context of its own, or the memory of all would stay reserved until the end.
    RequestContext batch = new RequestContext("POST", "", call.path());
    batch.setCaller(caller);
    JsonObject response;
    try {
      response =
          guarded(
              () -> {
                byte[] body = text.getBytes(UTF_8);
                int max = data.settings().get(LimitSettings.MAX_LINES_BYTES);
                if (body.length > max) {
                  throw LimitedBody.tooLarge(
                      body.length + " bytes", max, LimitSettings.MAX_LINES_BYTES.name());
                }
                budget.reserve(batch, body, data.settings().get(LimitSettings.MAX_LINES));
                return await(route.apply(body)).get().build();
              });
    } finally {
      batch.end();
    }
    afterBatch.run();
    return response;
  }

  private static <T> T await(CompletionStage<T> write) {
    try {
      return write.toCompletableFuture().get(AsyncResponses.WAIT.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw new CompletionException(e);
    } catch (TimeoutException e) {
      throw new UnconfirmedException("a write got no response within " + AsyncResponses.WAIT, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnconfirmedException("the wait for a write was interrupted", e);
    }
  }

  /** A load may outlast its login, so that is checked each time. */
  private <T> T guarded(Supplier<T> request) {
    try {
      if (!caller.isCurrent()) {
        throw new RequestException(
            ProblemKind.UNAUTHENTICATED, "The login is no longer valid. Log in again.");
      }
      return request.get();
    } catch (RuntimeException e) {
      Problem problem = Problems.of(e);
      throw new Failure(problem.status(), problem.detail(), e);
    }
  }
}

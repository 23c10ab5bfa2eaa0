package io.parley.app.load.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.access.Caller;
import io.parley.access.ForbiddenException;
import io.parley.access.Rights;
import io.parley.access.Role;
import io.parley.api.body.BatchBudget;
import io.parley.api.http.JsonFields;
import io.parley.api.http.MediaTypes;
import io.parley.api.http.QueryFlag;
import io.parley.api.http.RequestBody;
import io.parley.api.http.ServletResponses;
import io.parley.api.problem.RequestException;
import io.parley.api.response.LongTransfers;
import io.parley.api.response.Responses;
import io.parley.api.route.RequestContext;
import io.parley.api.text.Json;
import io.parley.api.text.Quoted;
import io.parley.app.correction.service.CorrectionService;
import io.parley.app.load.Loader;
import io.parley.app.load.Report;
import io.parley.app.load.Target;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.node.DataServices;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.node.writer.Bulkhead;
import io.parley.persistence.query.LogReader;
import io.parley.persistence.query.NamedCellReader;
import io.parley.replica.EntryAttributes;
import io.parley.replica.StreamPattern;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.servlet.http.HttpServletRequest;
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
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Loads files into a stream with the reader of {@code parley append}, and undoes loads. */
@Path("streams/{stream}/loads")
@ApplicationScoped
public class LoadResource {
  private static final int MAX_NAME_CHARS = 200;
  private static final List<String> COLUMN_FIELDS =
      List.of("idField", "rowIds", "keyField", "missingKey", "plainKeys", "leaveOut");

  /** Limits how many loads and undos run at once. */
  private final Bulkhead loadSlots = new Bulkhead("loads", 4);

  @Inject private Service<DataServices> data;
  @Inject private Service<CorrectionService> corrections;
  @Inject private Service<NamedCellReader> names;
  @Inject private Service<LogReader> log;
  @Inject private NodeStatus node;
  @Inject private BatchBudget budget;
  @Inject private LongTransfers transfers;

  /** The loads that can be undone, the options of the latest upload, and the stream's columns. */
  @GET
  @Produces(MediaType.APPLICATION_JSON)
  public Response list(@PathParam("stream") String stream, @Context HttpServletRequest request) {
    RequestContext call = RequestContext.of(request);
    Target target = target(call, stream);
    Loader loader = new Loader(target, stream);
    try {
      JsonObject columns = loader.columns().read();
      return Responses.json(
          Json.object()
              .add("items", Json.PROVIDER.createArrayBuilder(loader.loads()))
              .add("options", JsonText.merged(new Choices(target, stream).read(), columns))
              .add("columns", columns));
    } catch (Target.Failure e) {
      return LoadResponse.problemOf(e).response(call.path());
    }
  }

  /** Sets the columns that identify a row, name its customer or are left out. */
  @PATCH
  @Path("columns")
  @Produces(MediaType.APPLICATION_JSON)
  public Response setColumns(
      @PathParam("stream") String stream,
      InputStream body,
      @Context HttpHeaders headers,
      @Context HttpServletRequest request) {
    RequestContext call = RequestContext.of(request);
    Target target = target(call, stream);
    call.caller().rights().requireAppend(stream);
    byte[] json = RequestBody.json(body, headers);
    var _ = JsonFields.parse(json, COLUMN_FIELDS);
    LoadOptions given = options(new String(json, UTF_8));
    try {
      JsonObject columns = new Loader(target, stream).columns().set(given);
      return Responses.json(Json.PROVIDER.createObjectBuilder(columns));
    } catch (Target.Failure | LoadException e) {
      return LoadResponse.problemOf(e).response(call.path());
    }
  }

  /** Stores the new rows of the file in the body, or only reports what that would do. */
  @POST
  @Produces({MediaType.APPLICATION_JSON, MediaTypes.LINES})
  public void load(
      @PathParam("stream") String stream,
      @QueryParam("file") @Nullable String name,
      @QueryParam("options") @Nullable String given,
      @QueryParam("dryRun") @Nullable String dryRunFlag,
      @QueryParam("alike") @Nullable String alikeFlag,
      @QueryParam("progress") @Nullable String progressFlag,
      @Context HttpHeaders headers,
      @Context HttpServletRequest current)
      throws IOException {
    RequestContext call = RequestContext.of(current);
    CallerTarget target = target(call, stream);
    call.caller().rights().requireAppend(stream);
    boolean dryRun = QueryFlag.of("dryRun", dryRunFlag);
    boolean alike = QueryFlag.of("alike", alikeFlag);
    boolean progress = QueryFlag.of("progress", progressFlag);
    LoadOptions options = options(given);
    if (!dryRun && (options.has(Option.REPLACE) || options.supersedes())) {
      requireCorrector(call.caller(), "Replacing rows");
    }
    String fileName = requireFileName(name);
    InputStream body =
        RequestBody.limited(
            current.getInputStream(),
            headers,
            UploadedFile.MAX_BYTES,
            "the limit of an upload; compress the file with gzip, or load it with parley append");
    call.onEnd(loadSlots.take(call.caller().name())::close);
    UploadedFile file = UploadedFile.receive(call, body, fileName);
    transfers.respond(
        current,
        (request, response) -> {
          LoadResponse out = new LoadResponse(request, response, call.path(), progress);
          Report report = new Report(Report.Listener.NONE);
          Target reporting = target.reporting(() -> out.progress(report.json()));
          JsonObject result;
          try {
            Loader loader = new Loader(reporting, stream);
            LoadOptions completed = loader.columns().complete(options);
            if (dryRun) {
              result = file.dryRun(loader, completed, report);
              result = alike ? withAlikeStreams(result, call, file, options) : result;
            } else {
              file.load(loader, completed, report);
              new Choices(target, stream).remember(options);
              result = report.json();
            }
          } catch (IOException | RuntimeException e) {
            out.fail(e, report.json());
            return;
          }
          out.succeed(result);
        });
  }

  private JsonObject withAlikeStreams(
      JsonObject report, RequestContext call, UploadedFile file, LoadOptions options) {
    Rights rights = call.caller().rights();
    List<String> streams =
        data.get().streams().names().stream()
            .filter(name -> rights.mayReadStream(name) && rights.mayAppend(name))
            .sorted()
            .toList();
    List<String> alike = new AlikeStreams(file, options).among(streams, name -> target(call, name));
    return JsonText.merged(report, JsonText.object("alike", alike));
  }

  /** Voids the entries that a load has added. */
  @POST
  @Path("undo")
  @Produces(MediaType.APPLICATION_JSON)
  public void undo(
      @PathParam("stream") String stream,
      InputStream body,
      @Context HttpHeaders headers,
      @Context HttpServletRequest current) {
    RequestContext call = RequestContext.of(current);
    Target target = target(call, stream);
    call.caller().rights().requireAppend(stream);
    requireCorrector(call.caller(), "Undoing a load");
    // Otherwise the entries would be voided, and the load could not be marked as undone.
    call.caller().rights().requireWriteName("append/" + stream + "/");
    JsonFields fields = RequestBody.fields(body, headers, List.of("load", "reason"));
    String load =
        fields
            .text("load", "the name of a load")
            .orElseThrow(() -> RequestException.invalid("load: got none, want the name of a load"));
    String reason = fields.text("reason", "a string").orElse(null);
    EntryAttributes.check("reason", reason);
    call.onEnd(loadSlots.take(call.caller().name())::close);
    transfers.respond(
        current,
        (request, response) -> {
          Response result;
          try {
            JsonObject undone = new Loader(target, stream).undo(load, reason, false);
            result = Responses.json(Json.PROVIDER.createObjectBuilder(undone));
          } catch (RuntimeException e) {
            result = LoadResponse.problemOf(e).response(call.path());
          }
          ServletResponses.write(response, request, result);
        });
  }

  private CallerTarget target(RequestContext call, String stream) {
    return new CallerTarget(
        data.get(),
        corrections.get(),
        node,
        names.get(),
        log.get(),
        budget,
        call,
        call.caller(),
        StreamPattern.requireName(stream),
        () -> {});
  }

  private static void requireCorrector(Caller caller, String what) {
    if (!caller.may(Role.CORRECTOR)) {
      throw new ForbiddenException("%s needs the role %s.".formatted(what, Role.CORRECTOR.label()));
    }
  }

  private static String requireFileName(@Nullable String name) {
    if (name == null || name.isBlank() || name.length() > MAX_NAME_CHARS) {
      throw RequestException.invalid(
          "file: want the file's name, such as sales.csv, of at most %d characters"
              .formatted(MAX_NAME_CHARS));
    }
    EntryAttributes.check("file", name);
    return name;
  }

  private static LoadOptions options(@Nullable String json) {
    if (json == null) {
      return LoadOptions.NONE;
    }
    try {
      return LoadOptions.of(JsonText.parse(json));
    } catch (JsonException e) {
      throw RequestException.invalid(
          "options: got %s, want a JSON object".formatted(Quoted.of(json)));
    } catch (LoadException e) {
      throw RequestException.invalid("options: " + e.getMessage());
    }
  }
}

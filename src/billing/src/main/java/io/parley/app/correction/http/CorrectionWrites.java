package io.parley.app.correction.http;

import io.parley.access.Caller;
import io.parley.access.ForbiddenException;
import io.parley.access.Role;
import io.parley.api.http.Lines;
import io.parley.api.http.MediaTypes;
import io.parley.api.http.TextBody;
import io.parley.api.log.Appends;
import io.parley.api.problem.LocatedException;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.Problems;
import io.parley.api.problem.RequestException;
import io.parley.api.response.DataWrite;
import io.parley.api.text.Json;
import io.parley.api.text.JsonText;
import io.parley.api.text.Quoted;
import io.parley.api.text.Times;
import io.parley.api.text.WarningJson;
import io.parley.app.correction.service.Change;
import io.parley.app.correction.service.CorrectionService;
import io.parley.app.correction.service.Outcome;
import io.parley.app.correction.service.UnreadableReplacementException;
import io.parley.crdt.InvalidInputException;
import io.parley.node.DataServices;
import io.parley.node.config.LimitSettings;
import io.parley.node.error.ParleyException;
import io.parley.node.state.PartRefusedException;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.StreamPattern;
import io.parley.replica.internal.stream.Corrections;
import io.parley.text.internal.Warning;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One request that corrects events, on a server or in the in-memory cluster. */
public final class CorrectionWrites {
  static final int MAX_LINES = 1000;

  private final DataServices data;
  private final CorrectionService corrections;
  private final Caller caller;
  private final String stream;
  private final boolean many;
  private final boolean dryRun;
  private final Optional<Instant> loss;

  /** Checks the rights and the media type, so that no body is read in vain. */
  public CorrectionWrites(
      DataServices data,
      CorrectionService corrections,
      Caller caller,
      String stream,
      @Nullable String contentType,
      boolean dryRun) {
    caller.rights().requireAppend(StreamPattern.requireName(stream));
    if (!dryRun && !caller.may(Role.CORRECTOR)) {
      throw new ForbiddenException(
          "Correcting an event needs the role %s. Ask an administrator for it."
              .formatted(Role.CORRECTOR.label()));
    }
    String mediaType = MediaTypes.ofBody(Objects.requireNonNullElse(contentType, ""));
    this.data = data;
    this.corrections = corrections;
    this.caller = caller;
    this.stream = stream;
    this.many = MediaTypes.isLines(mediaType);
    this.dryRun = dryRun;
    this.loss = corrections.lossAtSite(stream);
    if (!many && !MediaTypes.essence(mediaType).equals(MediaTypes.JSON)) {
      throw new RequestException(
          ProblemKind.UNSUPPORTED_MEDIA_TYPE,
          "Content-Type: got %s, want %s, or lines as %s"
              .formatted(Quoted.of(mediaType), MediaTypes.JSON, MediaTypes.LINES));
    }
  }

  /**
   * Commits the corrections, or only tries them in a dry run. The result is a supplier, so that the
   * response is not built on the writer's thread.
   *
   * @param key the request's idempotency key
   */
  public CompletionStage<Supplier<JsonObjectBuilder>> write(byte[] body, @Nullable String key) {
    List<Lines.Line> lines = split(body);
    List<Change> changes = lines.stream().map(this::read).toList();
    if (dryRun) {
      List<Outcome> outcomes = corrections.dryRun(stream, changes, by());
      JsonObjectBuilder json = json(outcomes, corrections.warnings(stream, changes, outcomes));
      return CompletableFuture.completedFuture(() -> json);
    }
    List<String> places = lines.stream().map(Lines.Line::place).toList();
    return new DataWrite<>(
            corrections.correcting(stream, changes, by(), body.length),
            outcomes -> json(outcomes, Map.of()),
            List.of("correct", stream, many, body))
        .commit(key, data)
        .exceptionally(
            failure -> {
              Throwable cause =
                  failure instanceof CompletionException ? failure.getCause() : failure;
              if (cause instanceof PartRefusedException part && part.getCause() != null) {
                throw many
                    ? new LocatedException(places.get(part.index()), shown(part.getCause()))
                    : new CompletionException(shown(part.getCause()));
              }
              throw new CompletionException(cause);
            });
  }

  /**
   * The HTTP status. It follows from the body, since only that is stored for a repeated request.
   */
  public int status(JsonObject body) {
    return dryRun || many || body.getString("outcome").equals("unchanged") ? 200 : 201;
  }

  /** The user's name, short enough to follow the prefix of a correction's writer. */
  private String by() {
    String name = Objects.requireNonNullElse(Appends.writer(caller), "");
    int max = EntryAttributes.MAX_CHARS - Corrections.WRITER.length();
    return name.substring(
        0, name.offsetByCodePoints(0, Math.min(max, name.codePointCount(0, name.length()))));
  }

  private List<Lines.Line> split(byte[] body) {
    if (!many) {
      TextBody.reject(JsonText.fault(TextBody.text(body)));
      return List.of(new Lines.Line("line", 1, TextBody.withoutBom(body)));
    }
    List<Lines.Line> lines =
        Lines.split(
            body,
            data.settings().get(LimitSettings.MAX_LINES),
            data.settings().get(LimitSettings.MAX_LINES_BYTES));
    if (lines.size() > MAX_LINES) {
      throw RequestException.tooLarge(
          "body: got %d lines, want at most %d corrections".formatted(lines.size(), MAX_LINES));
    }
    return lines;
  }

  private Change read(Lines.Line line) {
    try {
      return ChangeFields.read(line.json(), data.settings());
    } catch (RequestException | InvalidInputException | ParleyException e) {
      throw many ? new LocatedException(line.place(), e) : e;
    }
  }

  private Throwable shown(Throwable refusal) {
    return refusal instanceof UnreadableReplacementException unreadable
        ? unreadable.shown(caller.rights().mayReadStream(stream))
        : refusal;
  }

  /**
   * @param ofGoneEvents see {@link CorrectionService#warnings}
   */
  private JsonObjectBuilder json(List<Outcome> outcomes, Map<Long, String> ofGoneEvents) {
    // The right to append does not include reading what others have written.
    boolean reads = caller.rights().mayReadStream(stream);
    List<JsonObjectBuilder> items = outcomes.stream().map(one -> json(one, reads)).toList();
    ofGoneEvents.forEach(
        (position, text) ->
            WarningJson.add(
                items.get(position.intValue()), new Warning("append-would-not-count", text)));
    return many ? Json.object().add("items", Json.array(items, item -> item)) : items.get(0);
  }

  private static JsonObjectBuilder version(Outcome.Compared version) {
    JsonObjectBuilder json = Json.object().add("same", version.same());
    return version.reason() == null ? json : json.add("reason", version.reason());
  }

  private JsonObjectBuilder json(Outcome outcome, boolean reads) {
    JsonObjectBuilder json = Json.object().add("outcome", Json.label(outcome.kind()));
    if (outcome.was() != null) {
      json.add("was", Json.label(outcome.was()));
    }
    if (reads && outcome.reason() != null) {
      json.add("reason", outcome.reason());
    }
    if (reads && dryRun && !outcome.versions().isEmpty()) {
      json.add("versions", Json.array(outcome.versions(), CorrectionWrites::version));
    }
    Entry entry = outcome.entry();
    if (entry != null) {
      json.add("origin", entry.origin().toString())
          .add("sequence", entry.sequence())
          .add("timestamp", Times.rfc3339(entry.timestamp()));
    }
    json.add("stream", stream);
    if (outcome.corrects() != null) {
      json.add("corrects", outcome.corrects().json());
    }
    if (outcome.replaces() != null) {
      json.add("replaces", outcome.replaces().json());
    }
    if (outcome.kind() == Outcome.Kind.REPLACED) {
      loss.ifPresent(until -> WarningJson.add(json, afterLoss(until)));
    }
    if (outcome.kind() == Outcome.Kind.REFUSED && outcome.refusal() != null) {
      json.add("detail", Problems.of(shown(outcome.refusal())).detail());
    }
    return json;
  }

  private static Warning afterLoss(Instant until) {
    return new Warning(
        "replacement-after-loss",
        "headquarters has entries or corrections until %s that this site has lost, and this replaces the whole event there. Compare the event with its version at headquarters"
            .formatted(until));
  }
}

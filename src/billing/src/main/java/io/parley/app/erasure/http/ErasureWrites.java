package io.parley.app.erasure.http;

import io.parley.api.http.JsonFields;
import io.parley.api.log.EntryAccess;
import io.parley.api.log.RetentionJson;
import io.parley.api.problem.Confirmation;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.response.DataWrite;
import io.parley.api.text.Json;
import io.parley.api.text.WarningJson;
import io.parley.app.erasure.service.AssessedErasures;
import io.parley.app.erasure.service.AssessedErasures.Assessed;
import io.parley.app.erasure.service.Impact;
import io.parley.app.erasure.service.KeyRequest;
import io.parley.app.erasure.service.Scans;
import io.parley.app.statement.service.Statements;
import io.parley.app.view.http.OmissionsJson;
import io.parley.app.view.service.Views;
import io.parley.crdt.Origin;
import io.parley.node.DataServices;
import io.parley.node.retention.ErasureTargets;
import io.parley.node.writer.Write;
import io.parley.replica.Entry;
import io.parley.replica.StreamPattern;
import io.parley.retention.Erasures;
import io.parley.text.internal.Warning;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Turns requests for erasures into writes and their responses, on a server or in the in-memory
 * cluster. It takes the parameters unparsed. A response may name any view, because only
 * administrators may erase, and their rights cannot be restricted.
 */
public final class ErasureWrites {
  public static final List<String> KEY_FIELDS = List.of("key", "reason", "stream", "mentions");

  private static final String REASON = "why the data is erased";

  private final DataServices data;
  private final AssessedErasures erasures;

  /** For a log that one request can read. */
  public ErasureWrites(DataServices data, Views views, Statements statements) {
    this(data, views, statements, new Scans(Duration.ofDays(1)));
  }

  public ErasureWrites(DataServices data, Views views, Statements statements, Scans scans) {
    this.data = data;
    this.erasures = new AssessedErasures(data, views, statements, scans);
  }

  /**
   * An erasure that is not committed yet.
   *
   * @param request the values that tell this request from another with the same idempotency key
   * @param forbidden its commit then fails, and nobody should first be asked to confirm it
   */
  public record Prepared(
      DataServices data, Assessed erasure, String reason, List<?> request, boolean forbidden) {
    /** The response of a dry run, which has the same form as the real response. */
    public JsonObjectBuilder preview() {
      if (erasure.searching()) {
        throw searching();
      }
      return response(data.retention().nothingErased(reason), 0)
          .add("dryRun", true)
          .add("found", erasure.found());
    }

    /** As {@link #write(Confirmation, boolean, String)}, for a caller who accepts everything. */
    public DataWrite<Erasures.Result> write() {
      return write(new Confirmation(true), true, null);
    }

    /**
     * Returns the last or only commit, after making and awaiting any earlier ones. If the erasure
     * is refused, the returned write fails only when it is staged, so that the retry of a request
     * that has succeeded gets its stored response.
     */
    public DataWrite<Erasures.Result> write(
        Confirmation confirmation, boolean partial, @Nullable String idempotencyKey) {
      RequestException refusal = forbidden ? null : refusal(confirmation, partial);
      if (refusal != null) {
        return new DataWrite<>(
            new Write<>(
                batch -> {
                  throw refusal;
                },
                0),
            result -> Json.object(),
            request);
      }
      int before = erasure.before().stream().mapToInt(one -> commit(one, idempotencyKey)).sum();
      return new DataWrite<>(erasure.write(), result -> response(result, before), request);
    }

    private @Nullable RequestException refusal(Confirmation confirmation, boolean partial) {
      if (erasure.searching()) {
        return searching();
      }
      ErasureWarnings warnings = new ErasureWarnings(erasure);
      if (!partial && !warnings.omissions().isEmpty()) {
        return OmissionsJson.refusal(
            "Nothing was erased, because the erasure would be incomplete. "
                + String.join(" ", sentences(warnings.omissions())));
      }
      List<Warning> losses = warnings.losses();
      return confirmation.given() || losses.isEmpty()
          ? null
          : Confirmation.refusal(sentences(losses), WarningJson.add(Json.object(), losses));
    }

    /** A retry must not erase what was appended after the request that has succeeded. */
    private int commit(Write<Erasures.Result> write, @Nullable String key) {
      Write<Integer> once =
          new Write<>(
              batch ->
                  key != null && data.log().keys().isUsed(batch, key)
                      ? 0
                      : write.operation().stage(batch).entries(),
              write.bytes());
      try {
        return data.batches().commit(once).toCompletableFuture().join();
      } catch (CompletionException e) {
        throw e.getCause() instanceof RuntimeException cause ? cause : e;
      }
    }

    private JsonObjectBuilder response(Erasures.Result result, int before) {
      ErasureWarnings warnings = new ErasureWarnings(erasure);
      JsonObjectBuilder all =
          RetentionJson.result(result)
              .add("entries", result.entries() + before)
              .addAll(json(erasure));
      if (!warnings.omissions().isEmpty()) {
        all.add("incomplete", true);
      }
      return WarningJson.addAlways(all, warnings.of(result));
    }
  }

  private static RequestException searching() {
    return new RequestException(
        ProblemKind.BEHIND,
        "Nothing was erased yet, because this node is still searching its log for the name. Repeat the request, and the search goes on.",
        Json.object().add("searching", true).build());
  }

  private static List<String> sentences(List<Warning> warnings) {
    return warnings.stream()
        .map(Warning::message)
        .map(text -> Character.toUpperCase(text.charAt(0)) + text.substring(1) + ".")
        .toList();
  }

  public Prepared eraseEntry(
      String originText, String sequenceText, @Nullable String reasonText, @Nullable String by) {
    Origin origin = Origin.parse(originText);
    long sequence = EntryAccess.sequence(sequenceText);
    String reason = reason(Optional.ofNullable(reasonText));
    ErasureTargets.Target target =
        data.retention()
            .targets()
            .target(
                origin,
                sequence,
                state ->
                    EntryAccess.unknown(
                        state.of(origin), data.wholeLog().firstSequence(origin), sequence));
    return new Prepared(
        data,
        erasures.ofEntry(target, reason, by),
        reason,
        List.of("erase", origin, sequence, reason),
        target.entries().stream().map(Entry::stream).anyMatch(this::isLocked));
  }

  public Prepared eraseKey(JsonFields fields, @Nullable String by) {
    String key =
        fields
            .text("key", "a string")
            .orElseThrow(
                () -> RequestException.invalid("key: got none, want that of the entries to erase"));
    Optional<String> stream =
        fields.text("stream", "a stream's name").map(StreamPattern::requireName);
    String reason = reason(fields.text("reason", REASON + ", in a string"));
    KeyRequest keyRequest =
        new KeyRequest(key, stream.orElse(null), fields.flag("mentions").orElse(null));
    List<String> request = new ArrayList<>(List.of("erase-key", key, stream.orElse(""), reason));
    if (keyRequest.asksForMentions()) {
      request.add("mentions");
    }
    return new Prepared(
        data,
        erasures.ofKey(keyRequest, reason, by),
        reason,
        request,
        stream.filter(this::isLocked).isPresent());
  }

  private boolean isLocked(String stream) {
    return data.retention().policies().all().lock(stream) != null;
  }

  private static String reason(Optional<String> text) {
    return text.filter(reason -> !reason.isBlank())
        .orElseThrow(() -> RequestException.invalid("reason: got none, want " + REASON));
  }

  private static JsonObjectBuilder json(Assessed erasure) {
    Impact impact = erasure.impact();
    JsonObjectBuilder json =
        Json.object()
            .add("unbilled", json(impact.unbilled()))
            .add("uncredited", json(impact.uncredited()))
            .add("staysInTotals", json(impact.staysInTotals()))
            .add("incompleteViews", Json.strings(impact.incomplete()));
    if (erasure.request() != null) {
      var inViews =
          impact.remaining().entrySet().stream().filter(one -> one.getKey().holder().isInView());
      json.add("remaining", Json.array(inViews.toList(), ErasureWrites::remaining));
    }
    if (erasure.correctionsUnknown()) {
      json.add("correctionsUnknown", true);
    }
    return erasure.copiesUnknown() ? json.add("copiesUnknown", true) : json;
  }

  private static JsonArrayBuilder json(Map<Impact.ViewPeriod, Long> counts) {
    JsonArrayBuilder all = Json.array();
    counts.forEach(
        (at, count) ->
            all.add(
                Json.object()
                    .add("view", at.view())
                    .add("period", at.period())
                    .add("entries", count)));
    return all;
  }

  private static JsonObjectBuilder remaining(Map.Entry<Impact.Place, Long> count) {
    Impact.Place place = count.getKey();
    JsonObjectBuilder json =
        Json.object()
            .add("view", place.name())
            .add("in", place.holder() == Impact.Holder.ENTRIES ? "entries" : "statements");
    if (place.holder() == Impact.Holder.SUMMARIES) {
      json.add("summaries", true);
    }
    Optional.ofNullable(place.field()).ifPresent(field -> json.add("field", field));
    return json.add("count", count.getValue()).add("erasable", place.erasable());
  }
}

package io.parley.api.log;

import io.parley.access.Rights;
import io.parley.api.http.JsonFields;
import io.parley.api.http.QueryFlag;
import io.parley.api.problem.Confirmation;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.response.DataWrite;
import io.parley.api.text.Json;
import io.parley.node.DataServices;
import io.parley.node.config.ArchiveSettings;
import io.parley.node.error.MergeConflictException;
import io.parley.node.retention.AppliedPolicy;
import io.parley.node.retention.PolicyChange;
import io.parley.node.retention.PolicyService;
import io.parley.node.writer.Write;
import io.parley.replica.StreamPattern;
import io.parley.replica.internal.stream.Patterns;
import io.parley.retention.CleanerStatus;
import io.parley.retention.RetentionPreview;
import jakarta.json.JsonObjectBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Changes the retention policy of a stream or a pattern, on a server or in the in-memory cluster. A
 * change that would drop entries at once, or put a hard limit on needed ones, needs {@code
 * confirm=true}. The methods take parameters as they were sent.
 */
@NullMarked
public final class RetentionWrites {
  public static final List<String> POLICY_FIELDS =
      List.of(
          "retention", "hardLimit", "archive", "erasable", "inherit", "correctable", "requireOp");

  private static final int LISTED_STREAMS = 20;

  private RetentionWrites() {}

  /** Changes the policy of a stream or a pattern, and responds with that. */
  public static DataWrite<?> policy(
      DataServices data,
      CleanerStatus cleaner,
      String name,
      JsonFields fields,
      @Nullable String confirm) {
    StreamJson.requireNameOrPattern(name);
    PolicyPatch patch = PolicyPatch.of(fields);
    if (patch.needsArchive() && data.settings().get(ArchiveSettings.URL).isEmpty()) {
      throw new RequestException(
          ProblemKind.NO_ARCHIVE,
          "This node has no archive. Set %s to the same folder or bucket on every node, and restart them."
              .formatted(ArchiveSettings.URL.name()));
    }
    return new DataWrite<>(
        changing(data, patch.change(name), confirm, present -> {}),
        policy ->
            Patterns.hasWildcard(name)
                ? RetentionJson.pattern(policy)
                : StreamJson.of(data, data.wholeLog().counts(), cleaner, Rights.ALL, policy),
        List.of("retention", name, patch.text()));
  }

  /** Deletes a pattern's limits, and responds with what then applies to it. Its lock stays. */
  public static DataWrite<?> deletePattern(
      DataServices data, String pattern, @Nullable String confirm) {
    return new DataWrite<>(
        changing(
            data,
            PolicyChange.deletion(new StreamPattern(pattern).text()),
            confirm,
            RetentionWrites::requireOwnLimits),
        RetentionJson::pattern,
        List.of("pattern-removal", pattern));
  }

  private static void requireOwnLimits(AppliedPolicy present) {
    if (!present.hasOwnLimits()) {
      if (present.hasOwnCorrectionLock()) {
        throw new MergeConflictException(
            "Pattern \"%s\" has no limits to remove. To allow corrections again, patch it with {\"correctable\": true}."
                .formatted(present.name()));
      }
      throw present.hasOwnLock()
          ? new RequestException(
              ProblemKind.ERASURE_FORBIDDEN,
              "Pattern \"%s\" only forbids erasure, and that cannot be undone."
                  .formatted(present.name()))
          : StreamJson.unknownPattern(present.name());
    }
  }

  private static Write<AppliedPolicy> changing(
      DataServices data,
      PolicyChange change,
      @Nullable String confirm,
      Consumer<AppliedPolicy> check) {
    PolicyService policies = data.retention().policies();
    return QueryFlag.confirmation(confirm).given()
        ? policies.changing(change, check)
        : policies.changingWithoutLoss(
            change, check, loss -> confirmationRequired(change.name(), loss));
  }

  private static RequestException confirmationRequired(String name, PolicyService.Loss loss) {
    RetentionPreview due = loss.total();
    List<String> streams = loss.streams();
    JsonObjectBuilder fields =
        Json.object()
            .add("entries", due.entries())
            .add("bytes", due.bytes())
            .add("exact", due.exact())
            .add("archived", due.archived());
    if (Patterns.hasWildcard(name)) {
      fields.add("streams", Json.strings(streams.stream().limit(LISTED_STREAMS).toList()));
    }
    List<String> effects = new ArrayList<>();
    if (!streams.isEmpty()) {
      effects.add(dropped(due, streams));
    }
    if (!loss.patterns().isEmpty()) {
      fields.add("patterns", Json.strings(loss.patterns()));
      effects.add(
          "Pattern \"%s\" would copy the limits that the request leaves out from a wider pattern, and they would override the higher ones of \"%s\"."
              .formatted(name, String.join("\", \"", loss.patterns())));
    }
    if (!loss.readers().isEmpty()) {
      effects.add(
          "A hard limit on \"%s\" can delete entries before %s. A retention waits for that, and parley.max-bytes bounds the disk."
              .formatted(name, String.join(", or ", loss.readers())));
    }
    return Confirmation.refusal(effects, fields);
  }

  private static String dropped(RetentionPreview due, List<String> streams) {
    return "This would drop %s%d %s with %d bytes from stream \"%s\"%s%s."
        .formatted(
            due.exact() ? "" : "at least ",
            due.entries(),
            due.entries() == 1 ? "entry" : "entries",
            due.bytes(),
            streams.get(0),
            streams.size() == 1 ? "" : " and " + (streams.size() - 1) + " more",
            due.archived() == 0
                ? ""
                : ", and up to %d of %s archived entries"
                    .formatted(due.archived(), streams.size() == 1 ? "its" : "their"));
  }
}

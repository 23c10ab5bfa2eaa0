package io.parley.api.log;

import io.parley.access.Rights;
import io.parley.api.http.JsonFields;
import io.parley.api.http.QueryFlag;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.response.DataWrite;
import io.parley.api.text.Json;
import io.parley.crdt.Origin;
import io.parley.node.DataServices;
import io.parley.node.config.ArchiveSettings;
import io.parley.replica.StreamPattern;
import io.parley.retention.CleanerStatus;
import io.parley.retention.Erasures;
import io.parley.retention.RetentionPreview;
import io.parley.retention.StreamPolicy;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Policies and erasures, on a server or in the in-memory cluster. Parameters are as they were sent.
 */
@NullMarked
public final class RetentionWrites {
  public static final List<String> POLICY_FIELDS =
      List.of("retention", "hardLimit", "archive", "erasable");
  public static final List<String> KEY_FIELDS = List.of("key", "reason", "stream");

  private static final String REASON = "why the data is erased";

  private RetentionWrites() {}

  /** Changes a stream's policy, and responds with the stream. */
  public static DataWrite<StreamPolicy> policy(
      DataServices data,
      CleanerStatus cleaner,
      String stream,
      JsonFields fields,
      @Nullable String confirm) {
    StreamPattern.requireName(stream);
    PolicyPatch patch = PolicyPatch.of(fields);
    if (patch.needsArchive() && data.settings().get(ArchiveSettings.URL).isEmpty()) {
      throw new RequestException(
          ProblemKind.NO_ARCHIVE,
          "This node has no archive. Set %s to the same folder or bucket on every node, and restart them."
              .formatted(ArchiveSettings.URL.name()));
    }
    Optional<RetentionPreview> unconfirmed =
        QueryFlag.of("confirm", confirm)
            ? Optional.empty()
            : Optional.of(data.retention().preview(stream, patch::applyTo))
                .filter(due -> due.entries() > 0);
    return new DataWrite<>(
        data.retention()
            .changing(
                stream,
                present -> {
                  // Refused only here, so that a repeated idempotency key gets its first response.
                  if (unconfirmed.isPresent()) {
                    throw confirmationRequired(stream, unconfirmed.get());
                  }
                  return patch.applyTo(present);
                }),
        policy -> StreamJson.of(data, data.wholeLog().counts(), cleaner, Rights.ALL, policy),
        List.of("retention", stream, patch.text()));
  }

  private static RequestException confirmationRequired(String stream, RetentionPreview due) {
    return new RequestException(
        ProblemKind.CONFIRMATION_REQUIRED,
        "This would drop %s%d entries with %d bytes from stream \"%s\"%s. To accept that, repeat the request with ?confirm=true."
            .formatted(
                due.exact() ? "" : "at least ",
                due.entries(),
                due.bytes(),
                stream,
                due.archived() == 0
                    ? ""
                    : ", and up to " + due.archived() + " of its archived entries"),
        Json.object()
            .add("entries", due.entries())
            .add("bytes", due.bytes())
            .add("exact", due.exact())
            .add("archived", due.archived())
            .build());
  }

  public static DataWrite<Erasures.Result> eraseEntry(
      DataServices data,
      String originText,
      String sequenceText,
      @Nullable String reasonText,
      @Nullable String by) {
    Origin origin = Origin.parse(originText);
    long sequence = EntryAccess.sequence(sequenceText);
    String reason = reason(Optional.ofNullable(reasonText));
    return new DataWrite<>(
        data.retention()
            .erasing(
                origin,
                sequence,
                reason,
                by,
                state ->
                    EntryAccess.unknown(
                        state.of(origin), data.wholeLog().firstSequence(origin), sequence)),
        RetentionJson::result,
        List.of("erase", origin, sequence, reason));
  }

  public static DataWrite<Erasures.Result> eraseKey(
      DataServices data, JsonFields fields, @Nullable String by) {
    String key =
        fields
            .text("key", "a string")
            .orElseThrow(
                () -> RequestException.invalid("key: got none, want that of the entries to erase"));
    Optional<String> stream =
        fields.text("stream", "a stream's name").map(StreamPattern::requireName);
    String reason = reason(fields.text("reason", REASON + ", in a string"));
    return new DataWrite<>(
        data.retention().erasingKey(key, stream.orElse(null), reason, by),
        RetentionJson::result,
        List.of("erase-key", key, stream.orElse(""), reason));
  }

  private static String reason(Optional<String> text) {
    return text.filter(reason -> !reason.isBlank())
        .orElseThrow(() -> RequestException.invalid("reason: got none, want " + REASON));
  }
}

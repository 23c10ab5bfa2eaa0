package io.parley.api.log;

import io.parley.access.Caller;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.text.Json;
import io.parley.api.text.Quoted;
import io.parley.api.text.Times;
import io.parley.crdt.Origin;
import io.parley.node.error.UnknownNameException;
import io.parley.replica.Absence;
import io.parley.replica.Entry;
import io.parley.replica.OriginState;
import io.parley.replica.ReplicaState;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** The checks of the routes that name one entry. */
@NullMarked
public final class EntryAccess {
  private static final Pattern SEQUENCE = Pattern.compile("0|[1-9][0-9]{0,17}");

  private EntryAccess() {}

  public static long sequence(String text) {
    if (!SEQUENCE.matcher(text).matches()) {
      throw RequestException.invalid(
          "sequence: got %s, want a whole number from 0".formatted(Quoted.of(text)));
    }
    return Long.parseLong(text);
  }

  /**
   * Why the log does not have an entry: it has expired, or has not arrived.
   *
   * @param first where the log begins, with its archived part
   */
  public static RuntimeException unknown(OriginState log, long first, long sequence) {
    Origin origin = log.origin();
    if (sequence < first) {
      return new RequestException(
          ProblemKind.EXPIRED,
          "Entry %s/%d has expired; this log begins at %d.".formatted(origin, sequence, first),
          Json.object().add("firstSequence", first).build());
    }
    long size = log.log().size();
    return new UnknownNameException(
        "entry: got %d of %s, this node has %s"
            .formatted(
                sequence,
                origin,
                size == first
                    ? "none of this origin"
                    : "those from " + first + " to " + (size - 1)));
  }

  /**
   * Refuses an entry that the caller may not read. The refusal does not name the stream, which is
   * hidden from the caller too.
   */
  public static Entry readable(Entry entry, Caller caller) {
    if (!caller.rights().mayReadStream(entry.stream())) {
      throw new RequestException(
          ProblemKind.FORBIDDEN,
          "%s may not read the stream of entry %s/%d; an administrator can add it to the caller's readStreams"
              .formatted(caller.name(), entry.origin(), entry.sequence()));
    }
    return entry;
  }

  /** As {@link #withBody(Entry)}, but asks for a retry while a peer may yet deliver the body. */
  public static Entry withBody(ReplicaState state, Entry entry) {
    requireVerified(state, entry);
    return withBody(entry);
  }

  /** Asks for a retry if the entry has no body, and a peer may yet deliver it. */
  public static void requireVerified(ReplicaState state, Entry entry) {
    if (state.of(entry.origin()).pruning().isUnverified(entry)) {
      throw new RequestException(
          ProblemKind.BEHIND,
          "This node has neither the payload of entry %s/%d nor the record of its removal yet; retry, or ask another node."
              .formatted(entry.origin(), entry.sequence()));
    }
  }

  /** Refuses an entry without a body. The refusal shows its header, so check the rights first. */
  public static Entry withBody(Entry entry) {
    Absence absence = entry.absence();
    if (absence == null) {
      return entry;
    }
    throw new RequestException(
        switch (absence.cause()) {
          case ERASED -> ProblemKind.ERASED;
          case EXPIRED -> ProblemKind.EXPIRED;
          case LOST -> ProblemKind.LOST;
          case ARCHIVED -> throw new IllegalStateException("An archived entry was not resolved");
        },
        "Entry %s/%d has no payload: %s at %s%s"
            .formatted(
                entry.origin(),
                entry.sequence(),
                Json.label(absence.cause()),
                Times.rfc3339(absence.time()),
                absence.reason() == null ? "" : " (" + absence.reason() + ")"),
        Json.object().add("entry", EntryJson.withoutPayload(entry, false, Json.object())).build());
  }
}

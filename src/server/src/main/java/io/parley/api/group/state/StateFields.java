package io.parley.api.group.state;

import io.parley.api.group.GroupFields;
import io.parley.api.http.JsonFields;
import io.parley.api.problem.RequestException;
import io.parley.api.text.Quoted;
import io.parley.checkpoint.Chunk;
import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import io.parley.node.config.LimitSettings;
import io.parley.node.group.PartitionStates;
import io.parley.node.group.StatePatch;
import io.parley.replica.FailedEntry;
import io.parley.replica.PartitionCheckpoint;
import io.parley.replica.StateRef;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses the queries and bodies of requests about states. */
final class StateFields {
  private static final List<String> CHECKPOINT =
      List.of("epoch", "member", "cursor", "states", "parked", "durationMillis");
  private static final List<String> STATE = List.of("name", "format", "size", "root");
  private static final List<String> PARKED = List.of("ref", "tries", "error");
  private static final String ROOT = "a root of 64 lower-case hex digits";
  private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");
  private static final Pattern SIZE = Pattern.compile("0|[1-9][0-9]{0,17}");
  private static final Pattern RANGE = Pattern.compile("([0-9]{1,9})(?:-([0-9]{1,9}))?");

  private StateFields() {}

  static Hash root(String name, String text) {
    if (!HASH.matcher(text).matches()) {
      throw RequestException.invalid("%s: got %s, want %s".formatted(name, Quoted.of(text), ROOT));
    }
    return Hash.parse(text);
  }

  /**
   * Parses the query of an upload that sends only the chunks that differ from an earlier state,
   * whose root is {@code base}. Empty if the body is the whole state.
   */
  static Optional<StatePatch> patch(
      @Nullable String base, @Nullable String size, @Nullable String chunks, int maxBytes) {
    if (base == null) {
      if (size != null || chunks != null) {
        throw GroupFields.missing("base", ROOT + ", or neither size nor chunks");
      }
      return Optional.empty();
    }
    if (size == null) {
      throw GroupFields.missing("size", "the new state's size in bytes");
    }
    if (!SIZE.matcher(size).matches()) {
      throw RequestException.invalid(
          "size: got %s, want the new state's size in bytes".formatted(Quoted.of(size)));
    }
    long bytes = within("size", Long.parseLong(size), maxBytes);
    BitSet sent =
        chunks == null ? new BitSet() : chunks(chunks, (bytes + Chunk.SIZE - 1) / Chunk.SIZE);
    return Optional.of(new StatePatch(root("base", base), bytes, sent));
  }

  /**
   * Parses the indexes of the chunks that the body contains, such as {@code 3,7-9}. They must
   * ascend, and be less than {@code count}.
   */
  private static BitSet chunks(String text, long count) {
    BitSet sent = new BitSet();
    for (String part : text.split(",", -1)) {
      Matcher range = RANGE.matcher(part);
      int first = range.matches() ? Integer.parseInt(range.group(1)) : -1;
      int last = first < 0 || range.group(2) == null ? first : Integer.parseInt(range.group(2));
      // sent.length() is the highest index so far plus one, so the first test refuses overlaps, a
      // wrong order, and the -1 of a malformed part.
      if (first < sent.length() || last < first || last >= count) {
        throw RequestException.invalid(
            "chunks: got %s, want ascending indexes below %d, such as 3,7-9"
                .formatted(Quoted.of(part), count));
      }
      sent.set(first, last + 1);
    }
    return sent;
  }

  static PartitionStates.Submission checkpoint(GroupFields.Body body, int maxBytes) {
    JsonFields fields = body.read(CHECKPOINT);
    List<StateRef> states =
        fields.objects("states", STATE).orElse(List.of()).stream()
            .map(one -> state(one, maxBytes))
            .toList();
    if (states.size() > PartitionCheckpoint.MAX_STATES) {
      throw RequestException.invalid(
          "states: got %d, want at most %d"
              .formatted(states.size(), PartitionCheckpoint.MAX_STATES));
    }
    within("states", states.stream().mapToLong(StateRef::size).sum(), maxBytes);
    return new PartitionStates.Submission(
        GroupFields.epoch(fields),
        GroupFields.text(fields, "member", "the name of the partition's owner"),
        GroupFields.cursor(fields),
        states,
        fields.objects("parked", PARKED).orElse(List.of()).stream()
            .map(StateFields::parked)
            .toList(),
        fields.whole("durationMillis", 0, Long.MAX_VALUE).orElse(0L));
  }

  private static StateRef state(JsonFields fields, int maxBytes) {
    String name = GroupFields.text(fields, "name", "the name of a state");
    int format = fields.whole("format", 0, Integer.MAX_VALUE).orElse(1L).intValue();
    long size =
        fields
            .whole("size", 0, Long.MAX_VALUE)
            .orElseThrow(() -> GroupFields.missing("size", "the size from the upload"));
    if (size == 0 && fields.has("root")) {
      throw RequestException.invalid("root: got one, want none for a state of size 0");
    }
    Hash root =
        size == 0 ? MerkleTree.emptyRoot() : root("root", GroupFields.text(fields, "root", ROOT));
    return new StateRef(name, format, within("size", size, maxBytes), root);
  }

  private static FailedEntry parked(JsonFields fields) {
    long tries =
        fields
            .whole("tries", 1, Integer.MAX_VALUE)
            .orElseThrow(() -> GroupFields.missing("tries", "how often the entry has failed"));
    // The request does not say when the entry failed, so the time is 0. The entry is parked.
    return FailedEntry.of(
        GroupFields.ref(fields), (int) tries, fields.text("error", "a string").orElse(""), 0, true);
  }

  private static long within(String name, long bytes, int maxBytes) {
    if (bytes > maxBytes) {
      throw RequestException.tooLarge(
          "%s: got %d bytes, want at most %d (%s)"
              .formatted(name, bytes, maxBytes, LimitSettings.MAX_GROUP_STATE.name()));
    }
    return bytes;
  }
}

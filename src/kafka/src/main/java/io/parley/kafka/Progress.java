package io.parley.kafka;

import com.google.gson.Gson;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.jspecify.annotations.Nullable;

/**
 * How far the records of one partition have reached Parley. The {@link Sender} commits it as the
 * metadata of its offset, so every instance can read the progress of all partitions. In a roll-up,
 * it first travels as a record from the {@link Accumulator} through the {@link Merger} to the
 * sender. Times are in milliseconds.
 *
 * @param until Parley has the events that happened, and reached Kafka, before this time
 * @param sent the records that Parley has confirmed
 * @param cursor Parley's cursor after the last append, by which a node notices that it lacks one of
 *     those entries
 * @param ahead the start of the latest window that had an event before it began; otherwise 0
 * @param notes null until a sender has committed it, and in old metadata
 * @param reach null if none is known
 */
record Progress(
    long until,
    Counts counts,
    long sent,
    @Nullable String cursor,
    long ahead,
    @Nullable Notes notes,
    @Nullable ViewReach reach) {
  static final Progress NONE = new Progress(0, Counts.NONE, 0);

  /** Marks a progress among the roll-ups. */
  static final String HEADER = "parley_progress";

  private static final Gson GSON = new Gson();

  /**
   * What the sender adds.
   *
   * @param unaccounted when the latest dead letter without a placeholder was written; otherwise 0
   * @param encodedKeys the entries whose key {@link Encodings#looksEncoded}
   * @param topics the {@link Settings#topicsHash} for which {@link Progress#until} holds; 0 if that
   *     is unknown
   * @param since when the topics last changed. An earlier flush may lack the events of a new one
   */
  record Notes(long unaccounted, long encodedKeys, int topics, long since, Marks marks) {
    boolean areOfOtherTopics(Settings settings) {
      return topics != 0 && topics != settings.topicsHash();
    }
  }

  /** Creates a progress that is on its way to the sender, and so lacks the sender's own fields. */
  Progress(long until, Counts counts, long ahead) {
    this(until, counts, 0, null, ahead, null, null);
  }

  Progress with(ViewReach more) {
    return more.equals(ViewReach.NONE)
        ? this
        : new Progress(until, counts, sent, cursor, ahead, notes, knownReach().merge(more));
  }

  ViewReach knownReach() {
    return reach == null ? ViewReach.NONE : reach;
  }

  /**
   * Reads the progress in a committed offset. It is {@link #NONE} after Kafka's tools have moved
   * the offset, because they leave no metadata.
   */
  static Progress of(@Nullable OffsetAndMetadata committed) {
    return committed == null || !committed.metadata().startsWith("{")
        ? NONE
        : parse(committed.metadata());
  }

  static Progress parse(String json) {
    return GSON.fromJson(json, Progress.class);
  }

  /**
   * Returns the notes, or safe ones for a progress that was committed without any. Its dead letters
   * have no placeholders, and may have been written until now.
   */
  Notes notesAt(long now) {
    return notes != null
        ? notes
        : new Notes(counts.deadLetters() > 0 ? now : 0, 0, 0, 0, Marks.NONE);
  }

  /**
   * Returns the metadata for a committed offset that is moved. The time of completeness, the counts
   * and the cursor are reset. It keeps {@link #ahead}, the reach and the notes, without the marks
   * beyond the new offset.
   */
  String movedTo(long offset, long now) {
    Notes old = notesAt(now);
    Notes kept =
        new Notes(
            old.unaccounted(),
            old.encodedKeys(),
            old.topics(),
            old.since(),
            old.marks().upTo(offset));
    return equals(NONE) ? "" : new Progress(0, Counts.NONE, 0, null, ahead, kept, reach).json();
  }

  String json() {
    return GSON.toJson(this);
  }
}

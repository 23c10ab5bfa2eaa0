package io.parley.replica;

import io.parley.merkle.Hash;
import io.parley.replica.internal.field.Checks;
import io.parley.replica.internal.field.Records;
import io.parley.replica.internal.stream.StatementStreams;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * What a consumer group reads, and how.
 *
 * @param streams patterns, sorted and distinct
 * @param from the least timestamp of its entries; 0: the beginning
 * @param maxTries after this many failures an entry is parked; with {@link #MAX_TRIES}, never
 * @param keep the number of checkpoints that each partition keeps
 */
public record GroupDefinition(
    List<String> streams, int partitions, long from, long leaseMicros, int maxTries, int keep) {
  public static final int MAX_STREAMS = 64;
  public static final int MAX_TRIES = Integer.MAX_VALUE;
  public static final int MAX_KEEP = 10;

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public GroupDefinition(
      List<String> streams, int partitions, long from, long leaseMicros, int maxTries, int keep) {
    Checks.range("streams", streams.size(), 1, MAX_STREAMS);
    Checks.atLeast("from", from, 0);
    Checks.atLeast("lease", leaseMicros, 1);
    this.streams =
        Records.ascending(
            "streams",
            streams.stream().map(text -> new StreamPattern(text).text()).toList(),
            text -> text,
            MAX_STREAMS);
    this.partitions = Checks.range("partitions", partitions, 1, Partitions.MAX);
    this.from = from;
    this.leaseMicros = leaseMicros;
    this.maxTries = Checks.range("maxTries", maxTries, 1, MAX_TRIES);
    this.keep = Checks.range("keep", keep, 1, MAX_KEEP);
  }

  /** The patterns of its streams. */
  public List<StreamPattern> patterns() {
    return streams.stream().map(StreamPattern::new).toList();
  }

  /**
   * Selects the entries of all partitions. Statements need a pattern that names their streams, or
   * {@code **}, because the right to any other pattern does not include them.
   */
  public EntryFilter filter() {
    List<StreamPattern> patterns = patterns();
    List<StreamPattern> statements =
        streams.contains("**") || streams.stream().noneMatch(StatementStreams::overlaps)
            ? null
            : patterns.stream().filter(one -> StatementStreams.includes(one.text())).toList();
    return new EntryFilter(List.of(), null, from, Long.MAX_VALUE, statements).inStreams(patterns);
  }

  /** The same with another start. */
  public GroupDefinition startingAt(long timestamp) {
    return new GroupDefinition(streams, partitions, timestamp, leaseMicros, maxTries, keep);
  }

  /** The {@link GroupEpoch#basis}: a hash of the fields that decide what each partition reads. */
  long basis() {
    byte[] selection =
        new CanonicalWriter(1).texts(streams).number(partitions).number(from).toByteArray();
    return ByteBuffer.wrap(Hash.sha256(selection).bytes()).getLong();
  }

  static GroupDefinition read(FieldReader in) {
    return new GroupDefinition(
        in.texts(MAX_STREAMS),
        Checks.range("partitions", in.natural(), 1, Partitions.MAX),
        in.natural(),
        in.natural(),
        Checks.range("maxTries", in.natural(), 1, MAX_TRIES),
        Checks.range("keep", in.natural(), 1, MAX_KEEP));
  }

  FieldWriter write(FieldWriter to) {
    return to.texts(streams)
        .number(partitions)
        .number(from)
        .number(leaseMicros)
        .number(maxTries)
        .number(keep);
  }
}

package io.parley.retention;

import io.parley.crdt.Origin;
import io.parley.replica.LocalRecord;
import io.parley.replica.LogMark;
import io.parley.replica.LogStart;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Records how much of the archive this node has itself read back and verified. The node deletes its
 * own copy of a body or header only up to that point. The progress is kept in {@link LocalRecord}s,
 * which this class caches. Not thread-safe.
 */
public final class ArchiveProgress {
  /**
   * How far the archive has a log.
   *
   * @param verified the end of the whole blocks whose headers and tiles were read back
   * @param signed the size of the archive's signed head
   */
  public record Headers(LogMark verified, long signed) {
    public static final Headers NONE = new Headers(LogMark.ZERO, 0);

    /** The end of the whole blocks that are both verified and signed. */
    public long size() {
      return Math.min(verified.size(), signed - signed % LogStart.BLOCK);
    }
  }

  private static final String HEADERS = "tiled/";
  private static final String BODIES = "copied/";
  private static final String ERASURES = "swept/";

  private final LocalRecord.Source records;
  private final Map<String, Optional<long[]>> cache = new HashMap<>();

  public ArchiveProgress(LocalRecord.Source records) {
    this.records = records;
  }

  /** How far a log's headers are in the archive. */
  public Headers headers(Origin origin) {
    return read(HEADERS + origin)
        .map(at -> new Headers(new LogMark(at[0], at[1], at[2]), at[3]))
        .orElse(Headers.NONE);
  }

  /** The record that sets {@link #headers}. */
  public static LocalRecord ofHeaders(Origin origin, Headers headers) {
    LogMark at = headers.verified();
    return new LocalRecord(
        HEADERS + origin,
        at.size() + " " + at.version() + " " + at.timestamp() + " " + headers.signed());
  }

  /** The version up to which a stream's bodies are in the archive. */
  public long bodies(Origin origin, String stream) {
    return read(BODIES + origin + "/" + stream).map(at -> at[0]).orElse(0L);
  }

  /** The record that sets {@link #bodies}. */
  public static LocalRecord ofBodies(Origin origin, String stream, long version) {
    return new LocalRecord(BODIES + origin + "/" + stream, Long.toString(version));
  }

  /** The version up to which the erasures that an origin wrote are applied to the archive. */
  public long erasures(Origin writer) {
    return read(ERASURES + writer).map(at -> at[0]).orElse(0L);
  }

  /** The record that sets {@link #erasures}. */
  public static LocalRecord ofErasures(Origin writer, long version) {
    return new LocalRecord(ERASURES + writer, Long.toString(version));
  }

  /** Call it for records that are about to be committed, and read nothing until then. */
  public void invalidate(List<LocalRecord> changed) {
    changed.forEach(record -> cache.remove(record.key()));
  }

  private Optional<long[]> read(String key) {
    return cache.computeIfAbsent(
        key,
        same ->
            records
                .read(key)
                .map(text -> Stream.of(text.split(" ", -1)).mapToLong(Long::parseLong).toArray()));
  }
}

package io.parley.app.site.service.transfer;

import io.parley.app.site.Position;
import io.parley.app.site.StoredSpans;
import io.parley.app.site.proto.Lane;
import io.parley.app.site.proto.Mark;
import io.parley.app.site.proto.Progress;
import io.parley.crdt.VersionVector;
import io.parley.replica.NamedCell;
import io.parley.replica.Stamp;
import io.parley.replica.WriteBatch;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * This cluster's replicated record of what it has received from one sender, which is a site or
 * headquarters.
 *
 * <p>The receiver remembers how far a link has come, and commits that together with the copies. Say
 * that Berlin sends entries 1 to 100 to node n1 of headquarters, and its next request reaches n2.
 * From this record, n2 knows that 101 is next. Berlin also passes on {@code writes}, so n2 can
 * refuse the request if the record has not reached it yet.
 *
 * @param progress the position in the sender's logs, the applied erasures, and counts for the
 *     status
 * @param writes the versions of the writes that hold the record. A node that has them also has the
 *     copies that were committed with them
 */
public record Received(Progress progress, VersionVector writes) {
  private static final String PREFIX = "from/";

  /** The progress of an unknown sender, which has no erasures to repeat. */
  private static final Progress NEW = Progress.newBuilder().setErasuresRepeated(true).build();

  private static String record(String sender) {
    return PREFIX + sender;
  }

  /** Whose progress a cell holds, if it holds any. */
  static Optional<String> sender(NamedCell cell) {
    return SharedRecords.isRecord(cell) && cell.name().startsWith(PREFIX)
        ? Optional.of(cell.name().substring(PREFIX.length()))
        : Optional.empty();
  }

  /** Reads the committed record, through a cache. It is empty for an unknown sender. */
  public static Received from(SharedRecords records, String sender) {
    return merge(records.get(record(sender), Progress.parser()));
  }

  /** Reads the record with the batch's staged writes. Use this one before {@link #store}. */
  public static Received from(WriteBatch batch, String sender) {
    return merge(SharedRecords.read(batch, record(sender), Progress.parser()));
  }

  /**
   * Merges the values of nodes that have taken pages at the same time. Say that headquarters is
   * split, and Berlin sends entries 1 to 100 to n1, and then 1 to 120 to n2. The merged position is
   * 120. Counts take their maximum, because their sum would have the first 100 twice.
   *
   * <p>The stored spans and the entries that are set aside are united, and the gap that reaches
   * furthest wins. All else, such as the applied erasures and the day's bytes, comes from the
   * latest value.
   */
  private static Received merge(SharedRecords.Values<Progress> values) {
    Progress latest = values.latest().orElse(NEW);
    if (values.all().size() < 2) {
      return new Received(latest, values.writes());
    }
    List<Lane> lanes = values.all().stream().flatMap(one -> one.getLanesList().stream()).toList();
    Progress.Builder merged =
        latest.toBuilder().clearLanes().addAllLanes(Position.of(lanes).lanes());
    for (Progress one : values.all()) {
      if (one.getGap().getLatest() > merged.getGap().getLatest()) {
        merged.setGap(one.getGap());
      }
      merged
          .setEntries(Math.max(merged.getEntries(), one.getEntries()))
          .setConflicts(Math.max(merged.getConflicts(), one.getConflicts()))
          .setUnverified(Math.max(merged.getUnverified(), one.getUnverified()))
          .setSpared(Math.max(merged.getSpared(), one.getSpared()));
    }
    merged
        .clearStored()
        .addAllStored(
            StoredSpans.union(
                    values.all().stream().flatMap(one -> one.getStoredList().stream()).toList())
                .all())
        .clearAside()
        .addAllAside(
            values.all().stream().flatMap(one -> one.getAsideList().stream()).distinct().toList());
    return new Received(merged.build(), values.writes());
  }

  /** Stages a progress that replaces all values of the record. */
  public static Received store(WriteBatch batch, String sender, Progress progress) {
    Stamp stamp = SharedRecords.write(batch, record(sender), progress);
    return new Received(progress, VersionVector.EMPTY.with(stamp.origin(), stamp.version()));
  }

  public Position position() {
    return Position.of(progress.getLanesList());
  }

  Stream<Mark> marks() {
    return Position.marks(progress.getLanesList());
  }

  /** The bytes that the sender has used of its quota on the day, in UTC, of this time. */
  public long bytesOfDay(long time) {
    return progress.getDay() == TimeUnit.MICROSECONDS.toDays(time) ? progress.getDayBytes() : 0;
  }
}

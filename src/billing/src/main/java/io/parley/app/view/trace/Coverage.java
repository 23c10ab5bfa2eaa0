package io.parley.app.view.trace;

import io.parley.app.view.rows.Bytes;
import io.parley.app.view.rows.Part;
import io.parley.crdt.Origin;
import io.parley.replica.Stamp;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Says that a view had read a range of one log before a removal took entries from it, so that those
 * which need a trace have one. The range begins after a <b>gap</b>, which is the last entry that
 * may have gone unread, and ends at {@code upTo}.
 *
 * <p>Suppose that versions 1 to 9 of a log expire. The new node n3 finds them all gone, and reports
 * the gap 9 and the end 9: an empty range, which only says that entry 9 went unread. The result
 * depends on what the older node n1 reports:
 *
 * <ul>
 *   <li>n1 had read all nine, and reports no gap and the end 9. The merge has no gap, so accounts
 *       are exact, even at n3.
 *   <li>Entry 4 was gone before n1 got to it, so n1 reports the gap 4 and the end 9. The merge has
 *       the gap 4.
 *   <li>n1 had read only up to entry 3. The ranges do not touch, and the gap 9 stays.
 * </ul>
 *
 * <p>Only the last gap is kept, because readers only ask how recent the last unread entry is; see
 * {@link Traces#unreadExpired}.
 *
 * @param upTo the last version of the range
 */
public record Coverage(Removal removal, Gap gap, long upTo) {
  /** Begins the names of the records. */
  static final String PREFIX = "READ/";

  /**
   * The removals of one log and kind are spread over this many records by their ids, so that a
   * change rewrites few of them. Record names depend on it, so it cannot change.
   */
  private static final int RECORDS = 251;

  /**
   * An erasure or a stream's expiry, as far as it concerns one log.
   *
   * @param id the time of the erasure, or a hash of the stream
   */
  public record Removal(boolean isErasure, long id, Origin origin) {
    static final Comparator<Removal> ORDER =
        Comparator.comparing(Removal::isErasure)
            .thenComparingLong(Removal::id)
            .thenComparing(Removal::origin);

    public static Removal expiry(Part part) {
      byte[] hash = new Bytes.Writer().text(part.stream()).toHash(Long.BYTES).bytes();
      return new Removal(false, ByteBuffer.wrap(hash).getLong(), part.origin());
    }

    String recordName() {
      return PREFIX
          + (isErasure ? "erased/" : "expired/")
          + origin
          + "/"
          + Math.floorMod(id, RECORDS);
    }
  }

  /** An entry that was gone before it was read. */
  public record Gap(long version, long timestamp) {
    public static final Gap NONE = new Gap(0, 0);

    public static Gap of(Stamp stamp) {
      return new Gap(stamp.version(), stamp.timestamp());
    }

    private boolean isBefore(Gap other) {
      return version < other.version || (version == other.version && timestamp < other.timestamp);
    }

    public Gap min(Gap other) {
      return isBefore(other) ? this : other;
    }

    public Gap max(Gap other) {
      return isBefore(other) ? other : this;
    }
  }

  /**
   * Joins two ranges of one removal. If the range that ends first reaches the other's gap, its node
   * has read that entry, and the earlier gap applies. Otherwise the range that ends last is kept.
   */
  Coverage merge(Coverage other) {
    if (upTo < other.upTo) {
      return other.merge(this);
    }
    return gap.version() <= other.upTo ? new Coverage(removal, gap.min(other.gap), upTo) : this;
  }

  /**
   * Merges all ranges of each removal into one. It goes from the last range to the first, because a
   * range that does not touch is discarded, and a third one might have bridged the two. So the
   * result does not depend on the order of the input.
   */
  static List<Coverage> merge(Stream<Coverage> all) {
    Map<Removal, Coverage> merged = new TreeMap<>(Removal.ORDER);
    all.sorted(Comparator.comparingLong(Coverage::upTo).reversed())
        .forEachOrdered(
            one -> merged.merge(one.removal, one, (later, earlier) -> later.merge(earlier)));
    return List.copyOf(merged.values());
  }

  /** Encodes the ranges of one record, of which there must be at least one. */
  static byte[] encode(List<Coverage> all) {
    Removal shared = all.get(0).removal;
    Bytes.Writer out =
        new Bytes.Writer().natural(shared.isErasure() ? 1 : 0).origin(shared.origin());
    for (Coverage one : all) {
      out.fixed(one.removal.id())
          .natural(one.gap.version())
          .natural(one.gap.timestamp())
          .natural(one.upTo);
    }
    return out.toBytes();
  }

  static List<Coverage> decode(byte[] bytes) {
    Bytes.Reader in = new Bytes.Reader(bytes);
    boolean isErasure = in.count() == 1;
    Origin origin = in.origin();
    List<Coverage> all = new ArrayList<>();
    while (in.hasMore()) {
      all.add(
          new Coverage(
              new Removal(isErasure, in.fixed(), origin),
              new Gap(in.natural(), in.natural()),
              in.natural()));
    }
    return all;
  }
}

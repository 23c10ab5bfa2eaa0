package io.parley.node.retention;

import io.parley.entry.ErasureReach;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.internal.stream.Corrections;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decides which versions of a corrected event go with an erased one.
 *
 * <p>The <b>versions</b> of an event are its originals, of which retries make several, and its
 * corrections. A replacement can <b>move</b> the event to another key, so the event belongs to its
 * last version with a payload.
 *
 * <ul>
 *   <li>The erasure of a named entry takes all versions.
 *   <li>The erasure of a key takes all versions of the events that belong to that key, because the
 *       earlier ones hold the same person's data under a wrong key.
 *   <li>Of an event that was moved away, it takes only the key's version and the voids of that
 *       version.
 * </ul>
 *
 * <p>The erasing node applies these rules at once. It may lack versions, so every node applies them
 * again when the erasure is stable, and so does each cluster that the erasure reaches by a link.
 * The erased body is gone by then. The rules therefore need only its header, its {@link
 * ErasureReach} and, for a key, {@link KeyMoves}.
 *
 * @param all the originals and then the corrections, each in the log's order
 * @param complete false if the archive may have corrections that were not found
 * @param cutOffFromSite whether the event came from a site, and no version that the site has sent
 *     still has a body. Only such a body leads to the site's original and its own corrections
 */
public record EventVersions(List<Version> all, boolean complete, boolean cutOffFromSite) {
  public static final EventVersions UNCORRECTED = new EventVersions(List.of(), true, false);

  /** What a version holds. */
  public enum Content {
    PAYLOAD,
    VOID,
    EXPIRED,
    ERASED
  }

  /**
   * An original or a correction.
   *
   * @param key null if it has none, or has lost its body
   * @param fromSite whether a site has sent it
   */
  public record Version(Entry header, @Nullable String key, Content content, boolean fromSite) {
    /** Whether a key's erasure takes it anyway. An expired entry has only its key's partition. */
    boolean isCoveredBy(ErasureCell erasure) {
      return erasure.coversHeader(header)
          && (key == null || ErasureCell.hashOf(key).equals(erasure.target()));
    }
  }

  /** Finds the versions of events, and may read the archive. */
  public interface Finder {
    /** Asks only for the corrections whose identities the node remembers. */
    long NO_HEADERS = 0;

    /** The archive has no index, so a request reads at most this many of its headers. */
    long SOME_HEADERS = 1 << 18;

    /** The search is complete, or else it fails. */
    long ALL_HEADERS = Long.MAX_VALUE;

    /** For a node without corrections. */
    Finder NONE = (headers, described, scan) -> Collections.nCopies(headers.size(), UNCORRECTED);

    /**
     * Finds the event of each of these entries, which are in one stream.
     *
     * @param described what {@link #describe} gave for those of them that are erased by now
     * @param scan how many archived headers to read for corrections that the node has forgotten
     */
    List<EventVersions> versionsOf(List<Entry> headers, Map<EntryRef, String> described, long scan);

    /** Whether a site may have sent entries, which a header does not say. */
    default boolean hasSites() {
      return false;
    }

    /**
     * Returns a text that identifies an original's event after its body is erased, or null for a
     * correction, whose header does that. The erasure keeps it in its {@link EqualCopies.Trace}.
     *
     * <p>For example, a retry has stored one sale at both n1 and n2. While n1 erases its entry, n2
     * corrects the other one, which is then erased as an equal copy. No body is left to show that
     * the correction is of the erased event.
     */
    default @Nullable String describe(Entry entry) {
      return null;
    }
  }

  static boolean isFromSite(ErasureCell erasure) {
    return String.valueOf(erasure.by()).startsWith("site:");
  }

  static boolean isCorrection(Entry entry) {
    return Corrections.isCorrection(entry.mediaType(), entry.attributes().writer());
  }

  /**
   * Returns the event without the versions that were written after an erasure.
   *
   * <p>For example, a sale is moved from key a to key b, b is erased, and the sale is then moved
   * back to a. A background search that saw the last move would not count the sale as b's, and
   * would leave its original.
   *
   * <p>If a site has sent the erasure, all versions from sites count. An erasure can cross the link
   * before a correction that the site wrote earlier, whose copy here then has the later timestamp.
   */
  EventVersions at(ErasureCell erasure) {
    long time = erasure.absence().time();
    return new EventVersions(
        all.stream()
            .filter(
                one -> one.header().timestamp() < time || (one.fromSite() && isFromSite(erasure)))
            .toList(),
        complete,
        cutOffFromSite);
  }

  boolean isCorrected() {
    return all.stream().anyMatch(one -> isCorrection(one.header()));
  }

  /**
   * Returns the other versions to erase together with an entry. That includes expired ones, because
   * a sink's table may still have their rows.
   */
  List<Version> takenWith(Entry erased, ErasureReach reach) {
    int at = indexOf(erased);
    if (at < 0) {
      return List.of();
    }
    List<Version> later = correctionsAfter(at);
    List<Version> taken =
        switch (reach) {
          case EVENT -> all;
          case VERSION -> takenByKey(all.get(at), later);
          // A stored erasure without a recorded reach took only the corrections that
          // follow an original. A node that joins later runs all old erasures again, and must not
          // take more than they did then.
          case UNRECORDED ->
              isCorrection(erased)
                  ? List.of()
                  : later.stream().filter(one -> one.content() != Content.EXPIRED).toList();
        };
    return taken.stream()
        .filter(one -> one.content() != Content.ERASED && !one.equals(all.get(at)))
        .toList();
  }

  /** Whether the erasure of this correction's key takes the whole event. */
  boolean belongsTo(Entry correction) {
    int at = indexOf(correction);
    return at >= 0 && takenByKey(all.get(at), correctionsAfter(at)).size() == all.size();
  }

  private int indexOf(Entry version) {
    return all.stream().map(one -> one.header().stamp()).toList().indexOf(version.stamp());
  }

  private List<Version> correctionsAfter(int index) {
    return all.stream().skip(index + 1L).filter(one -> isCorrection(one.header())).toList();
  }

  /**
   * The versions that go when one of them is erased because of its key. If it is a replacement, and
   * only voids or erased versions follow, the event belongs to its key, so all versions go.
   * Otherwise only the voids that directly follow it go. A void takes no other version with it.
   */
  private List<Version> takenByKey(Version erased, List<Version> later) {
    if (erased.content() == Content.VOID) {
      return List.of();
    }
    List<Version> voids =
        later.stream()
            .takeWhile(one -> one.content() == Content.VOID || one.content() == Content.ERASED)
            .toList();
    return isCorrection(erased.header()) && voids.size() == later.size() ? all : voids;
  }
}

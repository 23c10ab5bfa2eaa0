package io.parley.node.retention;

import io.parley.entry.ErasureReach;
import io.parley.node.erasure.IncompleteSearches;
import io.parley.node.erasure.IncompleteSearches.Cause;
import io.parley.replica.Absence;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.Store;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides why the erasure of an entry may leave data behind that not even the background search can
 * find. The causes become warnings; see {@link IncompleteSearches}.
 */
final class Unsearched {
  private Unsearched() {}

  /**
   * Whether the request only repeats an erasure that was complete. That is so if the search has run
   * to its end and found nothing but the requested entry, and that entry is erased already. The
   * earlier erasure must not be among the {@link IncompleteSearches}, where it is recognised by its
   * time.
   */
  static boolean isRepeat(List<Found> found, Store store) {
    if (found.size() != 1 || !found.get(0).event().complete()) {
      return false;
    }
    Absence absence = found.get(0).header().absence();
    return absence != null
        && absence.cause() == Absence.Cause.ERASED
        && IncompleteSearches.stored(store).stream().noneMatch(one -> one.time() == absence.time());
  }

  /**
   * Returns the reasons why erasing these entries may miss data.
   *
   * @param found the requested entry first, and then its equal copies, which retries have stored,
   *     and the other {@linkplain EventVersions versions} of its event
   */
  static List<Cause> of(List<Found> found, Store store, EventVersions.Finder finder) {
    List<Cause> causes = new ArrayList<>();
    if (found.isEmpty() || isRepeat(found, store)) {
      return causes;
    }
    Entry entry = found.get(0).header();
    EventVersions event = found.get(0).event();
    boolean erased = ErasureTargets.isErased(entry);
    // An earlier request has already erased this entry's whole event.
    boolean wasEventErased = ErasureReach.stored(store, EntryRef.of(entry)) == ErasureReach.EVENT;
    boolean hasOriginalWithBody =
        found.stream()
            .map(Found::header)
            .anyMatch(one -> !EventVersions.isCorrection(one) && ErasureTargets.mayHaveBody(one));
    // Equal copies are recognised by comparing bodies. Two kinds of entry need no body for
    // that: one that is erased, because its erasure has taken the copies, and a correction,
    // because its header identifies its event.
    boolean mayHaveCopies = !erased && !EventVersions.isCorrection(entry);
    if (event.cutOffFromSite()) {
      causes.add(Cause.SITE);
    } else if (!ErasureTargets.mayHaveBody(entry)
        && entry.header().identity() != null
        && !hasOriginalWithBody
        && !wasEventErased
        && (mayHaveCopies || finder.hasSites())) {
      // The entry has an identity, so it may have copies here or at a site. But neither it nor an
      // original still has a body by which to recognise them.
      causes.add(Cause.NO_BODY);
    } else if (IncompleteSearches.stored(store).stream()
        .anyMatch(one -> one.is(Cause.NO_BODY, entry.origin() + "/" + entry.sequence()))) {
      // Repeating such an erasure finds no more than it did.
      causes.add(Cause.NO_BODY);
    }
    // A search that has not reached the end of the archive normally goes on in the
    // background, as part of the new erasure. An entry that is erased already gets no new
    // erasure, so its search goes on only if the earlier one has deferred it.
    if (!event.complete() && erased && !LateVersions.isDeferred(store, EntryRef.of(entry))) {
      causes.add(Cause.ARCHIVE);
    }
    return causes;
  }
}

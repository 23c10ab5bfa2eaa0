package io.parley.app.site;

import io.parley.app.view.Correction;
import io.parley.entry.Original;
import io.parley.replica.Entry;
import io.parley.replica.NewEntry;

/**
 * Makes the copy that the receiver of a site link appends for one of the sender's entries. The
 * command-line jar includes this class, but no other of this package, so it must not use them.
 */
public final class SiteCopy {
  private SiteCopy() {}

  /** See {@link Original#copy}. */
  public static NewEntry of(Original original, String site, long skew) {
    Entry entry = original.entry();
    // A correction's media type names its event at the sender. The copy gets one that
    // names the event's copy in this cluster. That must be in the header, which stays when
    // the body with the sender's proof is gone.
    return original.copy(
        site,
        skew,
        Correction.in(entry).map(one -> one.copiedFrom(site, entry.stream()).mediaType()));
  }
}

package io.parley.app.site.service.hub;

import io.parley.app.site.MissedEntries;
import io.parley.app.site.proto.Omission;
import io.parley.app.site.proto.Progress;
import io.parley.app.site.proto.Report;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A site as one node of headquarters sees it. Times are in microseconds since the epoch, and 0 if
 * there is none.
 *
 * @param node the node that heard the site last
 * @param report what the site said then
 * @param complete all of its entries from before this time have arrived
 * @param unconfirmedErasures the erasures that the site has not reported as finished
 * @param unconfirmedSince the time of the oldest of them
 * @param takenBack the copies that the site's erasures have erased here
 * @param listedUntil its manifests list all of its entries from before this time
 * @param omissions the listed entries that headquarters has not taken, has set aside or has erased
 */
public record SiteStatus(
    Site site,
    State state,
    long enrolled,
    long lastContact,
    @Nullable String node,
    Report report,
    Progress received,
    long bytesToday,
    long complete,
    int unconfirmedErasures,
    long unconfirmedSince,
    MissedEntries missed,
    long takenBack,
    long listedUntil,
    List<Omission> omissions) {

  /** Where a site stands. */
  public enum State {
    /** Its token has not been used. */
    INVITED,
    CONNECTED,
    /** It is connected, but something cannot be delivered. */
    FAILING,
    /** Its log contradicts what it has sent, as after a restore. */
    FORKED,
    PAUSED,
    OFFLINE,
    REVOKED
  }
}

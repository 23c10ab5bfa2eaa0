package io.parley.app.site.service.link;

import io.parley.app.site.proto.Failure;
import io.parley.app.site.proto.Gap;
import io.parley.app.site.proto.Omission;
import io.parley.app.site.proto.Progress;
import io.parley.app.site.proto.Rules;
import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A site's link as one of its nodes sees it. Times are in microseconds since the epoch, and 0 if
 * there is none.
 *
 * @param site null until headquarters has been reached
 * @param rules likewise
 * @param node the node that sends
 * @param skew how far the site's clock is ahead of that of headquarters
 * @param sent what headquarters has of this site
 * @param received what this site has of headquarters
 * @param lost the entries that this site has sent and no longer has
 * @param omissions the entries that headquarters has not taken, has set aside or has erased
 * @param hqCorrections null unless headquarters reports them
 */
public record LinkStatus(
    URI url,
    @Nullable String site,
    State state,
    @Nullable Rules rules,
    @Nullable String node,
    long lastContact,
    long skew,
    Lag lag,
    @Nullable Failure failure,
    Progress sent,
    Progress received,
    Gap lost,
    List<Omission> omissions,
    @Nullable HqCorrections hqCorrections) {

  /** The type of a failure whose cause is at the site. */
  public static final String LOCAL = "local";

  /** Where a link stands. */
  public enum State {
    /** No node has tried since it started. */
    CONNECTING,
    CONNECTED,
    OFFLINE,
    /** Something cannot be delivered, although the network works. */
    FAILING,
    /** The site's log contradicts what it has sent, as after a restore. */
    FORKED,
    PAUSED
  }

  /**
   * The entries that have yet to go up. Every stored copy of an identity counts.
   *
   * @param oldest the timestamp of the first
   */
  public record Lag(long entries, long oldest) {}
}

package io.parley.app.site;

import io.parley.app.site.proto.DownRequest;
import io.parley.app.site.proto.Report;
import io.parley.app.site.proto.UpResponse;
import java.net.URI;
import java.util.Optional;

/**
 * Refuses the other end of a link if it is too old. No message names its release, so that is told
 * by a field that is absent while any of its nodes is too old. A refusal moves no position, so the
 * link continues after the upgrade.
 *
 * <p>A site of 1.1.0 makes the same requests as one of 1.2.0, and is therefore served.
 */
public final class OlderEnds {
  private OlderEnds() {}

  /** The refusal of the site that has sent this report, if it is too old. */
  public static Optional<LinkException> refusal(String site, Report report) {
    return report.getHasManifests() ? Optional.empty() : Optional.of(ofSite(site));
  }

  /** Refuses a site that would take corrections for events. */
  public static void requireRecent(String site, DownRequest request) {
    if (!request.getKnowsCorrections()) {
      throw ofSite(site);
    }
  }

  /** Refuses headquarters. A site checks this before it sends or fetches any data. */
  public static void requireRecent(URI headquarters, UpResponse response) {
    if (!response.hasFeedback()) {
      throw refusal("Headquarters at " + headquarters, "1.1.0");
    }
  }

  private static LinkException ofSite(String site) {
    return refusal("Site " + site, "1.0.0");
  }

  private static LinkException refusal(String end, String version) {
    return new LinkException(
        LinkException.INVALID,
        "%s has a node of version %s or earlier. Upgrade all its nodes to 1.2.0 or later, and the link continues"
            .formatted(end, version));
  }
}

package io.parley.app.site.http;

import io.parley.access.Rights;
import io.parley.api.text.Json;
import io.parley.app.site.service.hub.SiteStatus;
import io.parley.app.site.service.hub.Sites;
import io.parley.replica.StoreException;
import jakarta.json.JsonObjectBuilder;
import java.util.List;

/** Which sites have confirmed the erasures of headquarters. */
public final class SiteErasures {
  private static final System.Logger LOG = System.getLogger(SiteErasures.class.getName());

  private SiteErasures() {}

  /**
   * The member {@code sites} of the erasure status.
   *
   * @param ready whether the database may be asked. If not, or if it fails, all known sites are
   *     listed as unconfirmed
   */
  public static JsonObjectBuilder of(Sites sites, Rights rights, boolean ready) {
    if (!rights.readsEverything()) {
      return Json.object();
    }
    try {
      if (ready) {
        return of(sites.all());
      }
    } catch (StoreException e) {
      LOG.log(System.Logger.Level.DEBUG, "The erasures of sites cannot be read", e);
    }
    return json(0, sites.knownNames());
  }

  /** A revoked site counts, because it may still hold the data. */
  static JsonObjectBuilder of(List<SiteStatus> all) {
    List<SiteStatus> enrolled = all.stream().filter(site -> site.enrolled() > 0).toList();
    List<String> unconfirmed =
        enrolled.stream()
            .filter(site -> site.unconfirmedErasures() > 0)
            .map(site -> site.site().name())
            .toList();
    return json(enrolled.size() - unconfirmed.size(), unconfirmed);
  }

  private static JsonObjectBuilder json(int confirmed, List<String> unconfirmed) {
    return confirmed == 0 && unconfirmed.isEmpty()
        ? Json.object()
        : Json.object()
            .add(
                "sites",
                Json.object()
                    .add("confirmed", confirmed)
                    .add("unconfirmed", Json.strings(unconfirmed)));
  }
}

package io.parley.api.site;

import io.parley.access.Rights;
import io.parley.api.text.Json;
import io.parley.node.site.SiteStatus;
import io.parley.node.site.Sites;
import io.parley.replica.StoreException;
import jakarta.json.JsonObjectBuilder;
import java.util.List;

/** Which sites have confirmed the erasures of headquarters. */
public final class SiteErasures {
  private static final System.Logger LOG = System.getLogger(SiteErasures.class.getName());

  private SiteErasures() {}

  /**
   * The member {@code sites} of the erasure status. It is left out if the database fails, because
   * the status must then report that.
   */
  public static JsonObjectBuilder of(Sites sites, Rights rights) {
    try {
      return of(rights.readsEverything() ? sites.all() : List.of());
    } catch (StoreException e) {
      LOG.log(System.Logger.Level.DEBUG, "The erasures of sites are left out", e);
      return Json.object();
    }
  }

  /** A revoked site counts, because it may still hold the data. */
  static JsonObjectBuilder of(List<SiteStatus> all) {
    List<SiteStatus> enrolled = all.stream().filter(site -> site.enrolled() > 0).toList();
    if (enrolled.isEmpty()) {
      return Json.object();
    }
    List<String> unconfirmed =
        enrolled.stream()
            .filter(site -> site.unconfirmedErasures() > 0)
            .map(site -> site.site().name())
            .toList();
    return Json.object()
        .add(
            "sites",
            Json.object()
                .add("confirmed", enrolled.size() - unconfirmed.size())
                .add("unconfirmed", Json.strings(unconfirmed)));
  }
}

package io.parley.app.view.service;

import io.parley.app.view.ViewDefinition;
import java.util.List;

/**
 * Tells statements how far the sites that feed a view have sent their entries, and which entries
 * will never arrive. The site service implements it. A <b>manifest</b> is a site's own list of the
 * entries that it has recorded.
 */
@FunctionalInterface
public interface SiteReports {
  SiteReports NONE = view -> List.of();

  /** The record among the {@link Views#CLOSING} ones whose write asks the sites to report again. */
  String BARRIER = "barrier";

  /**
   * One site. The times are in microseconds since the epoch.
   *
   * @param complete this node has all of its entries from before this time
   * @param connected whether it can be expected to answer now
   * @param answered it has answered every {@link #BARRIER} up to this time, by this cluster's clock
   */
  record Sent(String site, long complete, boolean connected, long answered) {}

  /** Why entries of a site never arrived. */
  enum Cause {
    /** A hard limit dropped them, they left a gap, or an administrator set them aside. */
    LOST,
    /** The site erased them before the upload, or withheld them otherwise. */
    ERASED
  }

  /**
   * Entries of one site that never arrived. The times are in microseconds since the epoch.
   *
   * @param count -1 if it is unknown, or may include corrections
   * @param from the site appended none of them before this time
   * @param to the site appended none of them after this time
   * @param reported when this cluster learnt of it, by its own clock
   * @param mayCorrect whether one may be a correction, whose event can be of an earlier period
   */
  record Shortfall(
      String site,
      Cause cause,
      long count,
      long from,
      long to,
      long reported,
      boolean mayCorrect) {}

  /**
   * A site has lost entries that it had sent, as in a restore.
   *
   * @param latest the time of the last of them, by the site's clock
   * @param noticed when the site found that out, by this cluster's clock
   */
  record Loss(String site, long latest, long noticed) {}

  /** The sites that feed a view, by name. */
  List<Sent> of(ViewDefinition view);

  /** The revoked sites whose rules feed the view, by name. */
  default List<String> revoked(ViewDefinition view) {
    return List.of();
  }

  /** The sites whose rules feed the view, but which have never used their token, by name. */
  default List<String> unenrolled(ViewDefinition view) {
    return List.of();
  }

  /** The shortfalls that concern the view's streams. */
  default List<Shortfall> shortfalls(ViewDefinition view) {
    return List.of();
  }

  /**
   * Whether a connected site has yet to answer a {@link #BARRIER} with a manifest. A closing waits
   * for that, but goes on without it.
   */
  default boolean awaitsManifest(ViewDefinition view, long asked) {
    return false;
  }

  /** Entries that a site has recorded between two times, and that this cluster has erased. */
  record Erased(String site, long from, long to) {}

  /** The erased entries that the manifests list in the view's streams. */
  default List<Erased> erased(ViewDefinition view) {
    return List.of();
  }

  /**
   * Describes the entries that sites have recorded between two times, and this cluster never got.
   */
  default List<String> omissions(ViewDefinition view, long from, long to) {
    return List.of();
  }

  /** The latest loss of each site that feeds the view. */
  default List<Loss> losses(ViewDefinition view) {
    return List.of();
  }

  /** Whether any site has ever sent a manifest. */
  default boolean hasManifests() {
    return false;
  }
}

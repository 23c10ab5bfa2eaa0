package io.parley.node.view;

import io.parley.view.ViewDefinition;
import java.util.List;

/** Port: how far the sites that feed a view have sent their entries. */
@FunctionalInterface
public interface SiteReports {
  SiteReports NONE = view -> List.of();

  /**
   * One site. The times are in microseconds since the epoch.
   *
   * @param complete this node has all of its entries from before this time
   * @param gap it may have lost entries up to this time; 0 if none
   */
  record Sent(String site, long complete, boolean connected, long gap) {}

  /** By name. */
  List<Sent> of(ViewDefinition view);
}

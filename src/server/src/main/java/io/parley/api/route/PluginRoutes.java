package io.parley.api.route;

import java.util.List;

/**
 * Declares a plugin's part of {@link Routes}. {@link java.util.ServiceLoader} finds the
 * implementations, because requests need their routes before the node has started.
 */
public interface PluginRoutes {
  /** The rows, of which the first matching one applies. They may refine {@code streams/**}. */
  List<RouteRow> rows();

  /** The paths that a customer's link may read. None may be a subtree. */
  List<String> forLinks();
}

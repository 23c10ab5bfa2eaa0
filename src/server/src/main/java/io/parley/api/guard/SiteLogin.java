package io.parley.api.guard;

import io.parley.access.Login;
import io.parley.api.route.RequestContext;
import java.util.List;

/**
 * Authenticates a site, which is a separate cluster that exchanges data with this one. A site is
 * not a user, and can call only the routes of the site link. The sites feature implements this
 * interface.
 */
public interface SiteLogin {
  /** The scheme that sites use in the {@code Authorization} header. */
  String scheme();

  Login check(RequestContext context, List<String> authorization);

  /**
   * Forces the creation of the bean, because a server that is stopping may be unable to create it
   * for {@link #stop}.
   */
  void start();

  /**
   * Responds to the polls that wait, because the server cannot once it has stopped the web tier.
   */
  void stop();
}

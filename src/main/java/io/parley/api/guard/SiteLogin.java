package io.parley.api.guard;

import io.parley.access.Login;
import io.parley.api.route.RequestContext;
import java.util.List;

/** Port: identifies a site. It is no user, and can call only the routes of the link. */
public interface SiteLogin {
  /** Of the {@code Authorization} header. */
  String scheme();

  Login check(RequestContext context, List<String> authorization);

  /** Creates the bean, which a server that is stopping may no longer do. */
  void start();

  /**
   * Responds to the polls that wait, because the server cannot once it has stopped the web tier.
   */
  void stop();
}

package io.parley.app.site.service.link;

import io.parley.app.site.Secret;

/** Port: posts to headquarters. Thread-safe. */
public interface Transport {
  /**
   * Returns the body of a successful response.
   *
   * @param route {@code enrol}, {@code up} or {@code down}
   * @throws io.parley.app.site.LinkException for any other outcome
   */
  byte[] post(String route, Secret secret, byte[] body);
}

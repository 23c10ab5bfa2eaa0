package io.parley.node.link;

import io.parley.site.Secret;

/** Port: posts to headquarters. Thread-safe. */
public interface Transport {
  /**
   * Returns the body of a successful response.
   *
   * @param route {@code enrol}, {@code up} or {@code down}
   * @throws io.parley.site.LinkException for any other outcome
   */
  byte[] post(String route, Secret secret, byte[] body);
}

package io.parley.node.token;

import java.time.Instant;

/**
 * A new token. No node stores its text.
 *
 * @param name the name under which the token's holder acts
 */
public record Issued(String id, String name, String token, Instant expires) {
  @Override
  public String toString() {
    return id;
  }
}

package io.parley.client.internal.write;

import java.io.IOException;
import java.net.URI;

/** The client has stopped waiting for a node, because another one is healthy. */
public final class AbandonedException extends IOException {
  private static final long serialVersionUID = 1;

  AbandonedException(URI node) {
    super(node + " has stopped serving requests");
  }
}

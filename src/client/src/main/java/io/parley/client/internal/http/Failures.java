package io.parley.client.internal.http;

import io.parley.client.RefusedException;
import io.parley.client.internal.json.JsonObject;
import java.net.URI;

/**
 * Creates the exceptions that carry more of a node's response than their public constructors take.
 */
public interface Failures {

  /**
   * The refusal for a problem document, as the subclass for its type if there is one.
   *
   * @param nodeId empty if the response does not name its node
   */
  RefusedException refusal(int status, JsonObject problem, URI node, String nodeId);

  /** Each caller needs its own exception, because the caller's stack trace is added to it. */
  RefusedException copy(RefusedException refusal);
}

package io.parley.node;

import io.parley.node.error.ReplicationException;

/**
 * An injectable handle to one service of the node. A server creates filters before the node starts
 * and runs requests after it has stopped, so call {@link #get} for each use.
 */
@FunctionalInterface
public interface Service<T> {

  /**
   * Returns the service.
   *
   * @throws ReplicationException if the node has not started, failed to start or has stopped
   */
  T get();
}

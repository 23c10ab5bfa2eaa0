package io.parley.node;

import io.parley.head.HeadsState;
import io.parley.node.backup.RestoredApplications;
import io.parley.node.monitor.ReplicaLag;
import io.parley.persistence.query.LogReader;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Adds applications, such as views and sinks, to a server's node, so that the node need not depend
 * on them. In a server, CDI supplies the implementation.
 */
public interface Plugin extends RestoredApplications {
  /**
   * What only a server offers.
   *
   * @param erased whether all erasures are finished in this cluster. Do not call it during {@link
   *     Plugin#install}, because the node creates its erasure service only afterwards
   */
  record Server(
      ThreadFactory threads,
      LogReader logReader,
      Supplier<HeadsState> heads,
      BooleanSupplier erased,
      Supplier<Optional<ReplicaLag>> lag) {}

  /** Creates the services, and starts nothing. An exception fails the deployment. */
  Components install(Platform platform, Server server);
}

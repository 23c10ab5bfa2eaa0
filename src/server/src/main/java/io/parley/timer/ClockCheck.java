package io.parley.timer;

import io.parley.node.writer.NodeClock;
import org.hibernate.boot.registry.StandardServiceRegistryBuilder;
import org.hibernate.service.spi.ServiceContributor;

/**
 * Fails the deployment if the clock is unusable. Hibernate calls this before the application first
 * opens the database. The database's own error for such a clock would be misleading.
 */
public final class ClockCheck implements ServiceContributor {
  @Override
  public void contribute(StandardServiceRegistryBuilder registry) {
    NodeClock.fault(NodeClock.system().time())
        .ifPresent(
            fault -> {
              throw new IllegalStateException(fault);
            });
  }
}

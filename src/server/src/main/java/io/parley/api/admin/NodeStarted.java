package io.parley.api.admin;

import io.parley.node.NodeStatus;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Startup;

/** Started: the schema is there and the origins have been read. */
@Startup
@ApplicationScoped
public class NodeStarted implements HealthCheck {

  @Inject private NodeStatus node;

  @Override
  public HealthCheckResponse call() {
    return HealthCheckResponse.named("parley-started").status(node.started()).build();
  }
}

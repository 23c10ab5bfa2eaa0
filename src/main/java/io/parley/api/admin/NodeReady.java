package io.parley.api.admin;

import io.parley.node.NodeStatus;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;

/**
 * Ready: the database answers, the node has joined, and nothing is wrong. Health checks are public,
 * so only {@link StatusResource} says why a node is not ready.
 */
@Readiness
@ApplicationScoped
public class NodeReady implements HealthCheck {

  @Inject private NodeStatus node;

  @Override
  public HealthCheckResponse call() {
    return HealthCheckResponse.named("parley-ready").status(node.ready()).build();
  }
}

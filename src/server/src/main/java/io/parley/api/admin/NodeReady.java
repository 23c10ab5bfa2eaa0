package io.parley.api.admin;

import io.parley.node.NodeStatus;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;

/**
 * Ready: the database answers, the node has joined, and nothing is wrong. Health checks are public,
 * so only {@link StatusResource} says why a node is not ready. The check only adds whether the node
 * has joined, which the launcher must know when a full disk keeps the node from being ready.
 */
@Readiness
@ApplicationScoped
public class NodeReady implements HealthCheck {

  @Inject private NodeStatus node;

  @Override
  public HealthCheckResponse call() {
    return HealthCheckResponse.named("parley-ready")
        .status(node.ready())
        .withData("joined", node.joined())
        .build();
  }
}

package io.parley.timer;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.parley.node.Service;
import io.parley.node.error.ReplicationException;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeTest {
  private final Node node = new Node();

  @Test
  void servicesAreUnavailableBeforeTheStart() {
    assertUnavailable();
  }

  @Test
  void servicesStayUnavailableAfterAFailedStart() {
    assertThrows(RuntimeException.class, node::start, "no server has injected its resources");
    assertUnavailable();
    node.stop();
    assertUnavailable();
  }

  private void assertUnavailable() {
    assertFalse(node.started());
    assertFalse(node.joined());
    assertFalse(node.ready());
    assertThrows(ReplicationException.class, node::state);
    for (Service<?> service : List.of(node.settings, node.log, node.data, node.commits)) {
      assertThrows(ReplicationException.class, service::get);
    }
  }
}

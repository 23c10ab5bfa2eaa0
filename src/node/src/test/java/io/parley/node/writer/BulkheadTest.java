package io.parley.node.writer;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.node.error.ReplicationException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BulkheadTest {
  private final Bulkhead places = new Bulkhead("states being read", 8);

  @Test
  void oneUserLeavesRoomForOthersAndWhatIsGivenBackIsThereAgain() {
    List<Bulkhead.Permit> anns = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      anns.add(places.take("ann"));
    }
    String why = assertThrows(ReplicationException.class, () -> places.take("ann")).getMessage();
    assertTrue(
        why.startsWith(
            "There are too many states being read: this node allows 8, and 6 for user ann"),
        why);
    places.take("bob");
    places.take("bob");
    assertThrows(ReplicationException.class, () -> places.take("eve"));
    anns.get(0).close();
    anns.get(0).close();
    places.take("eve");
    assertThrows(ReplicationException.class, () -> places.take("eve"));
  }

  @Test
  void oneAloneHasTheOnlyPlace() {
    new Bulkhead("x", 1).take("ann");
  }
}

package io.parley.api.body;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.parley.limit.FairShares;
import io.parley.node.error.ReplicationException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BlockingBodyTest {
  private static final int PIECES = 100;

  private final FairShares pieces = new FairShares(PIECES);

  @Test
  void whatAllOfThemHoldIsBoundedAndSmallOnesAreFree() {
    List<BlockingBody> bodies = new ArrayList<>();
    assertThrows(
        ReplicationException.class,
        () -> {
          for (int i = 0; i <= PIECES; i++) {
            BlockingBody body = new BlockingBody("user" + i, pieces);
            bodies.add(body);
            for (int j = 0; j < 20; j++) {
              body.arrived(BufferedBody.PIECE / 10);
            }
          }
        });
    assertEquals(PIECES + 1, bodies.size());
    // The server reads the rest of the body.
    bodies.get(PIECES).arrived(1_000_000);
    BlockingBody small = new BlockingBody("ann", pieces);
    small.arrived(BufferedBody.PIECE);
    assertEquals(0, pieces.free(), "a call may wait for its answer");
    bodies.forEach(BlockingBody::release);
    bodies.forEach(BlockingBody::release);
    assertEquals(PIECES, pieces.free());
  }
}

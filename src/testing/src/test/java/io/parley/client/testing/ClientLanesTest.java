package io.parley.client.testing;

import static io.parley.client.testing.ClientContract.TEXT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.AppendOptions;
import io.parley.client.Counter;
import io.parley.client.Parley;
import io.parley.client.RefusedException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A client numbers its writes, so that a node stores nothing for each of them. */
@NullMarked
class ClientLanesTest {
  private final FaultyNetwork network = new FaultyNetwork("n1");
  private final Parley parley = network.connect("n1");
  private final Counter counter = parley.counter("c");

  @AfterEach
  void close() {
    network.close();
  }

  private long lanes() {
    return network.sent("Parley-Lane").stream()
        .map(lane -> lane.split("/", 2)[0])
        .distinct()
        .count();
  }

  private void loseNextResponse() {
    AtomicBoolean lost = new AtomicBoolean();
    network.set(
        (request, delivery) -> {
          var response = delivery.run();
          if (!request.method().equals("GET") && !lost.getAndSet(true)) {
            throw new IOException("the connection broke");
          }
          return response;
        });
  }

  @Test
  void oneThreadNeedsOneLaneForAllKindsOfWrites() {
    for (int i = 0; i < 5; i++) {
      counter.add(1);
      parley.map("m", TEXT).put("k", "v");
      parley.batch().add(counter, 1).append("e", TEXT).commit();
      String id = "e" + i;
      parley.log().append("e", TEXT, AppendOptions.DEFAULT.withId(id));
      parley.log().eventWithId(id).markVoid("mistaken");
      parley.checkpoints().open(id, Set.of("n1"));
      parley.checkpoints().submit(id, "n1", i + 1, new byte[1]);
      parley.checkpoints().end(id);
      parley.view("v").define("{\"streams\":[\"s\"],\"values\":{\"n\":{\"sum\":\"/n\"}}}");
      assertThrows(RefusedException.class, parley.group("none")::requestCheckpoint);
      assertThrows(RefusedException.class, parley.group("none")::rewind);
      assertThrows(RefusedException.class, parley.group("none")::delete);
    }
    assertEquals(10, counter.value().intValue());
    assertEquals(1, lanes());
    assertEquals(List.of(), network.sent("Idempotency-Key"));
  }

  @Test
  void concurrentWritesShareTwoLanes() {
    for (int round = 0; round < 10; round++) {
      IntStream.range(0, 600)
          .mapToObj(_ -> counter.addAsync(1))
          .toList()
          .forEach(CompletableFuture::join);
    }
    assertEquals(6000, counter.value().intValue());
    assertTrue(lanes() <= 2, network.sent("Parley-Lane").toString());
  }

  @Test
  void aLaneWhoseFirstRequestWasRefusedIsNotContinued() {
    assertThrows(RefusedException.class, () -> parley.view("v").define("{\"wrong\":1}"));
    assertThrows(RefusedException.class, () -> parley.counter("").add(1));
    loseNextResponse();
    assertEquals(1, counter.add(1).intValue());
    assertFalse(network.sent("Parley-Lane").stream().anyMatch(lane -> lane.endsWith("/2")));
  }

  @Test
  void aClientGoesOnAfterTheNodeHasForgottenItsLane() {
    parley.log().append("e", TEXT, AppendOptions.DEFAULT.withId("e"));
    counter.add(1);
    network.nodes.advance(Duration.ofHours(25));
    assertEquals(2, counter.add(1).intValue());
    network.nodes.advance(Duration.ofHours(25));
    parley.log().eventWithId("e").markVoid("mistaken");
    assertEquals(1, parley.log().corrections().count());
    assertEquals(3, lanes());
  }

  @Test
  void aRetryGetsTheFirstResponse() {
    parley.log().append("e", TEXT, AppendOptions.DEFAULT.withId("e"));
    loseNextResponse();
    parley.register("r", TEXT).create("once");
    loseNextResponse();
    parley.log().eventWithId("e").markVoid("mistaken");
    loseNextResponse();
    assertEquals(1, counter.add(1).intValue());
    assertEquals(
        List.of("1", "1", "2", "2", "3", "3"),
        network.sent("Parley-Lane").stream().map(lane -> lane.split("/", 2)[1]).toList());
  }
}

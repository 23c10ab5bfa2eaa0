package io.parley.client;

import static io.parley.client.ParleyTest.connect;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.UnreliableNode.Fault;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * A write counts once although the JDK's HTTP client repeats it by itself. The JDK reads that
 * setting only once, so the cases run in a JVM of their own.
 */
class HiddenRetriesTest {
  @Test
  void aWriteThatTheJdkHasRepeatedGoesToNoOtherNode() throws Exception {
    Process cases =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Djdk.httpclient.enableAllMethodRetry=true",
                "-cp",
                System.getProperty("java.class.path"),
                HiddenRetriesTest.class.getName())
            .redirectErrorStream(true)
            .start();
    String output = new String(cases.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, cases.waitFor(), output);
  }

  @Test
  void evenAClientsFirstWriteNamesItsNodeAndHasALane() throws IOException {
    try (UnreliableNode node = new UnreliableNode(1, 0).named("n1");
        Parley parley = connect(node.uri())) {
      parley.revokeToken("id");
      UnreliableNode.Request write =
          node.received().stream()
              .filter(request -> request.uri().getPath().endsWith("/tokens/id"))
              .findFirst()
              .orElseThrow();
      assertEquals("n1~0000000000000001", write.headers().getFirst("Parley-Target"));
      assertTrue(write.headers().containsKey("Parley-Lane"));
    }
  }

  static void main() throws IOException {
    List<Consumer<Parley>> writes =
        List.of(
            parley -> parley.counter("x").add(1),
            parley -> parley.checkpoints().submit("c", "n1", 1, new byte[1]),
            // It has no body.
            parley -> parley.revokeToken("id"));
    for (Consumer<Parley> write : writes) {
      staysUnconfirmed(write, UnreliableNode::close);
      staysUnconfirmed(write, node -> node.refuse(503));
    }
    try (UnreliableNode node = new UnreliableNode(1, 0);
        Parley parley = connect(node.uri())) {
      node.failNext(Fault.LOST_AFTER);
      parley.counter("x").add(1);
      assertEquals(List.of("x"), node.entries());
    }
  }

  /** The first node takes a write, and then fails so that the repeat is certainly not taken. */
  private static void staysUnconfirmed(Consumer<Parley> write, Consumer<UnreliableNode> failure)
      throws IOException {
    try (UnreliableNode first = new UnreliableNode(1, 0).named("n1");
        UnreliableNode second = new UnreliableNode(2, 0).named("n2");
        Parley parley = connect(first.uri(), second.uri())) {
      parley.counter("contact").add(1);
      first.beforeLoss(() -> failure.accept(first));
      first.failNext(Fault.LOST_AFTER);
      Parley hasty = parley.withTimeout(Duration.ofMillis(200));
      assertThrows(UnconfirmedException.class, () -> write.accept(hasty));
      assertEquals(
          List.of(),
          second.received().stream()
              .map(request -> request.uri().getPath())
              .filter(path -> !path.endsWith("/status"))
              .toList());
    }
  }
}

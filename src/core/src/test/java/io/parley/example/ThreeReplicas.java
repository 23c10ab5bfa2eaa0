package io.parley.example;

import io.parley.local.LocalNetwork;
import io.parley.local.LocalNode;
import java.nio.charset.StandardCharsets;

/** Three nodes accept writes while one is cut off, and then converge. */
public final class ThreeReplicas {

  public static void main(String[] args) {
    LocalNetwork network = new LocalNetwork(System.currentTimeMillis() * 1000, 42);
    LocalNode a = network.join("a");
    LocalNode b = network.join("b");
    LocalNode c = network.join("c");

    network.cutOff("c");
    a.write(batch -> batch.append("text/plain", "hello".getBytes(StandardCharsets.UTF_8)));
    b.write(batch -> batch.increment("visits", 2));
    c.write(batch -> batch.increment("visits", 3));
    network.round();
    print("While c is cut off", a, b, c);

    network.reconnect("c");
    network.round();
    network.round();
    print("A second later", a, b, c);
  }

  private static void print(String when, LocalNode... nodes) {
    System.out.println(when);
    for (LocalNode node : nodes) {
      System.out.printf(
          "  %s: entries %d, visits %s, digest %.8s%n",
          node.id(),
          node.entries().size(),
          node.counter("visits").value(),
          node.state().digest().stateDigest().hex());
    }
  }
}

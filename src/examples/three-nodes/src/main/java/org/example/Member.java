package org.example;

import io.parley.client.Parley;
import io.parley.embedded.ParleyNode;
import io.parley.embedded.Peers;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;

/** A program with a node in it. It reads commands, and answers each with what its node has. */
public final class Member {
  private Member() {}

  /** Takes the node's id, its port, and the addresses of all members. */
  public static void main(String[] arguments) {
    String id = arguments[0];
    try (ParleyNode node =
        ParleyNode.builder(ThreeNodes.DATA.resolve(id))
            .set("parley.node-id", id)
            .set("parley.hazelcast.port", arguments[1])
            .set("parley.hazelcast.members", arguments[2])
            .set("parley.cluster.secret-file", ThreeNodes.SECRET.toString())
            .start()) {
      Parley parley = node.client();
      for (String line = IO.readln(); line != null; line = IO.readln()) {
        String[] words = line.split(" ");
        switch (words[0]) {
          case "visit" -> {
            parley.counter("visits").add(1);
            parley.set("visitors").add(words[1]);
          }
          case "split" ->
              node.peers().splitFrom(Set.of(Arrays.copyOfRange(words, 1, words.length)));
          case "show" -> {}
          default -> throw new IllegalArgumentException("Unknown command: " + line);
        }
        IO.println(
            "visits %d, visitors %s, in sync with %s"
                .formatted(
                    parley.counter("visits").value(),
                    new TreeSet<>(parley.set("visitors").members()),
                    node.peers().list().stream()
                        .filter(Peers.Peer::inSync)
                        .map(Peers.Peer::id)
                        .toList()));
      }
    }
  }
}

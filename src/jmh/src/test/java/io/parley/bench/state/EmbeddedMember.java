package io.parley.bench.state;

import io.parley.embedded.ParleyNode;
import io.parley.identity.PrivateFile;
import java.nio.file.Path;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One of three embedded nodes with default settings. The first one's JVM has the callers too. */
public final class EmbeddedMember {
  private static final String SECRET = "secret";

  private EmbeddedMember() {}

  /** Takes the cluster's folder, its first port, and this member's number from 0. */
  public static void main(String[] arguments) {
    int number = Integer.parseInt(arguments[2]);
    StateClient client =
        new ParleyClient(
            start(Path.of(arguments[0]), Integer.parseInt(arguments[1]), number).client());
    new LoadGenerator(client, client).serve();
  }

  static void createSecret(Path cluster) {
    new PrivateFile(SECRET, cluster.resolve(SECRET), 1024).create(UUID.randomUUID().toString());
  }

  static ParleyNode start(Path cluster, int firstPort, int number) {
    return ParleyNode.builder(cluster.resolve("node-" + number))
        .set("parley.node-id", "n" + (number + 1))
        .set("parley.hazelcast.port", Integer.toString(firstPort + number))
        .set(
            "parley.hazelcast.members",
            IntStream.range(0, Contender.MEMBERS)
                .mapToObj(i -> "127.0.0.1:" + (firstPort + i))
                .collect(Collectors.joining(",")))
        .set("parley.cluster.secret-file", cluster.resolve(SECRET).toString())
        .set("parley.max-names", Contender.MAX_NAMES)
        .start();
  }
}

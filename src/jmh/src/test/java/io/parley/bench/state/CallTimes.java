package io.parley.bench.state;

import io.parley.bench.Row;
import io.parley.bench.ServerNode;
import io.parley.bench.metering.Options;
import io.parley.client.Parley;
import io.parley.embedded.ParleyNode;
import io.parley.run.Database;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Times every state call on one thread, through each interface, with few names and with many. A
 * quarter each of the names are counters, registers, members of one set, and keys of one map.
 */
public final class CallTimes {
  private static final int FEW = 1000;
  private static final int KINDS = 4;
  private static final Duration TIME = Duration.ofSeconds(1);

  private final int many = Integer.parseInt(Options.get("names", "1000000"));
  private final List<String> names =
      IntStream.range(0, many / KINDS).mapToObj(CallTimes::name).toList();
  private final Random random = new Random(7);
  private final List<Row> rows = new ArrayList<>();

  private CallTimes() {}

  private static String name(int number) {
    return "tenant-%d.%s"
        .formatted(
            number % 97,
            UUID.nameUUIDFromBytes(Integer.toString(number).getBytes(StandardCharsets.UTF_8)));
  }

  public static List<Row> measure(Path folder) throws Exception {
    CallTimes times = new CallTimes();
    times.embedded(folder.resolve("embedded"));
    times.servers(folder.resolve("servers"));
    return times.rows;
  }

  private void embedded(Path folder) throws Exception {
    try (Contender peers = new Contender("Embedded", folder)) {
      int port = peers.startEmbeddedPeers();
      try (ParleyNode node = EmbeddedMember.start(folder, port, 0)) {
        JavaCalls calls = new JavaCalls(node.client());
        compare(calls, Map.of("Embedded", calls.all()));
        long start = System.nanoTime();
        try (ParleyNode joining = EmbeddedMember.start(folder, port, Contender.MEMBERS)) {
          Parley after = joining.client().after(node.client().cursor());
          after.withTimeout(JavaCalls.PATIENCE).counter(names.getLast()).value();
          String line = String.format(Locale.ROOT, "An empty node catches up on %,d names", many);
          rows.add(Row.toCompare(line, milliseconds(System.nanoTime() - start), "", "").printed());
        }
      }
    }
  }

  private void servers(Path folder) throws Exception {
    try (Contender servers = new Contender("Servers", folder)) {
      ServerNode cluster = servers.startServers(ServerNode.WAR, Database.H2);
      Path password = folder.resolve("admin-password");
      try (Parley parley =
          ParleyClient.at(cluster.port(), Files.readString(password).strip()).parley()) {
        JavaCalls client = new JavaCalls(parley);
        ServerCalls others = new ServerCalls(cluster, password);
        Map<String, Map<String, Call>> interfaces = new LinkedHashMap<>();
        interfaces.put("Client", client.all());
        interfaces.put("HTTP", others.http());
        interfaces.put("Command", others.command());
        compare(client, interfaces);
      }
    }
  }

  private void compare(JavaCalls filler, Map<String, Map<String, Call>> interfaces)
      throws Exception {
    Map<String, Call> calls = new LinkedHashMap<>();
    interfaces.forEach((by, all) -> all.forEach((name, call) -> calls.put(by + ": " + name, call)));
    List<String> few = names.subList(0, FEW / KINDS);
    filler.fill(few);
    // The first pass only warms the code.
    medians(calls, few);
    Map<String, Long> amongFew = medians(calls, few);
    filler.fill(names.subList(few.size(), names.size()));
    filler.awaitPeers();
    medians(calls, names)
        .forEach(
            (call, nanos) ->
                rows.add(
                    Row.toCompare(
                            String.format(Locale.ROOT, "%s, %,d names", call, many),
                            milliseconds(nanos),
                            "with 1,000: " + milliseconds(amongFew.get(call)),
                            Row.number((double) nanos / amongFew.get(call)))
                        .printed()));
  }

  /** The median nanoseconds of each call, for random names. */
  private Map<String, Long> medians(Map<String, Call> calls, List<String> among) throws Exception {
    Map<String, Long> medians = new LinkedHashMap<>();
    for (Map.Entry<String, Call> call : calls.entrySet()) {
      Turns.awaitQuiet();
      List<Long> times = new ArrayList<>();
      for (long begun = System.nanoTime(); System.nanoTime() - begun < TIME.toNanos(); ) {
        String name = among.get(random.nextInt(among.size()));
        long start = System.nanoTime();
        call.getValue().make(name);
        times.add(System.nanoTime() - start);
      }
      medians.put(call.getKey(), times.stream().sorted().toList().get(times.size() / 2));
    }
    return medians;
  }

  private static String milliseconds(long nanos) {
    return Row.number(nanos / 1e6) + " ms";
  }
}

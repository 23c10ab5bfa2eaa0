package io.parley.it.cluster;

import static io.parley.it.support.Eventually.eventually;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.ConsumerGroup;
import io.parley.client.Parley;
import io.parley.client.Processor;
import io.parley.it.Tier;
import io.parley.it.server.Nodes;
import io.parley.it.server.Server;
import io.parley.it.support.Admin;
import io.parley.it.support.Eventually;
import io.parley.it.support.NodeClient;
import io.parley.it.support.PollRecorder;
import io.parley.it.support.Program;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Processors compute totals by author over real commits. */
@NullMarked
@Tag(Tier.FULL)
@Order(Integer.MAX_VALUE) // Other tests read the whole log, and count the commits in it.
class ProcessorsIT extends ClusterTest {
  private static final int PARTS = 10;
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /** The name of the group and of its stream. */
  private final String name = "authors-" + System.nanoTime();

  private final List<Commit> commits;

  /** Each JVM, by the node that it tries first. */
  private final Map<Server, Program> programs = new HashMap<>();

  private final List<Parley> clients = new ArrayList<>();

  @TempDir private Path traps;

  ProcessorsIT() throws IOException {
    commits = Commit.all();
  }

  private record Totals(Map<String, Long> commits, Map<String, Long> added) {
    static Totals of(List<Commit> commits) {
      return new Totals(
          commits.stream().collect(toMap(Commit::author, commit -> 1L, Long::sum)),
          commits.stream().collect(toMap(Commit::author, Commit::added, Long::sum)));
    }

    long sum() {
      return Stream.concat(commits.values().stream(), added.values().stream())
          .mapToLong(n -> n)
          .sum();
    }
  }

  @Test
  void totalsAreExactThroughKillsAndASplit() throws Exception {
    Server n1 = cluster.server(0);
    Server n2 = cluster.server(1);
    Server n3 = cluster.server(2);
    startProcessor(n1);
    send(n1, 0);
    startProcessor(n2);
    send(n2, 1);
    startProcessor(n3);
    awaitTotals(n3, parts(0, 1));

    killProcessorDuring(n3, 2);
    cluster.servers().forEach(server -> awaitTotals(server, parts(0, 1, 2)));

    // Each side takes all partitions, and stores states that the other contradicts.
    cluster.split(n2);
    send(n1, 3);
    send(n2, 4);
    send(n2, 5);
    send(n3, 5);
    awaitSide(n1, parts(0, 1, 2, 3, 5));
    awaitSide(n2, parts(0, 1, 2, 4, 5));
    cluster.heal();
    killProcessorDuring(n2, 6);
    awaitTotals(n1, parts(0, 1, 2, 3, 4, 5, 6));

    // The node may take entries and checkpoints with it, so the producer sends its part again.
    send(n3, 7);
    n3.kill();
    send(n1, 7);
    send(n2, 8);
    awaitTotals(n1, parts(0, 1, 2, 3, 4, 5, 6, 7, 8));
    n3.restart();

    send(n3, 9);
    programs.remove(n1).stop();
    awaitTotals(n3, commits);
    for (Program program : programs.values()) {
      program.stop();
    }
    cluster.awaitEqual();
    for (Server server : cluster.servers()) {
      assertEquals(Totals.of(commits), totals(server), "at " + server);
      assertEquals(0, group(server).getJsonObject("statistics").getInt("parked"));
      assertEquals(0, group(server).getJsonObject("lag").getInt("entries"));
    }
  }

  @Test
  void membersDownloadOnlyTheirEntriesAndThenWriteOnlyLeases() {
    Map<Processor, PollRecorder> members = new HashMap<>();
    for (int i = 0; i < 4; i++) {
      PollRecorder polls = new PollRecorder();
      Parley parley = connect(cluster.server(i % 3), polls);
      clients.add(parley);
      members.put(
          parley
              .processor(name)
              .streams(name)
              .partitions(16)
              .states(AuthorTotals.COMMITS, AuthorTotals.ADDED)
              .checkpointInterval(Duration.ofMillis(100))
              .start((entry, partition) -> AuthorTotals.add(entry, partition, traps)),
          polls);
    }
    eventually(
        "each member has its share",
        () -> {
          members.keySet().forEach(member -> assertEquals(4, member.partitions().size()));
          assertEquals(
              16,
              members.keySet().stream()
                  .flatMap(member -> member.partitions().stream())
                  .distinct()
                  .count());
        });
    IntStream.range(0, PARTS).forEach(part -> send(cluster.server(part % 3), part));
    awaitTotals(cluster.server(0), commits);
    cluster.awaitEqual();

    long downloaded = 0;
    for (var member : members.entrySet()) {
      Processor processor = member.getKey();
      processor.awaitCaughtUp(Eventually.DEADLINE);
      Map<Integer, Long> entries = member.getValue().entriesByPartition();
      assertTrue(
          processor.partitions().containsAll(entries.keySet()),
          entries + " for " + processor.partitions());
      downloaded += entries.values().stream().mapToLong(n -> n).sum();
    }
    assertTrue(downloaded >= commits.size(), "recorded " + downloaded);
    assertOnlyLeasesAreWritten(cluster.server(0));
  }

  private void assertOnlyLeasesAreWritten(Server server) {
    long start = System.nanoTime();
    cluster.awaitEqual();
    long writesBefore = writes(server);
    JsonObject before = group(server);
    for (int round = 0; round < 2; round++) {
      List<String> old = expiries(server);
      eventually(
          "all members renew", () -> expiries(server), now -> Collections.disjoint(old, now));
    }
    long writes = writes(server) - writesBefore;
    long renewalNanos = Duration.parse(before.getString("lease")).dividedBy(3).toNanos();
    long maxRenewals = expiries(server).size() * (1 + (System.nanoTime() - start) / renewalNanos);
    assertTrue(
        writes > 0 && writes <= maxRenewals,
        writes + " writes for at most " + maxRenewals + " renewals");
    JsonObject after = group(server);
    assertEquals(before.get("assignments"), after.get("assignments"));
    assertEquals(before.get("statistics"), after.get("statistics"));
  }

  private static long writes(Server server) {
    return server.client().replica().getJsonArray("origins").getValuesAs(JsonObject.class).stream()
        .mapToLong(origin -> origin.getJsonNumber("version").longValue())
        .sum();
  }

  private List<String> expiries(Server server) {
    return group(server)
        .getJsonArray("members")
        .getValuesAs((JsonObject member) -> member.getString("expires"));
  }

  private JsonObject group(Server server) {
    return server.client().call("GET", "/groups/" + name, null, null).expect(200).json();
  }

  /** The parts are interleaved, so that each has many authors. */
  private List<Commit> parts(Integer... numbers) {
    return IntStream.range(0, commits.size())
        .filter(i -> List.of(numbers).contains(i % PARTS))
        .mapToObj(commits::get)
        .toList();
  }

  private void send(Server server, int part) {
    String lines = parts(part).stream().map(this::append).collect(joining("\n"));
    NodeClient.Answer response =
        server.client().call("POST", "/batch", "application/x-ndjson", lines).expect(200);
    for (JsonObject result : response.json().getJsonArray("items").getValuesAs(JsonObject.class)) {
      assertEquals(2, result.getInt("status") / 100, result::toString);
    }
  }

  private String append(Commit commit) {
    return "{\"op\":\"append\",\"stream\":\"%s\",\"entryKey\":\"%s\",\"id\":\"%s\",\"json\":%s}"
        .formatted(name, commit.author(), commit.id(), commit.line());
  }

  private void startProcessor(Server nearest) throws IOException {
    List<Server> others = cluster.without(nearest);
    Program program =
        new Program(
            Files.createTempFile(Nodes.folder(), "processor-" + nearest + "-", ".log"),
            "-cp",
            System.getProperty("java.class.path"),
            AuthorTotals.class.getName(),
            name,
            traps.toString(),
            Admin.file().toString(),
            nearest.url(),
            others.get(0).url(),
            others.get(1).url());
    programs.put(nearest, program);
    program.awaitLine(AuthorTotals.JOINED);
  }

  private void replaceProcessor(Server nearest) throws IOException {
    programs.remove(nearest).close();
    startProcessor(nearest);
  }

  /** Sends a part, and replaces the JVM that is halfway through the commit in its middle. */
  private void killProcessorDuring(Server server, int part) throws IOException {
    List<Commit> sent = parts(part);
    Files.createFile(traps.resolve(sent.get(sent.size() / 2).id()));
    send(server, part);
    replaceProcessor(
        eventually(
                "a processor reaches the trap",
                () ->
                    cluster.servers().stream()
                        .filter(one -> programs.get(one).lines().contains(AuthorTotals.BLOCKED))
                        .toList(),
                blocked -> !blocked.isEmpty())
            .get(0));
  }

  /** Clients reach both sides of a split, so a failover can leave one side without a processor. */
  private void awaitSide(Server server, List<Commit> expected) {
    eventually(
        "the side of " + server + " catches up",
        () -> {
          if (expiries(server).isEmpty()) {
            replaceProcessor(server);
          }
          assertEquals(Totals.of(expected), totals(server));
        });
  }

  /** Fails at once if too much was counted, or if a processor has ended by itself. */
  private void awaitTotals(Server server, List<Commit> expected) {
    Totals wanted = Totals.of(expected);
    Totals got =
        eventually(
            "the totals at " + server,
            () -> totals(server),
            totals ->
                totals.sum() >= wanted.sum()
                    || !programs.values().stream().allMatch(Program::isAlive));
    programs
        .values()
        .forEach(program -> assertTrue(program.isAlive(), () -> program.lines().toString()));
    assertEquals(wanted, got, "at " + server);
  }

  /** Uses a new client, whose session cannot lead it to another node. */
  private Totals totals(Server server) {
    try (Parley parley = connect(server, HTTP)) {
      ConsumerGroup group = parley.group(name);
      return new Totals(group.read(AuthorTotals.COMMITS), group.read(AuthorTotals.ADDED));
    }
  }

  private static Parley connect(Server server, HttpClient http) {
    return Parley.at(URI.create(server.url()))
        .login(Admin.NAME, Admin.password())
        .httpClient(http)
        .connect();
  }

  @AfterEach
  void leaveTheClusterIdle() {
    programs.values().forEach(Program::close);
    clients.forEach(Parley::close);
    cluster.heal();
    cluster.client(0).call("DELETE", "/groups/" + name, null, null).expect(204);
  }
}

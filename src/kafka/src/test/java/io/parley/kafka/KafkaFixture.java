package io.parley.kafka;

import static io.parley.it.support.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.apache.kafka.clients.admin.OffsetSpec.latest;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.cli.support.Exit;
import io.parley.cli.support.Terminal;
import io.parley.it.Tier;
import io.parley.it.dist.SingleNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A broker and a node for all cases of a class. Their logs stay after a failure. */
@Tag(Tier.FULL)
@Timeout(value = 20, unit = TimeUnit.MINUTES)
abstract class KafkaFixture {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  static Path folder;

  static LocalBroker broker;
  static SingleNode node;
  static Admin admin;
  static Producer<byte[], byte[]> producer;

  private final List<KafkaProgram> started = new ArrayList<>();

  static void startServers(LocalBroker given) throws Exception {
    broker = given;
    broker.start();
    node = new SingleNode(folder);
    node.start();
    var config =
        new HashMap<String, Object>(Map.of("bootstrap.servers", broker.bootstrapServers()));
    admin = Admin.create(config);
    config.putAll(Map.of("max.block.ms", 600_000, "delivery.timeout.ms", 600_000));
    // At a new partition, a second batch could overtake the first, which then fails for ever.
    config.put("max.in.flight.requests.per.connection", 1);
    producer = new Clients().getProducer(config);
  }

  @AfterEach
  void killCopies() {
    started.forEach(KafkaProgram::close);
  }

  @AfterAll
  static void stopServers() {
    Utils.closeQuietly(node, "node");
    Utils.closeQuietly(broker, "broker");
    if (producer != null) {
      admin.close(Duration.ZERO);
      producer.close(Duration.ZERO);
    }
  }

  static void createTopic(String name, int partitions) {
    // A deleted topic lingers for a moment.
    var topics = List.of(new NewTopic(name, partitions, (short) 1));
    eventually(name, () -> admin.createTopics(topics).all().get());
  }

  static void assertHas(String wanted, String text) {
    assertTrue(text.contains(wanted), () -> wanted + " in " + text);
  }

  record Outcome(Exit exit, String output) {}

  /** An application, stream and view of one name, with a token that has the least rights. */
  final class Pipeline {
    final String name;
    final Settings settings;
    private final Path file;
    private KafkaProgram latest;

    /** The view must read the stream {@code usage}. */
    Pipeline(String topic, boolean rollsUp, String view, String more) throws Exception {
      name = topic + (rollsUp ? "-rolled" : "-copied");
      Files.writeString(folder.resolve(name + ".json"), view);
      String text =
          """
          bootstrap.servers=%1$s
          application.id=%2$s
          session.timeout.ms=6000
          heartbeat.interval.ms=500
          transaction.timeout.ms=15000
          parley.url=%3$s
          parley.token-file=%2$s.token
          parley.topics=%4$s
          parley.stream=%2$s
          """;
      text += rollsUp ? "parley.view=%2$s.json\nparley.flush=1s\n" : "";
      file = folder.resolve(name + ".properties");
      Files.writeString(
          file, text.formatted(broker.bootstrapServers(), name, node.url(), topic) + more);
      settings = new Settings(file, List.of());
      node.run(
          """
          parley tokens create $1 --role reader,writer --append-streams $1 --read-names producers/$1 --write-names producers/$1 --expires-in 3650d -o $1.token
          echo "$2" | parley views define $1
          """,
          name,
          rollsUp ? command("view") : view.replace("usage", name));
    }

    /** One whose files are in the folder already, but name the ports of earlier servers. */
    Pipeline(String name) throws IOException {
      this.name = name;
      file = folder.resolve(name + ".properties");
      String servers = "\nbootstrap.servers=%s\nparley.url=%s\n";
      Files.writeString(file, servers.formatted(broker.bootstrapServers(), node.url()), APPEND);
      settings = new Settings(file, List.of());
    }

    KafkaProgram start(String... overrides) throws IOException {
      latest = new KafkaProgram(List.of("-Xmx384m", "@src/test/jvm.options"), file, overrides);
      started.add(latest);
      return latest;
    }

    /** Runs a command that must succeed. */
    String command(String words) {
      Outcome outcome = attempt(words);
      assertEquals(Exit.OK, outcome.exit(), words);
      return outcome.output();
    }

    Outcome attempt(String words) {
      var out = new ByteArrayOutputStream();
      var terminal = new Terminal(System.in, new PrintStream(out), System.err, Map.of(), false);
      List<String> arguments = new ArrayList<>(List.of(words.split(" ")));
      arguments.add(0, file.toString());
      return new Outcome(Main.run(terminal, arguments), out.toString(UTF_8));
    }

    /** Returns the status once Parley has everything. */
    String await() throws Exception {
      producer.flush();
      var status = CompletableFuture.supplyAsync(() -> command("wait"));
      CompletableFuture.anyOf(status, latest.process.onExit()).get();
      assertTrue(latest.process.isAlive(), latest.output());
      return status.join();
    }

    /** Runs a copy until Parley has everything, and returns the totals. */
    String drain() throws Exception {
      start();
      await();
      stop();
      return totals();
    }

    /** Stops the copy that was started last. */
    void stop() {
      latest.stop();
    }

    String totals() throws Exception {
      // The first call waits for the view, and is refused if there are dead letters.
      String totals = "parley totals $1 --by key --csv --raw 2>err";
      return node.run(
          "{ %1$s || %1$s --partial; } | tail -n +2 | tr -d '\\r'".formatted(totals), name);
    }

    /** The sum of the offsets that the last stage has committed. */
    long position() {
      try (Broker kafka = new Broker(settings)) {
        List<String> topics = settings.stages().get(settings.stages().size() - 1);
        return kafka.positions(name, topics).values().stream().mapToLong(one -> one).sum();
      }
    }

    void assertDeadLetters(Stream<String> values) throws Exception {
      TopicPartition only = new TopicPartition(settings.deadLetters(), 0);
      long end = admin.listOffsets(Map.of(only, latest())).all().get().get(only).offset();
      List<String> found = new ArrayList<>();
      try (var consumer = new Clients().getConsumer(Clients.consumerConfig(settings, "earliest"))) {
        consumer.assign(List.of(only));
        while (consumer.position(only) < end) {
          for (var letter : consumer.poll(Duration.ofMillis(200))) {
            assertTrue(letter.headers().lastHeader("parley_reason").value().length > 0);
            found.add(new String(letter.value(), UTF_8));
          }
        }
      }
      assertEquals(values.sorted().toList(), found.stream().sorted().toList());
    }
  }
}

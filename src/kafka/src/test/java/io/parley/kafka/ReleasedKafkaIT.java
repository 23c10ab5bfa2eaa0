package io.parley.kafka;

import static io.parley.it.support.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.Program;
import io.parley.cli.support.Exit;
import io.parley.it.server.Ports;
import io.parley.it.support.JsonText;
import io.parley.released.Observations;
import io.parley.released.Released;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Today's program and node continue from each release's {@link KafkaSample}. */
class ReleasedKafkaIT extends KafkaSample {
  private static final Pattern COMMAND = Pattern.compile("(?m)^  (\\S+( \\S+)?)  ");
  private static final Pattern LABEL = Pattern.compile("(?m)^([a-z -]+): ");
  private static final String TASK_FOLDERS = "ls -d parley-kafka/*/*/kept-rolled/*_*";

  private final Observations seen = new Observations();

  /** Each release has servers of its own. */
  @AfterEach
  void stop() {
    stopServers();
  }

  @ParameterizedTest
  @EnumSource(names = {"FORMAT_6", "FORMAT_7"})
  void everyEventCountsOnceAndTheCommandsKeepTheirForm(
      Released release, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path own) throws Exception {
    folder = own;
    Program.output(folder, "tar", "-xpzf", release.file(ARCHIVE).toAbsolutePath().toString());
    startServers();
    Pipeline kept = new Pipeline(KEPT + "-rolled");
    Pipeline moved = new Pipeline(MOVED + "-rolled");
    Pipeline copy = new Pipeline(RAW + "-copied");
    List<Pipeline> all = List.of(kept, moved, copy);
    for (Pipeline one : all) {
      assertEquals(totalsUpTo(Batch.UNCOMMITTED), one.totals(), one.name);
    }
    String tasks = node.run(TASK_FOLDERS);
    sendMore(moved);

    int metrics = Ports.reserved();
    kept.start("parley.metrics=" + metrics);
    moved.start();
    copy.start();
    for (Pipeline one : all) {
      assertCountedOnce(one);
    }
    assertEquals(tasks, node.run(TASK_FOLDERS), "the released stores are not used");
    moved.stop();
    copy.stop();

    if (release == Released.newest()) {
      observeMetrics(metrics);
      observeCommands(kept);
      seen.assertCover("kafka-commands.txt");
    }
  }

  private static void sendMore(Pipeline rewound) throws Exception {
    for (String topic : TOPICS) {
      send(topic, Batch.NEW, 0);
    }
    // Each repeat is in the other partition, and must meet its id in the released store.
    for (Batch batch : EnumSet.range(Batch.COMMITTED, Batch.UNREAD)) {
      send(KEPT, batch, 1);
      send(MOVED, batch, 1);
    }
    // Only the offsets in the released store tell that these records have been read.
    var start = Map.of(new TopicPartition(MOVED, 0), new OffsetAndMetadata(0));
    admin.alterConsumerGroupOffsets(rewound.name, start).all().get();
  }

  private static void assertCountedOnce(Pipeline one) throws Exception {
    String status = one.await();
    assertEquals(totalsUpTo(Batch.NEW), one.totals(), one.name);
    int events = BATCH_EVENTS * Batch.values().length;
    assertHas("events: " + events + "\n", status);
    assertHas("dead letters: 2\n", status);
    if (one.settings.rollsUp()) {
      assertHas("repeats: " + (events - BATCH_EVENTS) + "\n", status);
    }
    one.assertDeadLetters(Stream.of(Batch.COMMITTED.name(), Batch.UNREAD.name()));
  }

  private void observeMetrics(int port) {
    URI address = URI.create("http://127.0.0.1:" + port + "/metrics");
    String text =
        eventually(
            "the metrics",
            () -> {
              try (InputStream in =
                  address.toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
                return new String(in.readAllBytes(), UTF_8);
              }
            },
            body -> !body.isEmpty());
    for (String line : text.lines().toList()) {
      if (line.startsWith("# TYPE ")) {
        seen.add("metric " + line.substring("# TYPE ".length()));
      } else if (!line.startsWith("#")) {
        seen.add("series " + line.replaceAll("[{ ].*", ""));
      }
    }
  }

  /** The application must be running. This ends it, and the broker. */
  private void observeCommands(Pipeline one) throws Exception {
    COMMAND
        .matcher(one.command("--help"))
        .results()
        .forEach(it -> seen.add("command " + it.group(1)));
    observe(one, "usage", "-h", "nothing", "status parley.flush=0s", "resend soon");
    observe(one, "running", "view", "view 2026-01", "status", "resend earliest");
    observe(one, "running", "wait", "wait 2026-01", "wait 2100-01");
    String progress =
        new ParleyApi(one.settings).register("producers/" + one.name, null).orElseThrow();
    seen.fields("register producers/STREAM", JsonText.object(progress));

    one.stop();
    observe(one, "stopped", "accept", "resend earliest", "resend 2026-01-01T00:00:00Z");
    one.start("parley.id=/other").expect(Exit.REFUSED.code);
    seen.add("changed: a start exits with " + Exit.REFUSED.code);

    broker.kill();
    observe(one, "no broker", "status request.timeout.ms=500 default.api.timeout.ms=500");
  }

  private void observe(Pipeline one, String situation, String... commands) {
    for (String words : commands) {
      String name = situation + ": " + words;
      Outcome outcome = one.attempt(words);
      seen.add(name + " exits with " + outcome.exit().code);
      if (outcome.output().startsWith("{")) {
        seen.fields(name + " prints $", JsonText.object(outcome.output()));
      } else {
        LABEL
            .matcher(outcome.output())
            .results()
            .forEach(it -> seen.add(name + " prints " + it.group(1)));
      }
    }
  }
}

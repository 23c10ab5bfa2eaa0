package io.parley.kafka;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.parley.kafka.UsageEvents.Sum;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;

/** Kills each process in the middle of a burst, and compares the statements with the generator. */
@Timeout(value = 2, unit = TimeUnit.HOURS)
class KafkaCrashIT extends KafkaFixture {
  private static final long EVENTS = Long.getLong("parley.kafka.events", 10_000_000);

  private final UsageEvents events = new UsageEvents("usage", 6, 100);
  private final KafkaProgram[] copies = new KafkaProgram[2];
  private Pipeline usage;

  @Test
  void statementsAndSupplementsHaveTheSumsOfTheGenerator() throws Throwable {
    // This is Kafka's default. In the first seconds after a crash, partitions have no leader. If
    // Kafka 4.4.0 aborts a transaction then, it skips their markers, and the transaction hangs.
    var timeouts = Map.of("transaction.abort.timed.out.transaction.cleanup.interval.ms", "10000");
    startServers(new LocalBroker(folder.resolve("broker"), timeouts));
    createTopic("usage", 6);
    usage = new Pipeline("usage", true, UsageEvents.VIEW, "parley.id=/id");
    copies[0] = usage.start();
    copies[1] = usage.start();
    crashCopy(0);
    crash(broker::kill, broker::start);
    crashCopy(1);
    String sent = usage.await().replaceFirst("(?s).*roll-ups", "roll-ups");
    crash(
        () -> {
          eventually("a flush", () -> usage.command("status"), status -> !status.endsWith(sent));
          node.kill();
        },
        node::start);
    assertStatements(1);

    // These events are late, and some repeat those that are billed.
    crashCopy(0);
    assertStatements(2);
    String counts = "events: %s\ndead letters: %s\nrepeats: %s\n";
    assertHas(counts.formatted(events.events, events.unreadable, events.repeats), usage.await());
    usage.assertDeadLetters(LongStream.range(0, events.unreadable).mapToObj(events::unreadable));
    awaitWorking(2);
  }

  private void crashCopy(int copy) throws Throwable {
    crash(
        copies[copy]::close,
        () -> {
          awaitWorking(1);
          copies[copy] = usage.start();
        });
  }

  /** Takes a fifth of the events. */
  @SuppressWarnings("FutureReturnValueIgnored") // A failed send shows in the sums.
  private void crash(Runnable kill, Executable restart) throws Throwable {
    awaitWorking(2);
    long before = usage.position();
    events.make(EVENTS / 20, producer::send);
    awaitCommitAfter(before);
    events.make(EVENTS / 10, producer::send);
    var rest = CompletableFuture.runAsync(() -> events.make(EVENTS / 20, producer::send));
    kill.run();
    restart.execute();
    rest.get();
  }

  /** Only the copies' logs tell a stop or a stall from a slow machine. */
  private void awaitCommitAfter(long before) throws IOException {
    try {
      eventually("a commit", usage::position, position -> position > before);
    } catch (AssertionError e) {
      StringBuilder report = new StringBuilder(e.toString());
      for (KafkaProgram copy : copies) {
        report.append("\n").append(copy.process).append("\n").append(copy.output());
      }
      throw new AssertionError(report.toString(), e);
    }
  }

  private void awaitWorking(int count) {
    var group = List.of(usage.name);
    eventually(
        count + " copies with partitions",
        () -> admin.describeConsumerGroups(group).all().get().get(usage.name).members(),
        all ->
            all.size() == count
                && all.stream().noneMatch(one -> one.assignment().topicPartitions().isEmpty()));
  }

  private void assertStatements(int number) throws Exception {
    usage.await();
    for (String month : List.of(UsageEvents.JANUARY, UsageEvents.FEBRUARY)) {
      node.run("parley close $1 $2 --partial", usage.name, month);
      String csv = node.run("parley statement $@ --csv --raw 2>err", usage.name, month, number);
      List<List<String>> rows = csv.lines().map(line -> List.of(line.split(","))).toList();
      Map<String, Sum> billed = new TreeMap<>();
      for (List<String> row : rows.subList(1, rows.size())) {
        Function<String, String> cell = column -> row.get(rows.get(0).indexOf(column));
        long calls = Long.parseLong(cell.apply("calls"));
        long tokens = Long.parseLong(cell.apply("tokens"));
        long cents = new BigDecimal(cell.apply("cost")).movePointRight(2).longValueExact();
        assertNull(billed.put(cell.apply("key"), new Sum(calls, tokens, cents)));
      }
      assertEquals(events.takeSums(month), billed, month + ", statement " + number);
    }
  }
}

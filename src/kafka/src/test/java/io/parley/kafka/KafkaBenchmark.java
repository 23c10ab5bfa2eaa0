package io.parley.kafka;

import static io.parley.it.support.Eventually.eventually;
import static java.lang.System.out;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.server.ServerProcess;
import io.parley.it.support.JsonText;
import io.parley.kafka.UsageEvents.Sum;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.utils.Utils;

/**
 * Compares rolling up with {@link PlainJob} on one filled topic, and then with itself on a tenth of
 * the events. The argument is the number of events. Its folder stays after a failure.
 *
 * <p>Each job has a new JVM. Its clock starts with its first record in the repartition topic, which
 * leaves start-up out. The heap is measured in other runs, because a full collection stops a job.
 */
public final class KafkaBenchmark extends KafkaFixture {
  private static final String HEAP = "-Xmx512m";

  /** The sums are by month and customer. */
  private record Topic(String name, Counts counts, Map<String, Sum> sums) {}

  public static void main(String[] args) throws Exception {
    Logger.getLogger("").setLevel(Level.SEVERE);
    folder = Files.createTempDirectory("parley-kafka-benchmark");
    startServers(new LocalBroker(folder.resolve("broker"), Map.of()));
    try {
      new KafkaBenchmark().run(args.length == 0 ? 4_000_000 : Long.parseLong(args[0]));
    } finally {
      stopServers();
    }
    Utils.delete(folder.toFile());
  }

  private void run(long events) throws Exception {
    node.run("parley tokens create benchmark --role reader -o token");
    // Even a tenth of the events must reach each customer's hours and models.
    int customers = (int) Math.min(2000, Math.max(1, events / 2000));
    Topic all = fill("all", events, customers);
    // These runs also warm up the broker and the node.
    new Job("small", fill("tenth", events / 10, customers)).measureSpace();
    new Job("large", all).measureSpace();
    double plain = new Job("plain", all).timePlain();
    new Job("timed", all).timeRollUps(plain);
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The totals would show a lost record.
  private Topic fill(String name, long count, int customers) {
    UsageEvents usage = new UsageEvents(name, 6, customers);
    createTopic(name, 6);
    usage.make(count, producer::send);
    producer.flush();
    Map<String, Sum> sums = new HashMap<>();
    for (String month : List.of(UsageEvents.JANUARY, UsageEvents.FEBRUARY)) {
      usage.takeSums(month).forEach((customer, sum) -> sums.put(month + customer, sum));
    }
    return new Topic(name, new Counts(count, usage.repeats, usage.unreadable), sums);
  }

  private String get(String path, String type) throws Exception {
    return node.run(
        "curl -fsS -H \"Authorization: Bearer $(cat token)\" -H \"Accept: $2\" \"$1\"",
        node.url() + "/parley/api/v1" + path,
        type);
  }

  private long storedBytes() throws Exception {
    var usage = JsonText.object(get("/cluster", "application/json")).getJsonObject("usage");
    return usage.getJsonNumber("storedBytes").longValue();
  }

  /** An application of its own, for one measurement. */
  private final class Job {
    private final String name;
    private final Topic topic;
    private final Path file;
    private final Settings settings;
    private final Broker kafka;
    private ServerProcess process;
    private long started;

    Job(String label, Topic topic) throws Exception {
      this.topic = topic;
      // Both jobs read this file, so it has the program's defaults for Kafka.
      String text =
          """
          state.dir=%s/state
          processing.guarantee=exactly_once_v2
          parley.topics=%s
          parley.id=/id
          """
              + RollUpJob.DEFAULTS.entrySet().stream()
                  .map(one -> one + "\n")
                  .collect(Collectors.joining());
      settings =
          new Pipeline(label, true, UsageEvents.VIEW, text.formatted(folder, topic.name()))
              .settings;
      name = settings.application;
      file = folder.resolve(name + ".properties");
      kafka = new Broker(settings);
    }

    void measureSpace() throws Exception {
      long before = storedBytes();
      try (kafka;
          var program = startProgram()) {
        LongSummaryStatistics heap = new LongSummaryStatistics();
        do {
          String classes = process.jcmd("GC.class_histogram").strip();
          heap.accept(Long.parseLong(classes.substring(classes.lastIndexOf(' ') + 1)));
          Thread.sleep(2000);
        } while (!hasCommittedAll());
        await(this::hasDelivered);
        long rollUps = checkRollUps();
        // RocksDB writes its files when it closes.
        program.stop();
        out.printf(
            "%d events: %d roll-ups, %d bytes stored in Parley%n",
            topic.counts().events(), rollUps, storedBytes() - before);
        out.printf(
            "  Live heap in %d samples: mean %.1f MB, most %.1f MB%n",
            heap.getCount(), heap.getAverage() / 1e6, heap.getMax() / 1e6);
        out.printf(
            "  Bytes for each id: %.1f in the local store, %.1f in its changelog, %.1f in the input%n",
            bytesPerEvent("*/" + name + "/*/ids*.sst"),
            bytesPerEvent("*/" + name + "-ids-changelog-*.log"),
            bytesPerEvent("*/" + topic.name() + "-?/*.log"));
      }
    }

    private double bytesPerEvent(String pattern) throws Exception {
      String sizes = node.run("find . -ignore_readdir_race -path \"$1\" -printf '%s\\n'", pattern);
      return sizes.lines().mapToDouble(Double::parseDouble).sum() / topic.counts().events();
    }

    void timeRollUps(double plain) throws Exception {
      try (kafka;
          var program = startProgram()) {
        printRate("Program, until all is summed", await(this::hasCommittedAll), plain);
        printRate("Program, until Parley has all", await(this::hasDelivered), plain);
        checkRollUps();
        program.stop();
      }
    }

    private void printRate(String what, double seconds, double plain) {
      double rate = topic.counts().events() / seconds;
      out.printf("%s: %.1f s, %.0f events/s, ratio %.2f%n", what, seconds, rate, plain / seconds);
    }

    double timePlain() throws Exception {
      String java = System.getProperty("java.home") + "/bin/java";
      var command =
          new ProcessBuilder(java, HEAP, "-Djava.io.tmpdir=" + folder, PlainJob.class.getName());
      command.command().addAll(List.of(file.toString(), topic.name()));
      command.environment().put("CLASSPATH", System.getProperty("java.class.path"));
      startClock(command.redirectError(folder.resolve("plain.log").toFile()).start());
      try (kafka) {
        double seconds = await(this::hasCommittedAll);
        assertEquals(topic.sums(), plainSums());
        printRate("Plain job", seconds, seconds);
        return seconds;
      } finally {
        process.kill();
      }
    }

    private KafkaProgram startProgram() throws Exception {
      KafkaProgram program = new KafkaProgram(List.of(HEAP), file);
      startClock(program.process);
      return program;
    }

    private void startClock(Process job) {
      process = new ServerProcess(job.toHandle());
      eventually(
          "the first record of " + name,
          () -> kafka.offsets(List.of(settings.eventsById()), OffsetSpec.latest()).values(),
          ends -> !job.isAlive() || ends.stream().anyMatch(end -> end > 0));
      started = System.nanoTime();
    }

    /** Returns the seconds on the clock. */
    private double await(Callable<Boolean> condition) {
      eventually(name, condition, holds -> holds || !process.isAlive());
      assertTrue(process.isAlive(), name + " has ended, see " + folder);
      return (System.nanoTime() - started) / 1e9;
    }

    /** The repartition topic ends with a transaction's marker, which a job need not pass. */
    private boolean hasCommittedAll() {
      return hasCommitted(topic.name(), 0) && hasCommitted(settings.eventsById(), 1);
    }

    private boolean hasCommitted(String input, int markers) {
      var positions = kafka.positions(name, List.of(input));
      return kafka.offsets(List.of(input), OffsetSpec.latest()).entrySet().stream()
          .allMatch(end -> positions.get(end.getKey()) + markers >= end.getValue());
    }

    /** The topic was full before the start, so the first complete time covers all of it. */
    private boolean hasDelivered() {
      return Status.of(settings, kafka).until() > 0;
    }

    /** Returns their number. */
    private long checkRollUps() {
      Status status = Status.of(settings, kafka);
      assertEquals(topic.counts(), status.counts());
      eventually("the totals of " + name, this::totals, topic.sums()::equals);
      return status.sent();
    }

    private Map<String, Sum> totals() throws Exception {
      Map<String, Sum> sums = new HashMap<>();
      String csv = get("/views/" + name + "/totals?window=month&by=key&partial=true", "text/csv");
      for (String[] row : csv.lines().skip(1).map(line -> line.split(",", -1)).toList()) {
        long cents = new BigDecimal(row[5]).movePointRight(2).longValueExact();
        Sum sum = new Sum(Long.parseLong(row[3]), Long.parseLong(row[4]), cents);
        sums.put(row[0].substring(0, 7) + row[2], sum);
      }
      return sums;
    }

    private Map<String, Sum> plainSums() {
      var ends = kafka.offsets(List.of(name + "-sums-changelog"), OffsetSpec.latest());
      Map<String, Sum> latest = new HashMap<>();
      try (var consumer = new Clients().getConsumer(Clients.consumerConfig(settings, "earliest"))) {
        consumer.assign(ends.keySet());
        while (ends.keySet().stream().anyMatch(one -> consumer.position(one) < ends.get(one))) {
          for (var record : consumer.poll(Duration.ofMillis(200))) {
            latest.put(
                Utils.utf8(record.key()) + "/" + record.partition(),
                PlainJob.decode(record.value()));
          }
        }
      }
      Map<String, Sum> sums = new HashMap<>();
      for (var one : latest.entrySet()) {
        String[] key = one.getKey().split("/", -1);
        Instant hour = Instant.ofEpochSecond(3600 * Long.parseLong(key[0]));
        sums.merge(hour.toString().substring(0, 7) + key[1], one.getValue(), Sum::plus);
      }
      return sums;
    }
  }
}

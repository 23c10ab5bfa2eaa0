package io.parley.kafka;

import static io.parley.it.support.Eventually.eventually;
import static io.parley.kafka.KafkaFixture.assertHas;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Terminal;
import io.parley.it.Tier;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** The commands and the checks at the start, with a real broker and a {@link MockParley}. */
@Tag(Tier.FULL)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class RecoveryIT {
  @TempDir static Path data;
  private static LocalBroker broker;
  private static Admin admin;

  @TempDir Path folder;
  @AutoClose private MockParley parley;
  private final List<String> overrides = new ArrayList<>();
  private String topic;
  private Path file;

  @BeforeAll
  static void startBroker() throws Exception {
    broker = new LocalBroker(data, Map.of());
    broker.start();
    admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
  }

  @AfterAll
  static void stopBroker() {
    admin.close(Duration.ZERO);
    broker.close();
  }

  @BeforeEach
  void startParley() throws Exception {
    parley = new MockParley();
    file = parley.settingsIn(folder);
  }

  private void create(String name, String... more) throws Exception {
    topic = name;
    admin.createTopics(List.of(new NewTopic(name, 1, (short) 1))).all().get();
    overrides.addAll(
        List.of(
            "bootstrap.servers=" + broker.bootstrapServers(),
            "application.id=" + name,
            "parley.topics=" + name,
            "state.dir=" + folder,
            "commit.interval.ms=200"));
    overrides.addAll(List.of(more));
  }

  private Settings settings() {
    return new Settings(file, overrides);
  }

  /** The records have last week's timestamps. */
  private void send(String key, String... values) throws Exception {
    long time = Instant.now().minus(Duration.ofDays(6)).toEpochMilli();
    try (var producer = new Clients().getProducer(new HashMap<>(settings().kafka()))) {
      for (String value : values) {
        byte[] json = value.replace('\'', '"').getBytes(UTF_8);
        producer.send(new ProducerRecord<>(topic, 0, time, key.getBytes(UTF_8), json)).get();
      }
    }
  }

  private String command(Exit wanted, String words) {
    var out = new ByteArrayOutputStream();
    var both = new PrintStream(out, true, UTF_8);
    List<String> arguments =
        Stream.of(List.of(file.toString()), List.of(words.split(" ")), overrides)
            .flatMap(List::stream)
            .toList();
    Exit exit = Main.run(new Terminal(System.in, both, both, Map.of(), false), arguments);
    assertEquals(wanted, exit, () -> out.toString(UTF_8));
    return out.toString(UTF_8);
  }

  private void whileRunning(Executable action) throws Throwable {
    whileRunning(settings(), action);
  }

  private void whileRunning(Settings settings, Executable action) throws Throwable {
    try (Broker kafka = new Broker(settings)) {
      Service service = new Service(settings, kafka, new ParleyApi(settings));
      var ended = CompletableFuture.runAsync(service::run, run -> new Thread(run).start());
      try {
        action.execute();
      } finally {
        service.stop();
        ended.join();
      }
    }
  }

  private void drain() throws Throwable {
    whileRunning(() -> command(Exit.OK, "wait"));
  }

  /** Returns the warnings. */
  private List<String> renew() {
    Settings settings = settings();
    try (Broker kafka = new Broker(settings)) {
      Binding binding = new Binding(settings, kafka, new ParleyApi(settings));
      var _ = binding.renew(false);
      return binding.warnings;
    }
  }

  private List<Integer> sequences() {
    return parley.appended.stream()
        .filter(line -> line.getString("source").startsWith("kafka:"))
        .map(line -> line.getInt("sourceSequence"))
        .toList();
  }

  @Test
  void aCopyWaitsForAPeriodRetriesAndResends() throws Throwable {
    create("copied");
    send("acme", "{'customer':'acme'}");
    send("\0\0\0\0\0\0\0*", "{'customer':'42'}", "no JSON");
    String before = Instant.now().toString();
    whileRunning(() -> assertHas("may be of the period: 2\n", command(Exit.OK, "wait 2026-01")));
    assertHas("held up: no instance is running", command(Exit.OK, "status"));
    command(Exit.NOT_READY, "wait 2100-W01");

    overrides.add("parley.key=/customer");
    assertHas(
        "sent again: 1\nstill unreadable or in conflict: 1", command(Exit.OK, "retry copied"));
    drain();
    assertEquals(List.of(1, 2), sequences());

    parley.appended.clear();
    command(Exit.OK, "resend " + before);
    drain();
    assertEquals(List.of(1, 2, 2), sequences());
  }

  @Test
  void rollUpsCountDeadLettersAndGuardTheirIdsAndPrices() throws Throwable {
    create("rolled", "parley.view=view.json", "parley.flush=1s");
    YearMonth future = YearMonth.now(ZoneOffset.UTC).plusMonths(2);
    send(
        "acme",
        "{'t':'2026-01-05','n':'1,000'}",
        "{'t':'2026-02-05','n':'2,000'}",
        "{'t':'%s-05','n':1}".formatted(future));
    whileRunning(
        () -> {
          assertHas("letters of the period: 1\n", command(Exit.FAILED, "wait 2026-01 --strict"));
          assertEquals(3, parley.appended.size());
          assertHas("letters of the period: 0\n", command(Exit.OK, "wait 2026-03 --strict"));
        });

    // Without the epoch, a truncation would go unnoticed once the log has grown again.
    var offsets = admin.listConsumerGroupOffsets(topic).partitionsToOffsetAndMetadata().get();
    assertTrue(offsets.get(new TopicPartition(topic, 0)).leaderEpoch().isPresent());

    overrides.add("parley.repeats=30d");
    overrides.add("parley.view.%s=view.json".formatted(future.plusMonths(1)));
    assertEquals(List.of(), renew());
    try (Broker kafka = new Broker(settings())) {
      String wanted = Long.toString(Duration.ofDays(67).toMillis());
      eventually(
          "the retention",
          () -> kafka.setting("rolled-ids-changelog", "retention.ms"),
          wanted::equals);
    }

    overrides.add("parley.view.%s=view.json".formatted(future));
    assertHas(future + " is new", assertThrows(CommandException.class, this::renew).getMessage());
    assertHas(future + " does not reach all its events", command(Exit.REFUSED, "wait"));
    assertHas(future + " does not reach all its events", command(Exit.OK, "accept"));
    assertEquals(List.of(), renew());
  }

  @Test
  void aNewViewGetsAWarningIfAnEarlierReleaseHasReadEvents() throws Exception {
    create("upgraded", "parley.view=view.json");
    assertEquals(List.of(), renew());
    ParleyApi api = new ParleyApi(settings());
    String register = "producers/usage/binding";
    var released = JsonParser.parseString(api.register(register, null).orElseThrow());
    List.of("truncations", "firstLogs", "knowsAhead").forEach(released.getAsJsonObject()::remove);
    api.put(register, released.toString());
    assertEquals(List.of(), renew());

    YearMonth future = YearMonth.now(ZoneOffset.UTC).plusMonths(2);
    overrides.add("parley.view.%s=view.json".formatted(future));
    assertHas(future + " is new, and it is unknown", String.join("\n", renew()));
    assertEquals(List.of(), renew());
  }

  @Test
  void anOffsetWithoutAnEpochGetsAWarningUntilTheNextRecord() throws Throwable {
    create("epochless");
    send("acme", "{}", "{}");
    drain();
    assertEquals(List.of(), renew());
    var released = Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(2));
    admin.alterConsumerGroupOffsets(topic, released).all().get();
    assertHas("whether an unclean election has cut epochless-0 back", command(Exit.OK, "accept"));

    send("acme", "{}");
    drain();
    assertEquals(List.of(), renew());
  }

  @Test
  void theStatusNamesATopicThatOnlyOneOfTwoInstancesHas() throws Throwable {
    create("shared", "parley.view=view.json", "parley.flush=1s");
    admin.createTopics(List.of(new NewTopic("added", 1, (short) 1))).all().get();
    topic = "added";
    send("acme", "{'t':'2026-01-05','n':1}");
    List<String> more = new ArrayList<>(overrides);
    more.addAll(List.of("parley.topics=shared,added", "state.dir=" + folder.resolve("other")));
    whileRunning(
        settings(),
        () -> {
          command(Exit.OK, "wait");
          whileRunning(
              new Settings(file, more),
              () ->
                  eventually(
                      "the stall",
                      () -> command(Exit.OK, "status"),
                      status -> status.contains("held up: nothing is being read from added-0")));
        });
  }

  @Test
  void aRetryKeepsItsSourceWhenTheTopicIsMadeAgain() throws Throwable {
    create("remade", "parley.key=/absent");
    send("acme", "{'customer':'acme'}");
    drain();
    String firstSource = parley.appended.iterator().next().getString("source");
    admin.deleteTopics(List.of(topic)).all().get();
    eventually(
        "the new topic",
        () -> admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get());
    send("acme", "{'customer':'zeta'}");
    assertHas("was made again", command(Exit.OK, "accept"));
    drain();

    parley.appended.clear();
    overrides.set(overrides.indexOf("parley.key=/absent"), "parley.key=/customer");
    assertHas("sent again: 2\n", command(Exit.OK, "retry remade"));
    drain();
    assertEquals(List.of(1, 1), sequences());
    assertEquals(
        List.of(true, false),
        parley.appended.stream()
            .map(line -> line.getString("source").equals(firstSource.replace("-dead-letter", "")))
            .toList());
  }

  @Test
  void aTruncatedLogIsReadAgainFromItsCutAlsoIfItHasGrownSince() throws Throwable {
    create("cut");
    send("acme", "{}", "{}");
    drain();
    TopicPartition only = new TopicPartition(topic, 0);
    var offsets = admin.listConsumerGroupOffsets(topic).partitionsToOffsetAndMetadata().get();
    Optional<Integer> epoch = offsets.get(only).leaderEpoch();
    assertEquals(Optional.of(0), epoch);

    // This is what remains if two further records were read, and a new leader lacks them.
    var ahead = Map.of(only, new OffsetAndMetadata(4, epoch, ""));
    admin.alterConsumerGroupOffsets(topic, ahead).all().get();
    String change = "cut back to the offset 2 after it had been read up to 4";
    assertHas(change, assertThrows(CommandException.class, this::renew).getMessage());
    broker.kill();
    broker.start();
    send("acme", "{}", "{}", "{}");

    assertHas(change, command(Exit.OK, "accept"));
    drain();
    assertEquals(List.of(1, 2, 3, 4, 5), sequences());
    assertEquals(
        List.of(false, false, true, true, true),
        parley.appended.stream().map(line -> line.getString("source").contains("~1")).toList());
  }
}

package io.parley.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpServer;
import io.parley.cli.support.CommandException;
import io.parley.it.support.JsonText;
import io.parley.released.Observations;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyDescription;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.test.TestRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The program has the settings of the newest release, and writes the same names and bytes for the
 * same input. Instances of two releases share their topics during an upgrade, so each must read
 * what the other writes.
 */
class ReleasedKafkaTest {
  private static final String VIEW =
      """
      {"streams": "any", "time": "/t", "period": "month", "fields": {"tag": "/tags"},
       "values": {"calls": {"count": true}, "sum": {"sum": "/n"}, "mean": {"avg": "/n"}, "least": {"min": "/n"},
                  "most": {"max": "/n"}, "last": {"latest": "/n"}, "kinds": {"unique": "/n"}}}
      """;
  private static final String ROLLS_UP = "parley.view=view.json";
  private static final String EVENT =
      "{'id':'%s','t':'2026-01-15T12:%s:00Z','tags':['a','é'],'n':%s}";

  /** Short and long ids, a repeat, a conflict, a CloudEvent and an unreadable record. */
  private static final List<String> INPUT =
      Stream.of(
              EVENT.formatted("1", 10, 300),
              EVENT.formatted("an-id-that-is-hashed", 20, "-0.25"),
              EVENT.formatted("1", 10, 300),
              EVENT.formatted("1", 10, 301),
              "{'specversion':'1.0','source':'/till','type':'sale','id':'1','t':'2026-02-01T00:00:00Z','tags':'a','n':7}",
              "no JSON")
          .map(json -> json.replace('\'', '"'))
          .toList();

  @TempDir Path folder;
  private final Observations seen = new Observations();
  private final Queue<Request> requests = new ConcurrentLinkedQueue<>();
  private HttpServer parley;

  private record Request(String nodes, String body) {}

  @BeforeEach
  void startAParleyThatTakesEverything() throws IOException {
    parley = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    parley.createContext(
        "/",
        exchange -> {
          try (exchange) {
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            requests.add(new Request(exchange.getRequestHeaders().getFirst("Parley-Nodes"), body));
            exchange.getResponseHeaders().set("Parley-Served-By", "n1");
            exchange.getResponseHeaders().set("Parley-Cursor", "a-cursor");
            exchange.sendResponseHeaders(204, -1);
          }
        });
    parley.start();
  }

  @AfterEach
  void stopParley() {
    parley.stop(0);
  }

  /** The file has only the settings that are required. */
  private Settings settings(String... more) throws IOException {
    Files.writeString(folder.resolve("view.json"), VIEW);
    String text =
        """
        bootstrap.servers=unused:1
        application.id=app
        parley.url=http://127.0.0.1:%s
        parley.topics=in
        parley.stream=usage
        """
            .formatted(parley.getAddress().getPort());
    return new Settings(Files.writeString(folder.resolve("settings"), text), List.of(more));
  }

  @Test
  void everySettingKeepsItsNameAndDefault() throws IOException {
    // The refusal of an unknown setting lists the known ones.
    String refusal = assertThrows(CommandException.class, () -> settings("parley.x=")).getMessage();
    Pattern.compile("(?<=\\[|, )[a-z.-]+(?=[,\\]])")
        .matcher(refusal)
        .results()
        .forEach(name -> seen.add("setting parley." + name.group()));

    Settings plain = settings(ROLLS_UP);
    seen.add("default parley.window=" + plain.window.label());
    seen.add("default parley.flush=" + plain.flush);
    seen.add("default parley.repeats=" + plain.repeats);
    seen.add("default parley.id=" + plain.id);
    new ParleyApi(plain).put("any", "1");
    seen.add("default parley.nodes=" + requests.remove().nodes());
    Map<String, Object> kafka = plain.kafka();
    kafka.keySet().removeAll(List.of("bootstrap.servers", "application.id"));
    RollUpJob.DEFAULTS.forEach(kafka::putIfAbsent);
    kafka.forEach((name, value) -> seen.add("default " + name + "=" + value));

    for (String setting :
        List.of(
            "parley.window=minute",
            "parley.window=day",
            "parley.flush=1s",
            "parley.nodes=all",
            "parley.nodes=2",
            "parley.topics=one, other",
            "parley.view.2027-04=view.json",
            "processing.guarantee=exactly_once_v2",
            "consumer.isolation.level=read_committed",
            "enable.auto.commit=false",
            "auto.offset.reset=earliest",
            "group.protocol=classic")) {
      settings(ROLLS_UP, setting);
      seen.add("accepts " + setting);
    }
    seen.assertCover("kafka-settings.txt");
  }

  @Test
  void storesTopicsAndEntriesKeepTheirNamesAndBytes() throws IOException {
    rollUp("with ids: ", settings(ROLLS_UP, "parley.id=/id"));
    rollUp("without ids: ", settings(ROLLS_UP));
    deliver("copy with ids: ", settings("parley.id=/id"), INPUT);
    deliver("copy without ids: ", settings(), INPUT);
    deliver("sender: ", settings(ROLLS_UP), List.of("{\"key\":\"acme\"}"));
    seen.assertCover("kafka-records.txt");
  }

  private void rollUp(String run, Settings settings) {
    AtomicLong watermark = new AtomicLong();
    Topology job =
        RollUpJob.topology(settings, SampleSources.of(Map.of("in", "topic-id")), 1, watermark::get);
    observeTasks(job);
    Properties config = new Properties();
    config.put("application.id", settings.application);
    config.put("state.dir", folder.resolve("state").toString());
    Instant start = Instant.parse("2027-01-01T00:00:00Z");
    try (var driver = new TopologyTestDriver(job, config, start)) {
      driver
          .getAllStateStores()
          .forEach(
              (name, store) ->
                  seen.add("store " + name + (store.persistent() ? " on disk" : " in memory")));
      var input = driver.createInputTopic("in", new StringSerializer(), new StringSerializer());
      for (String json : INPUT) {
        input.pipeInput(new TestRecord<>("acme", json, headersOf(json), start));
      }
      // These steps flush, and then begin the second epoch of ids.
      for (int days = 2; days <= 4; days += 2) {
        watermark.set(start.plus(Duration.ofDays(days)).toEpochMilli());
        driver.advanceWallClockTime(Duration.ofDays(2));
      }
      input.pipeInput("acme", EVENT.formatted("2", 30, 1).replace('\'', '"'), start);
      var bytes = new ByteArrayDeserializer();
      for (String topic : driver.producedTopicNames()) {
        for (var one : driver.createOutputTopic(topic, bytes, bytes).readRecordsToList()) {
          observeRecord(run + topic, one.key(), one.value(), one.headers());
        }
      }
    }
  }

  private static Headers headersOf(String json) {
    String type = json.contains("specversion") ? "cloudevents+json" : "json";
    return new RecordHeaders().add("content-type", ("application/" + type).getBytes(UTF_8));
  }

  /** A task's number names its folder, and ties its stores to the partitions of its topic. */
  private void observeTasks(Topology job) {
    for (var task : job.describe().subtopologies()) {
      for (var node : task.nodes()) {
        if (node instanceof TopologyDescription.Source source) {
          source.topicSet().forEach(topic -> seen.add("task " + task.id() + " reads " + topic));
        } else if (node instanceof TopologyDescription.Processor processor) {
          processor.stores().forEach(store -> seen.add("task " + task.id() + " has " + store));
        }
      }
    }
  }

  /** The sender's progress is the metadata of the offset that it commits. */
  private void deliver(String run, Settings settings, List<String> values) {
    String topic = settings.sentTopics().get(0);
    seen.add(run + "group " + settings.senderGroup() + " reads " + topic);
    Progress progress = Progress.NONE;
    for (int i = 0; i < values.size(); i++) {
      String json = values.get(i);
      var record = new ConsumerRecord<>(topic, 3, i, "acme".getBytes(UTF_8), json.getBytes(UTF_8));
      headersOf(json).forEach(record.headers()::add);
      Sources sources = SampleSources.of(Map.of(topic, "topic-id"));
      Delivery delivery = new Delivery(settings, new ParleyApi(settings), sources, progress, 2_000);
      progress = delivery.send(List.of(record), 1_000);
      for (Request request : requests) {
        if (!request.body().isEmpty()) {
          JsonObject batch = JsonText.object("{\"batch\":" + request.body() + "}");
          observeJson(run + "offset " + i + " appends ", batch);
        }
      }
      requests.clear();
      for (var letter : delivery.deadLetters) {
        observeRecord(run + letter.topic(), letter.key(), letter.value(), letter.headers());
      }
    }
    observeJson(run + "metadata", JsonText.object(progress.json()));
  }

  private void observeRecord(String topic, byte[] key, byte[] value, Headers headers) {
    String name = topic + " key " + hex(key);
    for (Header header : headers) {
      // The wording of a reason may change.
      String text = header.key().equals("parley_reason") ? "" : "=" + hex(header.value());
      seen.add(name + " header " + header.key() + text);
    }
    if (value != null && new String(value, UTF_8).startsWith("{\"")) {
      observeJson(name + " value", JsonText.object(new String(value, UTF_8)));
    } else {
      seen.add(name + " value " + hex(value));
    }
  }

  /** Each member has a line of its own, so that further ones are additions. */
  private void observeJson(String path, JsonValue value) {
    if (value instanceof JsonObject object) {
      object.forEach((name, member) -> observeJson(path + "/" + name, member));
    } else if (value instanceof JsonArray array) {
      for (int i = 0; i < array.size(); i++) {
        observeJson(path + "/" + i, array.get(i));
      }
    } else {
      seen.add(path + " " + value);
    }
  }

  private static String hex(byte[] bytes) {
    return bytes == null ? "null" : "0x" + HexFormat.of().formatHex(bytes);
  }
}

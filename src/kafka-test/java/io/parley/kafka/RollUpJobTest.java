package io.parley.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.cli.support.CommandException;
import io.parley.it.support.JsonText;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.test.TestRecord;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RollUpJobTest {
  private static final String SUM = "'values':{'n':{'sum':'/n'}}";
  private static final String NOON = "2026-01-15T12:00:00Z";

  @TempDir Path folder;
  @AutoClose private TopologyTestDriver driver;
  private Instant now = Instant.parse("2027-01-01T00:00:00Z");
  private long watermark;

  private Path view(String members) throws IOException {
    String json = "{'streams':'s','time':'/t','period':'month'," + members + "}";
    return Files.writeString(Files.createTempFile(folder, "", ""), json.replace('\'', '"'));
  }

  private Settings settings(String members, String... more) throws IOException {
    String text =
        "bootstrap.servers=unused:1\napplication.id=a\nparley.url=unused\nparley.topics=in\nparley.stream=s\nparley.id=/id\nparley.view=";
    return new Settings(
        Files.writeString(folder.resolve("a"), text + view(members)), List.of(more));
  }

  private void start(String members, String... more) throws IOException {
    var job = RollUpJob.topology(settings(members, more), Map.of("in", "1"), 1, () -> watermark);
    Properties config = new Properties();
    config.put("state.dir", folder.toString());
    driver = new TopologyTestDriver(job, config, now);
  }

  private void send(int id, String time, int n) {
    String json = "{\"id\":%s,\"t\":\"%s\",\"n\":%s}".formatted(id, time, n);
    var text = new StringSerializer();
    driver.createInputTopic("in", text, text).pipeInput("acme", json, Instant.parse(time));
  }

  private void pass(int hours, boolean keepsUp) {
    now = now.plus(Duration.ofHours(hours));
    watermark = keepsUp ? now.toEpochMilli() : watermark;
    driver.advanceWallClockTime(Duration.ofHours(hours));
  }

  private Stream<TestRecord<String, String>> read(String topic) {
    var text = new StringDeserializer();
    return driver.createOutputTopic(topic, text, text).readRecordsToList().stream();
  }

  private List<JsonObject> flush() {
    pass(1, true);
    return read("a-roll-ups")
        .map(one -> JsonText.object(one.value()))
        .filter(json -> json.containsKey("values"))
        .toList();
  }

  private List<String> values() {
    return flush().stream().map(json -> json.getJsonObject("values").getString("n")).toList();
  }

  @ParameterizedTest
  @CsvSource({
    "Asia/Kathmandu, 00:00, hour, 2026-01-31T18:15:00Z, 60",
    "Asia/Kathmandu, 04:30, hour, 2026-01-31T22:15:00Z, 30",
    "Asia/Kathmandu, 04:30, hour, 2026-01-31T22:45:00Z, 30",
    "Europe/Berlin, 04:30, day, 2026-03-28T03:30:00Z, 1380",
    "Europe/Berlin, 00:00, day, 2026-10-24T22:00:00Z, 1500",
    "Europe/Berlin, 00:00, hour, 2026-10-25T01:00:00Z, 60"
  })
  void windowsFollowTheCalendar(String zone, String day, String window, Instant start, int minutes)
      throws IOException {
    String calendar = ",'zone':'%s','periodStart':{'time':'%s'}".formatted(zone, day);
    start(SUM + calendar, "parley.window=" + window);
    Instant end = start.plusSeconds(60L * minutes);
    send(1, start.minusMillis(1).toString(), 1);
    send(2, start.toString(), 10);
    send(3, end.minusMillis(1).toString(), 100);
    send(4, end.toString(), 1000);
    assertEquals(List.of("1", "110", "1000"), values());
  }

  @Test
  void idsOutlastAnOutageAndAFarFutureEventAndThenExpire() throws IOException {
    start(SUM);
    send(1, NOON, 1);
    send(2, "2099-01-01T00:00:00Z", 2);
    assertEquals(List.of("1", "2"), values());
    IntStream.range(0, 3).forEach(i -> pass(100, false));
    pass(1, true);
    send(1, NOON, 1);
    assertEquals(List.of(), values());
    pass(25, true);
    send(1, NOON, 1);
    assertEquals(List.of("1"), values());
  }

  @Test
  void aConflictIsADeadLetter() throws IOException {
    start(SUM);
    List.of(1, 1, 2).forEach(n -> send(7, NOON, n));
    assertEquals(List.of("1"), values());
    var places = read("a-dead-letters").map(one -> one.headers().lastHeader("parley_record"));
    assertEquals(List.of("in/0/2"), places.map(one -> new String(one.value(), UTF_8)).toList());
  }

  @Test
  void uniqueValuesAreSplitIntoArraysThatAViewCanRead() throws IOException {
    start("'values':{'n':{'unique':'/n'}}");
    IntStream.range(0, 300).forEach(n -> send(n, NOON, n));
    var parts = flush().stream().map(json -> json.getValue("/values/n").asJsonArray()).toList();
    assertEquals(List.of(256, 44), parts.stream().map(List::size).toList());
    assertEquals(300, parts.stream().flatMap(List::stream).distinct().count());
  }

  @Test
  void latestGoesByTheTimeOfTheEvent() throws IOException {
    start("'values':{'n':{'latest':'/n'}}");
    List.of(1, 3, 2).forEach(n -> send(n, "2026-01-15T12:00:0%sZ".formatted(n), 10 * (n % 3) + 5));
    assertEquals(List.of("5"), values());
  }

  @Test
  void aLateEventHasThePriceAndFilterOfItsPeriod() throws IOException {
    String dearer = "'computed':{'cost':'n * 10'},'filter':'n > 1','values':{'n':{'sum':'cost'}}";
    start(SUM, "parley.view.2026-02=" + view(dearer));
    List.of(1, 2).forEach(n -> send(n, "2026-02-01T00:00:00Z", n));
    List.of(1, 2).forEach(n -> send(-n, NOON, n));
    assertEquals(List.of("3", "20"), values());
  }

  @ParameterizedTest
  @CsvSource({
    "processing.guarantee, at_least_once",
    "consumer.isolation.level, read_uncommitted",
    "auto.offset.reset, latest",
    "parley.topics, a-roll-ups",
    "parley.window, month",
    "parley.flush, 0s",
    "parley.flush, 5",
    "parley.stream, ''",
    "parley.windows, hour"
  })
  void aRefusedSettingIsNamed(String name, String value) {
    var refusal = assertThrows(CommandException.class, () -> settings(SUM, name + "=" + value));
    assertTrue(refusal.getMessage().contains(name), refusal.getMessage());
  }
}

package io.parley.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.view.EntryReader;
import io.parley.app.view.Reading;
import io.parley.app.view.ViewDefinition;
import io.parley.cli.support.CommandException;
import io.parley.it.support.JsonText;
import io.parley.replica.EntryAttributes;
import io.parley.replica.NewEntry;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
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
  private Sources sources = SampleSources.of(Map.of("in", "1"));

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
    var job = RollUpJob.topology(settings(members, more), sources, 1, () -> watermark);
    Properties config = new Properties();
    config.put("application.id", "a");
    config.put("state.dir", folder.resolve("state").toString());
    driver = new TopologyTestDriver(job, config, now);
  }

  private void send(int id, String time, int n) {
    String json = "{\"id\":%s,\"t\":\"%s\",\"n\":%s}".formatted(id, time, n);
    var text = new StringSerializer();
    driver.createInputTopic("in", text, text).pipeInput("acme", json, Instant.parse(time));
  }

  private void sendRaw(String value, String... headers) {
    var record = new TestRecord<>("acme", value.replace('\'', '"'));
    for (int i = 0; i < headers.length; i += 2) {
      record.headers().add(headers[i], headers[i + 1].getBytes(UTF_8));
    }
    var text = new StringSerializer();
    driver.createInputTopic("in", text, text).pipeInput(record);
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

  private static boolean isProgress(TestRecord<String, String> record) {
    return record.headers().lastHeader(Progress.HEADER) != null;
  }

  /** The reach in the first progress that declares the events so far complete. */
  private ViewReach reachAtTheNextFlush() {
    pass(1, true);
    return read("a-roll-ups")
        .filter(RollUpJobTest::isProgress)
        .map(one -> Progress.parse(one.value()))
        .filter(progress -> progress.until() == watermark)
        .findFirst()
        .orElseThrow()
        .knownReach();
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
  void theViewOverRollUpsRejectsAPlaceholderForEachDeadLetterAtItsTime() throws IOException {
    String optional = "'values':{'n':{'sum':'/n','optional':true}}";
    start(optional);
    send(1, NOON, 1);
    send(1, NOON, 2);
    sendRaw("{'id':2,'t':'2026-02-05T00:00:00Z','n':'1,000'}");
    sendRaw("{'t':'2026-03-05T00:00:00Z','n':1}");
    sendRaw("no JSON");
    ViewDefinition events = settings(optional).views.firstEntry().getValue();
    ViewDefinition view = ViewDefinition.parse(RollUpView.of(events, "s").toString());
    List<String> periods = new ArrayList<>();
    for (var placeholder : read("a-roll-ups").filter(one -> !isProgress(one)).toList()) {
      assertFalse(placeholder.value().matches(".*(acme|1,000).*"), placeholder.value());
      var entry =
          new NewEntry(
              "s", RecordReader.JSON, placeholder.value().getBytes(UTF_8), EntryAttributes.NONE);
      Reading reading = new EntryReader(view).read(RecordReader.stamped(entry, 1)).orElseThrow();
      assertNotNull(reading.rejection());
      periods.add(
          EntryReader.isUndated(view, reading) ? "any" : view.periodAt(reading.time()).name());
    }
    assertEquals(List.of("2026-01", "2026-02", "2026-03", "any"), periods);
  }

  @Test
  void aMendedDeadLetterCountsOnceEvenAfterItsIdHasExpired() throws IOException {
    start(SUM);
    String mended = "\0\0\0\0\7{'id':1,'t':'" + NOON + "','n':1000}";
    sendRaw(mended, DeadLetter.RECORD, "in/0/0");
    assertEquals(List.of("1000"), values());
    IntStream.range(0, 3).forEach(i -> pass(25, true));
    sendRaw(mended, DeadLetter.RECORD, "in/0/0");
    sendRaw(mended.replace("1000", "1"), DeadLetter.RECORD, "in/0/0");
    assertEquals(List.of(), values());
    assertEquals(1, read("a-dead-letters").count());
  }

  @ParameterizedTest
  @CsvSource({"true, in/0/0@1~1", "false, in/0/0@new"})
  void deadLettersFromAReusedOffsetAreMendedApart(boolean truncated, String later)
      throws IOException {
    sources = truncated ? SampleSources.truncated(sources, 0L) : SampleSources.madeAgain(sources);
    start(SUM);
    sendRaw("no JSON");
    String event = "{'id':%1$s,'t':'" + NOON + "','n':%1$s}";
    sendRaw(event.formatted(1), DeadLetter.RECORD, "in/0/0");
    sendRaw(event.formatted(10), DeadLetter.RECORD, later);
    sendRaw(event.formatted(10).replace("'n':10", "'n':5"));
    assertEquals(List.of("11"), values());
    assertEquals(
        List.of(later, later.replace("0/0", "0/3")),
        read("a-dead-letters")
            .map(one -> DeadLetter.placeIn(one.headers()).orElseThrow().toString())
            .toList());
  }

  @Test
  void ofEventsWithOneTimeTheLaterRecordIsTheLatestInAnyOrderOfMerging() throws IOException {
    ViewDefinition view = settings("'values':{'n':{'latest':'/n'}}").views.get("");
    var group = new RollUp.Group(0, 1, null, List.of(), List.of());
    long[] times = {3, 4, 5, 5};
    for (String order : List.of("0123", "1032", "0312", "1302", "3021", "2130", "3120")) {
      List<RollUp> parts = new ArrayList<>();
      for (int offset : order.chars().map(digit -> digit - '0').toArray()) {
        var reading =
            new Reading(times[offset], null, List.of(), List.of(List.of("v" + offset)), null);
        parts.add(RollUp.of(view, reading, new Place("in", 0, offset)));
      }
      assertTrue(parts.get(0).add(parts.get(1), group.encode()));
      assertTrue(parts.get(2).add(parts.get(3), group.encode()));
      RollUp all = RollUp.decode(parts.get(0).encode());
      assertTrue(all.add(RollUp.decode(parts.get(2).encode()), group.encode()));
      JsonObject json = JsonText.object(new String(all.json(group), UTF_8));
      assertEquals("{\"n\":\"v3\"}", json.get("values").toString(), order);
    }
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

  @Test
  void theProgressSaysHowFarEachViewHasCountedOrSkippedEvents() throws IOException {
    start(SUM, "parley.view.2027-02=" + view("'filter':'n > 1'," + SUM));
    send(1, "2027-01-31T23:59:59Z", 2);
    send(2, NOON, 2);
    send(3, "2027-02-28T23:59:59Z", 2);
    send(4, "2027-03-01T00:00:00Z", 2);
    assertEquals(Map.of("", "2027-01", "2027-02", "2027-03"), reachAtTheNextFlush().periods());

    send(5, "2027-04-01T00:00:00Z", 1);
    sendRaw("{'id':6,'t':'2027-05-01T00:00:00Z','n':'1,000'}");
    assertEquals(Map.of("", "2027-01", "2027-02", "2027-04"), reachAtTheNextFlush().periods());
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
    "parley.key, /customer",
    "parley.windows, hour"
  })
  void aRefusedSettingIsNamed(String name, String value) {
    var refusal = assertThrows(CommandException.class, () -> settings(SUM, name + "=" + value));
    assertTrue(refusal.getMessage().contains(name), refusal.getMessage());
  }
}

package io.parley.kafka;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.statement.ProducerProgress;
import io.parley.app.view.EntryReader;
import io.parley.app.view.ViewDefinition;
import io.parley.cli.support.CommandException;
import io.parley.replica.EntryAttributes;
import io.parley.replica.NewEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each character of a key or a value stands for one byte. */
class DeliveryTest {
  private static final String EVENT = "{\"customer\":\"acme\"}";
  private static final String LONG = "\0\0\0\0\0\0\0*";
  private static final String ROLLS_UP = "parley.view=view.json";

  @TempDir Path folder;
  @AutoClose private MockParley parley;
  private final List<String> reasons = new ArrayList<>();
  private final List<String> places = new ArrayList<>();
  private Settings settings;
  private Sources sources = SampleSources.of(Map.of("in", "id", "app-roll-ups", "own"));
  private Progress progress = Progress.NONE;
  private long now = 1_800_000_000_000L;

  @BeforeEach
  void start() throws IOException {
    parley = new MockParley();
    use();
  }

  private void use(String... more) throws IOException {
    settings = new Settings(parley.settingsIn(folder), List.of(more));
  }

  private void send(long offset, String key, String value, String... headers) {
    var record =
        new ConsumerRecord<>(
            settings.sentTopics().get(0),
            0,
            offset,
            key.getBytes(ISO_8859_1),
            value.getBytes(ISO_8859_1));
    for (int i = 0; i < headers.length; i += 2) {
      record.headers().add(headers[i], headers[i + 1].getBytes(UTF_8));
    }
    Delivery delivery = new Delivery(settings, new ParleyApi(settings), sources, progress, now);
    progress = Progress.parse(delivery.send(List.of(record), now).json());
    delivery.deadLetters.forEach(
        one -> reasons.add(new String(one.headers().lastHeader(DeadLetter.REASON).value(), UTF_8)));
    delivery.deadLetters.forEach(
        one -> places.add(new String(one.headers().lastHeader(DeadLetter.RECORD).value(), UTF_8)));
  }

  private List<String> appended(String member) {
    return parley.appended.stream()
        .map(line -> String.valueOf(line.get(member)).replaceAll("^\"|\"$", ""))
        .toList();
  }

  private Status status() {
    return Status.of(settings, 0, List.of(progress), now);
  }

  private boolean aClosingWaits(long periodStartMillis) {
    ParleyApi api = new ParleyApi(settings);
    status().publish(settings, api);
    byte[] register = api.register("producers/usage", null).orElseThrow().getBytes(UTF_8);
    return ProducerProgress.deadLetters("usage", register, 1000 * periodStartMillis).isPresent();
  }

  @ParameterizedTest
  @ValueSource(strings = {"\0\0\0\0\7", "\0\0\0\0{", "\0\0\0\0\0\0\0\0\7", "\3\0sixteen-byte-id."})
  void jsonAfterTheHeaderOfASchemaRegistryIsRead(String header) {
    send(0, "acme", header + EVENT);
    assertEquals(
        List.of(Base64.getEncoder().encodeToString(EVENT.getBytes(UTF_8))), appended("base64"));
  }

  @Test
  void binaryValuesAreNamed() {
    send(0, "acme", "\0\0\0\0\7\10acme<");
    send(1, "acme", "\n\4acme\20\36");
    send(2, "acme", "no JSON");
    assertTrue(reasons.get(0).contains("registry's header and binary data"), reasons::toString);
    assertTrue(reasons.get(1).contains("got binary data, such as Avro or"), reasons::toString);
    assertFalse(reasons.get(2).contains("binary"), reasons::toString);
  }

  @Test
  void theKeyCanComeFromThePayload() throws IOException {
    send(0, LONG, EVENT);
    assertTrue(reasons.get(0).contains("set parley.key"), reasons::toString);
    use("parley.key=/customer");
    send(1, LONG, EVENT);
    send(2, "\"acme\"", EVENT);
    send(3, "acme", "{}");
    assertEquals(List.of("null", "acme", "acme", "null"), appended("entryKey"));
    assertEquals("key at /customer: got no value, want one", reasons.get(1));
    assertEquals(List.of(), status().warnings());

    use("parley.key=/data/customer");
    send(4, LONG, EVENT, "ce_specversion", "1.0", "ce_source", "/s", "ce_type", "t", "ce_id", "1");
    assertEquals("acme", appended("partitionkey").get(4));
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"acme\"", "{\"payload\":\"acme\"}", "Struct{id=acme}"})
  void aKeyThatLooksEncodedGetsAWarning(String key) {
    send(0, "acme", EVENT);
    assertEquals(List.of(), status().warnings());
    send(1, key, EVENT);
    assertEquals(1, status().warnings().size());
  }

  @Test
  void aMendedRecordHasTheNumberOfItsDeadLetter() {
    send(7, "acme", EVENT, DeadLetter.RECORD, "in/0/3");
    send(8, "acme", EVENT, DeadLetter.RECORD, "in/0/3");
    send(9, "acme", EVENT, DeadLetter.RECORD, "foreign/0/3");
    assertEquals(List.of("4", "4", "10"), appended("sourceSequence"));
  }

  @Test
  void offsetsThatATruncationHasFreedGetAnotherSource() {
    sources = SampleSources.truncated(sources, 900L, 950L);
    List.of(899, 900, 950).forEach(offset -> send(offset, "acme", EVENT));
    assertEquals(
        List.of("kafka:usage:id:0", "kafka:usage:id~1:0", "kafka:usage:id~2:0"),
        appended("source"));
  }

  @ParameterizedTest
  @CsvSource({"true, id~1", "false, new"})
  void aRetryCountsOnceAndApartFromTheRecordThatHasTakenItsOffset(boolean truncated, String later) {
    send(3, "acme", "no JSON");
    send(4, "acme", EVENT, DeadLetter.RECORD, places.get(0));
    sources = truncated ? SampleSources.truncated(sources, 2L) : SampleSources.madeAgain(sources);
    send(3, "acme", "no JSON either");
    send(4, "acme", EVENT, DeadLetter.RECORD, places.get(0));
    send(5, "acme", EVENT, DeadLetter.RECORD, places.get(1));
    sources = SampleSources.truncated(sources, 2L, 1L);
    send(1, "acme", EVENT, DeadLetter.RECORD, places.get(1));
    assertEquals(
        List.of(
            "kafka-dead-letter:usage:id:0",
            "kafka:usage:id:0",
            "kafka-dead-letter:usage:%s:0".formatted(later),
            "kafka:usage:id:0",
            "kafka:usage:%s:0".formatted(later),
            "kafka:usage:%s:0".formatted(later)),
        appended("source"));
    assertEquals(Collections.nCopies(6, "4"), appended("sourceSequence"));
  }

  @Test
  void withoutPlaceholdersADeadLetterReachesTheClosingsOfItsTimeAlsoAfterAResend()
      throws IOException {
    use("parley.placeholders=false");
    send(0, "acme", EVENT);
    assertFalse(aClosingWaits(0));
    send(1, "acme", "no JSON");
    progress = Progress.parse(progress.movedTo(2, now + 5));
    assertTrue(aClosingWaits(now));
    assertFalse(aClosingWaits(now + 1));

    assertTrue(status().acceptDeadLetters(settings, new ParleyApi(settings)));
    assertFalse(aClosingWaits(0));
    now++;
    send(2, "acme", "no JSON");
    assertTrue(aClosingWaits(0));
  }

  @Test
  void aCopyAppendsAPlaceholderThatEvenAViewWithoutPathsRejects() {
    send(0, "acme", "no JSON");
    assertFalse(aClosingWaits(0));
    byte[] payload = Base64.getDecoder().decode(appended("base64").get(0));
    var entry = new NewEntry("usage", appended("mediaType").get(0), payload, EntryAttributes.NONE);
    var counting = ViewDefinition.parse("{\"streams\":\"usage\"}");
    assertNotNull(
        new EntryReader(counting).read(RecordReader.stamped(entry, 1)).orElseThrow().rejection());
  }

  @Test
  void aCopyPassesADeadLetterOnlyOnceParleyHasItsPlaceholder() {
    parley.refusal = 413;
    assertThrows(ParleyApi.UnavailableException.class, () -> send(0, "acme", "no JSON"));
    parley.refusal = 409;
    send(0, "acme", "no JSON");
    assertEquals(1, status().counts().deadLetters());
  }

  @Test
  void onlyTheDeadLettersOfAnEarlierReleaseAreMissingAmongRollUps() throws IOException {
    use(ROLLS_UP);
    send(0, "0", "{\"key\":{}}", DeadLetter.RECORD, "in/0/0");
    send(1, "0", new Progress(1, Counts.DEAD_LETTER, 0).json(), Progress.HEADER, "");
    assertEquals(1, parley.appended.size());
    assertEquals(0, status().sent());
    assertFalse(aClosingWaits(0));

    progress = Progress.parse("{\"until\":1,\"counts\":{\"deadLetters\":1},\"sent\":0}");
    send(2, "0", "{\"key\":\"acme\"}");
    long upgraded = now++;
    assertTrue(aClosingWaits(upgraded));
    assertFalse(aClosingWaits(now));
  }

  @Test
  void aNewTopicVoidsTheEarlierFlushes() throws IOException {
    use(ROLLS_UP);
    String flush = new Progress(now - 1, Counts.NONE, 0).json();
    send(0, "0", flush, Progress.HEADER, "");
    assertEquals(now - 1, status().until());

    use(ROLLS_UP, "parley.topics=in,more");
    assertEquals(0, status().until());
    send(1, "0", flush, Progress.HEADER, "");
    assertEquals(0, status().until());
    send(2, "0", new Progress(now + 1, Counts.NONE, 0).json(), Progress.HEADER, "");
    assertEquals(now + 1, status().until());
  }

  private void reach(long offset, String view, String period) {
    Progress flushed = new Progress(1, Counts.NONE, 0).with(ViewReach.of(view, period));
    send(offset, "0", flushed.json(), Progress.HEADER, "");
  }

  @Test
  void aViewThatHasReadEventsOfALaterViewStopsTheProgramUntilThatIsAccepted() throws IOException {
    use(ROLLS_UP, "parley.view.2027-04=view.json");
    ParleyApi api = new ParleyApi(settings);
    reach(0, "", "2027-03");
    reach(1, "2027-04", "2027-05");
    status().reach().requireNoOverlap(settings, api);

    // This comes from an instance that has not got the new view yet.
    reach(2, "", "2027-04");
    reach(3, "", "2027-03");
    progress = Progress.parse(progress.movedTo(0, now));
    ViewReach late = status().reach();
    var stop = assertThrows(CommandException.class, () -> late.requireNoOverlap(settings, api));
    assertTrue(stop.getMessage().startsWith("parley.view.2027-04 does not"), stop.getMessage());

    late.accept(settings, api);
    assertEquals(List.of(), late.overlaps(settings, api));
    use(ROLLS_UP, "parley.view.2027-04=view.json", "parley.view.2027-05=view.json");
    assertEquals(1, late.overlaps(settings, api).size());
  }

  @Test
  void theReachOfManyViewsKeepsThoseThatAreFurthest() throws IOException {
    use(ROLLS_UP);
    reach(0, "", "2099-01");
    for (int year = 2027; year < 2060; year++) {
      reach(year, year + "-01", year + "-12");
    }
    var views = status().reach().periods().keySet();
    assertEquals(16, views.size());
    assertTrue(views.containsAll(List.of("", "2059-01")), views::toString);
  }

  @Test
  void aResendGoesByWhenTheRecordsWereSent() {
    long start = now;
    for (int offset = 0; offset < 3; offset++, now += 600_000) {
      send(offset, "acme", EVENT);
    }
    Marks marks = progress.notesAt(now).marks();
    assertEquals(OptionalLong.empty(), marks.sentBefore(start - 1));
    assertEquals(OptionalLong.of(1), marks.sentBefore(start + 1_199_999));
    assertEquals(OptionalLong.of(1), marks.upTo(1).sentBefore(now));
  }

  @Test
  void theMarksOfAMonthAreFewAndNeverSkipARecord() {
    long minute = Duration.ofMinutes(1).toMillis();
    int minutes = 31 * 24 * 60;
    Marks marks = Marks.NONE;
    for (int offset = 0; offset < minutes; offset++) {
      marks = marks.with(offset * minute, offset);
    }
    assertTrue(marks.offsets().size() < 40, marks::toString);
    for (int age = 1; age < minutes - 1; age++) {
      long from = marks.sentBefore((minutes - age) * minute).orElseThrow();
      assertTrue(minutes - 2 * age - 2 <= from && from <= minutes - age, age + " gives " + from);
    }
  }

  @Test
  void aStallIsShownToOtherSettingsUntilItsReportIsOld() {
    ParleyApi api = new ParleyApi(settings);
    assertTrue(Stall.reported(api, now).isEmpty());
    new Stall(now, Stall.reasonFor(List.of("more-0"))).publish(api);
    assertTrue(Stall.reported(api, now + 10_000).orElseThrow().contains("more-0"));
    assertTrue(Stall.reported(api, now + 60_000).isEmpty());
  }
}

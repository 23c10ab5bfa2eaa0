package io.parley.client.testing;

import static io.parley.client.testing.ClientContract.TEXT;
import static io.parley.client.testing.ClientContract.next;
import static io.parley.client.testing.ProcessorsContract.TOTALS;
import static io.parley.client.testing.ProcessorsContract.WAIT;
import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.AppendOptions;
import io.parley.client.Appended;
import io.parley.client.CursorExpiredException;
import io.parley.client.CursorStore;
import io.parley.client.Entry;
import io.parley.client.EventLog;
import io.parley.client.LogConsumer;
import io.parley.client.LogView;
import io.parley.client.ParleyException;
import io.parley.client.Processor;
import io.parley.client.ProcessorBuilder;
import io.parley.client.RetentionLimits;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With default settings, a reader waits or stops rather than give a wrong result. */
class ConsumerDefaultsTest extends SavepointFixture {
  private final EventLog stream = parley.stream("s");
  private final CursorStore cursors = CursorStore.inMemory();
  private final BlockingQueue<Entry> got = new LinkedBlockingQueue<>();

  private Appended add(String text) {
    return stream.append(text, TEXT, AppendOptions.DEFAULT.withKey("k"));
  }

  private ProcessorBuilder processor() {
    return parley.processor("g").streams("s").partitions(1).states(TOTALS);
  }

  private static void catchUp(ProcessorBuilder builder) {
    try (Processor processor = builder.start(ProcessorsContract::count)) {
      processor.awaitCaughtUp(WAIT);
    }
  }

  private static void assertStops(String remedy, Executable reader) {
    String message = assertThrows(ParleyException.class, reader).getMessage();
    assertTrue(message.contains(remedy), message);
  }

  private void assertGets(String text, LogConsumer consumer) throws InterruptedException {
    try (consumer) {
      new Thread(consumer).start();
      assertEquals(text, next(got).as(TEXT));
    }
  }

  private void expire() {
    parley.retention("s").confirmed().hardLimit(RetentionLimits.ofAge(DAY));
    nodes.advance(DAY.multipliedBy(2));
  }

  private JsonObject partition() {
    return json(200, call("GET groups/g", "")).getJsonArray("assignments").getJsonObject(0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aPartitionWaitsVisiblyUntilItsHandlerSucceeds(boolean hasCheckpoint) {
    add("a");
    if (hasCheckpoint) {
      catchUp(processor());
    }
    add("b");
    add("c");
    AtomicBoolean down = new AtomicBoolean(true);
    AtomicInteger failures = new AtomicInteger();
    List<String> written = new CopyOnWriteArrayList<>();
    Processor.Handler handler =
        (entry, partition) -> {
          ProcessorsContract.count(entry, partition);
          if (entry.as(TEXT).equals("b") && down.get()) {
            failures.incrementAndGet();
            throw new IllegalStateException("the database is down");
          }
          written.add(entry.as(TEXT));
        };
    try (Processor processor = processor().backoff(Duration.ZERO).start(handler)) {
      eventually("it is tried often", failures::get, count -> count > 5);
      assertTrue(processor.problems().get(0).contains("the database is down"));
      JsonObject waiting = partition().getJsonObject("waiting");
      assertTrue(waiting.getString("error").contains("is down"));
      String name = waiting.getString("origin") + "/" + waiting.getInt("sequence");
      assertTrue(processor.problems().get(0).contains(name), "as parley correct takes it");
      assertFalse(written.contains("c"));

      down.set(false);
      processor.awaitCaughtUp(WAIT);
      assertEquals(List.of(), processor.problems());
    }
    assertEquals(hasCheckpoint ? List.of("b", "c") : List.of("a", "b", "c"), written);
    assertEquals(Map.of("k", 3L), group.read(TOTALS));
    assertEquals(List.of(), group.parked());
    assertFalse(partition().containsKey("waiting"));
  }

  @Test
  void aPartitionThatWaitsParksOnceItsGroupIsToldTo() {
    stream.append("no key", TEXT);
    add("a");
    try (Processor processor = processor().start(ProcessorsContract::count)) {
      eventually("it waits", processor::problems, problems -> !problems.isEmpty());
      json(200, call("PUT groups/g", "{'maxTries':1}"));
      processor.awaitCaughtUp(WAIT);
    }
    assertEquals(1, group.parked().size());
    assertEquals(Map.of("k", 1L), group.read(TOTALS));
  }

  @Test
  void readersStopAtACorrectionWithTheirWorkStored() throws InterruptedException {
    stream.eventAt(add("a")).markVoid("wrong");
    add("b");
    LogConsumer consumer = stream.consumer(cursors, got::addAll);
    assertStops("skipCorrections()", consumer::run);
    assertEquals("a", got.remove().as(TEXT));
    assertStops("skipCorrections()", () -> stream.read(cursors.load(), 10));
    assertEquals(1, stream.skipCorrections().read(cursors.load(), 10).entries().size());
    assertGets("b", consumer.skipCorrections());

    assertStops("withCorrections()", () -> catchUp(processor()));
    assertEquals(Map.of("k", 1L), group.read(TOTALS));
    catchUp(processor().skipCorrections());
    assertEquals(Map.of("k", 2L), group.read(TOTALS));
  }

  @Test
  void erasuresAndTheCorrectionsOfOtherStreamsStopNobody() throws InterruptedException {
    add("a");
    cursors.advance(stream.end(), () -> {});
    catchUp(processor());
    EventLog other = parley.stream("other");
    other.eventAt(other.append("x", TEXT)).markVoid("wrong");
    Appended erased = stream.append("b", TEXT, AppendOptions.DEFAULT.withKey("gone"));
    stream.eventAt(erased).replace("c", TEXT, "wrong");
    parley.erasures().eraseKey("gone", "asked");
    add("d");
    assertGets("d", stream.consumer(cursors, got::addAll));
    catchUp(processor());
    assertEquals(Map.of("k", 2L), group.read(TOTALS));
  }

  /** With 300 entries, the log is also cut. */
  @ParameterizedTest
  @ValueSource(ints = {1, 300})
  void readersStopIfUnreadEntriesHaveExpired(int unread) throws InterruptedException {
    add("a");
    String cursor = stream.end();
    cursors.advance(cursor, () -> {});
    catchUp(processor());
    for (int i = 0; i < unread; i++) {
      add("b");
    }
    expire();
    add("c");

    assertThrows(CursorExpiredException.class, () -> stream.ofKey("k").read(cursor, 10));
    assertStops("skipExpired()", stream.changeConsumer(cursors, changes -> {})::run);
    LogConsumer consumer = stream.consumer(cursors, got::addAll);
    assertStops("skipExpired()", consumer::run);
    assertEquals(cursor, cursors.load());
    assertGets("c", consumer.skipExpired());

    assertStops("skipExpired()", () -> catchUp(processor()));
    assertEquals(Map.of("k", 1L), group.read(TOTALS));
    catchUp(processor().skipExpired());
    assertEquals(Map.of("k", 2L), group.read(TOTALS));
  }

  @Test
  void readersStopAtACorrectionWhoseOldValueHasExpired() throws InterruptedException {
    Appended first = add("a");
    cursors.advance(stream.end(), () -> {});
    Processor.ChangeHandler ignore = (change, partition) -> {};
    try (Processor processor = processor().withCorrections().start(ignore)) {
      processor.awaitCaughtUp(WAIT);
    }
    nodes.advance(DAY.multipliedBy(2));
    stream.eventAt(first).replace("b", TEXT, "wrong");
    parley.retention("s").confirmed().hardLimit(RetentionLimits.ofAge(DAY));
    nodes.advance(DAY.dividedBy(2));

    LogConsumer consumer =
        stream.changeConsumer(
            cursors, changes -> changes.forEach(one -> got.add(one.after().orElseThrow())));
    assertStops("replaces a value that has expired", consumer::run);
    assertGets("b", consumer.skipExpired());
    try (Processor processor = processor().withCorrections().start(ignore)) {
      assertStops("replaces a value that has expired", () -> processor.awaitCaughtUp(WAIT));
    }
    try (Processor processor = processor().skipExpired().withCorrections().start(ignore)) {
      processor.awaitCaughtUp(WAIT);
    }
  }

  @Test
  void aNewReaderPassesWhatExpiredBeforeItBegan() {
    for (String text : List.of("1", "2", "3")) {
      add("old");
      parley.stream("kept").append(text, TEXT);
    }
    expire();
    add("4");
    assertEquals(List.of("1", "2", "3", "4"), readOneByOne(parley.streams("s", "kept"), ""));
    assertEquals(List.of("4"), readOneByOne(stream.ofKey("k"), ""));
    catchUp(processor());
    assertEquals(Map.of("k", 1L), group.read(TOTALS));
  }

  @Test
  void aNewReaderBeginsWithItsFirstPayload() {
    add("old");
    expire();
    List.of("a", "b", "c").forEach(this::add);
    String amongHeaders = stream.read("", 1).next();
    String afterPayload = stream.read(amongHeaders, 1).next();
    expire();
    add("d");
    assertEquals(List.of("d"), readOneByOne(stream, amongHeaders));
    assertThrows(CursorExpiredException.class, () -> readOneByOne(stream, afterPayload));
  }

  private static List<String> readOneByOne(LogView log, String after) {
    List<String> texts = new ArrayList<>();
    EventLog.Page page = new EventLog.Page(List.of(), after, true);
    while (page.more()) {
      page = log.read(page.next(), 1);
      page.entries().stream().filter(Entry::hasPayload).forEach(one -> texts.add(one.as(TEXT)));
    }
    return texts;
  }
}

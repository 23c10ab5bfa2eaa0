package io.parley.app.sink.service;

import static io.parley.app.sink.service.Receiver.status;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.sink.SinkDefinition;
import io.parley.app.view.Correction;
import io.parley.local.LocalNetwork;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.internal.IdWindow;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how a sink tells a bad entry from a receiver that takes none. */
class WebhookRefusalsTest {
  private static final String SINK = "hook";

  private final LocalNetwork network = new LocalNetwork(1_800_000_000_000_000L, 1);
  private final Receiver receiver = new Receiver();
  @TempDir private Path secrets;
  private SinkNode node;

  @BeforeEach
  void start() {
    node = new SinkNode("a", network, secrets, receiver, null);
    network.settle();
  }

  private void define(int batch) {
    define(batch, "'park':true,");
  }

  private void define(int batch, String park) {
    node.put(
        SINK,
        "{%s'streams':['use'],'webhook':{'url':'%s','secret':'hook','batch':%d}}"
            .formatted(park, SinkNode.URL, batch));
  }

  private static List<Integer> range(int from, int to) {
    return IntStream.range(from, to).boxed().toList();
  }

  private void append(int from, int to) {
    range(from, to).forEach(n -> node.node.append("use", "k" + n, null, "" + n));
  }

  private void refuse(int code, IntPredicate bad) {
    receiver.behavior =
        request ->
            request.items().stream().anyMatch(item -> bad.test(item.getInt("json")))
                ? Receiver.response(code, Map.of(), request.body())
                : status(200);
  }

  private void run(int seconds) {
    SinkNode.run(network, seconds, List.of(node));
  }

  private SinkStatus sink() {
    return node.sinks.status(SINK);
  }

  @ParameterizedTest
  @CsvSource({"400,1", "409,50", "413,7", "422,7"})
  void byDefaultNothingOvertakesARefusedEntry(int code, int batch) {
    refuse(code, n -> n == 3);
    append(0, 10);
    define(batch, "");
    run(10);
    node.restart();
    run(20);
    assertEquals(range(0, 3), receiver.numbers());
    assertEquals(0, sink().parked());
    assertEquals(3, sink().blocker().orElseThrow().sequence());
    String message = sink().failure().message();
    assertTrue(message.contains("status " + code + ". The sink waits"), message);

    refuse(code, n -> false);
    run(61);
    assertEquals(range(0, 10), receiver.numbers());
  }

  private void correctBetweenEntries() {
    Entry event = node.node.append("use", "k", "1", "0");
    node.node.correct(Correction.of(event, IdWindow.UNLIMITED), event, "k", "7");
    append(1, 3);
  }

  @ParameterizedTest
  @CsvSource({"1,true,4", "50,true,4", "1,false,3", "50,false,3"})
  void byDefaultItWaitsAtACorrection(int batch, boolean corrections, int total) {
    correctBetweenEntries();
    define(batch, "");
    run(10);
    node.restart();
    run(20);
    assertEquals(List.of(0), receiver.numbers());
    String message = sink().failure().message();
    assertTrue(message.contains("--skip-corrections"), message);

    node.put(
        SINK,
        "{'streams':['use'],'webhook':{'url':'%s','secret':'hook','corrections':%s}}"
            .formatted(SinkNode.URL, corrections));
    run(61);
    assertEquals(total, receiver.accepted.size());
  }

  @Test
  void aSinkThatParksSetsACorrectionAside() {
    correctBetweenEntries();
    define(50);
    run(20);
    assertEquals(range(0, 3), receiver.numbers());
    assertEquals(1, sink().parked());
  }

  @Test
  void aStoredWebhookThatSaysNothingSkipsCorrections() {
    String stored =
        "{'streams':['use'],'webhook':{'url':'https://h/a','secret':'hook','format':'json','batch':1,'headers':{},'timeout':'PT15S'}}"
            .replace('\'', '"');
    SinkDefinition sink = SinkDefinition.read(stored);
    assertEquals(false, ((SinkDefinition.Webhook) sink.destination()).corrections());
    assertEquals(stored, sink.stored());
  }

  @Test
  void aSinkThatWaitsGoesOnOnceItIsToldToPark() {
    refuse(400, n -> n == 1);
    append(0, 3);
    define(1, "");
    run(5);
    define(1);
    run(10);
    assertEquals(List.of(0, 2), receiver.numbers());

    // A replay that fails must not hold up a sink that has stopped parking.
    define(1, "");
    node.settleParked(SINK, false);
    append(3, 4);
    run(10);
    assertEquals(List.of(0, 2, 3), receiver.numbers());
    assertEquals(1, sink().parked());
  }

  @Test
  void aStoredSinkParksUnlessItSaysOtherwise() {
    String json = "{\"streams\":[\"a\"],\"sql\":{\"dataSource\":\"d\",\"table\":\"t\"}}";
    assertTrue(SinkDefinition.read(json).parks());
    assertEquals(json, SinkDefinition.read(json).stored());
    SinkDefinition requested = SinkDefinition.Request.parse(json, name -> null).definition();
    assertFalse(SinkDefinition.read(requested.stored()).parks());
  }

  @ParameterizedTest
  @CsvSource({"400,1", "400,50", "409,1", "422,7"})
  void aReceiverThatRefusesEverythingParksNothingAlsoAfterARestart(int code, int batch) {
    refuse(code, n -> true);
    append(0, 60);
    define(batch);
    run(10);
    node.restart();
    run(20);
    assertEquals(0, sink().parked());
    assertEquals(SinkStatus.State.FAILING, sink().state());
    String message = sink().failure().message();
    assertTrue(message.contains("status " + code) && message.contains("secret"), message);
    assertFalse(message.contains("k0"), "an erasure would not reach it");

    refuse(code, n -> false);
    run(40);
    assertEquals(range(0, 60), receiver.numbers());
    assertEquals(SinkStatus.State.RUNNING, sink().state());
  }

  @Test
  void ofEntriesThatComeOneByOneAtMostThreeAreParked() {
    refuse(400, n -> true);
    define(1);
    for (int n = 0; n < 10; n++) {
      append(n, n + 1);
      run(3);
    }
    assertEquals(3, sink().parked());
    assertEquals(7, sink().lag().entries());
  }

  @ParameterizedTest
  @CsvSource({"1,1", "1,10", "5,1", "5,10", "80,1"})
  void badEntriesAreParkedOnceALaterOneIsAcceptedAndNoneArrivesTwice(int bad, int batch) {
    refuse(400, n -> n < bad);
    append(0, bad + 3);
    define(batch);
    run(10);
    assertEquals(bad, sink().parked());
    assertEquals(range(bad, bad + 3), receiver.numbers().stream().sorted().toList());
    assertEquals(SinkStatus.State.RUNNING, sink().state());

    node.settleParked(SINK, false);
    run(3);
    assertTrue(node.parked(SINK).stream().allMatch(one -> one.tries() == 2));
    assertEquals(SinkStatus.State.RUNNING, sink().state());
  }

  @Test
  void aBadEntryIsParkedAlthoughTheNextOneFails() {
    receiver.behavior = request -> status(request.body().contains("\"k0\"") ? 400 : 500);
    append(0, 2);
    define(1);
    run(3);
    assertEquals(1, sink().parked());
    assertTrue(sink().failure().message().contains("500"), sink().toString());
  }

  @Test
  void anEntryThatIsErasedMeanwhileIsNotSentAhead() {
    append(0, 3);
    receiver.behavior =
        request -> {
          if (receiver.requests.size() > 1) {
            return status(200);
          }
          node.node.erase("k1");
          return status(400);
        };
    define(1);
    run(3);
    assertEquals(List.of(2), receiver.numbers());
  }

  @Test
  void anEntryThatIsSetAsideIsNotSentAhead() {
    refuse(400, n -> n == 0);
    append(0, 1);
    EntryRef aside = EntryRef.of(node.node.append("use", "k1", null, "1"));
    append(2, 3);
    define(1);
    node.parts.commit(batch -> Notes.setAside(batch, SINK, aside));
    run(5);
    assertEquals(List.of(2), receiver.numbers());
    assertEquals(2, sink().parked());
  }

  @Test
  void goneStopsTheSinkUntilItIsResumed() {
    refuse(410, n -> true);
    append(0, 2);
    define(1);
    run(3);
    node.restart();
    run(150);
    assertEquals(1, receiver.requests.size());
    assertTrue(node.sinks.warnings().get(0).contains("until you resume it"));

    refuse(410, n -> false);
    node.node.write(node.sinks.pausing(SINK, false));
    run(3);
    assertEquals(range(0, 2), receiver.numbers());
  }
}

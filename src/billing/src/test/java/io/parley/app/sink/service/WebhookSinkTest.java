package io.parley.app.sink.service;

import static io.parley.app.sink.service.Receiver.status;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.standardwebhooks.Webhook;
import com.standardwebhooks.exceptions.WebhookVerificationException;
import io.parley.app.view.Correction;
import io.parley.app.view.EventTime;
import io.parley.crdt.InvalidInputException;
import io.parley.crdt.VersionVector;
import io.parley.local.LocalNetwork;
import io.parley.node.error.MergeConflictException;
import io.parley.replica.Entry;
import io.parley.replica.RetentionLimits;
import io.parley.replica.internal.IdWindow;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WebhookSinkTest {
  private static final String SINK = "hook";
  private static final RetentionLimits ONE = new RetentionLimits(0, 1, 0);

  /** The specification's library checks timestamps against the real clock. */
  private final LocalNetwork network = new LocalNetwork(EventTime.micros(Instant.now()), 1);

  private final Receiver receiver = new Receiver();
  private final List<SinkNode> nodes = new ArrayList<>();
  @TempDir private Path secrets;
  private SinkNode a;

  @BeforeEach
  void start() {
    a = join("a");
  }

  private SinkNode join(String id) {
    nodes.add(new SinkNode(id, network, secrets, receiver, null));
    network.settle();
    return nodes.get(nodes.size() - 1);
  }

  private static String definition(String more) {
    return "{'streams':['use'],'park':true,'webhook':{'url':'%s/a','secret':'hook'%s}}"
        .formatted(SinkNode.URL, more);
  }

  private void append(int... numbers) {
    for (int number : numbers) {
      a.node.append("use", "k" + number, null, "" + number);
    }
  }

  private void run(int seconds) {
    SinkNode.run(network, seconds, nodes);
  }

  private SinkStatus sink() {
    return a.sinks.status(SINK);
  }

  private static void verify(String secret, Receiver.Request request) throws Exception {
    Map<String, List<String>> headers = new HashMap<>();
    request.headers().forEach((name, value) -> headers.put(name, List.of(value)));
    new Webhook(secret).verify(request.body(), headers);
  }

  @Test
  void theSpecificationsLibraryVerifiesRequestsThroughARotation() throws Exception {
    String next = "whsec_" + Base64.getEncoder().encodeToString("n".repeat(32).getBytes(UTF_8));
    SinkNode.writeSecret(secrets, "token", "Bearer abc");
    a.put(SINK, definition(",'headers':{'Authorization':'token'}"));
    for (String file : List.of(SinkNode.SECRET, next + "\n" + SinkNode.SECRET, next)) {
      SinkNode.writeSecret(secrets, "hook", file);
      a.node.append("use", "Zoë", null, "'ü€'");
      run(3);
    }
    List<Receiver.Request> sent = receiver.requests;
    assertEquals(3, sent.size());
    verify(SinkNode.SECRET, sent.get(0));
    verify(SinkNode.SECRET, sent.get(1));
    verify(next, sent.get(1));
    verify(next, sent.get(2));
    assertThrows(WebhookVerificationException.class, () -> verify(SinkNode.SECRET, sent.get(2)));
    assertEquals("Bearer abc", sent.get(0).headers().get("Authorization"));
    assertEquals(
        sent.get(0).headers().get("webhook-id"), sent.get(0).items().get(0).getString("webhookId"));
  }

  @ParameterizedTest
  @CsvSource({
    "json, webhookId, correctsWebhookId, correction",
    "cloudevents, parleywebhookid, parleycorrects, parleycorrection"
  })
  void correctionsComeOnRequestAndNameTheirEvents(
      String format, String id, String corrects, String mark) {
    a.put(SINK, definition(",'format':'%s','corrections':false".formatted(format)));
    for (Entry event :
        List.of(a.node.append("use", "k", "1", "1"), a.node.append("use", "k", null, "2"))) {
      a.node.correct(Correction.of(event, IdWindow.UNLIMITED), event, "k", "3");
    }
    run(3);
    List<String> events = receiver.accepted.stream().map(item -> item.getString(id)).toList();
    assertEquals(2, events.size());

    a.put(SINK, definition(",'format':'%s','corrections':true".formatted(format)));
    a.rewind(SINK);
    run(3);
    assertEquals(6, receiver.accepted.size());
    assertEquals(
        events,
        receiver.accepted.stream()
            .filter(item -> item.containsKey(mark))
            .map(item -> item.getString(corrects))
            .toList());
  }

  @Test
  void anErrorHidesTheSecretsThatAReceiverEchoes() {
    SinkNode.writeSecret(secrets, "token", "Bearer 0123456789");
    receiver.behavior =
        request ->
            Receiver.response(400, Map.of(), "0123456789 may not post to /hooks/a?key=abcdefgh");
    append(1);
    a.put(
        SINK,
        definition(",'headers':{'Authorization':'token'}").replace("/a'", "/a?key=abcdefgh'"));
    run(3);
    String hidden = "The receiver responded with status 400: *** may not post to /hooks/a?key=***";
    assertEquals(hidden, a.parked(SINK).get(0).error());
    assertEquals(hidden, a.sinks.test(SINK).join().message());
  }

  @Test
  void cloudEventsComeInBatchesWithTheirIds() {
    append(1, 2, 3);
    a.put(SINK, definition(",'format':'cloudevents','batch':2"));
    run(3);
    assertEquals(List.of(2, 1), receiver.requests.stream().map(one -> one.items().size()).toList());
    assertEquals(
        "application/cloudevents-batch+json",
        receiver.requests.get(1).headers().get("Content-Type"));
    assertEquals(
        3,
        receiver.accepted.stream().map(one -> one.getString("parleywebhookid")).distinct().count());
  }

  @Test
  void onlyTheRefusedEntryOfABatchIsParkedAndCanBeReplayed() {
    receiver.behavior =
        request ->
            request.body().contains("\"k3\"")
                ? Receiver.response(422, Map.of(), "no\n3")
                : status(200);
    append(1, 2, 3, 4, 5);
    a.put(SINK, definition(",'batch':100"));
    run(3);
    assertEquals(List.of(1, 2, 4, 5), receiver.numbers());
    assertEquals("The receiver responded with status 422: no 3", a.parked(SINK).get(0).error());
    assertEquals(SinkStatus.State.RUNNING, sink().state());

    a.settleParked(SINK, false);
    run(3);
    assertEquals(2, a.parked(SINK).get(0).tries());
    receiver.behavior = request -> status(200);
    a.settleParked(SINK, false);
    run(3);
    assertEquals(List.of(1, 2, 4, 5, 3), receiver.numbers());
    assertEquals(0, sink().parked());
  }

  @Test
  void parkingStopsTheSinkAtTheLimit() {
    receiver.behavior = request -> status(413);
    append(IntStream.range(0, 300).toArray());
    a.put(SINK, definition(""));
    run(4);
    assertEquals(256, sink().parked());
    assertTrue(sink().failure().message().contains("Replay or discard"), sink().toString());
    receiver.behavior = request -> status(200);
    a.settleParked(SINK, false);
    run(20);
    assertEquals(IntStream.range(0, 300).boxed().toList(), receiver.numbers());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 302, 401, 404, 410, 429, 500})
  void anOutageBacksOffParksNothingAndRepeatsNothingThatHasArrived(int code) {
    receiver.behavior =
        request -> {
          if (code == 0 && !receiver.accepted.isEmpty()) {
            throw new IOException("Connection refused");
          }
          return receiver.accepted.isEmpty()
              ? status(200)
              : Receiver.response(code, Map.of(), "k2");
        };
    append(1, 2, 3);
    a.put(SINK, definition(""));
    run(600);
    assertEquals(SinkStatus.State.FAILING, sink().state());
    assertEquals(2, sink().lag().entries());
    assertEquals(0, sink().parked());
    assertFalse(sink().failure().message().contains("k2"), "an erasure would not reach it");
    assertTrue(receiver.requests.size() < 20, receiver.requests.size() + " requests");
    assertEquals(1, a.sinks.warnings().size());

    receiver.behavior = request -> status(200);
    a.node.write(a.sinks.pausing(SINK, false));
    run(3);
    assertEquals(List.of(1, 2, 3), receiver.numbers());
    assertFalse(sink().failure().isCurrent());
    assertEquals(List.of(), a.sinks.warnings());
  }

  @ParameterizedTest
  @ValueSource(strings = {"120", "Fri, 01 Jan 2027 00:02:00 GMT"})
  void retryAfterAlsoBindsTheNodeThatTakesOver(String retryAfter) {
    receiver.behavior =
        request ->
            Receiver.response(
                503,
                Map.of("Retry-After", retryAfter, "Date", "Fri, 01 Jan 2027 00:00:00 GMT"),
                "");
    append(1);
    a.put(SINK, definition(""));
    run(3);
    receiver.behavior = request -> status(200);
    SinkNode b = join("b");
    nodes.remove(a);
    run(110);
    assertEquals(1, receiver.requests.size());
    assertEquals("b", b.sinks.status(SINK).node());
    run(15);
    assertEquals(List.of(1), receiver.numbers());
  }

  @Test
  void anotherNodeTakesOverFromOneThatAloneCannotReachTheReceiver() {
    append(1);
    a.put(SINK, definition(""));
    receiver.behavior = request -> status("a".equals(sink().node()) ? 502 : 200);
    run(3);
    join("b");
    run(20);
    assertEquals(List.of(1), receiver.numbers());
  }

  @Test
  void aPausedSinkHoldsRetentionWritesNothingAndSendsNoErasedEntry() {
    a.put(SINK, definition("").replace("{'streams", "{'paused':true,'streams"));
    a.limit(ONE, RetentionLimits.NONE);
    append(1, 2, 3);
    a.node.erase("k2");
    run(5);
    VersionVector before = a.node.state().version();
    run(60);
    assertEquals(before, a.node.state().version());
    assertTrue(a.sinks.test(SINK).join().ok());
    assertEquals("parley.test", receiver.accepted.remove(0).getString("stream"));

    a.node.write(a.sinks.pausing(SINK, false));
    run(10);
    assertEquals(List.of(1, 3), receiver.numbers());
    assertEquals(1, a.node.data.wholeLog().local().streams().get("use").entries());
    assertEquals(0, sink().overrun());
  }

  @Test
  void aRewindReportsWhatAHardLimitHasTakenBeforeAnySenderNoticed() {
    a.put(SINK, definition("").replace("{'streams", "{'paused':true,'streams"));
    a.limit(RetentionLimits.NONE, ONE);
    append(1, 2, 3);
    run(10);
    assertEquals(0, sink().overrun());
    a.rewind(SINK, "now");
    assertTrue(sink().overrun() > 0);
  }

  @Test
  void entriesThatAHardLimitHasTakenAreReportedUntilARewind() {
    a.put(SINK, definition("").replace("{'streams", "{'paused':true,'streams"));
    a.limit(RetentionLimits.NONE, ONE);
    append(1, 2, 3);
    run(10);
    a.node.write(a.sinks.pausing(SINK, false));
    run(30);
    assertEquals(List.of(3), receiver.numbers());
    assertTrue(sink().overrun() > 0);
    a.rewind(SINK);
    run(5);
    assertEquals(List.of(3, 3), receiver.numbers());
    assertEquals(0, sink().overrun());
  }

  @Test
  void aSinkStartsWhereItIsToldAndOnlyItsWebhookCanChange() {
    append(1);
    assertTrue(a.put(SINK, definition("").replace("{'streams", "{'start':'now','streams")));
    assertFalse(a.put(SINK, definition(",'batch':5")));
    append(2);
    run(3);
    assertEquals(List.of(2), receiver.numbers());
    assertTrue(receiver.requests.get(0).body().startsWith("["));
    assertThrows(
        MergeConflictException.class, () -> a.put(SINK, definition("").replace("use", "more")));
    a.node.write(a.sinks.deleting(SINK));
    assertEquals(List.of(), a.node.data.groups().all());
    assertEquals(List.of(), a.node.views.definitions().all());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          /hooks/a | /hooks2/a | parley.sinks.urls
          .test/ | .test.example/ | parley.sinks.urls
          .test/ | .test:8443/ | parley.sinks.urls
          https | http | parley.sinks.urls
          receiver.test | receiver.test@other.test | without a login
          /a' | /../admin' | .. in its path
          /a' | /%2E%2e/admin' | .. in its path
          'hook' | '../hook' | name of a file
          'hook' | 'other' | does not exist
          'hook' | 'whsec_AAAA' | may be a secret itself
          'hook' | 'hook','format':'datadog' | splunk or elastic
          'secret':'hook' | 'format':'json' | webhook.secret
          'hook' | 'hook','batch':0 | webhook.batch
          'hook' | 'hook','timeout':'1h' | webhook.timeout
          'hook' | 'hook','headers':{'Webhook-Id':'hook'} | webhook.headers
          'hook' | 'hook','retries':3 | webhook.retries
          'streams':['use'] | 'view':'v' | only with sql
          'streams' | 'start':'soon','streams' | start
          'streams' | 'sql':{},'streams' | got both
          """)
  void aBadDefinitionIsRefusedWithItsCause(String good, String bad, String cause) {
    String json = definition("").replace(good, bad);
    String message =
        assertThrows(InvalidInputException.class, () -> a.put(SINK, json)).getMessage();
    assertTrue(message.contains(cause), message);
    assertEquals(List.of(), a.sinks.all());
  }

  @ParameterizedTest
  @CsvSource({"DD-API-KEY, 19, true", "DD-API-KEY, 17, false", "Authorization, 19, false"})
  void entriesThatAreTooOldForDatadogAreReportedForADay(String header, int hours, boolean warns)
      throws IOException {
    SinkNode.writeSecret(secrets, "token", "abc");
    append(1);
    network.advanceTo(network.time() + TimeUnit.HOURS.toMicros(hours));
    a.put(SINK, definition(",'headers':{'%s':'token'}".formatted(header)));
    run(4);
    assertEquals(1, receiver.requests.size());
    assertEquals(warns, a.sinks.warnings().toString().contains("Datadog drops"));
    network.advanceTo(network.time() + TimeUnit.DAYS.toMicros(1));
    run(1);
    assertEquals(List.of(), a.sinks.warnings());
  }
}

package io.parley.api.cloudevents;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cloudevents.CloudEvent;
import io.parley.api.problem.Problems;
import io.parley.merkle.Hash;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Identity;
import io.parley.replica.NewEntry;
import jakarta.json.JsonObject;
import jakarta.ws.rs.HEAD;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CloudEventReaderTest {
  private static final String ONE = StructuredEvent.MEDIA_TYPE;
  private static final String BATCH = CloudEventFeed.MEDIA_TYPE;
  private static final String HEAD =
      "{\"specversion\":\"1.0\",\"id\":\"1\",\"source\":\"/shop\",\"type\":\"order.placed\"";
  private static final String EVENT = HEAD + "}";
  private static final CloudEventReader READER =
      new CloudEventReader("orders", "ann", 3, 1000, false);

  private static CloudEventReader.Result read(SdkRequest request) {
    SortedMap<String, List<String>> sent = new TreeMap<>();
    request
        .headers()
        .forEach(
            (name, value) -> {
              if (name.startsWith("ce-")) {
                sent.put(name.substring(3), List.of(value));
              }
            });
    return READER.read(
        request.headers().get("Content-Type"), new CloudEventHeaders(sent), request.body());
  }

  static NewEntry entry(SdkRequest request) {
    return read(request).entries().get(0);
  }

  private static SdkRequest body(String type, String body) {
    return new SdkRequest(Map.of("Content-Type", type), body.getBytes(UTF_8));
  }

  private static SdkRequest binary(String header, String value, String body) {
    Map<String, String> headers = SdkRequest.binary(SdkRequest.event("1").build()).headers();
    headers.compute(header, (name, old) -> value);
    return new SdkRequest(headers, body.getBytes(UTF_8));
  }

  private static Hash fingerprint(String members) {
    return entry(body(ONE, HEAD + "," + members + "}")).attributes().fingerprint();
  }

  private static void assertRefused(int status, String start, SdkRequest request) {
    JsonObject problem =
        Problems.of(assertThrows(RuntimeException.class, () -> read(request))).json("/").build();
    assertEquals(status, problem.getInt("status"), problem.toString());
    assertTrue(problem.getString("detail").startsWith(start), problem.toString());
  }

  @Test
  void everyModeGivesTheSameIdentityKeyAndFingerprint() throws IOException {
    List<CloudEvent> events = new ArrayList<>(SdkRequest.samples());
    events.add(SdkRequest.event("untyped").withData("{\"a\":1}".getBytes(UTF_8)).build());
    events.add(
        SdkRequest.event("typed").withExtension("retries", -3).withExtension("paid", true).build());
    for (CloudEvent event : events) {
      EntryAttributes binary = entry(SdkRequest.binary(event)).attributes();
      assertEquals(new Identity(event.getId(), event.getSource().toString(), 0), binary.identity());
      assertEquals(event.getExtension("partitionkey"), binary.key());
      assertEquals("ann", binary.writer());
      assertEquals(binary, entry(SdkRequest.structured(event)).attributes());
      assertEquals(binary, entry(SdkRequest.base64(event)).attributes());
      assertEquals(binary, entry(SdkRequest.batch(List.of(event))).attributes());
    }
  }

  @Test
  void jsonIsStoredAsItWasSent() {
    String event = HEAD + " ,\r\n \"d\\u0061ta\" : {\"id\": 1.50, \"}\":\"\\\",\"}, \"x\":\"y\" }";
    assertArrayEquals(
        event.getBytes(UTF_8),
        entry(body("Application/CloudEvents+JSON; charset=utf-8", "\uFEFF" + event)).payload());
    assertArrayEquals(
        event.getBytes(UTF_8), entry(body(BATCH, "\uFEFF [ " + event + " ]")).payload());
    assertEquals(List.of(), read(body(BATCH, " [ ] ")).entries());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      true  | "a":"1","data":{"x":1,"y":[2]} | "data":{ "y":[2.0], "\\u0078":10e-1 },"a":1
      true  | "time":"2026-03-01T08:00:00Z" | "time":"2026-03-01t09:00:00.000+01:00"
      true  | "data":1,"subject":null | "data":1,"datacontenttype":"Application/JSON; charset=UTF-8"
      true  | "datacontenttype":"a/b;x=1;y=2","data":"hi" | "datacontenttype":"a/b; Y=2; x=1","data_base64":"aGk="
      true  | "data":[1e99999999999] | "data":[ 1e99999999999 ]
      false | "data":[1,2] | "data":[2,1]
      false | "data":1 | "data":"1"
      false | "data":9007199254740993 | "data":9007199254740992
      false | "data":"\\ud800" | "data":"?"
      false | "data":null | "subject":null
      false | "subject":"a" | "subject":"b"
      false | "datacontenttype":"a/b;v=1" | "datacontenttype":"a/b;v=2"
      false | "data_base64":"/w==" | "data_base64":"/g=="
      """)
  void theFingerprintFollowsTheMeaning(boolean same, String one, String other) {
    assertEquals(same, fingerprint(one).equals(fingerprint(other)));
  }

  @Test
  void theFingerprintKeepsItsStoredForm() {
    String canonical =
        """
        {"datacontenttype":"application/json","id":"1","source":"/shop","specversion":"1.0",\
        "time":"2026-03-01T08:00:00.500Z","type":"order.placed"}json {"a":"ü\\u0009","b":[1E+2,true,null]}""";
    assertEquals(
        Hash.sha256(canonical.getBytes(UTF_8)),
        fingerprint(
            """
        "time":"2026-03-01T09:00:00.5+01:00","data":{"b":[100,true,null],"a":"ü\\t"}"""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      "time":"2026-02-30T08:00:00Z" | time: got
      "time":"2026-03-01T08:00:00" | time: got
      "subject":7 | subject: got
      "subject":"" | subject: got
      "subject":"a\\n" | subject: got
      "subject":"\\uffff" | subject: got
      "subject":"\\ud800" | subject: got
      "partitionkey":"" | partitionkey: got
      "partitionKey":"a" | attribute name: got "partitionKey"
      "dataschema":"/relative" | dataschema: got
      "datacontenttype":"json" | datacontenttype: got
      "n":2147483648 | n: got
      "n":1.5 | n: got
      "n":{} | n: got
      "data":1,"data_base64":"" | data: got it with data_base64
      "data":{},"datacontenttype":"text/plain" | data: got
      "data_base64":"a-_b" | data_base64: got
      "data_base64":"aGk" | data_base64: got
      "data_base64":1234 | data_base64: got
      """)
  void anErrorNamesTheEventAndTheAttribute(String members, String error) {
    String event = HEAD + "," + members + "}";
    assertRefused(400, error, body(ONE, event));
    assertRefused(400, "event 2: " + error, body(BATCH, "[" + EVENT + "," + event + "]"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"specversion", "id", "source", "type"})
  void fourAttributesAreRequired(String name) {
    assertRefused(400, name + ": got none", body(ONE, EVENT.replace(name, "other")));
    assertRefused(400, "ce-" + name + ": got none", binary("ce-" + name, null, ""));
    assertRefused(400, "ce-" + name + ": got \"\"", binary("ce-" + name, "", ""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      K%c3%B6ln%20%41+ | Köln A+
      %2541 | %41
      "a \\"b\\" %21" | a "b" !
      100% | 100%
      """)
  void headersAreUnquotedAndDecodedOnce(String sent, String key) {
    assertEquals(key, entry(binary("ce-partitionkey", sent, "")).attributes().key());
  }

  @ParameterizedTest
  @CsvSource({
    "ce-id,%C0%A0",
    "ce-id,Köln",
    "ce-id,%0A",
    "ce-specversion,0.3",
    "ce-source,my shop",
    "ce-datacontenttype,text/plain"
  })
  void anErrorNamesTheHeader(String header, String value) {
    assertRefused(400, header + ": got", binary(header, value, ""));
  }

  @Test
  void theBodyMustFitTheMode() {
    assertRefused(400, "got no ce- header", body("application/json", EVENT));
    assertRefused(400, "got \"[]\", want an event", body(ONE, "[]"));
    assertRefused(400, "body: got no array", body(BATCH, EVENT));
    assertRefused(400, "event 1: got \"null\"", body(BATCH, "[null]"));
    assertRefused(400, "body: ", body(BATCH, "[" + EVENT));
    assertRefused(400, "body: ", body(ONE, HEAD + ",\"id\":\"2\"}"));
    assertRefused(400, "body: ", binary("Content-Type", "application/json", "1,\"subject\":\"a\""));
    assertRefused(400, "attribute name: got \"ce-data\"", binary("ce-data", "1", ""));
    assertRefused(415, "Content-Type: ", body("application/cloudevents+avro", ""));
  }

  @Test
  void limitsApplyToTheStoredEvents() {
    assertEquals(3, read(body(BATCH, Collections.nCopies(3, EVENT).toString())).entries().size());
    assertRefused(
        413, "body: got more than 3 events", body(BATCH, Collections.nCopies(4, EVENT).toString()));
    assertRefused(413, "size: ", binary("Content-Type", "image/png", "x".repeat(800)));
    assertRefused(413, "event 1: size: ", body(BATCH, "[" + HEAD + " ".repeat(1000) + "}]"));
    assertRefused(400, "partitionkey: got 513", binary("ce-partitionkey", "k".repeat(513), ""));
    assertRefused(
        400,
        "event 1: source: got 513",
        body(BATCH, "[" + EVENT.replace("/shop", "s".repeat(513)) + "]"));
  }

  @Test
  void headersThatTheBodyDoesNotRepeatCauseAWarning() {
    SdkRequest request = binary("Content-Type", ONE, EVENT);
    assertEquals(Optional.empty(), read(request).warning());
    request.headers().putAll(Map.of("ce-id", "2", "ce-subject", "a"));
    assertTrue(read(request).warning().orElseThrow().contains("\"ce-id, ce-subject\""));
    assertEquals("1", entry(request).attributes().identity().id());
  }

  @Test
  void knativesAttemptsAtOneEventAreEqual() {
    CloudEventReader knative = new CloudEventReader("orders", "ann", 3, 1000, true);
    String attempt = ",\"data\":1,\"traceparent\":\"a\",\"knativearrivaltime\":\"b\"}";
    NewEntry entry =
        knative
            .read(ONE, new CloudEventHeaders(new TreeMap<>()), (HEAD + attempt).getBytes(UTF_8))
            .entries()
            .get(0);
    assertEquals(fingerprint("\"data\":1"), entry.attributes().fingerprint());
    assertEquals(HEAD + attempt, new String(entry.payload(), UTF_8));
    assertTrue(KnativeDelivery.is(List.of("wait=5", "respond-async, Reply")));
    assertFalse(KnativeDelivery.is(List.of("wait=5, return=minimal, no-reply, a=reply")));
  }
}

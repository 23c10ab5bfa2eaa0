package io.parley.api.cloudevents;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.cloudevents.CloudEvent;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.app.view.SampleCopy;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Feed;
import io.parley.replica.NewEntry;
import io.parley.replica.Stamp;
import java.io.IOException;
import java.net.URI;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CloudEventFeedTest {
  private static final Stamp STAMP = new Stamp(new Origin("n1", 1), 8, 1_700_000_000_000_001L);

  private static Entry stored(NewEntry entry) {
    return entry.at(STAMP, 7, new byte[Entry.SALT_BYTES]);
  }

  private static List<CloudEvent> read(Set<Stamp> conflicts, Entry... entries) throws IOException {
    return SdkRequest.readBatch(
        CloudEventFeed.batch(
            new Feed(List.of(entries), VersionVector.EMPTY, false, false, conflicts)));
  }

  @Test
  void theSdkReadsBackWhatItSent() throws IOException {
    assertEquals(List.of(), read(Set.of()));
    for (CloudEvent event : SdkRequest.samples()) {
      assertEquals(
          List.of(event, event),
          read(
              Set.of(),
              stored(CloudEventReaderTest.entry(SdkRequest.binary(event))),
              stored(CloudEventReaderTest.entry(SdkRequest.structured(event)))));
    }
  }

  @Test
  void anotherEntryBecomesTheDataOfAnEvent() throws IOException {
    byte[] text = "hello".getBytes(UTF_8);
    Entry entry =
        stored(
            new NewEntry(
                "orders.berlin", "text/plain", text, new EntryAttributes("k", null, "ann")));
    CloudEvent expected =
        SdkRequest.event("7")
            .withSource(URI.create("urn:parley:origin:n1~0000000000000001"))
            .withType("orders.berlin")
            .withTime(OffsetDateTime.parse("2023-11-14T22:13:20.000001Z"))
            .withExtension("sequence", "00000000000000000007")
            .withExtension("partitionkey", "k")
            .withData("text/plain", text)
            .build();
    assertEquals(List.of(expected), read(Set.of(), entry));
    assertNull(read(Set.of(), new Entry(STAMP, entry.header(), null)).get(0).getData());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{}",
        "[1]",
        "7",
        "{\"id\":",
        "{},{}",
        "ÿ",
        "{\"specversion\":\"1.0\",\"id\":\"1\",\"source\":\"/\",\"type\":\"t\",\"time\":\"now\"}"
      })
  void anEntryThatOnlyClaimsItsMediaTypeKeepsTheBatchValid(String payload) throws IOException {
    byte[] bytes = payload.getBytes(ISO_8859_1);
    for (String type :
        List.of(StructuredEvent.MEDIA_TYPE, "application/json", "text/plain", "no type")) {
      Entry entry = stored(new NewEntry(type, bytes));
      CloudEvent event = read(Set.of(), entry).get(0);
      assertEquals("default", event.getType());
      assertArrayEquals(bytes, event.getData().toBytes());
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "application/vnd.shop.v1+json",
        "application/cloudevents-batch+json",
        "Application/JSON",
        "application/json ;v=1",
        "model/gltf+json",
        "application/x-ndjson"
      })
  void theSdkReadsEveryKindOfJson(String type) throws IOException {
    byte[] bytes = "[1]".getBytes(UTF_8);
    assertArrayEquals(
        bytes, read(Set.of(), stored(new NewEntry(type, bytes))).get(0).getData().toBytes());
  }

  @Test
  void aConflictIsMarkedOnce() throws IOException {
    byte[] json =
        (new String(SdkRequest.structured(SdkRequest.event("1").build()).body(), UTF_8) + "\r\n")
            .getBytes(UTF_8);
    Entry entry = stored(new NewEntry(StructuredEvent.MEDIA_TYPE, json));
    assertEquals(true, read(Set.of(STAMP), entry).get(0).getExtension("parleyconflict"));
    byte[] marked = CloudEventFeed.event(entry, true);
    assertArrayEquals(
        marked,
        CloudEventFeed.event(stored(new NewEntry(StructuredEvent.MEDIA_TYPE, marked)), true));
  }

  @Test
  void aWriterCannotChooseTheWebhookIdOrHideAConflict() {
    String head = "{\"specversion\":\"1.0\",\"id\":\"1\",\"source\":\"/a\",\"type\":\"t\",";
    String claims = "\"parleywebhook\\u0069d\":\"msg_other\",\"parleyconflict\":false}";
    Entry entry = stored(new NewEntry(StructuredEvent.MEDIA_TYPE, (head + claims).getBytes(UTF_8)));
    assertEquals(
        head + "\"parleyconflict\":true,\"parleywebhookid\":\"msg_own\"}",
        new String(CloudEventFeed.event(entry, true, "msg_own"), UTF_8));
  }

  @Test
  void aCursorThatNoHeaderHoldsIsRefused() {
    assertEquals(
        ProblemKind.NOT_ACCEPTABLE,
        assertThrows(
                RequestException.class,
                () -> CloudEventFeed.response(null, "A".repeat(4097), false))
            .kind());
  }

  @Test
  void aCopyNamesItsSiteWhateverItsEventClaims() throws IOException {
    String event = "{\"specversion\":\"1.0\",\"id\":\"1\",\"source\":\"/a\",\"type\":\"t\"%s}";
    for (String type : List.of(StructuredEvent.MEDIA_TYPE, "application/json")) {
      for (String claim : List.of("", ",\"parleysite\":\"paris\"")) {
        NewEntry copy =
            new NewEntry(
                "s", type, event.formatted(claim).getBytes(UTF_8), SampleCopy.from("berlin", null));
        assertEquals("berlin", read(Set.of(), stored(copy)).get(0).getExtension("parleysite"));
      }
    }
  }
}

package io.parley.it.upgrade;

import static io.parley.it.support.Eventually.eventually;
import static io.parley.it.upgrade.Calls.get;
import static io.parley.it.upgrade.Calls.send;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.parley.archive.format.Layout;
import io.parley.crdt.Origin;
import io.parley.it.support.NodeClient;
import io.parley.it.support.NodeClient.Answer;
import io.parley.tlog.Tile;
import jakarta.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * The part of {@link SampleData} that has streams, groups, retention, erasure and the archive.
 *
 * <p>The first block of n1's log is archived and then expires, the next two are archived and cut,
 * and the fourth has both archived and local bodies.
 */
@NullMarked
final class SampleStreams {
  /** The sequence of an entry of n1 that is only in the archive. */
  static final int ARCHIVED = 400;

  /** A member of a group whose next poll has one replayed order and one unread one. */
  static final String MEMBER = "/groups/mailer/members/w1";

  private static final String LINES = "application/x-ndjson";
  private static final List<String> ARCHIVED_STREAMS = List.of("clicks", "history", "Ledger");

  private final NodeClient n1;
  private final NodeClient n2;
  private final Path archive;
  private final List<String> paths = new ArrayList<>();

  SampleStreams(NodeClient n1, NodeClient n2, Path archive) {
    this.n1 = n1;
    this.n2 = n2;
    this.archive = archive;
  }

  /** Must come first, because an earlier entry that stays local would block the cut. */
  void writeWhatIsArchived() {
    appendLines(n1, "clicks", 300);
    whileSplit(n1, n2, () -> List.of(n1, n2).forEach(node -> appendOnBothSides(node).expect(201)));
    // A payload above 8 KiB has its own object, and a capital letter changes the folder's name.
    remember(append(n1, "history", "{'large':'" + "x".repeat(9000) + "'}").expect(201));
    remember(append(n1, "Ledger", "{'sum':12}", "Parley-Key", "forgotten").expect(201));
    remember(append(n1, "history", "{'name':'Ann'}", "Parley-Key", "forgotten").expect(201));
    appendLines(n1, "history", 500, "Parley-Key", "customer-1");
    appendLines(n2, "history", 300);
    send(n1, "PATCH", "/streams/Ledger", "{'erasable':false}").expect(200);
    ARCHIVED_STREAMS.forEach(stream -> setPolicy(stream, "{'archive':{'age':'PT1S'}}"));
  }

  /** These entries are archived and cut later. */
  static Answer appendOnBothSides(NodeClient node) {
    return node.call(
        "POST", "/streams/history/entries", LINES, lines(10), "Parley-Id", "on-both-sides");
  }

  static void whileSplit(NodeClient n1, NodeClient n2, Runnable writes) {
    split(n1, n2, "'n2'", "'n1'");
    writes.run();
    split(n1, n2, "", "");
  }

  private static void split(NodeClient n1, NodeClient n2, String fromFirst, String fromSecond) {
    send(n1, "PATCH", "/gossip", "{'splitFrom':[" + fromFirst + "]}").expect(200);
    send(n2, "PATCH", "/gossip", "{'splitFrom':[" + fromSecond + "]}").expect(200);
  }

  void writeWhatStaysLocal() {
    remember(appendWithId(n1).expect(201));
    remember(appendEvent(n1).expect(201));
    for (int number : List.of(1, 2, 5)) {
      remember(appendFromSource(n2, number).expect(201));
    }
    remember(append(n2, "people", "{'name':'Ann'}", "Parley-Key", "forgotten").expect(201));
    String single = remember(append(n1, "people", "{'name':'Bob'}").expect(201));
    n1.call("DELETE", single + "/payload?reason=asked", null, null).expect(200);
    appendLines(n1, "sessions", 5);
    setPolicy("sessions", "{'retention':{'entries':2},'hardLimit':{'bytes':1000000}}");
  }

  /** Call it once the last archived block is full. It returns when nothing is left to do. */
  void expireAndErase() {
    awaitCut(n1, 3 * Tile.WIDTH);
    awaitCut(n2, Tile.WIDTH);
    for (String stream : ARCHIVED_STREAMS) {
      eventually(
          stream + " is archived",
          () -> get(n1, "/streams/" + stream),
          totals -> totals.getJsonObject("archived").get("entries").equals(totals.get("entries")));
    }
    send(n1, "POST", "/log/erasures", "{'key':'forgotten','reason':'Request 17'}").expect(200);
    setPolicy("clicks", "{'retention':{'age':'PT1S'}}");
    Path start = archive.resolve(Layout.start(Origin.parse(n1.origin())));
    eventually(
        "a block has expired", () -> assertEquals(Tile.WIDTH + "\n", Files.readString(start)));
    eventually(
        "clicks is empty", () -> assertEquals(0, get(n1, "/streams/clicks").getInt("entries")));
    eventually(
        "sessions is short", () -> assertEquals(2, get(n1, "/streams/sessions").getInt("entries")));
    eventually(
        "the archive is erased",
        () ->
            assertEquals(0, get(n1, "/status").getJsonObject("archive").getInt("pendingErasures")));
  }

  private void awaitCut(NodeClient writer, int sequence) {
    String log = "{\"origin\":\"%s\",\"firstSequence\":%d}".formatted(writer.origin(), sequence);
    eventually(log, () -> get(n1, "/retention").toString(), retention -> retention.contains(log));
  }

  /** A wipe would empty the redo log. */
  void awaitWipe() {
    eventually(
        "the files are wiped", () -> assertFalse(get(n1, "/retention").getBoolean("wipePending")));
  }

  /** Call it once n1 has all orders. */
  void writeGroups() {
    String mailer = "/groups/mailer";
    String definition =
        "{'streams':['orders.*'],'partitions':2,'lease':'1h','maxTries':1,'keep':2}";
    for (String group : List.of(mailer, "/groups/rewound", "/groups/deleted")) {
      send(n1, "PUT", group, definition).expect(201);
    }
    send(n1, "POST", "/groups/rewound/rewind", "{'start':'now'}").expect(200);
    n1.call("DELETE", "/groups/deleted", null, null).expect(204);
    n1.call("PUT", mailer + "/members/w0", null, null).expect(200);
    n1.call("DELETE", mailer + "/members/w0", null, null).expect(204);
    n1.call("PUT", MEMBER, null, null).expect(200);
    JsonObject page = send(n1, "POST", MEMBER + "/poll", "{}").expect(200).json();
    List<String> failed =
        page.getJsonArray("items").getValuesAs(JsonObject.class).stream()
            .filter(item -> List.of("with-id", "till-1").contains(order(item)))
            .sorted(Comparator.comparing(SampleStreams::order))
            .map(item -> item.getString("ref"))
            .toList();
    assertEquals(2, failed.size(), page::toString);
    String epoch = "{'epoch':" + page.get("epoch");
    for (String ref : failed) {
      send(n1, "POST", MEMBER + "/failures", epoch + ",'ref':'" + ref + "','error':'no address'}")
          .expect(200);
    }
    send(n1, "POST", MEMBER + "/acks", epoch + ",'cursors':" + page.get("cursors") + "}")
        .expect(204);
    send(n1, "POST", mailer + "/parked/replay", "{'refs':['" + failed.get(0) + "']}").expect(200);
    send(n1, "PUT", mailer + "/partitions/1/owner", "{'member':'w1'}").expect(204);
    n1.call("POST", mailer + "/checkpoints", null, null).expect(202);
  }

  static String order(JsonObject item) {
    return item.getJsonObject("json").getString("order");
  }

  void writeLast() {
    append(
            n1,
            "orders.berlin",
            "{'order':'unread'}",
            "Parley-Key",
            "customer-3",
            "Parley-Id",
            "last")
        .expect(201);
  }

  /** The paths that show what was written. */
  List<String> paths() {
    List<String> all = new ArrayList<>(paths);
    all.addAll(
        List.of(
            "/log/entries/" + n1.origin() + "/0",
            "/log/entries/" + n1.origin() + "/" + ARCHIVED,
            "/log/entries?key=customer-2",
            "/log/feed?limit=1000&stream=history",
            "/log/feed?stream=orders.*",
            "/log/erasures",
            "/streams",
            "/sources/till-7",
            "/retention",
            "/groups",
            "/groups/mailer",
            "/groups/mailer/parked",
            "/groups/mailer/moves",
            "/groups/rewound",
            "/groups/deleted",
            "/groups/billing"));
    for (int partition = 0; partition < SampleApplication.PARTITIONS; partition++) {
      for (String part : List.of("checkpoints", "restore", "states/counts")) {
        all.add("/groups/billing/partitions/" + partition + "/" + part);
      }
    }
    return all;
  }

  /** Repeats appends with each kind of identity, which the node must know. */
  static void assertRetriesAreDuplicates(NodeClient node) {
    appendWithId(node).expect(200);
    appendEvent(node).expect(200);
    appendFromSource(node, 5).expect(200);
  }

  private static Answer appendWithId(NodeClient node) {
    return append(
        node,
        "orders.berlin",
        "{'order':'with-id'}",
        "Parley-Key",
        "customer-1",
        "Parley-Id",
        "order-1");
  }

  private static Answer appendFromSource(NodeClient node, int number) {
    return append(
        node,
        "orders.paris",
        "{'order':'till-" + number + "'}",
        "Parley-Key",
        "customer-2",
        "Parley-Source",
        "till-7",
        "Parley-Source-Sequence",
        Integer.toString(number));
  }

  private static Answer appendEvent(NodeClient node) {
    String event =
        """
        {"specversion":"1.0","source":"/shop","id":"7","type":"order.placed",\
        "partitionkey":"customer-1","data":{"total":12}}""";
    return node.call("POST", "/streams/shop/events", "application/cloudevents+json", event);
  }

  private String remember(Answer appended) {
    JsonObject entry = appended.json();
    String path = "/log/entries/" + entry.getString("origin") + "/" + entry.get("sequence");
    paths.add(path);
    return path;
  }

  private void setPolicy(String stream, String policy) {
    send(n1, "PATCH", "/streams/" + stream + "?confirm=true", policy).expect(200);
  }

  private static void appendLines(NodeClient node, String stream, int count, String... headers) {
    node.call("POST", "/streams/" + stream + "/entries", LINES, lines(count), headers).expect(201);
  }

  private static String lines(int count) {
    return IntStream.range(0, count).mapToObj(n -> n + "\n").collect(joining());
  }

  private static Answer append(NodeClient node, String stream, String json, String... headers) {
    return send(node, "POST", "/streams/" + stream + "/entries", json, headers);
  }
}

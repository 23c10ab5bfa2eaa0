package io.parley.app.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.load.option.JsonText;
import io.parley.client.testing.DirectNode;
import io.parley.json.JsonLibrary;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonReaderFactory;
import java.io.StringReader;
import java.math.BigDecimal;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The stream {@code s} at a node in memory, with a view of it. The connection can break at a write.
 * A restore makes a new node, and gives it the earlier writes again.
 */
@NullMarked
final class SimulatedNode implements Target {
  static final String STREAM = "s";

  private static final Instant START = Instant.parse("2026-06-01T00:00:00Z");
  private static final String LINES = "application/x-ndjson";
  private static final String CORRECTIONS = "/streams/s/corrections";
  private static final JsonReaderFactory READERS =
      JsonLibrary.PROVIDER.createReaderFactory(Map.of());

  private record Write(String method, String path, String body) {
    Write(String path, String body) {
      this("POST", path, body);
    }
  }

  private final List<Write> writes = new ArrayList<>();
  private DirectNode node = start();
  private int writesUntilCrash = -1;
  private boolean storesLastWrite;
  private boolean crashed;

  /** Is kept until the next write, because asking the view takes most of a seed's time. */
  private @Nullable List<Sale> counted;

  private static DirectNode start() {
    DirectNode node = new DirectNode(START);
    String view =
        """
        {"streams":["s"],"time":"/Date","period":"month","values":{"total":{"sum":"/Total"}}}""";
    var _ = parse(node.call("PUT", "/views/v", "application/json", view));
    return node;
  }

  /** Lets some writes pass, and breaks the connection before or after the next one. */
  void crashAfter(int passing, boolean stored) {
    writesUntilCrash = passing;
    storesLastWrite = stored;
  }

  /** Returns whether the connection was broken. */
  boolean reconnect() {
    boolean was = crashed;
    crashed = false;
    return was;
  }

  void cancelCrash() {
    writesUntilCrash = -1;
  }

  /** Names the present state for {@link #restore}. */
  int backup() {
    return writes.size();
  }

  void restore(int backup) {
    writes.subList(backup, writes.size()).clear();
    node = start();
    counted = null;
    writes.forEach(this::send);
  }

  /** The identities and payloads of the appends since a backup, as headquarters would get them. */
  Set<String> appendedSince(int backup) {
    Set<String> all = new TreeSet<>();
    writes.subList(backup, writes.size()).stream()
        .flatMap(write -> write.body.lines())
        .filter(line -> line.startsWith("{\"op\":\"append\""))
        .forEach(all::add);
    return all;
  }

  /** The rows that the view counts. */
  List<Sale> counted() {
    if (counted == null) {
      counted = viewEntries().stream().map(SimulatedNode::sale).toList();
    }
    return counted;
  }

  /** Replaces or voids an entry as a person does. */
  void correct(Sale row, @Nullable Sale replacement) {
    JsonObject entry =
        viewEntries().stream().filter(one -> sale(one).equals(row)).findFirst().orElseThrow();
    JsonObject correction =
        JsonText.object(
            "op",
            replacement == null ? "void" : "replace",
            "origin",
            entry.get("origin"),
            "sequence",
            entry.get("sequence"),
            "reason",
            "checked",
            "json",
            replacement == null
                ? null
                : JsonLibrary.PROVIDER
                    .createObjectBuilder(entry.getJsonObject("json"))
                    .add("Total", Sale.money(replacement.cents()))
                    .build());
    var _ = corrections(correction + "\n", false);
  }

  /** Erases each entry with the row, also a voided one, as the erasure of a customer does. */
  void erase(Sale row) {
    for (JsonObject entry : holding(row)) {
      String path =
          "/log/entries/%s/%d/payload?reason=asked&confirm=true"
              .formatted(entry.getString("origin"), JsonText.number(entry, "sequence"));
      var _ = write(new Write("DELETE", path, ""));
    }
  }

  /** The entries and corrections whose payload is the row, whether or not they count. */
  List<JsonObject> holding(Sale row) {
    List<JsonObject> all = new ArrayList<>();
    for (JsonObject entry : JsonText.objects(entries(null), "items")) {
      JsonObject json = JsonText.member(entry, "json");
      JsonObject cells =
          entry.containsKey("correction") ? parse(json.getString("text", "{}")) : json;
      if (cells.containsKey("Total") && saleIn(cells).equals(row)) {
        all.add(entry);
      }
    }
    return all;
  }

  private List<JsonObject> viewEntries() {
    node.advanceViews();
    return JsonText.objects(get("/views/v/entries?limit=1000"), "items");
  }

  private static Sale sale(JsonObject entry) {
    return saleIn(entry.getJsonObject("json"));
  }

  private static Sale saleIn(JsonObject row) {
    String total = row.get("Total").toString().replace("\"", "");
    return new Sale(
        row.getString("Order ID", ""),
        row.getString("Date"),
        row.getString("Item", ""),
        new BigDecimal(total).movePointRight(2).longValueExact());
  }

  @Override
  public boolean isUntouched() {
    return writes.stream().allMatch(write -> write.path.startsWith("/batch"));
  }

  @Override
  public List<String> registers(String prefix) {
    return JsonText.objects(get("/registers?limit=1000&prefix=" + encode(prefix)), "items").stream()
        .map(item -> item.getString("name"))
        .toList();
  }

  @Override
  public Optional<JsonObject> register(String name) {
    DirectNode.Response response = call("GET", "/registers/" + encode(name), "");
    return response.status() == 404 ? Optional.empty() : Optional.of(parse(response));
  }

  @Override
  public JsonObject source(String name) {
    return get("/sources/" + encode(name) + "?stream=" + STREAM);
  }

  @Override
  public JsonObject entries(@Nullable String after) {
    String path = "/log/entries?order=desc&corrections=true&limit=1000&stream=" + STREAM;
    return get(after == null ? path : path + "&after=" + encode(after));
  }

  @Override
  public JsonObject batch(String lines) {
    return write(new Write("/batch?atomic=true", lines));
  }

  @Override
  public JsonObject events(String array) {
    throw new AssertionError("The exporter makes no CloudEvents.");
  }

  @Override
  public JsonObject corrections(String lines, boolean dryRun) {
    return dryRun
        ? parse(call("POST", CORRECTIONS + "?dryRun=true", lines))
        : write(new Write(CORRECTIONS, lines));
  }

  private JsonObject write(Write write) {
    requireConnection();
    crashed = writesUntilCrash-- == 0;
    if (!storesLastWrite) {
      requireConnection();
    }
    writes.add(write);
    DirectNode.Response response = send(write);
    requireConnection();
    return parse(response);
  }

  private DirectNode.Response send(Write write) {
    counted = null;
    node.tick();
    return node.call(write.method, write.path, LINES, write.body);
  }

  private JsonObject get(String path) {
    return parse(call("GET", path, ""));
  }

  private DirectNode.Response call(String method, String path, String body) {
    requireConnection();
    return node.call(method, path, LINES, body);
  }

  private void requireConnection() {
    if (crashed) {
      throw new Failure(0, "the connection is broken", null);
    }
  }

  private static JsonObject parse(DirectNode.Response response) {
    JsonObject json = parse(response.body());
    if (response.status() >= 400) {
      throw new Failure(response.status(), json.getString("detail", ""), null);
    }
    return json;
  }

  private static JsonObject parse(String text) {
    try (JsonReader reader = READERS.createReader(new StringReader(text))) {
      return reader.readObject();
    }
  }

  private static String encode(String name) {
    return URLEncoder.encode(name, UTF_8);
  }
}

package io.parley.app.product;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.api.problem.RequestException;
import io.parley.app.statement.http.StatementQuery;
import io.parley.app.view.http.ViewQuery;
import io.parley.cli.signer.SiteProofs;
import io.parley.cli.statement.Recomputation;
import io.parley.cli.support.Terminal;
import io.parley.cli.support.Workspace;
import io.parley.replica.EntryFilter;
import io.parley.tlog.Policy;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;

/** What a client of one node gets to see. */
record Answers(Server node) {
  /** A period's or a window's start and end. */
  record Bounds(long start, long end) {
    static Bounds of(JsonObject json) {
      return new Bounds(Clock.micros(json.getString("start")), Clock.micros(json.getString("end")));
    }

    boolean has(long time) {
      return start <= time && time < end;
    }
  }

  /**
   * The figures of one sale in totals, a statement or the table.
   *
   * @param site null for headquarters
   * @param bounds null if the answer is for all times
   */
  record Item(int sale, String site, String key, long count, BigDecimal amount, Bounds bounds) {}

  private static Map<String, List<String>> parameters(String query) {
    return Stream.of((query + "&limit=1000").split("&", -1))
        .filter(pair -> !pair.isEmpty())
        .map(pair -> pair.split("=", 2))
        .collect(Collectors.toMap(pair -> pair[0], pair -> List.of(pair[1])));
  }

  private static JsonObject parse(byte[] json) {
    try (JsonReader reader =
        io.parley.api.text.Json.PROVIDER.createReader(new ByteArrayInputStream(json))) {
      return reader.readObject();
    }
  }

  static List<JsonObject> list(JsonObject json, String name) {
    return json.getJsonArray(name).getValuesAs(JsonObject.class);
  }

  /** The items of an answer that is grouped by sale, key and site. */
  static List<Item> items(JsonObject page) {
    return list(page, "items").stream()
        .map(
            item ->
                new Item(
                    saleOf(item),
                    item.getString("site", null),
                    item.getString("key"),
                    value(item, "count").longValueExact(),
                    value(item, "amount"),
                    item.containsKey("start") ? Bounds.of(item) : null))
        .toList();
  }

  /** The number of the sale that an item or an entry of a search has. */
  static int saleOf(JsonObject json) {
    return Integer.parseInt(json.getJsonObject("fields").getString("sale"));
  }

  static BigDecimal value(JsonObject json, String name) {
    return new BigDecimal(json.getJsonObject("values").getString(name, "0"));
  }

  private ViewQuery view(String query) {
    return view(Company.VIEW, query);
  }

  private ViewQuery view(String name, String query) {
    return new ViewQuery(
        node.views,
        node.statements,
        node.data.wholeLog(),
        EntryFilter.ALL,
        name,
        parameters(query));
  }

  StatementQuery statements(String query) {
    return new StatementQuery(
        node.views, node.statements, EntryFilter.ALL, Company.VIEW, parameters(query));
  }

  JsonObject totals(String query) {
    return totals(Company.VIEW, query);
  }

  /** Accepts partial totals, which the node must have refused without that. */
  private JsonObject totals(String name, String query) {
    JsonObject totals;
    boolean refused = false;
    try {
      totals = parse(view(name, query).totals());
    } catch (RequestException e) {
      refused = true;
      totals = parse(view(name, query + "&partial=true").totals());
    }
    Disagreement.unless(refused == isPartial(totals), "only partial totals are refused", totals);
    return totals;
  }

  static boolean isPartial(JsonObject totals) {
    return totals.getBoolean("partial", false);
  }

  /** Whether totals have this flag among the reasons why they are partial. */
  static boolean omits(JsonObject totals, String reason) {
    return isPartial(totals) && totals.getJsonObject("omitted").getBoolean(reason, false);
  }

  /** Empty unless a step has defined that view. */
  Optional<JsonObject> totalsWithoutPeriods() {
    return node.views.all().stream()
        .filter(one -> one.name().equals(Company.PERIODLESS))
        .findFirst()
        .map(one -> totals(one.name(), "by=sale,key,site"));
  }

  static boolean saysTooHigh(JsonObject totals) {
    return omits(totals, "mayCountVoided");
  }

  List<JsonObject> rejected() {
    return list(parse(view("").rejected()), "items");
  }

  List<JsonObject> search() {
    return list(parse(view("").entries()), "items");
  }

  List<JsonObject> periods() {
    return list(parse(statements("").periods().get()), "items");
  }

  JsonObject period(String name) {
    return parse(statements("").period(name).get());
  }

  /** The statements that the periods list, with their lines. */
  List<JsonObject> allStatements() {
    StatementQuery query = statements("by=sale,site");
    List<JsonObject> periods = periods();
    Disagreement.unless(
        periods.stream().map(one -> one.getString("period")).distinct().count() == periods.size(),
        "a period is listed once",
        periods);
    return periods.stream()
        .flatMap(period -> list(period, "statements").stream())
        .map(one -> query.statement(one.getString("period"), one.get("number").toString()))
        .map(json -> parse(json.get()))
        .toList();
  }

  /** What {@code recompute} prints for some periods. */
  String recompute(List<String> periods) {
    return recompute(periods, Map.of(), false, any -> {});
  }

  /** The same with {@code --require-complete}. */
  String recomputeComplete(List<String> periods, Company company) {
    return recompute(
        periods, keysOf(company), false, run -> run.requireComplete(company.clock.now()));
  }

  /** What a policy has for the company's shops. */
  Map<String, Policy> keysOf(Company company) {
    Map<String, Policy> keys = new HashMap<>();
    node.transfers
        .sites()
        .keysOf(company.shops.stream().map(shop -> shop.name).toList())
        .forEach(
            (site, its) ->
                keys.put(
                    site, Policy.parse("log " + String.join("\nlog ", its) + "\nquorum none\n")));
    return keys;
  }

  String recompute(
      List<String> periods,
      Map<String, Policy> sites,
      boolean requiresSites,
      Consumer<Recomputation> options) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(bytes, true, UTF_8);
    Terminal terminal = new Terminal(InputStream.nullInputStream(), out, out, Map.of(), false);
    // Without a buffer, every record goes through a file.
    try (Workspace files =
        new Workspace(FileUtils.getTempDirectory().toPath(), 0, terminal, false)) {
      var run =
          new Recomputation(
              List.copyOf(NodeLog.all(node)),
              Company.VIEW,
              new SiteProofs(sites, requiresSites),
              files,
              terminal);
      options.accept(run);
      out.println("exit " + run.run(periods, null).code);
    }
    return bytes.toString(UTF_8);
  }
}

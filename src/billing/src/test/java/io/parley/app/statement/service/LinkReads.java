package io.parley.app.statement.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Disclosure;
import io.parley.access.Scope;
import io.parley.api.csv.CsvRequest;
import io.parley.api.csv.CsvWriter;
import io.parley.api.csv.Separator;
import io.parley.api.definition.Definitions;
import io.parley.api.problem.Problem;
import io.parley.api.problem.Problems;
import io.parley.api.text.Json;
import io.parley.app.statement.http.StatementCsv;
import io.parley.app.statement.http.StatementQuery;
import io.parley.app.view.http.CsvTables;
import io.parley.app.view.http.ViewQuery;
import io.parley.app.view.http.ViewType;
import io.parley.app.view.service.Views;
import io.parley.it.support.JsonText;
import io.parley.replica.EntryFilter;
import io.parley.replica.StreamPattern;
import jakarta.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The API's responses to a link, without a server. */
record LinkReads(StatementNode at, EntryFilter rights, @Nullable Scope scope) {
  /** The keys and the sites are separated by spaces. */
  static LinkReads of(StatementNode at, String keys, String sites) {
    return new LinkReads(
        at,
        EntryFilter.ALL,
        new Scope(List.of(StatementNode.VIEW), words(keys), words(sites), Instant.MAX));
  }

  private static List<String> words(String text) {
    return text.isEmpty() ? List.of() : List.of(text.split(" "));
  }

  LinkReads showing(Disclosure shows, String... columns) {
    var display = new Scope.Display(shows, Map.of(StatementNode.VIEW, Set.of(columns)), "", "");
    return new LinkReads(
        at, rights, new Scope(scope.views(), scope.keys(), scope.sites(), Instant.MAX, display));
  }

  LinkReads issuedByReaderOf(String... patterns) {
    return new LinkReads(
        at, rights.inStreams(Stream.of(patterns).map(StreamPattern::new).toList()), scope);
  }

  /**
   * The body, or a refusal's status and detail. A request looks like {@code
   * statement/2027-01/1?by=site}.
   */
  String text(String request) {
    String[] parts = request.split("[?&]", -1);
    Map<String, List<String>> parameters = new HashMap<>();
    Stream.of(parts)
        .skip(1)
        .map(pair -> pair.split("=", 2))
        .forEach(pair -> parameters.put(pair[0], List.of(pair[1])));
    try {
      return new String(body(parts[0].split("/", -1), parameters), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (RuntimeException e) {
      Problem problem = Problems.of(e);
      if (problem.status() >= 500) {
        throw e;
      }
      return problem.status() + " " + problem.detail();
    }
  }

  private byte[] body(String[] path, Map<String, List<String>> parameters) throws IOException {
    Views views = at.node.views;
    Supplier<ViewQuery> view =
        () ->
            new ViewQuery(
                views,
                at.statements,
                at.node.data.wholeLog(),
                rights,
                scope,
                StatementNode.VIEW,
                parameters);
    Supplier<StatementQuery> books =
        () ->
            new StatementQuery(views, at.statements, rights, scope, StatementNode.VIEW, parameters);
    return switch (path[0]) {
      case "views" ->
          Json.bytes(
              new Definitions(new ViewType(views, at.statements, rights).within(scope)).list());
      case "totals" -> view.get().totals();
      case "entries" -> view.get().entries();
      case "periods" -> books.get().periods().get();
      case "period" -> books.get().period(path[1]).get();
      case "unbilled" -> books.get().unbilled(path[1]).get();
      case "statements" -> books.get().statements(path[1]).get();
      case "statement" -> books.get().statement(path[1], path[2]).get();
      case "csv" -> csv(new StatementCsv(books.get()).statement(path[1], path[2]));
      case "totals.csv" -> csv(CsvTables.totals(view.get()));
      case "entries.csv" -> csv(CsvTables.entries(view.get()));
      case "unbilled.csv" -> csv(new StatementCsv(books.get()).unbilled(path[1]));
      default -> throw new AssertionError(path[0]);
    };
  }

  private static byte[] csv(CsvRequest.Table table) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    table.writeTo(new CsvWriter(out, Separator.COMMA));
    return out.toByteArray();
  }

  JsonObject json(String request) {
    String text = text(request);
    assertTrue(text.startsWith("{"), text);
    return JsonText.object(text);
  }

  /** Some members of the items of all pages, as in {@code acme 3, bolt 4}. */
  String items(String request, String... pointers) {
    List<String> items = new ArrayList<>();
    for (JsonObject page = json(request);
        ;
        page = json(request + "&after=" + page.getString("next"))) {
      for (JsonObject item : page.getJsonArray("items").getValuesAs(JsonObject.class)) {
        items.add(
            Stream.of(pointers)
                .map(one -> item.getValue("/" + one).toString())
                .collect(Collectors.joining(" ")));
      }
      if (!page.getBoolean("more", false)) {
        return String.join(", ", items).replace("\"", "");
      }
    }
  }
}

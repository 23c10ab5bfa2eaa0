package io.parley.app.view.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.statement.http.StatementQuery;
import io.parley.app.statement.service.Statements;
import io.parley.app.view.http.ViewQuery;
import io.parley.app.view.index.Tolerance;
import io.parley.app.view.index.ViewReader;
import io.parley.app.view.trace.Trace;
import io.parley.app.view.trace.Traces;
import io.parley.archive.store.FolderStore;
import io.parley.it.support.JsonText;
import io.parley.it.upgrade.Differences;
import io.parley.it.upgrade.Recording;
import io.parley.local.LocalNetwork;
import io.parley.persistence.Address;
import io.parley.persistence.Database;
import io.parley.persistence.JpaStore;
import io.parley.released.Released;
import io.parley.released.SavedFiles;
import io.parley.replica.CellKinds;
import io.parley.replica.EntryFilter;
import io.parley.replica.NamedCell;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Queries the views and statements in the H2 databases of releases without a server. It compares
 * only responses, so a node may keep, migrate or rebuild what the release has stored.
 */
@NullMarked
class ReleasedViewsTest {
  private static final Pattern QUERY =
      Pattern.compile("/views/(\\w+)/(?!thresholds)([^?]+)\\??(.*)");

  @TempDir Path folder;

  @ParameterizedTest
  @MethodSource("io.parley.released.Released#withViews")
  void viewsAndStatementsRespondAsInTheRelease(Released release) throws Exception {
    SavedFiles saved = SavedFiles.unpack(release.file("h2.zip"), folder);
    Recording recording = Recording.read(saved.recording());
    LocalNetwork network = new LocalNetwork(recording.micros(), 1);
    Address address = new Address(Address.h2(saved.dataAfterKill()).url(), "sa", "sa");
    try (Database database = Database.at(address)) {
      JpaStore store = database.store();
      ViewNode node = ViewNode.on(store, new FolderStore(saved.archive()), "n1", network);
      Statements statements = node.apps.statements();
      if (release == Released.FORMAT_5) {
        assertTrue(readsOldWords(node, "key=any"), "totals do not wait");
        assertFalse(readsOldWords(node, "q=tee"), "a search waits");
      }
      assertEquals(List.of(), differences(recording, node, statements), "as stored");

      for (View view : node.views.all()) {
        StoredFormulas formulas = new StoredFormulas(node.views, view.name());
        Map<String, String> texts = formulas.texts();
        node.write(node.views.deleting(view.name()));
        node.finishViews();
        node.write(node.views.defining(view.name(), view.definition()));
        // The deletion has taken the view's formulas too.
        texts.forEach(
            (name, text) ->
                node.write(
                    formulas.putting(view.definition(), name, "{\"formula\":\"" + text + "\"}")));
      }
      List<String> rebuilt = differences(recording, node, statements);
      assertEquals(List.of(), rebuilt, "built again");
    }
  }

  /** Otherwise the test above would say nothing about the missing kind. */
  @ParameterizedTest
  @MethodSource("io.parley.released.Released#withTraces")
  void theDatabaseHasEveryKindOfTrace(Released release) throws Exception {
    SavedFiles saved = SavedFiles.unpack(release.file("h2.zip"), folder);
    Map<String, List<byte[]>> records = new HashMap<>();
    try (Database database = Database.at(new Address(Address.h2(saved.data()).url(), "sa", "sa"))) {
      for (NamedCell cell : database.store().all(CellKinds.records().kind())) {
        if (cell.name().startsWith("view/")) {
          records
              .computeIfAbsent(cell.name().split("/", 3)[2], first -> new ArrayList<>())
              .add(CellKinds.records().value(cell));
        }
      }
    }
    Traces traces = Traces.decode(records);
    assertEquals(
        List.of("UNSETTLED", "ERASED", "ORIGINAL", "CORRECTION", "CREDIT"),
        Stream.of(Trace.Kind.values())
            .filter(kind -> traces.groups(kind).findAny().isPresent())
            .map(Trace.Kind::name)
            .toList());
  }

  private static boolean readsOldWords(ViewNode node, String query) {
    Tolerance accepted = Tolerance.of(node.parser("bill", query).selection(EntryFilter.ALL));
    for (int attempt = 1; ; attempt++) {
      try {
        return node.views.get("bill").read(false, accepted, ViewReader::hasOldWords).value();
      } catch (ViewBehindException e) {
        // A read works on the view for only a few seconds.
        assertTrue(attempt < 20, e::getMessage);
      }
    }
  }

  private static List<String> differences(
      Recording recording, ViewNode node, Statements statements) {
    do {
      node.finishViews();
    } while (statements.advance());
    List<Matcher> queries =
        recording.responses().keySet().stream()
            .map(QUERY::matcher)
            .filter(Matcher::matches)
            .toList();
    assertFalse(queries.isEmpty());
    List<String> differences = new ArrayList<>();
    for (Matcher query : queries) {
      String body = new String(respond(query, node, statements), UTF_8);
      differences.addAll(Differences.of(recording, query.group(), JsonText.object(body)));
    }
    // Only a server loads the registered peers, so ReleasedDataIT checks whom a period waits for.
    differences.removeIf(one -> one.matches("/views/\\w+/periods \\S+\\.missing: .*"));
    return differences;
  }

  private static byte[] respond(Matcher query, ViewNode node, Statements statements) {
    String view = query.group(1);
    String[] path = query.group(2).split("/", -1);
    Map<String, List<String>> parameters = ViewNode.parameters(query.group(3));
    // The releases gave figures that leave entries out without being asked.
    parameters.put("partial", List.of("true"));
    if (path[0].equals("periods")) {
      var periods = new StatementQuery(node.views, statements, EntryFilter.ALL, view, parameters);
      if (path.length == 1) {
        return periods.periods().get();
      }
      if (path.length == 2) {
        return periods.period(path[1]).get();
      }
      return path[2].equals("unbilled")
          ? periods.unbilled(path[1]).get()
          : periods.statement(path[1], path[3]).get();
    }

    var rows =
        new ViewQuery(
            node.views, statements, node.data.wholeLog(), EntryFilter.ALL, view, parameters);
    return switch (path[0]) {
      case "totals" -> rows.totals();
      case "entries" -> rows.entries();
      case "rejected" -> rows.rejected();
      default -> throw new AssertionError("no route for " + query.group());
    };
  }
}

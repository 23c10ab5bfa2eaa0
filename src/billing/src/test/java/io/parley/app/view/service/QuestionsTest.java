package io.parley.app.view.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.view.query.ResultPage;
import io.parley.app.view.query.Total;
import io.parley.app.view.query.TotalsQuery;
import io.parley.crdt.InvalidInputException;
import io.parley.local.LocalNetwork;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.NewEntry;
import io.parley.replica.StreamPattern;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Filters, sorting and the search by words, on a view's index. JSON in arguments has single quotes.
 */
class QuestionsTest {
  private static final String SALES =
      "{'streams':'s.*','fields':{'item':'/item'},'text':['/note'],"
          + "'values':{'n':{'count':true},'sum':{'sum':'/v','optional':true},'who':{'unique':'/who','optional':true}}}";

  private final LocalNetwork network = new LocalNetwork(1_800_000_000_000_000L, 1);
  private final ViewNode node = ViewNode.inMemory("a", network);

  @BeforeEach
  void define() {
    node.define("v", SALES);
  }

  private Entry add(String json) {
    return node.append("s.a", "ann", null, json);
  }

  private List<String> groups(String query, int limit) {
    return node.totals("v", query, limit).stream()
        .map(one -> one.group().get(0) + "=" + one.values().get(0))
        .toList();
  }

  private List<String> found(String query) {
    List<String> items =
        node.search("v", query, 2).stream()
            .map(row -> row.reading().fields().get(0).get(0))
            .sorted()
            .toList();
    List<Total> totals = node.totals("v", query + "&values=n", 10);
    assertEquals(
        items.size(),
        totals.isEmpty() ? 0 : Integer.parseInt(totals.get(0).values().get(0)),
        "totals agree with the search");
    return items;
  }

  private ResultPage<Total> page(String query, EntryFilter rights, String after, int limit) {
    TotalsQuery totals = node.parser("v", query).totals(rights);
    return node.views.get("v").read(false, rows -> rows.totals(totals, after, limit)).value();
  }

  @Test
  void sortedPagesGoByValueWithAbsentOnesLast() {
    add("{'item':'a','v':9,'who':['x','y']}");
    add("{'item':'b','v':'10.0','who':'x'}");
    add("{'item':'c'}");
    add("{'item':'d','v':10,'who':['x','y','z']}");
    add("{'item':'e','v':-1}");
    assertEquals(
        List.of("b=10.0", "d=10", "a=9", "e=-1", "c=null"),
        groups("by=item&values=sum&sort=-sum", 2));
    assertEquals(
        List.of("e=-1", "a=9", "d=10", "b=10.0", "c=null"),
        groups("by=item&values=sum&sort=sum,-item", 1));
    assertEquals(
        List.of("d=10", "a=9", "b=10.0", "c=null", "e=-1"),
        groups("by=item&values=sum&sort=-who", 2));
    assertEquals(
        List.of("b=1", "d=3", "a=2", "e=0", "c=0"), groups("by=item&values=who&sort=-sum", 3));
  }

  @Test
  void theTopIsFoundAmongMoreGroupsThanOnePassHolds() {
    for (int entry = 0; entry < 220; entry++) {
      int first = 250 * entry;
      add("{'v':1,'item':" + IntStream.range(first, first + 250).boxed().toList() + "}");
    }
    add("{'item':'9999','v':5}");
    add("{'item':'0','v':3}");
    node.finishViews();
    ResultPage<Total> top = page("by=item&values=sum&sort=-sum", EntryFilter.ALL, null, 3);
    assertEquals(
        List.of("9999", "0", "1"), top.items().stream().map(one -> one.group().get(0)).toList());
    assertEquals(
        List.of("6", "4", "1"), top.items().stream().map(one -> one.values().get(0)).toList());
  }

  @Test
  void aGroupThatMovesToAnEarlierPageIsNotLeftOutSilently() {
    add("{'item':'a','v':3}");
    add("{'item':'b','v':2}");
    String query = "by=item&sort=-sum";
    String next = page(query, EntryFilter.ALL, null, 1).next();
    add("{'item':'a','v':1}");
    assertEquals(List.of("b"), page(query, EntryFilter.ALL, next, 1).items().get(0).group());
    add("{'item':'b','v':9}");
    assertTrue(
        assertThrows(InvalidInputException.class, () -> page(query, EntryFilter.ALL, next, 1))
            .getMessage()
            .contains("changed the order"));
  }

  @Test
  void aFilterNeitherSelectsNorShowsWhatTheCallerMayNotRead() {
    add("{'item':'7','v':1}");
    node.append("s.hidden", "bob", null, "{'item':'secret','v':2}");
    EntryFilter rights = EntryFilter.ALL.inStreams(List.of(new StreamPattern("s.a")));
    // The second round finds the sums that the first has left.
    for (int round = 0; round < 2; round++) {
      for (String filter : List.of("true or stream = 's.hidden'", "item > 5", "item * 1 = 7")) {
        assertEquals(
            List.of("1"),
            page("values=sum&filter=" + filter, rights, null, 9).items().get(0).values());
        var selection = node.parser("v", "filter=" + filter).selection(rights);
        assertEquals(
            1,
            node.views
                .get("v")
                .read(false, rows -> rows.search(selection, null, 9))
                .value()
                .items()
                .size());
      }
      assertTrue(
          assertThrows(InvalidInputException.class, () -> node.totals("v", "filter=item > 5", 9))
              .getMessage()
              .contains("item: got \"secret\""));
      assertThrows(InvalidInputException.class, () -> node.search("v", "filter=item > 5", 9));
    }
    assertEquals(List.of("7"), found("filter=item <> 'secret' and item > 5"));
  }

  @Test
  void aFilterReadsArraysAndNumbersOfAnySize() {
    add("{'item':'a','v':'12345678901234567890.5','who':['x','y']}");
    add("{'item':'b','v':'12345678901234567890.4','who':'y'}");
    add("{'item':'c','v':2.50}");
    assertEquals(List.of("a"), found("filter=sum > 12345678901234567890.45"));
    assertEquals(List.of("a", "b"), found("filter=who = 'y'"));
    assertEquals(List.of("b", "c"), found("filter=who <> 'x' or sum = 2.5"));
    assertEquals(List.of("c"), found("filter=who is null and key = 'ann' and site is null"));
  }

  @Test
  void wordsPhrasesAndPrefixesAreFoundInDeclaredTexts() {
    add("{'item':'a','note':'Café closed: DeleteBucket from 192.0.2.7'}");
    add("{'item':'b','note':['was closed',{'deep':'cafe 東京都'}]}");
    add("{'item':'c','note':'" + "filler ".repeat(5000) + "needle','other':'cafe'}");
    assertEquals(List.of("a", "b"), found("q=CLOSED cafe"));
    assertEquals(List.of("a"), found("q=\"cafe closed\""));
    assertEquals(List.of(), found("q=\"closed cafe\""));
    assertEquals(List.of("a"), found("q=delete* 192.0.2.7"));
    assertEquals(List.of(), found("q=192.0.7"));
    assertEquals(List.of("b"), found("q=東京"));
    assertEquals(List.of("c"), found("q=needle"));
    assertEquals(List.of("b"), found("q=cafe&filter=item > 'a'"));
    for (String wrong : List.of("\"open", "*fe", "a*.b", "!?", "x".repeat(128))) {
      assertTrue(
          assertThrows(InvalidInputException.class, () -> found("q=" + wrong))
              .getMessage()
              .startsWith("q: "));
    }
  }

  @Test
  void wordsAreFoldedAndFoundWithinLongerNames() {
    add(
        "{'item':'a','note':'Łódź Hauptstraße Acme™ エラー404 データベース ann.lee@example.com /var/app.log user_id Οδός Ёлка -5 1,250 ภาษาไทย ＡＢＣ'}");
    add("{'item':'b','note':'" + "x".repeat(255) + "lodz'}");
    for (String word :
        "lodz HAUPTSTRASSE acme 404 エラー ベース lee example.com app id ΟΔΟΣ елка -5 250 ไทย abc"
            .split(" ", -1)) {
      assertEquals(List.of("a"), found("q=" + word), word);
    }
  }

  @Test
  void anySpaceSeparatesWordsAndInvisibleCharactersAreIgnored() {
    add("{'item':'a','note':'返品は東京へ Rück\u00ADer\u00ADstattung Auf\u200Clage pay\u2060ment'}");
    add("{'item':'b','note':'東京 Rückerstattung'}");
    for (char space : "\u3000\u00A0\u202F\u2009\u200B".toCharArray()) {
      assertEquals(List.of("a"), found("q=東京" + space + "返品"));
      assertEquals(List.of("b"), found("q=東京" + space + "-返品"));
      assertEquals(List.of("a"), found("q=pay*" + space + "東京"));
    }
    assertEquals(List.of("a", "b"), found("q=ruckerstattung"));
    assertEquals(List.of("a", "b"), found("q=Rücker\u00AD*"));
    assertEquals(List.of("a"), found("q=auflage payment"));
  }

  @Test
  void aPhraseMayEndInAPrefixAndAMinusSignExcludes() {
    add("{'item':'a','note':'login failed INV-20999'}");
    add(
        "{'item':'b','note':['login INV-19',"
            + IntStream.range(20_000, 20_999).boxed().toList()
            + "]}");
    add("{'item':'c'}");
    assertEquals(List.of("a"), found("q=INV-20*"));
    assertEquals(List.of("b", "c"), found("q=-INV-20*"));
    assertEquals(List.of("b"), found("q=login -failed&key=ann"));
    assertEquals(List.of("b"), found("q=inv-1* -\"login failed\""));
    assertEquals(List.of("a"), found("q=login-failed --failed \"-failed\""));
  }

  @Test
  void plainTextNeedsNoDeclaration() {
    node.define("plain", "{'streams':'log'}");
    node.local.write(
        batch ->
            batch.append(
                new NewEntry(
                    "log",
                    "text/plain",
                    "sshd: Failed password".getBytes(UTF_8),
                    EntryAttributes.NONE)));
    assertEquals(1, node.search("plain", "q=\"failed password\"", 9).size());
    assertEquals(0, node.search("plain", "q=accepted", 9).size());
    node.define("json", "{'streams':'log','key':'/k'}");
    assertThrows(InvalidInputException.class, () -> node.search("json", "q=failed", 9));
  }

  @Test
  void aConflictIsFoundByItsWordsOnceItsRivalIsErasedAndThoseWordsAreGone() {
    ViewNode other = ViewNode.inMemory("b", network);
    network.settle();
    network.cutOff("b");
    node.append("s.a", "ann", "1", "{'item':'a','note':'secret'}");
    other.append("s.a", "bob", "1", "{'item':'b','note':'public'}");
    network.reconnect("b");
    network.settle();
    assertEquals(List.of("a"), found("q=secret"));
    assertEquals(List.of(), found("q=public"));
    node.views.flush();
    assertTrue(node.stores("secret"));
    node.erase("ann");
    assertEquals(List.of("b"), found("q=public"));
    node.finishViews();
    assertFalse(node.stores("secret"));
  }

  @Test
  void longTextsStayApartAndCanBeAskedForInFull() {
    String common = "x".repeat(600);
    add("{'item':'" + common + "1','v':1}");
    add("{'item':'" + common + "2','v':2}");
    assertEquals(2, groups("by=item", 9).size());
    assertEquals(
        List.of("2"), node.totals("v", "values=sum&field.item=" + common + "2", 9).get(0).values());
  }
}

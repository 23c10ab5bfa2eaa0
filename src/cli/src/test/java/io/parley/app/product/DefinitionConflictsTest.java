package io.parley.app.product;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Logged;
import io.parley.app.site.service.hub.Sites;
import io.parley.app.view.http.ViewType;
import io.parley.node.error.ReplicationException;
import io.parley.node.error.UnknownNameException;
import io.parley.node.state.DefinitionService;
import io.parley.replica.CellKinds;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.NewEntry;
import io.parley.replica.UserCell;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two nodes change one definition in a split. The change at n2 is the later one. */
class DefinitionConflictsTest {
  private static final String LOST_PRICE =
      "computed.net changes from \"%s\" to \"%s\""
          .formatted(Company.formula(3), Company.formula(2));

  private final Logged log = new Logged();
  private Company company;
  private String today;

  @BeforeEach
  void open() throws Exception {
    ChangingZone.set(0, true);
    company = new Company(new Setup(2, 2, 0, false, true, Set.of()), one -> {});
    today = LocalDate.ofInstant(Clock.instant(company.clock.now()), ZoneOffset.UTC).toString();
  }

  @AfterEach
  void close() throws Exception {
    log.close();
    company.close();
  }

  private Server n1() {
    return company.hq.node("n1");
  }

  private Server n2() {
    return company.hq.node("n2");
  }

  private void inSplit(Consumer<Server> first, Consumer<Server> second) {
    company.rest();
    company.hq.isolate("n1");
    first.accept(n1());
    second.accept(n2());
    company.rest();
  }

  private void rivalPrices() {
    inSplit(node -> company.defineView(node, 3, today), node -> company.defineView(node, 2, today));
  }

  /** The one warning, which both nodes give. */
  private String conflict() {
    List<String> warnings = n1().apps.conflicts().review();
    assertEquals(warnings, n2().apps.conflicts().review());
    assertEquals(1, warnings.size(), warnings::toString);
    return warnings.get(0);
  }

  private void assertNoConflict() {
    company.rest();
    assertEquals(List.of(), n1().apps.conflicts().review());
    assertEquals(List.of(), n2().apps.conflicts().review());
  }

  private static void assertHas(String part, Object text) {
    assertTrue(String.valueOf(text).contains(part), () -> text + " lacks " + part);
  }

  /** The status, the audit log, and what an administrator gets with the status. */
  private void assertNeverShown(String secret) {
    String shown = n1().apps.conflicts().review() + " " + n1().apps.conflicts().json().build();
    assertFalse((shown + log.lines()).contains(secret), shown + log.lines());
  }

  private List<String> audited() {
    return log.lines().stream().filter(line -> line.startsWith("INFO {\"settled\":")).toList();
  }

  private String records() {
    var records = CellKinds.records();
    return n1().disk.store().all(records.kind()).stream()
        .map(cell -> new String(records.value(cell), UTF_8))
        .toList()
        .toString();
  }

  private void sell() {
    byte[] sale = "{\"sale\":1,\"amount\":1}".getBytes(UTF_8);
    EntryAttributes ann = new EntryAttributes("ann", null, null);
    n1().change(batch -> batch.append(new NewEntry("sales.hq", "application/json", sale, ann)));
  }

  private List<JsonObject> statementsTwoDaysLater() {
    company.rest();
    company.clock.pass(Duration.ofDays(2));
    company.rest();
    return new Answers(n1()).allStatements();
  }

  private static String warningsOf(JsonObject json) {
    return json.get("warnings").toString().replace("\\\"", "\"");
  }

  @Test
  void aLostPriceHoldsThePeriodUntilItIsDefinedAgain() {
    sell();
    rivalPrices();
    assertHas("view \"sales\" has a conflict: the change at n1 of ", conflict());
    assertHas("the periods from " + today + " on is dropped: " + LOST_PRICE, conflict());
    assertEquals(List.of(), statementsTwoDaysLater());

    company.defineView(n2(), 3, today);
    assertNoConflict();
    JsonObject statement = statementsTwoDaysLater().get(0);
    assertEquals(3, Answers.value(statement, "amount").intValueExact());
  }

  @Test
  void keepingTheWinnerLeavesTheLoserInTheAuditLogAndInTheNextClosing() {
    sell();
    rivalPrices();
    var defined = n1().views.get(Company.VIEW).stored();
    assertHas("add --from " + today, conflict());
    assertEquals(List.of(), audited());

    company.defineView(n1(), 2, today);
    assertNoConflict();
    assertEquals(defined, n1().views.get(Company.VIEW).stored());
    assertEquals(1, audited().size());
    assertHas(Company.formula(3), audited().get(0));
    JsonObject statement = statementsTwoDaysLater().get(0);
    assertEquals(2, Answers.value(statement, "amount").intValueExact());
    assertHas(LOST_PRICE, warningsOf(statement));
  }

  @Test
  void aClosingThatIsAskedForNamesAConflictThatArrivesWhileItWaits() {
    sell();
    company.rest();
    company.defineView(n1(), 3, today);
    company.defineView(n2(), 2, today);
    var query = new Answers(n2()).statements("force=true");
    var response = query.closingResponse();
    var closing = query.close(today, "ann");
    company.rest();

    assertHas(Company.formula(3), new String(response.apply(closing.join()), UTF_8));
    assertHas(LOST_PRICE, conflict());
  }

  @Test
  void theSamePriceFromDifferentPeriodsIsAConflict() {
    String tomorrow = LocalDate.parse(today).plusDays(1).toString();
    inSplit(
        node -> company.defineView(node, 3, today), node -> company.defineView(node, 3, tomorrow));
    assertHas("the periods from " + today + " on is dropped", conflict());
  }

  @Test
  void equalChangesAndChangesInTurnAreNoConflict() {
    inSplit(node -> company.defineView(node, 3, today), node -> company.defineView(node, 3, today));
    assertNoConflict();
    company.defineView(n1(), 4, today);
    assertNoConflict();
  }

  @Test
  void differentSettlementsAreAConflictAgain() {
    rivalPrices();
    inSplit(node -> company.defineView(node, 3, today), node -> company.defineView(node, 2, today));
    assertHas("the change at n2 of ", conflict().split("lost to", -1)[0]);
    inSplit(node -> company.defineView(node, 3, today), node -> company.defineView(node, 3, today));
    assertNoConflict();
  }

  @Test
  void aPriceThatIsOvertakenBeforeItsCommitIsRefused() {
    var write =
        new ViewType(n1().views, n1().statements, EntryFilter.ALL)
            .putting(Company.VIEW, company.definition(2), today);
    company.defineView(n1(), 3, today);
    assertThrows(ReplicationException.class, () -> n1().commit(write));
    assertHas(Company.formula(3), n1().views.get(Company.VIEW).stored().json());
  }

  @Test
  void aConflictOutlastsARestartAndARestore() {
    rivalPrices();
    company.hq.nodes().forEach(company.hq::restart);
    assertHas(LOST_PRICE, conflict());
    assertTrue(company.hq.addIncrements());
    company.hq.restore(company.hq.continuousBackup());
    assertHas(LOST_PRICE, conflict());
  }

  @Test
  void aLaterChangeByAReleaseWithoutRecordsEndsTheConflict() {
    rivalPrices();
    String loser = n1().views.definitions().conflicts().all().get(0).lost().get(0).json();
    n1().change(batch -> DefinitionService.record(batch, "view", Company.VIEW, loser));
    assertNoConflict();
  }

  @Test
  void aDeletionThatHasWonIsSettledByDeletingAgain() {
    inSplit(
        node -> company.defineView(node, 3, today),
        node -> node.commit(node.views.deleting(Company.VIEW)));
    assertHas("lost to the deletion at n2", conflict());
    assertHas("computed.net was \"" + Company.formula(3), conflict());

    n1().commit(n1().views.deleting(Company.VIEW));
    assertNoConflict();
    assertThrows(UnknownNameException.class, () -> n1().commit(n1().views.deleting(Company.VIEW)));
  }

  @Test
  void aDeletionCanLose() {
    inSplit(
        node -> node.commit(node.views.deleting(Company.VIEW)),
        node -> company.defineView(node, 3, today));
    assertHas("the deletion at n1 of ", conflict());
  }

  private static void defineSite(Server node, String streams) {
    Sites sites = node.transfers.sites();
    String json = "{\"up\":{\"streams\":[\"%s\"]}}".formatted(streams);
    node.commit(sites.putting(sites.newToken("bonn"), json));
  }

  @Test
  void aSitesConflictHoldsThePeriods() {
    sell();
    inSplit(node -> defineSite(node, "sales.{site}"), node -> defineSite(node, "stock.{site}"));
    assertHas("up.streams changes from [\"sales.{site}\"] to [\"stock.{site}\"]", conflict());
    assertEquals(List.of(), statementsTwoDaysLater());
    assertHas("a site has a conflict", warningsOf(new Answers(n1()).period(today)));

    defineSite(n1(), "stock.{site}");
    assertNoConflict();
    assertEquals(1, statementsTwoDaysLater().size());
  }

  private static void defineWebhook(Server node, String url) {
    String json =
        "{\"streams\":[\"none\"],\"webhook\":{\"url\":\"%s\",\"format\":\"splunk\"}}"
            .formatted(url);
    // The service would ask whether the node may call the host.
    node.commit(node.views.definitions().putting("sink", "hook", json, 10));
  }

  @Test
  void aSinksConflictHidesTheTokensInItsUrls() {
    defineWebhook(n1(), "https://old.test/token-1");
    defineWebhook(n2(), "https://new.test/?token-2");
    for (int i = 0; i < 3; i++) {
      company.hq.gossip();
    }
    assertHas("webhook.url changes from \"https://old.test\" to \"https://new.test\"", conflict());
    assertNeverShown("token-");

    n1().commit(n1().views.definitions().deleting("sink", "hook"));
    assertNoConflict();
    assertHas("old.test", audited());
    assertNeverShown("token-");
  }

  private static void setThreshold(Server node, int at, String key) {
    String json = "{\"value\":\"amount\",\"at\":%d,\"key\":\"%s\"}".formatted(at, key);
    node.commit(node.apps.thresholds().putting(node.views.get(Company.VIEW), "plan", json));
  }

  @Test
  void anErasureTakesTheKeyOfAThresholdThatHasLost() {
    inSplit(node -> setThreshold(node, 5, "zelda"), node -> setThreshold(node, 7, "bob"));
    assertHas("threshold \"plan\" of view \"sales\" has a conflict", conflict());
    assertHas("(at changes from \"5\" to \"7\"; key changes)", conflict());
    assertNeverShown("zelda");
    assertHas("zelda", records());

    n2().commit(n2().data.retention().erasingKey("zelda", null, "asked", null));
    assertNoConflict();
    assertFalse(records().contains("zelda"), this::records);
    assertEquals("bob", n1().apps.thresholds().of(Company.VIEW).get(0).key());
  }

  @Test
  void aThresholdThatLostToItsDeletionCanBeDeletedAgain() {
    setThreshold(n1(), 5, "bob");
    Consumer<Server> delete =
        node -> node.commit(node.apps.thresholds().deleting(Company.VIEW, "plan"));
    inSplit(node -> setThreshold(node, 7, "bob"), delete);
    assertHas("at was \"7\"", conflict());
    delete.accept(n1());
    assertNoConflict();
  }

  private static void putUser(Server node, String hash, String role) {
    node.views
        .definitions()
        .writeUser("ann", stamp -> new UserCell(stamp, "ann", hash, List.of(role)));
  }

  @Test
  void aUsersConflictHasNoHashAndHoldsNoPeriod() {
    sell();
    inSplit(
        node -> putUser(node, "hash-1", "parley-reader"),
        node -> putUser(node, "hash-2", "parley-admin"));
    assertHas(
        "(password changes; roles changes from [\"parley-reader\"] to [\"parley-admin\"])",
        conflict());
    assertFalse(records().contains("hash-"), this::records);
    assertNeverShown("redacted");
    assertEquals(1, statementsTwoDaysLater().size());

    putUser(n1(), "hash-2", "parley-admin");
    assertNoConflict();
    assertHas("parley-reader", audited());
    assertNeverShown("redacted");
  }
}

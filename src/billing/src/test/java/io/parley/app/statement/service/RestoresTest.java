package io.parley.app.statement.service;

import static io.parley.app.statement.service.StatementNode.VIEW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.view.EventTime;
import io.parley.local.LocalNetwork;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RestoresTest {
  private static final String JANUARY = "2027-01";
  private static final String FEBRUARY = "2027-02";
  private static final String COUNTING =
      "{'streams':'use','time':'/t','period':'month','grace':'P1D',"
          + "'values':{'n':{'sum':'/n','optional':true}}}";

  private final LocalNetwork network =
      new LocalNetwork(EventTime.micros(Instant.parse("2027-02-01T12:00:00Z")), 1);
  private final StatementNode b = new StatementNode("b", network);
  private final List<StatementNode> nodes = new ArrayList<>(List.of(b));

  @BeforeEach
  void fill() {
    define("P1D");
    b.node.append("use", "acme", null, "{'t':'2027-01-05T10:00:00Z'}");
    b.node.append("use", "acme", null, "{'t':'2027-02-01T10:00:00Z'}");
  }

  private void define(String grace) {
    b.node.define(VIEW, "{'streams':'use','time':'/t','period':'month','grace':'" + grace + "'}");
  }

  private void restore() {
    network.round();
    b.node.restored = network.time();
    b.restart();
  }

  private void pass(int days) {
    network.advanceTo(network.time() + TimeUnit.DAYS.toMicros(days));
    for (int round = 0; round < 12; round++) {
      network.round();
      nodes.forEach(StatementNode::advance);
    }
  }

  private int statements(String period) {
    return b.status(period).statements().size();
  }

  @Test
  void nothingClosesByItselfUntilAnAdministratorHasClosedAPeriod() {
    restore();
    pass(40);
    assertEquals(0, statements(JANUARY) + statements(FEBRUARY));
    assertTrue(b.statements.warnings().get(0).contains("no period closes by itself"));

    assertThrows(ClosingRefusedException.class, () -> b.close("2028-01", false));
    assertEquals(1, b.statements.held().size());
    b.close(JANUARY, false);
    pass(0);
    assertEquals(1, statements(FEBRUARY));
    assertEquals(List.of(), b.statements.warnings());
  }

  @Test
  void aNodeThatStartsEmptyWaitsToo() {
    restore();
    StatementNode a = new StatementNode("a", network);
    nodes.add(0, a);
    network.settle();
    pass(5);
    assertEquals(0, statements(JANUARY));
    assertEquals(1, a.statements.held().size());
  }

  @Test
  void aRequestThatFindsNothingNewConfirmsOnlyTheRestoreBeforeIt() {
    pass(5);
    restore();
    assertFalse(b.close(JANUARY, false).created());
    assertEquals(List.of(), b.statements.held());
    restore();
    pass(40);
    assertEquals(0, statements(FEBRUARY));
  }

  @Test
  void aChangeBeforeTheFirstReviewDoesNotEndTheWait() {
    restore();
    network.round();
    b.node.define(VIEW, COUNTING);
    assertWaits();
  }

  @Test
  void definingADeletedViewAgainDoesNotEndTheWait() {
    restore();
    network.round();
    b.node.write(b.node.views.deleting(VIEW));
    define("P1D");
    assertWaits();
  }

  @Test
  void theSameDefinitionAtAnEmptyNodeDoesNotEndTheWait() {
    defineAtAnEmptyNode(b.node.views.get(VIEW).stored().json());
    assertWaits();
  }

  @Test
  void settlingAConflictWithAnEmptyNodeDoesNotEndTheWait() {
    defineAtAnEmptyNode(COUNTING);
    assertWaits();
    b.node.define(VIEW, COUNTING);
    assertWaits();
  }

  private void defineAtAnEmptyNode(String json) {
    restore();
    network.split(List.of(Set.of("b")));
    StatementNode a = new StatementNode("a", network);
    network.split(List.of(Set.of("b")));
    IntStream.range(0, 60).forEach(round -> network.round());
    a.node.define(VIEW, json);
    network.split(List.of());
    nodes.add(0, a);
    network.settle();
  }

  @Test
  void aViewThatTheBackupLacksWaitsToo() {
    b.node.write(b.node.views.deleting(VIEW));
    restore();
    pass(0);
    define("P1D");
    assertWaits();
    b.close(JANUARY, false);
    pass(40);
    assertEquals(1, statements(FEBRUARY));
  }

  @Test
  void aLaterViewWithoutAPeriodFromBeforeTheRestoreDoesNotWait() {
    restore();
    pass(40);
    b.node.define("later", COUNTING.replace("'use'", "'new'"));
    b.node.append("new", "acme", null, "{'t':'2027-03-05T10:00:00Z'}");
    pass(30);
    assertEquals(1, b.statements.reviewed("later").get(0).statements().size());
  }

  private void assertWaits() {
    pass(5);
    assertEquals(0, statements(JANUARY));
    nodes.forEach(node -> assertEquals(1, node.statements.held().size()));
  }

  @Test
  void aNewGraceDoesNotEndTheWait() {
    restore();
    pass(5);
    define("P2D");
    assertWaits();
  }
}

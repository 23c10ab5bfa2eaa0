package io.parley.app.statement.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.statement.Statement;
import io.parley.text.internal.Warning;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two nodes close one period while they are apart. */
class RivalFinalsTest extends SalesFixture {
  private final StatementNode b = join("b");
  private Statement winner;
  private Statement loser;

  @BeforeEach
  void closeOnBothSides() {
    define(DATED);
    network.cutOff("b");
    sale("1", "2027-01-10", 5);
    sale(b, "use.a", "acme", "2", "2027-01-11", 7);
    winner = a.close(JANUARY, true).statement();
    pass(Duration.ofSeconds(1));
    loser = b.close(JANUARY, true).statement();
  }

  /** Does what a node does once it has removed the peer that it waits for. */
  private static void seal(StatementNode at, Statement statement) {
    StatementWriter.commit(
        at.node,
        batch ->
            batch.append(StatementWriter.entry(StatementNode.VIEW, null, statement.newSeal())));
  }

  private void reconnect() {
    network.reconnect("b");
    pass(Duration.ofSeconds(1));
    assertEquals(loser.id(), a.books().superseded(loser.period()).get(0).id());
  }

  private void assertNamesTheLoser(List<Warning> warnings) {
    assertEquals(List.of("statement-superseded"), warnings.stream().map(Warning::code).toList());
    assertTrue(warnings.get(0).message().contains(loser.id()), warnings::toString);
  }

  @Test
  void aFinalStatementThatLosesIsWarnedOfWhereItsEntriesAreBilledAgain() {
    seal(a, winner);
    seal(b, loser);
    reconnect();

    assertNamesTheLoser(b.books().notes().warnings(loser.period()));
    Statement supplement = a.close(JANUARY, true).statement();
    assertEquals("7", supplement.summary().figures().values().get(0));
    assertNamesTheLoser(a.books().notes().warnings(supplement));
  }

  @Test
  void aProvisionalStatementThatLosesIsNot() {
    reconnect();
    assertEquals(List.of(), b.books().notes().warnings(loser.period()));
  }
}

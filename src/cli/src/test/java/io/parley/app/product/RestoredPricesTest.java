package io.parley.app.product;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.replica.EntryAttributes;
import io.parley.replica.NewEntry;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A sale of 1 is backed up. Then its price is tripled, and its period closes by itself. */
class RestoredPricesTest {
  private Company company;
  private String today;
  private Cluster.Backup beforeThePrice;

  @BeforeEach
  void closeWithANewPrice() throws Exception {
    ChangingZone.set(0, true);
    company = new Company(new Setup(2, 1, 0, false, true, Set.of()), one -> {});
    today = LocalDate.ofInstant(Clock.instant(company.clock.now()), ZoneOffset.UTC).toString();
    byte[] sale = "{\"sale\":1,\"amount\":1}".getBytes(UTF_8);
    EntryAttributes ann = new EntryAttributes("ann", null, null);
    node().change(batch -> batch.append(new NewEntry("sales.hq", "application/json", sale, ann)));
    beforeThePrice = backup();
    company.defineView(node(), 3, today);
    passTwoDays();
    assertEquals(List.of(3), billed());
  }

  @AfterEach
  void close() throws Exception {
    company.close();
  }

  private Server node() {
    return company.hq.node("n1");
  }

  private Cluster.Backup backup() {
    company.rest();
    assertTrue(company.hq.addIncrements());
    return company.hq.continuousBackup();
  }

  private void passTwoDays() {
    company.rest();
    company.clock.pass(Duration.ofDays(2));
    company.rest();
  }

  private List<Integer> billed() {
    return new Answers(node())
        .allStatements().stream()
            .map(statement -> Answers.value(statement, "amount").intValueExact())
            .filter(amount -> amount != 0)
            .toList();
  }

  private void assertClosingWarns() {
    var query = new Answers(node()).statements("");
    var response = query.closingResponse();
    var closing = query.close(today, "ann");
    company.rest();
    String text = new String(response.apply(closing.join()), UTF_8);
    assertTrue(text.contains("closing-after-restore"), text);
  }

  @Test
  void aLaterBackupHasThePriceAndTheStatement() {
    company.hq.restore(backup());
    passTwoDays();
    assertEquals(List.of(3), billed());
  }

  @Test
  void anEarlierBackupBillsTheOldPriceOnlyOnRequestAndWithAWarning() {
    company.hq.restore(beforeThePrice);
    passTwoDays();
    assertEquals(List.of(), billed());

    assertClosingWarns();
    assertEquals(List.of(1), billed());
  }

  @Test
  void repeatingThePriceDoesNotIssueTheLostStatementAgainUnasked() {
    company.hq.restore(beforeThePrice);
    company.rest();
    company.defineView(node(), 3, today);
    passTwoDays();
    assertEquals(List.of(), billed());

    assertClosingWarns();
    assertEquals(List.of(3), billed());
  }
}

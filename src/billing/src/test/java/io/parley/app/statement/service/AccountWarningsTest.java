package io.parley.app.statement.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.statement.Account;
import io.parley.app.view.Fate;
import io.parley.app.view.Fates;
import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.text.internal.Warning;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class AccountWarningsTest {
  private static final Period JANUARY =
      ViewDefinition.parse("{\"streams\":[\"s\"],\"period\":\"month\"}").periodNamed("2027-01");

  private static List<Warning> warnings(Account.Builder account) {
    return AccountWarnings.of(
        "bill",
        new PeriodStatus(
            JANUARY,
            PeriodStatus.State.WAITING,
            List.of(),
            account.build(),
            OptionalLong.empty(),
            false,
            List.of()));
  }

  @Test
  void eachKindOfLossHasItsCode() {
    Account.Builder account = new Account.Builder().addAnywhere(Fates.unknown(Fate.LOST));
    for (Fate fate :
        List.of(Fate.REPEATED, Fate.VOIDED, Fate.REJECTED, Fate.CONFLICT, Fate.ERASED)) {
      account.add("berlin", Fates.of(fate, 2));
    }
    assertEquals(
        List.of("entries-rejected", "entries-conflicting", "entries-erased", "entries-lost"),
        warnings(account).stream().map(Warning::code).toList());
  }

  @Test
  void anUnknownCountIsWarnedOfWithThoseThatAreKnown() {
    Account.Builder account =
        new Account.Builder()
            .add(null, Fates.of(Fate.ERASED, 1))
            .add("york", Fates.unknown(Fate.ERASED));
    assertEquals(
        List.of(
            "2027-01 has 1 entry from this cluster that an erasure took before billing",
            "2027-01 may have an unknown number of entries from site york that an erasure took before billing"),
        warnings(account).stream().map(Warning::message).toList());
  }

  @Test
  void theUnknownCountsOfAnEarlierReleasePointToNoLoss() {
    Fates released = Fates.of(Fate.BILLED, 4).plus(Fates.unknown(Fate.ERASED, Fate.CONFLICT));
    assertEquals(List.of(), warnings(new Account.Builder().addAnywhere(released)));
  }

  @Test
  void aSiteIsNotCalledMissingFromAPeriodThatHasNotEnded() {
    List<String> berlin = List.of("site:berlin");
    assertTrue(AccountWarnings.closedWithout(berlin, true).contains("before its period ended"));
    assertTrue(AccountWarnings.closedWithout(berlin, false).contains("without site berlin"));
    assertTrue(AccountWarnings.closedWithout(List.of("n2"), true).contains("without n2"));
  }
}

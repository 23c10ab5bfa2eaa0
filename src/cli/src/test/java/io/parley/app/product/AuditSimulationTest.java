package io.parley.app.product;

import static io.parley.app.product.AuditCase.when;
import static io.parley.app.product.AuditedShop.FIRST;
import static io.parley.app.product.AuditedShop.REFUND;
import static io.parley.app.product.AuditedShop.SECOND;
import static io.parley.cli.statement.Cause.BEFORE_SINCE;
import static io.parley.cli.statement.Cause.CORRECTED_BY_HQ;
import static io.parley.cli.statement.Cause.ERASED;
import static io.parley.cli.statement.Cause.ERASED_BY_HQ;
import static io.parley.cli.statement.Cause.ERASED_BY_SITE;
import static io.parley.cli.statement.Cause.EXPIRED;
import static io.parley.cli.statement.Cause.FILTERED;
import static io.parley.cli.statement.Cause.FORCED;
import static io.parley.cli.statement.Cause.LOST;
import static io.parley.cli.statement.Cause.OTHER_PERIOD;
import static io.parley.cli.statement.Cause.OTHER_SITE;
import static io.parley.cli.statement.Cause.OTHER_STREAM;
import static io.parley.cli.statement.Cause.OWN_ENTRIES;
import static io.parley.cli.statement.Cause.REJECTED;
import static io.parley.cli.statement.Cause.RESTORED;
import static io.parley.cli.statement.Cause.UNDATED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.site.proto.Page;
import io.parley.cli.statement.Cause;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * No trick of headquarters passes {@code recompute}, and an honest case passes at the latest once
 * its cause is accepted (I30).
 */
class AuditSimulationTest {
  private static final String MOVED = "case when amount < 0 then '%s' else time end";

  static List<AuditCase> tricksWithDefinitions() {
    return List.of(
        when("a filter", s -> s.with("`filter`:`amount > 0`").trade().closed())
            .exits(5, 0, FILTERED)
            .says("only if  amount > 0", "1 entry skipped"),
        when("a where", s -> s.with("`where`:{`/amount`:[100,900,50]}").trade().closed())
            .exits(5, 0, FILTERED),
        when(
                "a price that rejects",
                s -> s.pricedBy("case when amount > 0 then amount end", null).trade().closed())
            .exits(5, 0, REJECTED),
        when("a time in 2099", s -> s.timedBy(MOVED.formatted("2099-01-01")).trade().closed())
            .exits(5, 0, OTHER_PERIOD)
            .says("1 in 2099-01-01"),
        when(
                "a time in 2099, with all",
                s -> s.timedBy(MOVED.formatted("2099-01-01")).trade().closed().audit())
            .exits(5, 0, OTHER_PERIOD),
        when("a time on the next day", s -> s.timedBy(MOVED.formatted(SECOND)).trade().closed())
            .exits(5, 0, OTHER_PERIOD),
        when(
                "a time on a day that is closed",
                s ->
                    s.timedBy(MOVED.formatted("2027-01-10"))
                        .sales()
                        .closed("2027-01-10")
                        .refund()
                        .closed())
            .exits(5, 0, OTHER_PERIOD),
        when(
                "a time on a closed day, and a filter",
                s ->
                    s.define(
                            "`time`:`/time`",
                            "`computed`:{`t`:`%s`},`time`:`t`,`filter`:`amount > 0`"
                                .formatted(MOVED.formatted("2027-01-10")))
                        .trade()
                        .closed("2027-01-10")
                        .closed())
            .exits(5, 0, FILTERED),
        when(
                "an unreadable time for a late refund",
                s -> s.timedBy(MOVED.formatted("never")).sales().nextDay().refund().closed(FIRST))
            .exits(5, 0, REJECTED),
        when(
                "a later since",
                s -> s.with("`since`:`2027-01-15`").sales().sell(REFUND, -1).closed().audit())
            .exits(5, 0, BEFORE_SINCE)
            .says("1 in 2027-01-14"),
        when(
                "a stream that the view does not name",
                s -> s.sales().then(AuditSimulationTest::refundInOtherStream).closed())
            .exits(5, 0, OTHER_STREAM)
            .says("site berlin: 1 entry in streams", "1 in refunds.berlin"),
        when(
                "the same, and erased",
                s ->
                    s.sales()
                        .then(AuditSimulationTest::refundInOtherStream)
                        .eraseAt(s.hq, REFUND)
                        .closed())
            .exits(5, 0, ERASED)
            .says("erased, and so perhaps of a site: 1 entry in streams", "1 in refunds.berlin"),
        when(
                "the same in a stream that the shop lists",
                s ->
                    s.sales()
                        .then(day -> day.sendUp("sales.berlin", "sales.refunds"))
                        .then(day -> day.sell("sales.refunds", REFUND, day.begun))
                        .readingOnly("sales.berlin")
                        .eraseAt(s.hq, REFUND)
                        .closed())
            .exits(5, 0, OTHER_STREAM)
            .says("site berlin: 1 entry in streams", "1 in sales.refunds"));
  }

  static List<AuditCase> tricksWithCommands() {
    return List.of(
        when("a void", s -> s.trade().voidAt(s.hq, REFUND).closed()).exits(1, 1, CORRECTED_BY_HQ),
        when("a replacement", s -> s.trade().replaceAt(s.hq, REFUND, -4, s.day.begun).closed())
            .exits(1, 1, CORRECTED_BY_HQ),
        when(
                "a credit, whose entries are then erased",
                s -> s.trade().closed().voidAt(s.hq, REFUND).closed(FIRST).eraseAt(s.hq, REFUND))
            .exits(1, 1, CORRECTED_BY_HQ, ERASED)
            .says("voided by headquarters alone"),
        when("an erasure before the closing", s -> s.trade().eraseAt(s.hq, REFUND).closed())
            .exits(1, 1, ERASED_BY_HQ),
        when(
                "an erased booking",
                s ->
                    s.sales()
                        .sell(REFUND, 1)
                        .eraseAt(s.hq, REFUND)
                        .nextDay()
                        .closed()
                        .closed(SECOND)
                        .audit(SECOND))
            .exits(1, 1, ERASED_BY_HQ)
            .says("FAILED statement 1 of " + SECOND),
        when(
                "a dropped booking",
                s ->
                    s.then(day -> day.tamper(Page.Builder::clearItems))
                        .sell(REFUND, 1)
                        .then(day -> day.tamper(page -> page))
                        .nextDay()
                        .sell(7, 1)
                        .nextDay()
                        .closed(SECOND)
                        .audit(SECOND))
            .exits(5, 0, UNDATED)
            .says("perhaps booked for it"),
        when("an erased late refund", s -> s.sales().closed().refund().eraseAt(s.hq, REFUND))
            .exits(5, 0, UNDATED),
        when(
                "an erased correction of the shop's",
                s ->
                    s.trade()
                        .closed()
                        .replaceAt(s.berlin, 900, 9, s.day.begun)
                        .eraseAt(s.hq, 900)
                        .closed(FIRST))
            .exits(1, 1, ERASED_BY_HQ, ERASED),
        when("a hard limit", s -> s.refund().expire(true).sales().closed()).exits(5, 1, LOST),
        when("narrowed rules", s -> s.sales().then(day -> day.sendUp("other")).refund().closed())
            .exits(1, 1)
            .says("missing at headquarters"),
        when("no supplement", s -> s.sales().closed().refund()).exits(5, 1),
        when(
                "a skipped day",
                s -> s.trade().nextDay().sell(7, 1).nextDay().closed(SECOND).audit(SECOND))
            .exits(5, 0, OTHER_PERIOD)
            .says("4 in " + FIRST),
        when("a closing before the day has ended", s -> s.sales().forced()).exits(5, 0, FORCED),
        when("an invented sale", s -> s.trade().ownSale(7, "x").closed()).exits(5, 1, OWN_ENTRIES),
        when("an invented sale, erased", s -> s.trade().ownSale(7, "x").closed().eraseAt(s.hq, 7))
            .exits(5, 5, OWN_ENTRIES, ERASED),
        when("the same without an id", s -> s.trade().ownSale(7, null).closed().eraseAt(s.hq, 7))
            .exits(5, 5, OWN_ENTRIES, ERASED),
        when("a policy without the shop", s -> s.trade().closed().auditWithoutSites())
            .exits(5, 0, OTHER_SITE));
  }

  static List<AuditCase> honestCases() {
    return List.of(
        when("an ordinary day", s -> s.trade().closed()).says("\nok statement 1"),
        when("sales of the next day", s -> s.trade().nextDay().sell(7, 1).closed(FIRST).audit())
            .says("1 entry waiting"),
        when("a supplement", s -> s.sales().closed().refund().closed(FIRST)),
        when(
            "the shop's corrections",
            s ->
                s.trade()
                    .closed()
                    .voidAt(s.berlin, 50)
                    .replaceAt(s.berlin, 900, 90, s.day.begun)
                    .closed(FIRST)),
        when(
            "the shop mends a rejected sale",
            s ->
                s.pricedBy("case when amount > 0 then amount end", null)
                    .trade()
                    .replaceAt(s.berlin, REFUND, 4, s.day.begun)
                    .closed()),
        when(
                "a new price",
                s ->
                    s.trade()
                        .closed()
                        .pricedBy("amount * 3", SECOND)
                        .sell(7, 1)
                        .nextDay()
                        .closed(SECOND)
                        .audit())
            .says("amount = sum of /amount", "amount = sum of net", "net = amount * 3"),
        when("the shop erases a billed customer", s -> s.trade().closed().eraseAt(s.berlin, 900))
            .exits(5, 5, ERASED),
        when("headquarters erases a billed customer", s -> s.trade().closed().eraseAt(s.hq, 900))
            .exits(5, 5, ERASED)
            .says("1 entry billed and then erased"),
        when(
                "the same after the shop's correction",
                s ->
                    s.trade()
                        .closed()
                        .replaceAt(s.berlin, 900, 90, s.day.begun)
                        .closed(FIRST)
                        .eraseAt(s.hq, 900))
            .exits(5, 5, ERASED),
        when("the shop erases an unbilled customer", s -> s.trade().eraseAt(s.berlin, 900).closed())
            .exits(5, 0, ERASED_BY_SITE),
        when("the day expires", s -> s.trade().closed().expire(false))
            .exits(5, 5, EXPIRED)
            .says("4 entries billed and then expired"),
        when(
                "the day before has expired",
                s ->
                    s.trade()
                        .closed()
                        .expire(false)
                        .sell(7, 1)
                        .nextDay()
                        .closed(SECOND)
                        .audit(SECOND))
            .says("\nok statement 1"),
        when(
                "a billed customer of the next day is erased",
                s ->
                    s.trade()
                        .nextDay()
                        .sell(7, 1)
                        .closed(FIRST)
                        .nextDay()
                        .closed(SECOND)
                        .eraseAt(s.hq, 7))
            .says("\nok statement 1"),
        when(
                "an unbilled customer of the next day is erased",
                s -> s.trade().closed().sell(7, 1).eraseAt(s.hq, 7).nextDay().closed(SECOND))
            .says("\nok statement 1", "before " + SECOND + " was closed"),
        when("the same while that day is open", s -> s.trade().closed().sell(7, 1).eraseAt(s.hq, 7))
            .exits(5, 0, UNDATED),
        when(
                "headquarters erases a key in a stream of its own",
                s -> s.trade().closed().ownEntry("hr", 7, "x").eraseAt(s.hq, 7))
            .exits(5, 0, ERASED),
        when(
                "the same after a replacement",
                s ->
                    s.trade()
                        .closed()
                        .ownEntry("hr", 7, "r7")
                        .then(day -> day.correct(s.hq, "hr", 7, day.payload(8, day.begun)))
                        .eraseAt(s.hq, 7))
            .exits(5, 0, ERASED)
            .says("1 in hr"),
        when(
                "its own entry expires in another stream",
                s -> s.trade().closed().ownEntry("hr", 7, "x").expire("hr", false))
            .exits(5, 0, EXPIRED),
        when(
                "the shop's manifests show that an erased entry is not its own",
                s ->
                    s.trade().readingOnly("sales.berlin").ownSale(7, "x").eraseAt(s.hq, 7).closed())
            .says("\nok statement 1"),
        when(
                "the same after the last manifest",
                s ->
                    s.trade()
                        .readingOnly("sales.berlin")
                        .closed()
                        .nextDay()
                        .ownSale(7, "x")
                        .eraseAt(s.hq, 7))
            .exits(5, 0, ERASED),
        when("a booking for a later day", s -> s.trade().sell(7, 9).closed())
            .exits(5, 0, OTHER_PERIOD),
        when(
                "the shop is restored",
                s -> s.sales().then(AuditSimulationTest::restoreAfterRefund).closed())
            .exits(5, 0, RESTORED));
  }

  static void refundInOtherStream(Day day) {
    day.sendUp("sales.berlin", "refunds.berlin");
    day.sell("refunds.berlin", REFUND, day.begun);
  }

  private static void restoreAfterRefund(Day day) {
    Cluster.Backup backup = day.berlin.backup();
    day.sell(REFUND);
    day.company.rest();
    day.berlin.restore(backup);
  }

  @ParameterizedTest
  @MethodSource({"tricksWithDefinitions", "tricksWithCommands", "honestCases"})
  void exitsRightlyAndPassesOnlyWithItsOwnCauses(AuditCase one) {
    try (AuditedShop shop = new AuditedShop()) {
      one.story().accept(shop);

      String output = shop.strictly(Set.of());
      assertExit(one.strict(), output);
      assertEquals(one.strict() == 1, output.contains("FAILED"), output);
      one.texts().forEach(text -> assertTrue(output.contains(text), text + " in " + output));
      assertExit(one.released(), shop.asReleased());
      if (one.causes().isEmpty()) {
        assertExit(one.strict(), shop.strictly(EnumSet.allOf(Cause.class)));
        return;
      }
      String accepted = shop.strictly(one.causes());
      assertExit(0, accepted);
      assertTrue(accepted.contains("ACCEPTED"), accepted);
      for (Cause cause : one.causes()) {
        assertTrue(output.contains("[cause: %s]".formatted(cause.label())), output);
        String withAllOthers = shop.strictly(EnumSet.complementOf(EnumSet.of(cause)));
        assertFalse(withAllOthers.contains("exit 0"), withAllOthers);
      }
    }
  }

  static void assertExit(int code, String output) {
    assertTrue(output.strip().endsWith("exit " + code), "exit " + code + " in " + output);
  }

  @Test
  void entriesWithoutIdsOfAnExpiredDayLeaveTheNextOneOk() {
    try (AuditedShop shop = new AuditedShop()) {
      shop.ownSale(7, null).closed().expire(false).sell(8, 1).nextDay().closed(SECOND);

      String output = new Answers(shop.hq.first()).recompute(List.of(SECOND));
      assertTrue(output.contains("\nok statement 1") && output.contains("1 entry expired"), output);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void onlyTheDayThatLacksAnErasedSaleWarns(boolean billed) {
    try (AuditedShop shop = new AuditedShop()) {
      String third = "2027-01-17";
      shop.then(day -> day.company.clock.pass(Duration.ofDays(5))).trade().sell(7, 1).sell(8, 2);
      shop.closed(FIRST);
      (billed ? shop.closed(SECOND) : shop).eraseAt(shop.hq, 7);

      for (int round = 0; round < 2; round++) {
        String warnings = shop.day.warnings(SECOND);
        assertEquals(!billed, warnings.contains("site berlin in " + SECOND), warnings);
        assertEquals("null null", shop.day.warnings(FIRST) + " " + shop.day.warnings(third));
        shop.closed(SECOND).closed(third);
      }
    }
  }

  @Test
  void theClosingShowsWhatHeadquartersHasCorrected() {
    try (AuditedShop shop = new AuditedShop()) {
      shop.trade().voidAt(shop.berlin, 50);
      assertEquals("null", shop.day.warnings());

      shop.voidAt(shop.hq, REFUND).replaceAt(shop.hq, 900, 9, shop.day.begun);
      String warning = "headquarters has voided or replaced 2 entries of site berlin in " + FIRST;
      assertTrue(shop.day.warnings().contains(warning), shop.day.warnings());
      shop.closed();
      String statement = new Answers(shop.hq.first()).allStatements().toString();
      assertTrue(statement.contains(warning), statement);
      assertEquals("null", shop.day.warnings());
    }
  }
}

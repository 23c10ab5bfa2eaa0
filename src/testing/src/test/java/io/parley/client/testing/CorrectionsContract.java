package io.parley.client.testing;

import static io.parley.client.testing.ClientContract.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.AppendOptions;
import io.parley.client.Appended;
import io.parley.client.Codec;
import io.parley.client.Corrected;
import io.parley.client.Correction;
import io.parley.client.CursorStore;
import io.parley.client.Erasures;
import io.parley.client.EventChange;
import io.parley.client.EventLog;
import io.parley.client.LogConsumer;
import io.parley.client.Processor;
import io.parley.client.RefusedException;
import io.parley.client.ReplicationLevel;
import io.parley.client.StatementLine;
import io.parley.client.View;
import io.parley.client.ViewEntry;
import io.parley.client.ViewPeriod;
import io.parley.client.ViewStatement;
import io.parley.it.support.Eventually;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/**
 * The part of the contract about corrections. A test may leave a view named {@code name("view")}.
 */
@NullMarked
public interface CorrectionsContract extends ClientContract {
  private EventLog sales() {
    return client("n1").stream(name("sales"));
  }

  private String billing(String members) {
    return """
        {"streams":["%s"],"time":"/at","period":"month","values":{"total":{"sum":"/total"}}%s}"""
        .formatted(name("sales"), members);
  }

  private View bill() {
    View view = client("n1").view(name("view"));
    view.withLevel(ReplicationLevel.ALL).define(billing(""));
    return view;
  }

  private static String sale(String total) {
    return "{\"at\":\"2020-03-02\",\"total\":%s}".formatted(total);
  }

  private Appended sell(String total, AppendOptions options) {
    return sales().append(sale(total), Codec.json(), options.withKey("acme"));
  }

  @Test
  default void anEventIsCorrectedByEachOfItsNames() {
    View view = bill();
    Appended typo = sell("91.00", AppendOptions.DEFAULT.withId("100-02"));
    sell("1.00", AppendOptions.DEFAULT.withSource(name("till"), 1));
    Appended plain = sell("2.00", AppendOptions.DEFAULT);

    Corrected replaced =
        sales()
            .eventWithId("100-02")
            .withNewKey("birch")
            .replace(sale("19.00"), Codec.json(), "typo");
    assertTrue(replaced.changed());
    assertEquals("original", replaced.was());
    Corrected again = sales().eventAt(typo).replace(sale("19.00"), Codec.json(), "again");
    assertFalse(again.changed());
    assertEquals(replaced.id(), again.id());
    assertTrue(sales().eventOfSource(name("till"), 1).markVoid("test").changed());
    assertEquals(Optional.empty(), replaced.warning());
    Corrected refund = sales().eventAt(plain).markVoid("refund");
    assertTrue(refund.changed());
    assertEquals(Optional.empty(), refund.warningCode());
    assertEquals(
        404,
        assertThrows(RefusedException.class, () -> sales().eventWithId("none").markVoid("test"))
            .status());

    List<ViewEntry> counted = view.entries().toList();
    assertEquals(
        List.of(sale("19.00")), counted.stream().map(one -> one.entry().as(Codec.json())).toList());
    assertEquals(Optional.of("birch"), counted.get(0).key());
    Correction correction = counted.get(0).correction().orElseThrow();
    assertEquals(replaced.id(), correction.id());
    assertEquals(Optional.of(typo.origin()), correction.originalOrigin());
    assertEquals(OptionalLong.of(typo.sequence()), correction.originalSequence());
    assertTrue(correction.by().isPresent());
    assertEquals(3, view.status().orElseThrow().voided());
    assertEquals(
        List.of("refund true", "test true", "typo false"),
        sales().corrections().map(one -> one.reason().orElseThrow() + " " + one.isVoid()).toList());
    assertTrue(client("n1").log().corrections().anyMatch(correction::equals));
    assertEquals(3, sales().skipCorrections().read("", 10).entries().size());
  }

  @Test
  default void aSupplementCreditsTheDifferenceAndALaterPeriodGetsAField() throws IOException {
    View view = bill();
    sell("91.00", AppendOptions.DEFAULT.withId("100-02"));
    assertEquals(0, view.closePeriod("2020-03").credited());
    sales().eventWithId("100-02").replace(sale("19.00"), Codec.json(), "typo");
    ViewPeriod march = view.period("2020-03");
    assertEquals(List.of(1L, 2L), List.of(march.credits(), march.unbilled()));
    assertEquals(OptionalLong.of(1), march.account().voided());
    assertEquals(Map.of("total", "-72.00"), march.unbilledValues());

    ViewStatement supplement = view.closePeriod("2020-03");
    StatementLine line = supplement.lines().findFirst().orElseThrow();
    assertEquals(
        List.of(1L, 1L, 1L), List.of(supplement.credited(), line.credited(), line.entries()));
    assertEquals(Map.of("total", "-72.00"), line.values());
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    supplement.file("acme").withEntries().writeTo(file);
    assertTrue(file.toString(StandardCharsets.UTF_8).contains("\"creditReceipts\""));

    String changed = billing(",\"fields\":{\"shop\":\"/shop\"}");
    assertThrows(RefusedException.class, () -> view.defineFrom("2020-03", changed));
    assertTrue(view.defineFrom("2020-04", changed).definition().contains("/shop"));
    assertEquals(0, view.period("2020-03").unbilled());
    assertTrue(view.defineIfAbsent(billing("")).definition().contains("/shop"));
    List<String> dropped = view.confirmed().define(billing("")).warnings();
    assertTrue(dropped.get(0).contains("fields.shop"), dropped::toString);
    assertEquals(dropped, view.period("2020-04").warnings());
    assertEquals(dropped, view.closePeriod("2020-04").warnings());

    sales()
        .eventWithId("100-02")
        .replace(sale("19.00").replace("-03-", "-05-"), Codec.json(), "moved");
    assertTrue(view.period("2020-05").warnings().get(0).contains("supplement of 2020-03"));
    assertEquals(
        List.of("2020-03 3 1"),
        view.closePeriod("2020-05").supplements().stream()
            .map(one -> one.period() + " " + one.number() + " " + one.credited())
            .toList());
  }

  @Test
  default void anErasureThatWouldLoseACreditWaitsForTheSupplement() {
    View view = bill();
    String key = name("ada");
    Appended billed =
        sales().append(sale("91.00"), Codec.json(), AppendOptions.DEFAULT.withKey(key));
    view.closePeriod("2020-03");
    sales().eventAt(billed).markVoid("refund");
    assertEquals(1, view.period("2020-03").credits());

    Erasures erasures = client("n1").erasures().withLevel(ReplicationLevel.ALL);
    refused("confirmation-required", () -> erasures.erase(billed, "asked"));
    refused("confirmation-required", () -> erasures.eraseKey(key, "asked"));
    refused("confirmation-required", () -> erasures.withMentions().eraseKey(key, "asked"));

    assertEquals(1, view.closePeriod("2020-03").credited());
    erasures.erase(billed, "asked");
    assertFalse(client("n2").log().entry(billed).orElseThrow().hasPayload());
  }

  @Test
  default void theRepeatOfAnErasedEventSaysSo() {
    AppendOptions options = AppendOptions.DEFAULT.withId("100-02");
    Appended first = sell("91.00", options);
    assertFalse(sell("91.00", options).erased());
    client("n1").erasures().erase(first, "wrong");
    Appended repeat = sell("91.00", options);
    assertTrue(repeat.duplicate() && repeat.erased());
  }

  @Test
  default void aConsumerAndAProcessorFollowAReplacement() throws Exception {
    sales()
        .eventAt(sales().append("91", Codec.json(), AppendOptions.DEFAULT.withKey("acme")))
        .withNewKey("birch")
        .replace("19", Codec.json(), "typo");
    Map<String, Long> consumed = new ConcurrentHashMap<>();
    Map<String, Long> processed = new ConcurrentHashMap<>();
    BiConsumer<Map<String, Long>, EventChange> add =
        (sums, change) ->
            sums.merge(
                change.key().orElseThrow(),
                change.difference(Codec.json(), Long::parseLong),
                Long::sum);
    try (LogConsumer consumer =
            sales()
                .changeConsumer(
                    CursorStore.inMemory(),
                    changes -> changes.forEach(change -> add.accept(consumed, change)));
        Processor processor =
            client("n1")
                .processor(name("changes"))
                .streams(name("sales"))
                .partitions(2)
                .withCorrections()
                .start((change, partition) -> add.accept(processed, change))) {
      new Thread(consumer).start();
      processor.awaitCaughtUp(Eventually.DEADLINE);
      assertEquals(Map.of("acme", 0L, "birch", 19L), processed);
      Eventually.eventually("consumed", () -> assertEquals(processed, consumed));
    } finally {
      client("n1").group(name("changes")).delete();
    }
  }
}

package io.parley.app.site.service.hub;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.app.site.Wire;
import io.parley.app.site.proto.DownResponse;
import io.parley.app.site.proto.ErasureBatch;
import io.parley.app.site.proto.Progress;
import io.parley.app.site.proto.UpRequest;
import io.parley.app.site.service.hub.LinkedCluster.Member;
import io.parley.app.site.service.link.Transport;
import io.parley.app.site.service.transfer.Received;
import io.parley.replica.CellKinds;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.ErasureCell;
import io.parley.replica.LogStart;
import io.parley.replica.NewEntry;
import io.parley.replica.RetentionLimits;
import io.parley.replica.internal.Provenance;
import io.parley.retention.StreamPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A shop's erasure reaches the other shops although headquarters no longer has the entry. */
class RelayedErasuresTest {
  private static final RetentionLimits NONE = RetentionLimits.NONE;
  private static final RetentionLimits SOON = new RetentionLimits(1, 0, 0);

  private final Company company = new Company(1);
  private final Member hq = company.entrance;
  private final Member berlin = company.open("berlin");
  private final Member paris = company.open("paris");

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aKeyGoesOnlyFromTheEarlierEntriesOfThatShop(boolean cut) {
    Member rome = company.open("rome");
    berlin.node.append("shared", "ann", null, "1");
    berlin.node.append("shared", "bob", null, "2");
    rome.node.append("shared", "ann", null, "3");
    paris.node.append("shared", "ann", null, "4");
    hq.node.append("shared", "ann", null, "5");
    expireAtHeadquarters(cut);

    berlin.node.erase("ann");
    berlin.node.append("shared", "ann", null, "6");
    company.settle();
    assertEquals(List.of("2", "3", "4", "5", "6"), payloads(paris));
    assertEquals(payloads(paris), payloads(rome));
    assertEquals(0, company.status("paris").unconfirmedErasures());
  }

  @ParameterizedTest
  @CsvSource({"true,false", "true,true", "false,true"})
  void anEntryGoesButNoOtherWithItsId(boolean cut, boolean undescribed) {
    if (undescribed) {
      company.tamper = RelayedErasuresTest::undescribed;
    }
    Entry withoutId = berlin.node.append("shared", null, null, "1");
    Entry first = berlin.node.append("shared", null, "a", "2");
    berlin.node.append("shared", null, "a", "33");
    expireAtHeadquarters(cut);

    berlin.erase(withoutId);
    berlin.erase(first);
    company.settle();
    assertEquals(List.of("33"), payloads(paris));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRepeatTakesTheCopyOfAnEntryThatHasExpiredAtItsShopToo(boolean cut) {
    berlin.node.append("shared", null, "a", "1");
    expireAtHeadquarters(cut);
    expire(berlin);

    berlin.erase(berlin.node.append("shared", null, "a", "1"));
    company.settle();
    assertEquals(List.of(), payloads(paris));
    var records = CellKinds.records();
    assertEquals(
        List.of(),
        hq.node.store.all(records.kind()).stream()
            .filter(one -> one.name().startsWith("content/") && records.value(one).length > 0)
            .toList(),
        "no hash is kept");
  }

  @Test
  void aLockAtTheOtherShopKeepsItsCopy() {
    berlin.node.append("shared", "ann", null, "1");
    expireAtHeadquarters(false);
    paris.write(new StreamPolicy("shared", NONE, NONE, false)::write);

    berlin.node.erase("ann");
    company.settle();
    assertEquals(List.of("1"), payloads(paris));
    assertEquals(1, company.status("paris").report().getSpared());
  }

  @Test
  void aShopLearnsNothingOfAStreamThatItDoesNotGet() {
    Member rome =
        company.open("rome", hq.define("rome", "{'down':{'streams':['catalog']}}"), Duration.ZERO);
    Entry entry = berlin.node.append("shared", "ann", null, "1");
    hq.node.append("catalog", null, null, "2");
    expireAtHeadquarters(true);
    List<ErasureBatch> sent = new ArrayList<>();
    changeResponses(
        2,
        response -> {
          sent.add(response.getErasures().toBuilder().clearMark().build());
          return response;
        });

    berlin.erase(entry);
    berlin.node.erase("ann");
    company.settle();
    assertEquals(Set.of(ErasureBatch.getDefaultInstance()), Set.copyOf(sent));
    assertEquals(List.of(), payloads(paris));
    assertEquals(List.of("2"), rome.payloads("**"));
  }

  @Test
  void aStoredMarkWithoutRelayedErasuresConfirmsNothingAndTheyComeAgain() {
    berlin.node.append("shared", "ann", null, "1");
    expireAtHeadquarters(false);
    LinkedCluster shop = company.shops.get(1);
    Transport line = shop.transport;
    company.tamper =
        request ->
            request.toBuilder()
                .setReport(request.getReport().toBuilder().clearErasedRelayed())
                .build();
    changeResponses(
        1,
        response ->
            response.hasErasures()
                ? response.toBuilder()
                    .setErasures(response.getErasures().toBuilder().clearRelayed())
                    .build()
                : response);
    berlin.node.erase("ann");
    company.settle();
    assertEquals(List.of("1"), payloads(paris));
    assertEquals(1, company.status("paris").report().getErased().getCursorCount());
    assertEquals(1, company.status("paris").unconfirmedErasures());

    // Such a mark was stored without the flag.
    paris.write(
        batch -> {
          Progress progress = Received.from(batch, Provenance.HQ).progress();
          Received.store(
              batch, Provenance.HQ, progress.toBuilder().clearErasuresRepeated().build());
        });
    company.tamper = request -> request;
    shop.transport = line;
    paris.restart();
    company.settle();
    assertEquals(List.of(), payloads(paris));
    assertEquals(0, company.status("paris").unconfirmedErasures());
  }

  @Test
  void aShopRecordsAnErasureThatCannotReachItsExpiredCopies() {
    berlin.node.append("shared", "ann", null, "1");
    expireAtHeadquarters(false);
    expire(paris);

    berlin.node.erase("ann");
    company.settle();
    assertEquals(
        List.of(List.of("site:hq", "berlin", ErasureCell.hashOf("ann"))),
        paris.node.data.retention().erasures().stream()
            .map(one -> List.of(one.by(), one.scope().site(), one.target()))
            .toList());
  }

  private void changeResponses(int index, UnaryOperator<DownResponse> change) {
    LinkedCluster shop = company.shops.get(index);
    Transport line = shop.transport;
    shop.transport =
        (route, secret, body) -> {
          byte[] response = line.post(route, secret, body);
          return route.equals("down")
              ? Wire.encode(
                  change.apply(Wire.decode(DownResponse.parser(), response, Wire.MAX_BYTES)))
              : response;
        };
    shop.first().restart();
  }

  /** Gives the erasures the form of those that were stored without a description. */
  private static UpRequest undescribed(UpRequest request) {
    if (!request.hasErasures()) {
      return request;
    }
    ErasureBatch.Builder batch = request.getErasures().toBuilder();
    batch.getEntriesBuilderList().forEach(one -> one.clearWritten().clearCopies());
    return request.toBuilder().setErasures(batch).build();
  }

  private void expireAtHeadquarters(boolean cut) {
    company.run(12);
    if (cut) {
      hq.write(new StreamPolicy("**", SOON, SOON, true)::write);
      NewEntry filler = new NewEntry("filler", "text/plain", new byte[1], EntryAttributes.NONE);
      hq.write(batch -> Collections.nCopies(LogStart.BLOCK, filler).forEach(batch::append));
      company.advance(Duration.ofMinutes(3));
    }
    expire(hq);
    assertEquals(cut, hq.node.state().cuts().size() > 0, "cut");
  }

  private void expire(Member at) {
    at.write(new StreamPolicy("shared", SOON, SOON, true)::write);
    company.settle();
    at.write(new StreamPolicy("shared", NONE, NONE, true)::write);
    assertEquals(List.of(), payloads(at), "expired");
  }

  private static List<String> payloads(Member at) {
    return at.payloads("shared").stream().sorted().toList();
  }
}

package io.parley.app.product;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.correction.service.Change;
import io.parley.app.correction.service.EventName;
import io.parley.app.site.proto.Omission;
import io.parley.app.site.proto.Page;
import io.parley.app.site.service.link.Link;
import io.parley.app.site.service.transfer.Host;
import io.parley.node.state.Appended;
import io.parley.node.state.Value;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Identity;
import io.parley.replica.NewEntry;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;

/** One day of a company. A sale's amount is its id. */
final class Day implements AutoCloseable {
  final Company company;
  final Cluster berlin;
  final Random random;
  final Instant begun;

  Day(long seed, int nodes, int shops, int shopNodes) {
    ChangingZone.set(0, true);
    try {
      company =
          new Company(
              new Setup(seed, nodes, shops, seed % 2 == 0, false, Set.of(Draw.Kind.RESTORE)),
              shopNodes,
              one -> {});
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
    company.rest();
    berlin = company.shops.get(0);
    random = new Random(seed);
    begun = Clock.instant(company.clock.now());
  }

  String period() {
    return LocalDate.ofInstant(begun, ZoneOffset.UTC).toString();
  }

  Server any(Cluster cluster) {
    return cluster.nodes().get(random.nextInt(cluster.size));
  }

  byte[] payload(int amount, Instant time) {
    return "{\"sale\":1,\"amount\":%s,\"time\":\"%s\"}".formatted(amount, time).getBytes(UTF_8);
  }

  /** Returns the entry's place. */
  String sell(int amount) {
    return sell("sales.berlin", amount, begun);
  }

  String sell(String stream, int amount, Instant time) {
    var attributes = new EntryAttributes("k" + amount, Identity.of("r" + amount), null);
    var sale = new NewEntry(stream, "application/json", payload(amount, time), attributes);
    Appended place =
        Host.await(any(berlin).data.log().append(List.of(sale), null).toCompletableFuture()).get(0);
    return place.origin() + "/" + place.sequence();
  }

  void correct(Cluster at, int amount, byte[] replacement) {
    correct(at, "sales.berlin", amount, replacement);
  }

  void correct(Cluster at, String stream, int amount, byte[] replacement) {
    Change change =
        new Change(
            new EventName.ByIdentity(Identity.of("r" + amount), null, true),
            "wrong",
            true,
            null,
            replacement == null ? null : type -> new Value(type, replacement));
    at.first()
        .commit(at.first().apps.corrections().correcting(stream, List.of(change), "clerk", 0));
  }

  void erase(Cluster at, int amount) {
    at.first().commit(at.first().data.retention().erasingKey("k" + amount, null, "asked", null));
  }

  void sendUp(String... streams) {
    Server hq = company.hq.first();
    hq.commit(
        hq.transfers
            .sites()
            .putting(
                berlin.token,
                "{\"up\":{\"streams\":[\"%s\"]}}".formatted(String.join("\",\"", streams))));
    company.rest();
  }

  /** Lets headquarters change Berlin's pages before it stores them. */
  void tamper(UnaryOperator<Page.Builder> change) {
    company.tamper =
        (shop, request) ->
            shop.equals("berlin") && request.hasPage()
                ? request.toBuilder().setPage(change.apply(request.getPage().toBuilder())).build()
                : request;
  }

  /** Returns what the check prints after a closing on a later day. */
  String closeAndCheck() {
    passDay();
    close(period());
    return check();
  }

  void passDay() {
    company.rest();
    company.clock.pass(Duration.ofDays(1));
    company.rest();
  }

  void close(String period) {
    var closing = company.close(company.hq.first(), period, false);
    company.run(8);
    company.rest();
    closing.join();
  }

  String closeAndCheckAll(LocalDate period) {
    company.rest();
    close(period.toString());
    return new Answers(company.hq.first()).recomputeComplete(List.of(), company);
  }

  String check() {
    return new Answers(any(company.hq)).recomputeComplete(List.of(period()), company);
  }

  String warnings() {
    return warnings(period());
  }

  String warnings(String period) {
    return String.valueOf(new Answers(company.hq.first()).period(period).get("warnings"));
  }

  Link link() {
    return berlin.first().transfers.link().orElseThrow();
  }

  List<String> omitted(Omission.Cause cause) {
    return link().status().omissions().stream()
        .filter(one -> one.getCause() == cause)
        .map(one -> one.getOrigin() + "/" + one.getFirst())
        .toList();
  }

  @Override
  public void close() {
    try {
      company.close();
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}

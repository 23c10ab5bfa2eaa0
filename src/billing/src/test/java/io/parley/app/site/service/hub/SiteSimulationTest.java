package io.parley.app.site.service.hub;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.Seeds;
import io.parley.Trials;
import io.parley.app.site.LinkException;
import io.parley.app.site.RefusedEntry;
import io.parley.app.site.Secret;
import io.parley.app.site.proto.Failure;
import io.parley.app.site.service.hub.LinkedCluster.Member;
import io.parley.app.site.service.link.LinkStatus;
import io.parley.app.view.service.SiteReports;
import io.parley.app.view.service.ViewNode;
import io.parley.app.view.service.Views;
import io.parley.entry.Original;
import io.parley.node.state.DefinitionService;
import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.NewEntry;
import io.parley.replica.RetentionLimits;
import io.parley.replica.StoreException;
import io.parley.replica.internal.Provenance;
import io.parley.retention.StreamPolicy;
import io.parley.tlog.Policy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** I27: each entry crosses a link once, and an erasure follows it. */
class SiteSimulationTest {
  private static final String NARROW =
      "{'up':{'streams':['sales.{site}','shared','brief']},'down':{'streams':['catalog','shared','brief'],'registers':['price/']}}";
  private static final String WIDE = NARROW.replace("'sales.{site}'", "'*.{site}'");
  private static final List<String> UP = List.of("sales.", "stock.");

  private final Set<String> reached = new TreeSet<>();

  @Test
  void i27HoldsWithLostAndLateMessagesCrashesSplitsRestoresAndErasures(TestInfo test) {
    Seeds seeds = Seeds.of(test, Trials.of(120));
    seeds.run(seed -> new World(seed).run());
    if (seeds.areFixed()) {
      assertEquals(
          Set.of(
              "answered",
              "behind",
              "complete",
              "erased",
              "forked",
              "headquarters restored",
              "passed on",
              "set aside",
              "stored twice",
              "withheld"),
          reached);
    }
  }

  private record Request(String route, Secret secret, byte[] body) {}

  private final class World {
    private final Random random;
    private final LinkedCluster hq;
    private final List<LinkedCluster> shops = new ArrayList<>();
    private final List<Request> late = new ArrayList<>();
    private final Map<Member, List<Changes>> dumps = new HashMap<>();
    private final Set<String> offline = new HashSet<>();
    private final Set<String> erased = new HashSet<>();
    private final Map<String, String> keys = new HashMap<>();

    /** The payloads that must reach headquarters. */
    private final Set<String> due = new TreeSet<>();

    private final Set<String> sales = new TreeSet<>();

    /** By the time at which a closing has asked, the sales that the shops had made by then. */
    private final NavigableMap<Long, Set<String>> asked = new TreeMap<>();

    /** How many entries the shops have erased before they could be sent. */
    private int withheld;

    /** An entry of berlin that headquarters refuses. */
    private Entry oversized;

    private final boolean restoresShop;
    private final boolean restoresHq;

    /** Whether berlin erases entries that paris has, and that have expired at headquarters. */
    private final boolean relays;

    /** Whether the restored end begins without erasures that only the other end still has. */
    private final boolean forgets;

    private boolean faulty = true;
    private boolean widened;
    private int count;

    World(long seed) {
      random = new Random(seed * 7919L + 1);
      restoresShop = seed % 3 == 1;
      restoresHq = seed % 3 == 2;
      relays = seed % 6 == 3;
      forgets = seed % 6 > 3;
      hq = new LinkedCluster("hq", LinkedCluster.START, seed).with(restoresHq ? 1 : 2);
      hq.members.forEach(one -> one.observer = changes -> requireWholeBatches(one, changes));
      hq.first().node.write(hq.first().sites().puttingTemplate("shop", NARROW.replace('\'', '"')));
      hq.first().node.define("v", "{'streams':'sales.*','period':'day'}");
      hq.first()
          .write(
              new StreamPolicy(
                      "small.berlin", RetentionLimits.NONE, new RetentionLimits(0, 0, 5), true)
                  ::write);
      for (String name : List.of("berlin", "paris")) {
        long skew = seed % 2 == 0 ? 0 : TimeUnit.HOURS.toMicros(name.equals("berlin") ? 3 : -2);
        LinkedCluster shop =
            new LinkedCluster(name, hq.network.time() + skew, seed + 1000L * name.length());
        shop.token = hq.first().define(name, "{'template':'shop'}");
        shop.transport = (route, secret, body) -> post(name, new Request(route, secret, body));
        shops.add(shop.with(name.equals("berlin") ? 1 : 2));
        skews.put(shop, skew);
      }
      hq.network.settle();
      dumps.put(hq.first(), hq.first().dump());
    }

    private final Map<LinkedCluster, Long> skews = new LinkedHashMap<>();

    /** Each network has a clock of its own, which its commits and rounds move. */
    private void synchronize() {
      long now = hq.network.time();
      for (LinkedCluster shop : shops) {
        now = Math.max(now, shop.network.time() - skews.get(shop));
      }
      hq.network.advanceTo(now);
      for (LinkedCluster shop : shops) {
        shop.network.advanceTo(now + skews.get(shop));
      }
    }

    private byte[] post(String site, Request request) {
      synchronize();
      if (offline.contains(site) || chance(15)) {
        if (chance(2)) {
          late.add(request);
        }
        throw new LinkException(LinkException.UNREACHABLE, "The request is lost");
      }
      byte[] response = deliver(request);
      if (chance(10)) {
        late.add(request);
      }
      if (chance(15)) {
        throw new LinkException(LinkException.UNREACHABLE, "The response is lost");
      }
      return response;
    }

    private byte[] deliver(Request request) {
      Member to = any(hq.members);
      to.node.next = failure();
      try {
        return to.serve(request.route(), request.secret(), request.body());
      } catch (LinkException e) {
        if (e.type().equals(LinkException.BEHIND)) {
          reached.add("behind");
        }
        throw e;
      } finally {
        to.node.next = ViewNode.Failure.NONE;
      }
    }

    private ViewNode.Failure failure() {
      return chance(20) ? any(List.of(ViewNode.Failure.values())) : ViewNode.Failure.NONE;
    }

    private boolean chance(int oneIn) {
      return faulty && random.nextInt(oneIn) == 0;
    }

    private <T> T any(List<T> all) {
      return all.get(random.nextInt(all.size()));
    }

    private List<LinkedCluster> clusters() {
      return Stream.concat(Stream.of(hq), shops.stream()).toList();
    }

    void run() {
      int erasesAt = relays ? 1 + random.nextInt(300) : -1;
      if (relays) {
        shareBriefly();
      } else if (forgets) {
        forgetErasures(restoresHq ? hq.first() : shops.get(0).first());
      }
      for (int i = 0; i < 350; i++) {
        if (i == erasesAt) {
          shops.get(0).first().node.erase("brief");
        }
        step();
      }
      faulty = false;
      offline.clear();
      clusters().forEach(one -> one.network.split(List.of()));
      clusters().forEach(one -> one.network.settle());
      widen();
      for (int i = 0; i < (oversized == null ? 70 : 110); i++) {
        clusters().forEach(LinkedCluster::second);
        synchronize();
        resync();
        clusters().forEach(one -> one.members.forEach(Member::eraseLateCopies));
      }
      check();
    }

    private void shareBriefly() {
      faulty = false;
      shops.get(0).first().node.append("brief", "brief", null, "1");
      hq.first().node.append("brief", "brief", null, "2");
      runAll(20);
      assertEquals(2, shops.get(1).first().payloads("brief").size());
      hq.first()
          .write(
              new StreamPolicy("brief", RetentionLimits.NONE, new RetentionLimits(1, 0, 0), true)
                  ::write);
      runAll(10);
      assertEquals(List.of(), hq.first().payloads("brief"));
      faulty = true;
    }

    private void forgetErasures(Member at) {
      faulty = false;
      shops.get(0).first().node.append("shared", null, "gone", "\"gone\"");
      shops.get(0).first().node.append("shared", "gone", null, "\"gone\"");
      shops.get(1).first().node.append("stock.paris", "gone", null, "\"paris\"");
      widen();
      runAll(20);
      dumps.put(at, at.dump());
      at.erase(at.feed("shared").get(0));
      at.node.erase("gone");
      runAll(20);
      at.restore(dumps.get(at));
      // What berlin returns must not reach the other shop's entry.
      if (restoresShop) {
        due.add("\"paris\"");
      }
      faulty = true;
    }

    private void runAll(int seconds) {
      for (int i = 0; i < seconds; i++) {
        clusters().forEach(LinkedCluster::second);
        synchronize();
      }
    }

    private void step() {
      synchronize();
      LinkedCluster shop = any(shops);
      int choice = random.nextInt(100);
      if (choice < 2) {
        any(clusters()).network.split(List.of(Set.of("n1")));
      } else if (choice < 5) {
        any(clusters()).network.split(List.of());
      } else if (choice < 7) {
        any(any(clusters()).members).restart();
      } else if (choice < 9) {
        offline.clear();
        if (random.nextBoolean()) {
          offline.add(shop.name);
        }
      } else if (choice < 10) {
        hq.advance(any(List.of(Duration.ofSeconds(20), Duration.ofDays(1))));
      } else if (choice < 12) {
        dumpOrRestore();
      } else if (choice < 13) {
        erase();
      } else if (choice < 14 && random.nextInt(3) == 0) {
        widen();
      } else if (choice < 17 && !late.isEmpty()) {
        deliverLate(late.remove(random.nextInt(late.size())));
      } else if (choice < 19) {
        resync();
      } else if (choice < 25) {
        publish(any(hq.members));
      } else if (choice < 45) {
        sell(shop, any(shop.members));
      } else if (choice < 47) {
        ask(any(hq.members));
      } else if (choice < 49) {
        withhold(shop);
      } else {
        tick(shop);
      }
    }

    /** Writes what a closing begins with. */
    private void ask(Member at) {
      at.write(
          batch ->
              asked.put(
                  DefinitionService.record(batch, Views.CLOSING, SiteReports.BARRIER, "0")
                      .timestamp(),
                  Set.copyOf(sales)));
    }

    private void withhold(LinkedCluster shop) {
      boolean berlin = shop.name.equals("berlin");
      // A restore would take such an entry back.
      if (berlin && restoresShop) {
        return;
      }
      Member till = any(shop.members);
      if (berlin && oversized == null && random.nextInt(8) == 0) {
        oversized = till.node.append("small.berlin", null, null, "123456");
      } else {
        till.erase(till.node.append("void." + shop.name, null, null, "0"));
        withheld++;
      }
    }

    private void setAside(Member at, SiteStatus site) {
      Contacts.refused(site.report())
          .ifPresent(
              entry -> {
                assertEquals(RefusedEntry.name(oversized), entry);
                reached.add("set aside");
                at.node.write(at.sites().settingAside(site.site().name(), entry));
              });
    }

    private void requireAnswered(LinkedCluster shop, Member at, Set<String> there) {
      for (SiteReports.Sent sent : at.sites().reports().of(at.node.views.get("v").definition())) {
        Map.Entry<Long, Set<String>> question = asked.floorEntry(sent.answered());
        if (sent.site().equals(shop.name) && question != null) {
          reached.add("answered");
          assertEquals(
              List.of(),
              question.getValue().stream()
                  .filter(
                      sale ->
                          sale.contains(shop.name)
                              && !there.contains(sale)
                              && !erased.contains(keys.get(sale)))
                  .toList(),
              "missing although the site has answered");
        }
      }
    }

    private void requireCounted(Member at) {
      if (withheld > 0) {
        reached.add("withheld");
      }
      assertEquals(
          List.of((long) withheld, oversized == null ? 0L : 1L),
          Stream.of("void.*", "small.*")
              .map(
                  streams ->
                      at.shortfalls(streams).stream().mapToLong(SiteReports.Shortfall::count).sum())
              .toList(),
          "withheld, and set aside");
    }

    private void deliverLate(Request request) {
      try {
        deliver(request);
      } catch (LinkException e) {
        assertNotEquals(LinkException.INVALID, e.type(), e.getMessage());
      }
    }

    private void tick(LinkedCluster shop) {
      hq.second();
      synchronize();
      shop.network.round();
      shop.network.sign();
      for (Member one : shop.members) {
        one.node.next = failure();
        boolean crashes = one.node.next != ViewNode.Failure.NONE;
        try {
          one.transfers.supervise();
        } catch (StoreException e) {
          assertTrue(crashes);
        }
        one.node.next = ViewNode.Failure.NONE;
        if (crashes) {
          // Lets the replica load what the commit has left.
          one.write(batch -> {});
          one.restart();
        }
      }
      requireComplete(shop, any(hq.members));
    }

    /**
     * A restored shop and a wrong clock can both stamp an entry before a time that was reported.
     */
    private void requireComplete(LinkedCluster shop, Member at) {
      if (at.sites().all().isEmpty() || restoresShop) {
        return;
      }
      long complete = at.sites().status(shop.name).complete();
      Set<String> there =
          at.node.local.entries().stream()
              .filter(Entry::hasBody)
              .map(LinkedCluster::text)
              .collect(Collectors.toSet());
      requireAnswered(shop, at, there);
      for (Member one : shop.members) {
        for (Entry entry : one.node.local.entries()) {
          if (entry.stream().startsWith("sales.")
              && entry.timestamp() < complete
              && entry.hasBody()
              && !erased.contains(entry.attributes().key())) {
            reached.add("complete");
            assertTrue(
                there.contains(LinkedCluster.text(entry)),
                () -> "missing although complete: " + entry);
          }
        }
      }
    }

    private void dumpOrRestore() {
      if (!restoresShop && !restoresHq) {
        return;
      }
      Member one = restoresHq ? hq.first() : shops.get(0).first();
      if (!dumps.containsKey(one) || random.nextBoolean()) {
        dumps.put(one, one.dump());
        return;
      }
      one.restore(dumps.get(one));
      if (restoresHq) {
        reached.add("headquarters restored");
        widened = false;
        // Erasures go back too, so they are made again.
        hq.advance(Duration.ofSeconds(10));
        erased.forEach(one.node::erase);
      } else {
        // What the shop had not sent is lost with its disk.
        late.clear();
        Set<String> kept = new HashSet<>(one.payloads("**"));
        // A node that has crashed after a commit may not show it yet.
        hq.members.stream()
            .flatMap(at -> at.dump().stream())
            .flatMap(changes -> changes.entries().stream())
            .filter(Entry::hasBody)
            .forEach(entry -> kept.add(LinkedCluster.text(entry)));
        due.removeIf(payload -> payload.contains("berlin") && !kept.contains(payload));
      }
    }

    /**
     * A dump from before the enrolment lacks the credential, and two nodes can enrol in a split.
     */
    private void replaceToken(LinkedCluster shop) {
      String error =
          Optional.ofNullable(shop.first().link().failure()).map(Failure::getMessage).orElse("");
      if (error.contains("has been used") || error.contains("is revoked")) {
        shop.token = hq.first().sites().newToken(shop.name);
        hq.first().node.write(hq.first().sites().replacing(shop.token));
        hq.network.settle();
        shop.members.forEach(Member::restart);
      }
    }

    private void resync() {
      shops.forEach(this::replaceToken);
      Member administered = any(hq.members);
      for (SiteStatus site : administered.sites().all()) {
        setAside(administered, site);
        if (site.state() == SiteStatus.State.FORKED) {
          assertTrue(restoresShop, "forked without a restore");
          reached.add("forked");
          hq.members.stream()
              .filter(
                  at -> at.sites().status(site.site().name()).state() == SiteStatus.State.FORKED)
              .findFirst()
              .ifPresent(at -> at.node.write(at.sites().resyncing(site.site().name())));
        }
      }
    }

    private void widen() {
      if (!widened) {
        widened = true;
        hq.first().node.write(hq.first().sites().puttingTemplate("shop", WIDE.replace('\'', '"')));
      }
    }

    private void erase() {
      String key = "k" + random.nextInt(3);
      if (erased.add(key)) {
        // More than the skew that a link ignores.
        hq.advance(Duration.ofSeconds(10));
        any(hq.members).node.erase(key);
      }
    }

    private void publish(Member at) {
      String name = "price/" + random.nextInt(6);
      switch (random.nextInt(4)) {
        case 0 -> at.delete(name);
        case 1 -> at.node.append("catalog", null, null, "\"item " + count++ + "\"");
        default -> at.put(name, "" + count++);
      }
    }

    private void sell(LinkedCluster shop, Member till) {
      int number = count++;
      String stream = random.nextInt(8) == 0 ? "shared" : any(UP) + shop.name;
      if (random.nextInt(6) == 0) {
        till.write(
            batch -> {
              for (int i = 0; i < 3; i++) {
                String payload = "\"batch %s %d/%d\"".formatted(shop.name, number, i);
                batch.append(
                    new NewEntry(
                        stream, "application/json", payload.getBytes(UTF_8), EntryAttributes.NONE));
                due.add(payload);
              }
            });
        return;
      }
      String key = "k" + number % 9;
      String payload = "\"%s %d\"".formatted(shop.name, number);
      String id = number % 2 == 0 ? "id" + number / 2 : null;
      if (!erased.contains(key)) {
        keys.put(payload, key);
        if (stream.startsWith("sales.")) {
          sales.add(payload);
        }
        due.add(payload);
        till.node.append(stream, key, id, payload);
        if (id != null && random.nextBoolean()) {
          any(shop.members).node.append(stream, key, id, payload);
        }
      }
    }

    private void requireWholeBatches(Member at, Changes changes) {
      for (Entry entry : changes.entries()) {
        String payload = entry.hasBody() ? LinkedCluster.text(entry) : "";
        if (payload.startsWith("\"batch")) {
          String batch = payload.substring(0, payload.indexOf('/') + 1);
          assertEquals(
              3,
              changes.entries().stream()
                  .filter(Entry::hasBody)
                  .map(LinkedCluster::text)
                  .filter(one -> one.startsWith(batch))
                  .distinct()
                  .count(),
              () -> batch + " is not whole at " + at.id);
        }
      }
    }

    private void check() {
      shops.forEach(
          shop -> shop.members.forEach(one -> assertNull(one.link().failure(), shop.name)));
      List<String> expected = due.stream().filter(one -> !erased.contains(keys.get(one))).toList();
      for (Member at : hq.members) {
        List<Entry> copies =
            at.feed("**").stream().filter(one -> one.attributes().from() != null).toList();
        List<String> extra = new ArrayList<>(copies.stream().map(LinkedCluster::text).toList());
        List<String> missing = expected.stream().filter(one -> !extra.remove(one)).toList();
        assertEquals(List.of(List.of(), List.of()), List.of(missing, extra), "missing, and extra");
        if (at.node.local.entries().stream().filter(one -> one.attributes().from() != null).count()
            > copies.size()) {
          reached.add("stored twice");
        }
        requireOrder(copies);
        requireCounted(at);
        for (SiteStatus site : at.sites().all()) {
          assertEquals(
              List.of(SiteStatus.State.CONNECTED, 0, false, 0L),
              List.of(
                  site.state(),
                  site.unconfirmedErasures(),
                  site.received().hasGap(),
                  site.received().getConflicts()),
              () ->
                  "%s at %s, time %d: %s"
                      .formatted(
                          site.site().name(),
                          at.id,
                          hq.network.time(),
                          site.report().getFailure()));
        }
      }
      Member at = hq.first();
      for (Entry copy : at.feed("sales.*").stream().limit(3).toList()) {
        Policy policy =
            Policy.parse(
                at.sites().keys(copy.attributes().from().site()).stream()
                    .map(key -> "log " + key.getVkey() + "\n")
                    .collect(Collectors.joining("", "", "quorum none\n")));
        assertArrayEquals(
            copy.payload(), Original.of(copy).orElseThrow().receipt(true).verify(policy).payload());
      }
      shops.forEach(shop -> shop.members.forEach(one -> check(shop, one)));
      if (relays) {
        reached.add("passed on");
        shops.get(1).members.forEach(one -> assertEquals(List.of("2"), one.payloads("brief")));
      }
    }

    /** Within a stream, because a wider filter fills the new streams in later. */
    private void requireOrder(List<Entry> copies) {
      Map<List<?>, Long> last = new HashMap<>();
      for (Entry copy : copies) {
        Provenance from = copy.attributes().from();
        // Which copy of an id is sent depends on the order in which the site's nodes got them.
        if (!restoresShop && Original.of(copy).orElseThrow().entry().header().identity() == null) {
          Long before =
              last.put(List.of(from.site(), from.origin(), copy.stream()), from.sequence());
          assertTrue(before == null || before < from.sequence(), () -> "out of order: " + from);
        }
      }
    }

    private void check(LinkedCluster shop, Member one) {
      assertFalse(one.payloads("**").contains("\"gone\""), "an erasure stays undone");
      assertTrue(restoresShop || one.link().lost().getLatest() == 0, "lost without a restore");
      assertEquals(hq.first().registers("price/"), one.registers("price/"));
      assertEquals(
          List.of(LinkStatus.State.CONNECTED, 0L),
          List.of(one.link().state(), one.link().lag().entries()),
          one.link()::toString);
      for (String stream : List.of("catalog", "shared")) {
        List<String> has = one.payloads(stream);
        assertEquals(
            has.size(), Set.copyOf(has).size(), () -> "doubled at " + shop.name + ": " + has);
        // A restore loses entries at one end only, and nothing returns to where it came from.
        Set<String> wanted = new TreeSet<>(hq.first().payloads(stream));
        wanted.removeIf(payload -> restoresShop && payload.contains(shop.name));
        wanted.removeAll(has);
        assertEquals(Set.of(), wanted);
      }
      for (Entry entry : one.node.local.entries()) {
        if (entry.hasBody()) {
          assertFalse(
              erased.contains(entry.attributes().key()),
              () -> "not erased: " + LinkedCluster.text(entry));
          assertFalse(
              entry.attributes().from() != null && LinkedCluster.text(entry).contains(shop.name),
              "came back");
        } else {
          reached.add("erased");
        }
      }
    }
  }
}

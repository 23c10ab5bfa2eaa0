package io.parley.app.product;

import io.parley.app.product.Model.Copy;
import io.parley.app.product.Model.Sale;
import io.parley.app.product.Step.Form;
import io.parley.node.error.ReplicationException;
import jakarta.json.JsonObject;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/** Makes all random choices of a run, and gives the world steps that need no further choice. */
final class Director {
  private static final long HOUR = Clock.micros(Duration.ofHours(1));
  private static final long DAY = 24 * HOUR;

  /** What can happen between a backup's last increment and the loss of the disks. */
  private static final List<Draw.Kind> QUICK =
      List.of(
          Draw.Kind.SEND,
          Draw.Kind.SEND,
          Draw.Kind.TICK,
          Draw.Kind.TICK,
          Draw.Kind.CLOSE,
          Draw.Kind.FORCE,
          Draw.Kind.RETRY,
          Draw.Kind.REFUND,
          Draw.Kind.ERASE_KEY,
          Draw.Kind.ERASE_ENTRY,
          Draw.Kind.SHOP_ERASES_KEY,
          Draw.Kind.SHOP_ERASES_ENTRY,
          Draw.Kind.CORRECT,
          Draw.Kind.REPRICE);

  private final Setup setup;
  private final World world;
  private final Company company;
  private final Cluster hq;
  private final Model model;
  private Random random;
  private int sales;
  private int offset;

  Director(Setup setup, World world) {
    this.setup = setup;
    this.world = world;
    this.company = world.company;
    this.hq = company.hq;
    this.model = world.model;
  }

  void play(Draw draw) {
    random = new Random(draw.seed());
    play(draw.kind());
    if (setup.has(Draw.Kind.LOSE_DISK) && draw.seed() % 3 == 0) {
      take(Form.INCREMENTS);
    }
  }

  private boolean take(Form form, Object... values) {
    return world.take(form.with(values));
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private void play(Draw.Kind kind) {
    Server node = any(hq.nodes());
    Cluster cluster = any(company.clusters());
    Optional<Cluster> shop =
        company.shops.isEmpty() ? Optional.empty() : Optional.of(any(company.shops));
    switch (kind) {
      case SEND -> send(newSale(cluster.name, random.nextInt(6) == 0 ? null : newId(cluster)));
      case UNREADABLE -> send(spoil(newSale(cluster.name, newId(cluster))));
      case RETRY -> earlierSale().ifPresent(this::retry);
      case REUSE -> earlierSale().filter(model::isReadable).map(this::reuse).ifPresent(this::send);
      case TICK -> take(Form.TICK, 1 + random.nextInt(4));
      case WAIT -> take(Form.WAIT, any(List.of(3, 5, 13, 24)));
      case REST -> take(Form.REST);
      case CLOSE -> take(Form.CLOSE, day(-1 - random.nextInt(2)), node.id, random.nextInt(5));
      case FORCE -> take(Form.FORCE, day(-random.nextInt(2)), node.id, random.nextInt(5));
      case ERASE_KEY -> take(Form.ERASE_KEY, anyKey(), node.id, hq.name);
      case ERASE_ENTRY -> eraseFound(node);
      case SHOP_ERASES_KEY -> shop.ifPresent(one -> take(Form.ERASE_KEY, anyKey(), "n1", one.name));
      case SHOP_ERASES_ENTRY -> shop.ifPresent(this::eraseAtShop);
      case EXPIRE -> limit(random.nextBoolean() ? hq : cluster, "retention");
      case ARCHIVE -> limit(random.nextBoolean() ? hq : cluster, "archive");
      case HARD_LIMIT -> limit(hq, "hard");
      case SHOP_HARD_LIMIT -> shop.ifPresent(one -> limit(one, "hard"));
      case CUT -> take(Form.CUT, (random.nextBoolean() ? hq : cluster).name);
      case REWIND -> take(Form.REWIND, node.id);
      case SHORT_REWIND -> take(Form.SHORT_REWIND, node.id);
      case DROP_TABLE -> take(Form.DROP_TABLE);
      case TABLE_OUTAGE -> take(Form.TABLE_OUTAGE, company.tableIsDown ? "up" : "down");
      case REDEFINE -> take(company.hasView(hq.first()) ? Form.DELETE_VIEW : Form.DEFINE_VIEW);
      case SPLIT ->
          world.take(random.nextInt(4) == 0 ? Form.JOIN.with() : Form.SPLIT.with(node.id));
      case OFFLINE -> shop.ifPresent(this::disturbLine);
      case CRASH ->
          take(
              Form.CRASH,
              any(cluster.nodes()).id,
              cluster.name,
              random.nextInt(8),
              random.nextBoolean() ? "loses" : "keeps");
      case BACKUP -> take(Form.BACKUP);
      case RESTORE -> take(Form.RESTORE, hq.name);
      case RESTORE_NODE ->
          world.take(hq.size == 1 ? Form.RESTORE.with(hq.name) : Form.RESTORE_NODE.with(node.id));
      case RESTORE_SHOP -> shop.ifPresent(one -> take(Form.RESTORE, one.name));
      case ZONE -> changeZone("daylight");
      case STANDARD_TIME -> changeZone("standard");
      case CORRECT -> correctAny(cluster, any(cluster.nodes()));
      case RIVALS -> correctInSplit(node);
      case REPRICE -> reprice(node);
      case REBUILD -> take(Form.REBUILD);
      case LOSE_DISK -> take(Form.LOSE_DISKS, cluster.name);
      case LOSE_SECONDS -> loseSeconds(cluster);
      case REFUND -> refund(cluster);
      case NEW_NODE -> take(Form.NEW_NODE, node.id);
      case PERIODLESS -> take(Form.PERIODLESS, node.id);
    }
  }

  /** The name of the period that is so many days from today. */
  private String day(int days) {
    return LocalDate.ofEpochDay(company.clock.now() / DAY + days).toString();
  }

  private String anyKey() {
    return "k" + random.nextInt(3);
  }

  /** Sites count for themselves, so they use the same ids. */
  private String newId(Cluster site) {
    return "r" + model.copies.stream().filter(one -> one.sale.site().equals(site.name)).count();
  }

  private Sale newSale(String site, String id) {
    long now = company.clock.now();
    long midnight = now - now % DAY;
    long nearMidnight = Math.min(now, midnight - HOUR + random.nextLong(2 * HOUR));
    long time = random.nextInt(3) == 0 ? nearMidnight : now - random.nextLong(DAY);
    BigDecimal amount = BigDecimal.valueOf(1 + random.nextInt(99_999), 2);
    return new Sale(++sales, site, id, anyKey(), time, amount);
  }

  /** Prefers the latest, which may not have reached the other nodes yet. */
  private Optional<Sale> earlierSale() {
    List<Sale> all =
        model.copies.stream().map(one -> one.sale).filter(one -> one.id() != null).toList();
    List<Sale> some =
        random.nextBoolean() ? all : all.subList(Math.max(0, all.size() - 1), all.size());
    return some.isEmpty() ? Optional.empty() : Optional.of(any(some));
  }

  private Sale reuse(Sale first) {
    Sale next = newSale(first.site(), first.id());
    String key = random.nextBoolean() ? first.key() : next.key();
    Long time = random.nextInt(4) == 0 ? first.time() : next.time();
    return new Sale(next.number(), next.site(), next.id(), key, time, next.amount());
  }

  /** What a correction puts in a sale's place. It has another amount, and perhaps time and key. */
  private Sale replacement(Sale first) {
    Sale other = reuse(first);
    Long time = random.nextBoolean() && first.time() != null ? first.time() : other.time();
    boolean isRefund = first.amount() != null && first.amount().signum() < 0;
    BigDecimal amount = isRefund ? other.amount().negate() : other.amount();
    Sale next = new Sale(other.number(), other.site(), null, other.key(), time, amount);
    return random.nextInt(10) == 0 ? spoil(next) : next;
  }

  /** Half of the refunds cancel a sale, so that a line can add up to zero. */
  private void refund(Cluster site) {
    Sale next = newSale(site.name, random.nextInt(6) == 0 ? null : newId(site));
    Sale paid =
        earlierSale().filter(model::isReadable).filter(any -> random.nextBoolean()).orElse(next);
    BigDecimal amount = paid.amount().abs().negate();
    Long time = random.nextBoolean() && paid.time() != null ? paid.time() : next.time();
    send(new Sale(next.number(), next.site(), next.id(), paid.key(), time, amount));
  }

  private void loseSeconds(Cluster cluster) {
    int safe = model.copies.size();
    if (!take(Form.LAST_INCREMENT, cluster.name)) {
      return;
    }
    List<Draw.Kind> possible = QUICK.stream().filter(setup::has).toList();
    for (int left = 1 + random.nextInt(5); left > 0 && !possible.isEmpty(); left--) {
      play(any(possible));
    }
    take(Form.LOSE_SECONDS, cluster.name);
    if (model.copies.stream().skip(safe).anyMatch(one -> one.rolledBack)) {
      world.reached("lost seconds");
    }
    // A till cannot know which of its last sales the backup has.
    model.copies.stream()
        .skip(Math.max(0, safe - 1))
        .map(one -> one.sale)
        .filter(sale -> sale.id() != null && sale.site().equals(cluster.name))
        .distinct()
        .toList()
        .forEach(this::retry);
  }

  private Sale spoil(Sale sale) {
    return random.nextBoolean()
        ? new Sale(sale.number(), sale.site(), sale.id(), sale.key(), null, sale.amount())
        : new Sale(sale.number(), sale.site(), sale.id(), sale.key(), sale.time(), null);
  }

  private static Instant timeOf(Sale sale) {
    return sale.time() == null ? null : Clock.instant(sale.time());
  }

  private String anyNodeFor(Sale sale) {
    return any(company.cluster(sale.site()).nodes()).id;
  }

  private void send(Sale sale) {
    take(
        Form.SEND,
        sale.number(),
        anyNodeFor(sale),
        sale.site(),
        sale.id(),
        sale.key(),
        timeOf(sale),
        sale.amount());
  }

  private void retry(Sale sale) {
    take(Form.RETRY, sale.number(), anyNodeFor(sale), sale.site());
  }

  /** The copies whose bodies all these nodes of a cluster have. */
  private List<Copy> copiesAt(Cluster cluster, List<Server> nodes) {
    List<Set<Copy>> logs =
        nodes.stream().map(node -> NodeLog.sales(node, cluster.name, model).keySet()).toList();
    return model.copies.stream()
        .filter(one -> logs.stream().allMatch(log -> log.contains(one)))
        .toList();
  }

  /** Prefers the entries that were corrected before. */
  private void correctAny(Cluster cluster, Server node) {
    List<Copy> all = copiesAt(cluster, List.of(node));
    List<Copy> corrections = all.stream().filter(one -> one.corrects != null).toList();
    List<Copy> some = random.nextInt(3) == 0 && !corrections.isEmpty() ? corrections : all;
    if (!some.isEmpty()) {
      correct(cluster, node, any(some));
    }
  }

  private boolean correct(Cluster cluster, Server node, Copy named) {
    boolean voids = random.nextInt(4) == 0;
    Sale sale = replacement(named.original().sale);
    String name = model.nameOf(named);
    return voids
        ? take(Form.VOID, name, node.id, cluster.name, sale.number(), sale.key())
        : take(
            Form.REPLACE,
            name,
            node.id,
            cluster.name,
            sale.number(),
            sale.key(),
            timeOf(sale),
            sale.amount());
  }

  private void correctInSplit(Server node) {
    List<Server> sides =
        Stream.concat(
                Stream.of(node), hq.nodes().stream().filter(other -> !other.equals(node)).limit(1))
            .toList();
    take(Form.SPLIT, node.id);
    List<Copy> common = copiesAt(hq, sides);
    if (!common.isEmpty()) {
      Copy named = any(common);
      int before = model.arrivals.size();
      if (sides.stream().allMatch(side -> correct(hq, side, named))
          && model.arrivals.size() == before + 2) {
        world.reached("rival corrections");
      }
    }
  }

  private void eraseFound(Server node) {
    List<JsonObject> found;
    try {
      found = world.search(node);
    } catch (ReplicationException e) {
      found = List.of();
    }
    if (found.isEmpty()) {
      // The search has made the view catch up, so a replay must do that too.
      take(Form.SEARCH, node.id);
    } else {
      take(Form.ERASE_FOUND, Answers.saleOf(any(found)), node.id);
    }
  }

  private void eraseAtShop(Cluster shop) {
    List<Copy> own = copiesAt(shop, shop.nodes());
    if (!own.isEmpty()) {
      take(Form.ERASE_AT_SHOP, model.nameOf(any(own)), shop.name);
    }
  }

  private void limit(Cluster cluster, String which) {
    world.take(
        any(
            List.of(
                Form.LIMIT_AGE.with(which, cluster.name),
                Form.LIMIT_ENTRIES.with(which, cluster.name, 1 + random.nextInt(3)))));
  }

  private void reprice(Server node) {
    if (!take(Form.CATCH_UP) || !hq.nodes().stream().allMatch(company::canAnswer)) {
      return;
    }
    String from = day(random.nextInt(3) - 1);
    Server rival = any(hq.nodes());
    if (random.nextBoolean()) {
      if (random.nextBoolean()) {
        take(Form.SPLIT, node.id);
      }
      take(Form.BEGIN_TO_FORCE, from, rival.id);
    }
    if (model.rivalries.isOpen() && random.nextInt(3) == 0) {
      take(Form.KEEP_PRICE, node.id);
    } else if (!rival.equals(node) && random.nextBoolean()) {
      take(Form.RIVAL_PRICES, day(random.nextInt(3) - 1), rival.id, from, node.id);
    } else {
      take(Form.REPRICE, from, node.id);
    }
  }

  private void disturbLine(Cluster shop) {
    if (random.nextInt(3) == 0) {
      take(Form.LOSSY);
    } else if (random.nextInt(4) > 0) {
      take(Form.OFFLINE, shop.name);
    } else {
      take(Form.ONLINE);
    }
  }

  private void changeZone(String which) {
    offset = offset == 0 ? any(List.of(-1, 1)) : 0;
    take(Form.ZONE, which, (offset < 0 ? "" : "+") + offset);
  }
}

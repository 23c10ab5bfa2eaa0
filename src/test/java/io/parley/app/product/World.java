package io.parley.app.product;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.access.Rights;
import io.parley.api.group.GroupFields;
import io.parley.api.group.GroupRequest;
import io.parley.api.group.GroupWrites;
import io.parley.app.product.Model.Copy;
import io.parley.app.product.Model.Sale;
import io.parley.app.sink.service.Sinks;
import io.parley.app.site.service.transfer.Host;
import io.parley.crdt.Origin;
import io.parley.node.error.MergeConflictException;
import io.parley.node.error.ReplicationException;
import io.parley.node.state.Appended;
import io.parley.node.writer.Write;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.ExpiryCell;
import io.parley.replica.LogStart;
import io.parley.replica.NewEntry;
import io.parley.replica.RetentionLimits;
import io.parley.replica.internal.Provenance;
import io.parley.replica.internal.StatementStreams;
import io.parley.retention.StreamPolicy;
import jakarta.json.JsonObject;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Takes steps in the product, and tells the model what was acknowledged. */
final class World implements AutoCloseable {
  /** A stream that no view reads, whose entries fill the blocks that a cut needs. */
  static final String FILLER = "filler";

  private static final long HOUR = Clock.micros(Duration.ofHours(1));
  private static final long DAY = 24 * HOUR;

  /** A backup, with what the model must remember of its time. */
  private record Saved(
      Cluster.Backup backup, long time, Map<Copy, Integer> stored, Map<String, String> finals) {}

  private final Model model;
  private final Company company;
  private final Cluster hq;
  private final Comparison comparison;
  private final List<String> trace;
  private final Map<Cluster, Saved> backups = new HashMap<>();
  private final Tills tills;
  private final Clerks clerks;
  private final boolean losesDisks;
  private Random random;

  private int offset;

  /** Whether all nodes of headquarters were restored since the last comparison. */
  private boolean restored;

  /** Adds a line to the trace for each step that does something. */
  World(Setup setup, List<String> trace) throws SQLException {
    ChangingZone.set(0, true);
    this.trace = trace;
    this.losesDisks = setup.has(Step.Kind.LOSE_DISK);
    this.model =
        new Model(
            setup.hasTime(),
            setup.has(Step.Kind.HARD_LIMIT) || setup.has(Step.Kind.SHOP_HARD_LIMIT));
    this.company = new Company(setup, this::noteStored);
    this.hq = company.hq;
    this.tills = new Tills(company, model, line -> say("%s", line));
    this.clerks = new Clerks(company, model, tills, line -> say("%s", line));
    this.comparison = new Comparison(company, model);
    company.clusters().forEach(this::backUp);
  }

  /** Only a shop's entries are in the model before they are stored. */
  private void noteStored(Entry entry) {
    Provenance from = entry.attributes().from();
    if (from != null) {
      Copy copy = model.find(from.site(), from.timestamp()).orElseThrow();
      copy.stored++;
      if (copy.corrects != null) {
        model.arrived(entry.timestamp(), copy.corrects, copy);
      }
    } else if (NodeLog.standsForErased(entry)) {
      model.arrived(entry.timestamp(), clerks.originalOf(entry), null);
    }
  }

  Excuses excuses() {
    return comparison.excuses;
  }

  /** Returns the rare cases that it has met. */
  Set<String> run(List<Step> steps) {
    for (Step step : steps) {
      random = new Random(step.seed());
      try {
        take(step.kind());
      } catch (ReplicationException e) {
        say("  refused: %s", e.getMessage());
      }
      notePrices();
      if (losesDisks && step.seed() % 3 == 0) {
        company.clusters().forEach(Cluster::addIncrements);
      }
    }
    say("rest, and compare");
    rest();
    say("two days pass; close every period, and compare");
    comparison.closeAll();
    rebuild();
    return comparison.reached;
  }

  @SuppressWarnings("AnnotateFormatMethod")
  private void say(String format, Object... values) {
    Instant now = Clock.instant(company.clock.now()).truncatedTo(ChronoUnit.SECONDS);
    trace.add(now + " " + format.formatted(values));
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private void take(Step.Kind kind) {
    Server node = any(hq.nodes());
    Cluster cluster = any(company.clusters());
    Optional<Cluster> shop =
        company.shops.isEmpty() ? Optional.empty() : Optional.of(any(company.shops));
    switch (kind) {
      case SEND, RETRY, REUSE, UNREADABLE -> tills.take(kind, cluster, random);
      case TICK -> tick(1 + random.nextInt(4));
      case WAIT -> pass(Duration.ofHours(any(List.of(3, 5, 13, 24))));
      case REST -> {
        say("rest, and compare");
        rest();
      }
      case CLOSE, FORCE -> close(node, kind == Step.Kind.FORCE);
      case ERASE_KEY -> eraseKey(hq, node);
      case ERASE_ENTRY -> eraseFound(node);
      case SHOP_ERASES_KEY -> shop.ifPresent(one -> eraseKey(one, one.first()));
      case SHOP_ERASES_ENTRY -> shop.ifPresent(this::eraseAtShop);
      case EXPIRE, ARCHIVE -> limit(random.nextBoolean() ? hq : cluster, kind);
      case HARD_LIMIT -> limit(hq, kind);
      case SHOP_HARD_LIMIT -> shop.ifPresent(one -> limit(one, Step.Kind.HARD_LIMIT));
      case CUT -> cut(random.nextBoolean() ? hq : cluster);
      case REWIND -> rewind(node, 0);
      case SHORT_REWIND -> rewind(node, company.clock.now() - HOUR);
      case DROP_TABLE -> {
        say("drop the table");
        comparison.table.dropping();
        company.dropTable();
      }
      case TABLE_OUTAGE -> {
        company.tableIsDown = !company.tableIsDown;
        say("the table's database is %s", company.tableIsDown ? "down" : "up");
      }
      case REDEFINE -> redefine();
      case SPLIT -> split(random.nextInt(4) == 0 ? null : node.id);
      case OFFLINE -> shop.ifPresent(this::disturbLine);
      case CRASH -> crash(cluster);
      case BACKUP -> {
        say("back up all nodes");
        company.clusters().forEach(this::backUp);
      }
      case RESTORE -> restoreHq();
      case RESTORE_NODE -> {
        if (hq.size == 1) {
          restoreHq();
        } else {
          restoreNode(node.id);
        }
      }
      case RESTORE_SHOP -> shop.ifPresent(this::restoreShop);
      case ZONE, STANDARD_TIME -> changeZone(kind == Step.Kind.STANDARD_TIME);
      case CORRECT -> clerks.correct(cluster, any(cluster.nodes()), random);
      case RIVALS -> correctInSplit(node);
      case REPRICE -> reprice(node);
      case REBUILD -> {
        say("rest, and compare");
        rest();
        rebuild();
      }
      case LOSE_DISK -> loseDisks(cluster);
      case NEW_NODE -> replaceNode(node.id);
      case PERIODLESS -> {
        say("define a view without periods at %s", node.id);
        company.definePeriodless(node);
      }
    }
  }

  private void tick(int ticks) {
    say("%d ticks", ticks);
    company.run(ticks);
  }

  private void pass(Duration time) {
    say("%d hours pass", time.toHours());
    company.clock.pass(time);
  }

  private void rest() {
    company.rest();
    if (restored) {
      // An idle sink asks now and then whether writes are lost, and the answer takes gossip rounds.
      company.run(10);
      company.rest();
      restored = false;
    }
    if (!company.hasView(hq.first())) {
      defineAgain();
      company.rest();
    }
    notePrices();
    comparison.compare(false);
  }

  /** Call it after a comparison. */
  private void rebuild() {
    say("build the views of all nodes again");
    Figures before = comparison.figures(hq.first());
    hq.nodes().forEach(node -> hq.restart(node.id, node.disk.withoutIndexes()));
    before.require(comparison.figures(hq.first()), "a rebuilt view answers as before");
  }

  /** The model is told of no loss, so every sale, erasure and statement must come back. */
  private void loseDisks(Cluster cluster) {
    if (cluster.addIncrements()) {
      say("%s loses its disks, and is restored from its continuous backups", cluster.name);
      cluster.restore(cluster.continuousBackup());
      if (cluster.equals(hq)) {
        comparison.lostDisks();
      }
    }
  }

  private void replaceNode(String id) {
    if (hq.size == 1) {
      return;
    }
    say("rest, give %s an empty disk, and rest", id);
    rest();
    Figures before = comparison.figures(hq.first());
    List<Object> log = logOfHq();
    hq.restart(id, Disk.empty());
    rest();
    // Minutes have passed, in which an entry may have expired or a period closed.
    if (log.equals(logOfHq())) {
      before.require(comparison.figures(hq.first()), "a new node answers as before");
    }
  }

  private List<Object> logOfHq() {
    Server node = hq.first();
    return List.of(node.state().entries(), Set.copyOf(node.disk.store().all(ExpiryCell.KIND)));
  }

  private void close(Server node, boolean force) {
    if (company.hasView(node)) {
      long time = company.clock.now() - DAY * (random.nextInt(2) + (force ? 0 : 1));
      String period = LocalDate.ofEpochDay(time / DAY).toString();
      say("close %s at %s%s", period, node.id, force ? " by force" : "");
      comparison.releaseHold();
      var unused = company.close(node, period, force);
      tick(random.nextInt(5));
      if (canAnswer(node)) {
        comparison.noteFinals(new Answers(node).allStatements());
      }
    }
  }

  /** The pauses are longer than the difference between clocks that a link ignores. */
  private void erase(Server node, Write<?> erasure, Predicate<Sale> covered) {
    company.clock.pass(Duration.ofSeconds(10));
    node.commit(erasure);
    company.clock.pass(Duration.ofSeconds(10));
    model.erase(covered);
  }

  private void eraseKey(Cluster cluster, Server node) {
    String key = "k" + random.nextInt(3);
    say("erase the key %s at %s of %s", key, node.id, cluster.name);
    model.hqHasErased |= cluster.equals(hq);
    Set<Copy> seen = NodeLog.sales(node, cluster.name, model).keySet();
    Predicate<Sale> covered =
        sale -> sale.key().equals(key) && (cluster.equals(hq) || sale.site().equals(cluster.name));
    erase(node, node.data.retention().erasingKey(key, null, "asked", null), covered);
    model.eraseEarlierVersions(covered, seen);
  }

  /** A view waits for an entry that has arrived without its body, until its erasure has too. */
  private boolean canAnswer(Server node) {
    return company.hasView(node)
        && node.views.get(Company.VIEW).reach(node.state().version()).isPresent();
  }

  private void eraseFound(Server node) {
    List<JsonObject> found = canAnswer(node) ? new Answers(node).search() : List.of();
    if (!found.isEmpty()) {
      JsonObject entry = any(found);
      int number = Integer.parseInt(entry.getJsonObject("fields").getString("sale"));
      say("erase the entry of sale %d that a search at %s shows", number, node.id);
      eraseEntry(
          hq, node, Origin.parse(entry.getString("origin")), entry.getInt("sequence"), number);
    }
  }

  private void eraseAtShop(Cluster shop) {
    Set<Copy> kept = comparison.withBodies(shop);
    List<Copy> own = model.copies.stream().filter(kept::contains).toList();
    if (!own.isEmpty()) {
      Copy copy = any(own);
      Appended place = tills.places.get(copy);
      say("erase an entry of sale %d at %s", copy.sale.number(), shop.name);
      eraseEntry(shop, shop.first(), place.origin(), place.sequence(), copy.sale.number());
    }
  }

  private void eraseEntry(Cluster cluster, Server node, Origin origin, long sequence, int number) {
    model.hqHasErased |= cluster.equals(hq);
    Set<Copy> seen = NodeLog.sales(node, cluster.name, model).keySet();
    erase(
        node,
        node.data
            .retention()
            .erasing(origin, sequence, "asked", null, state -> new IllegalStateException("absent")),
        sale -> sale.number() == number);
    model.eraseEventOf(number, seen);
  }

  private void limit(Cluster cluster, Step.Kind kind) {
    RetentionLimits limit =
        any(
            List.of(
                new RetentionLimits(HOUR, 0, 0), new RetentionLimits(0, 1 + random.nextInt(3), 0)));
    say("set at %s: %s %s", cluster.name, kind, limit);
    cluster
        .first()
        .change(
            batch -> {
              StreamPolicy now = StreamPolicy.read(batch::named, "sales.any");
              new StreamPolicy(
                      "sales.*",
                      kind == Step.Kind.EXPIRE ? limit : now.retention(),
                      kind == Step.Kind.HARD_LIMIT ? limit : now.hardLimit(),
                      true,
                      kind == Step.Kind.ARCHIVE ? limit : now.archive())
                  .write(batch);
            });
    if (kind == Step.Kind.HARD_LIMIT) {
      model.allowsLoss = true;
      comparison.losses.hardLimitAt(cluster.name);
    }
    cluster.signs |= kind == Step.Kind.ARCHIVE;
  }

  /** A log is cut in blocks, once all of a block's entries have expired or are archived. */
  private void cut(Cluster cluster) {
    say("archive everything at %s, and fill a block of each log", cluster.name);

    RetentionLimits none = RetentionLimits.NONE;
    RetentionLimits soon = new RetentionLimits(1, 0, 0);
    cluster.signs = true;
    cluster
        .first()
        .change(
            batch -> {
              StreamPolicy now = StreamPolicy.read(batch::named, "sales.any");
              new StreamPolicy("sales.*", now.retention(), now.hardLimit(), true, soon)
                  .write(batch);
              new StreamPolicy("_statements." + Company.VIEW, none, none, true, soon).write(batch);
              new StreamPolicy(FILLER, soon, none, true).write(batch);
              RetentionLimits sent = new RetentionLimits(HOUR / 30, 0, 0);
              new StreamPolicy(
                      StatementStreams.MANIFESTS,
                      cluster.equals(hq) ? none : sent,
                      none,
                      true,
                      cluster.equals(hq) ? soon : none)
                  .write(batch);
            });
    NewEntry filler = new NewEntry(FILLER, "text/plain", new byte[1], EntryAttributes.NONE);
    for (Server node : cluster.nodes()) {
      node.change(batch -> Collections.nCopies(LogStart.BLOCK, filler).forEach(batch::append));
    }
    company.clock.pass(Duration.ofMinutes(3));
    tick(8);
  }

  private void rewind(Server node, long from) {
    say("rewind the sink at %s to %s", node.id, from == 0 ? "the beginning" : Clock.instant(from));
    comparison.table.rewinding();
    String body = "{\"start\":\"%s\"}".formatted(from == 0 ? "beginning" : Clock.instant(from));
    GroupFields.Body fields = GroupFields.body(body.getBytes(UTF_8));
    Host.await(
        GroupWrites.rewind(
                new GroupRequest(node.data, Rights.ALL, Sinks.groupOf(Company.SINK), fields, null))
            .toCompletableFuture());
  }

  private void redefine() {
    Server node = hq.first();
    if (!company.hasView(node)) {
      defineAgain();
    } else if (model.prices.next() == 2) {
      // A deleted view loses the changes that no statement has, and its sink then stops and says
      // so.
      say("delete the view");
      node.commit(node.views.deleting(Company.VIEW));
      comparison.releaseHold();
      model.allowsLoss = true;
      comparison.losses.viewDeleted();
    }
  }

  private void defineAgain() {
    say("define the view again");
    comparison.releaseHold();
    company.defineView(hq.first(), 1, null);
  }

  private void correctInSplit(Server node) {
    List<Server> sides =
        Stream.concat(
                Stream.of(node), hq.nodes().stream().filter(other -> !other.equals(node)).limit(1))
            .toList();
    split(node.id);
    int before = model.arrivals.size();
    clerks.correctAtEach(sides, random);
    if (model.arrivals.size() == before + 2) {
      comparison.reached.add("rival corrections");
    }
  }

  /** Of two concurrent changes only one stays, so it waits until the last one has spread. */
  private void reprice(Server node) {
    if (!company.agreesOnView() || !hq.nodes().stream().allMatch(this::canAnswer)) {
      return;
    }
    String from =
        LocalDate.ofEpochDay(company.clock.now() / DAY + random.nextInt(3) - 1).toString();
    Server rival = any(hq.nodes());
    if (random.nextBoolean()) {
      if (random.nextBoolean()) {
        split(node.id);
      }
      say("close %s at %s by force", from, rival.id);
      comparison.releaseHold();
      var unused = company.close(rival, from, true);
    }
    say("multiply amounts by %d from %s on, at %s", model.prices.next(), from, node.id);
    comparison.releaseHold();
    try {
      company.defineView(node, model.prices.next(), from);
      model.prices.changed(from, company.clock.now());
      comparison.losses.viewRebuilt();
    } catch (MergeConflictException e) {
      say("  refused: %s", e.getMessage());
      Disagreement.unless(
          new Answers(node)
              .periods().stream()
                  .anyMatch(
                      one ->
                          Comparison.isClosed(one) && one.getString("period").compareTo(from) >= 0),
          "an open period can get a new definition",
          e.getMessage());
    }
  }

  private void notePrices() {
    if (company.agreesOnView()) {
      model.prices.knownEverywhere(company.clock.now());
    }
  }

  private void split(String id) {
    if (hq.size > 1) {
      say("%s", id == null ? "connect all nodes" : "cut " + id + " off");
      hq.isolate(id);
    }
  }

  private void disturbLine(Cluster shop) {
    company.offline.clear();
    company.losesResponses = random.nextInt(3) == 0;
    if (!company.losesResponses && random.nextInt(4) > 0) {
      company.offline.add(shop.name);
    }
    say("offline: %s; responses get lost: %s", company.offline, company.losesResponses);
  }

  private void crash(Cluster cluster) {
    Server node = any(cluster.nodes());
    int commits = random.nextInt(8);
    say("%s of %s crashes after %d commits, and starts again", node.id, cluster.name, commits);
    node.crashAfter(commits, random.nextBoolean());
    company.run(2);
    cluster.restart(node);
  }

  private void backUp(Cluster cluster) {
    // A timestamp may be some microseconds ahead of the clock.
    company.clock.pass(Duration.ofSeconds(1));
    Map<Copy, Integer> stored = new HashMap<>();
    model.copies.forEach(one -> stored.put(one, one.stored));
    backups.put(
        cluster,
        new Saved(cluster.backup(), company.clock.now(), stored, Map.copyOf(comparison.finals)));
  }

  private void restoreHq() {
    say("restore all nodes of hq");
    comparison.table.restoring();
    Saved saved = backups.get(hq);
    hq.restore(saved.backup());
    restored = true;
    model.copies.forEach(one -> one.stored = saved.stored().getOrDefault(one, 0));
    model.restore(Company.HQ, saved.time());
    comparison.restored(saved.finals());
  }

  /** The others have all that the node had, so nothing is lost. */
  private void restoreNode(String id) {
    say("rest, restore %s alone, and rest", id);
    company.rest();
    hq.restart(id, backups.get(hq).backup().disks().get(id).restored(company.clock.now()));
    company.rest();
  }

  private void restoreShop(Cluster shop) {
    say("restore %s", shop.name);
    Saved saved = backups.get(shop);
    shop.restore(saved.backup());
    model.restore(shop.name, saved.time());
    comparison.shopRestored(shop.name);
  }

  private void changeZone(boolean isStandard) {
    offset = offset == 0 ? any(List.of(-1, 1)) : 0;
    say("hq starts again with a %s time of UTC%+d", isStandard ? "standard" : "daylight", offset);
    ChangingZone.set(offset, isStandard);
    comparison.zoneHasChanged = true;
    comparison.losses.zoneChanged(company.clock.now());
    hq.nodes().forEach(hq::restart);
  }

  @Override
  public void close() throws SQLException {
    company.close();
  }
}

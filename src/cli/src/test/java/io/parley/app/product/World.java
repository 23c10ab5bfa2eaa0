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
import io.parley.replica.internal.stream.StatementStreams;
import io.parley.retention.StreamPolicy;
import jakarta.json.JsonObject;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Takes steps in the product, and tells the model what was acknowledged. */
final class World implements AutoCloseable {
  /** A stream that no view reads, whose entries fill the blocks that a cut needs. */
  static final String FILLER = "filler";

  private static final long HOUR = Clock.micros(Duration.ofHours(1));

  /** A backup, with what the model must remember of its time. */
  private record Saved(
      Cluster.Backup backup, long time, Map<Copy, Integer> stored, Map<String, String> finals) {}

  final Model model;
  final Company company;

  private final Run run;
  private final Cluster hq;
  private final Comparison comparison;
  private final Map<Cluster, Saved> backups = new HashMap<>();
  private final Map<Cluster, Saved> lastIncrements = new HashMap<>();
  private final Tills tills;
  private final Clerks clerks;
  private final Pricing pricing;

  /** Whether all nodes of headquarters were restored since the last comparison. */
  private boolean restored;

  World(Run run) throws SQLException {
    ChangingZone.set(0, true);
    this.run = run;
    this.model = new Model(run.setup.hasTime(), run.excuses);
    this.company = new Company(run.setup, this::noteStored);
    this.hq = company.hq;
    this.tills = new Tills(company, model, this::say);
    this.clerks = new Clerks(company, model, tills, this::say);
    this.comparison = new Comparison(company, model, run);
    this.pricing = new Pricing(company, model, comparison, this::say);
    company.aroundTick = comparison.reusedIds::during;
    company.clusters().forEach(this::backUp);
  }

  /** Only a shop's entries are in the model before they are stored. */
  private void noteStored(Entry entry) {
    Provenance from = entry.attributes().from();
    if (from != null) {
      Copy copy = model.find(from.site(), from.timestamp()).orElseThrow();
      copy.stored++;
      copy.arrived = entry.timestamp();
      if (copy.corrects != null) {
        model.arrived(entry.timestamp(), copy.corrects, copy);
      }
    } else if (NodeLog.standsForErased(entry)) {
      model.arrived(entry.timestamp(), clerks.originalOf(entry), null);
    }
  }

  /** Returns false if the step was impossible, or a node could not take it now. */
  boolean take(Step step) {
    run.steps.add(step);
    say(step.toString());
    try {
      perform(step);
      return true;
    } catch (Step.Impossible e) {
      run.steps.remove(run.steps.size() - 1);
      run.trace.remove(run.trace.size() - 1);
      return false;
    } catch (ReplicationException e) {
      say("  refused: " + e.getMessage());
      return false;
    } finally {
      notePrices();
    }
  }

  /** Every run ends like this. */
  void finish() {
    say("rest, and compare");
    rest();
    say("two days pass; close every period, and compare");
    comparison.closeAll();
    if (comparison.table.repair()) {
      say("the table was unverified; repair it, and compare");
      comparison.compare(false);
    }
    say("build the views of all nodes again");
    rebuild();
    say("erase the first customer");
    new CustomerErasure(company, model, run.excuses).check();
  }

  void reached(String rareCase) {
    run.reached.add(rareCase);
  }

  private void say(String line) {
    run.trace.add(Clock.instant(company.clock.now()).truncatedTo(ChronoUnit.SECONDS) + " " + line);
  }

  private void perform(Step step) {
    switch (step.form()) {
      case SEND ->
          tills.send(
              new Sale(
                  step.number(0),
                  step.text(2),
                  step.text(3),
                  step.text(4),
                  timeIn(step, 5),
                  amountIn(step, 6)),
              nodeIn(step));
      case RETRY -> tills.send(copyIn(step).sale, nodeIn(step));
      case REPLACE -> correct(step, timeIn(step, 5), amountIn(step, 6));
      case VOID -> correct(step, null, null);
      case TICK -> company.run(step.number(0));
      case WAIT -> company.clock.pass(Duration.ofHours(step.number(0)));
      case REST -> rest();
      case CLOSE, FORCE -> {
        Server node = hq.node(step.text(1));
        close(node, step.text(0), step.form() == Step.Form.FORCE);
        company.run(step.number(2));
        if (company.canAnswer(node)) {
          comparison.noteFinals(new Answers(node).allStatements());
        }
      }
      case BEGIN_TO_FORCE -> close(hq.node(step.text(1)), step.text(0), true);
      case SEARCH -> search(hq.node(step.text(0)));
      case CATCH_UP -> {
        Step.require(company.agreesOnView());
        var _ = hq.nodes().stream().allMatch(company::canAnswer);
      }
      case ERASE_KEY -> eraseKey(company.cluster(step.text(2)), nodeIn(step), step.text(0));
      case ERASE_FOUND -> eraseFound(hq.node(step.text(1)), step.number(0));
      case ERASE_AT_SHOP -> eraseAtShop(company.cluster(step.text(1)), copyIn(step));
      case LIMIT_AGE -> limit(step, new RetentionLimits(HOUR, 0, 0));
      case LIMIT_ENTRIES -> limit(step, new RetentionLimits(0, step.number(2), 0));
      case CUT -> cut(company.cluster(step.text(0)));
      case REWIND -> rewind(hq.node(step.text(0)), "beginning");
      case SHORT_REWIND ->
          rewind(hq.node(step.text(0)), Clock.instant(company.clock.now() - HOUR).toString());
      case DROP_TABLE -> {
        comparison.table.dropping();
        company.dropTable();
      }
      case TABLE_OUTAGE -> company.tableIsDown = step.text(0).equals("down");
      case DELETE_VIEW -> deleteView();
      case DEFINE_VIEW -> defineAgain();
      case PERIODLESS -> company.definePeriodless(hq.node(step.text(0)));
      case REPRICE -> pricing.change(hq.node(step.text(1)), step.text(0));
      case RIVAL_PRICES -> {
        if (pricing.changeAtOnce(
            hq.node(step.text(1)), step.text(0), hq.node(step.text(3)), step.text(2))) {
          reached("rival prices");
        }
      }
      case KEEP_PRICE -> pricing.keep(hq.node(step.text(0)));
      case REBUILD -> {
        rest();
        rebuild();
      }
      case ZONE -> changeZone(step.number(1), step.text(0).equals("standard"));
      case SPLIT -> split(step.text(0));
      case JOIN -> split(null);
      case OFFLINE, LOSSY, ONLINE -> {
        company.offline.clear();
        company.offline.addAll(step.values());
        company.losesResponses = step.form() == Step.Form.LOSSY;
      }
      case CRASH -> {
        Cluster cluster = company.cluster(step.text(1));
        Server node = cluster.node(step.text(0));
        node.crashAfter(step.number(2), step.text(3).equals("loses"));
        if (cluster.equals(hq)) {
          comparison.losses.hqCrashed();
        }
        company.run(2);
        cluster.restart(node);
      }
      case BACKUP -> company.clusters().forEach(this::backUp);
      case RESTORE -> {
        Cluster cluster = company.cluster(step.text(0));
        restore(cluster, backups.get(cluster));
      }
      case RESTORE_NODE -> restoreNode(step.text(0));
      case NEW_NODE -> replaceNode(step.text(0));
      case INCREMENTS -> company.clusters().forEach(Cluster::addIncrements);
      case LOSE_DISKS -> loseDisks(company.cluster(step.text(0)));
      case LAST_INCREMENT -> {
        Cluster cluster = company.cluster(step.text(0));
        Step.require(cluster.addIncrements());
        lastIncrements.put(cluster, save(cluster::continuousBackup));
      }
      case LOSE_SECONDS -> {
        Cluster cluster = company.cluster(step.text(0));
        Step.require(lastIncrements.containsKey(cluster));
        restore(cluster, lastIncrements.get(cluster));
      }
    }
  }

  /** For a step that names a sale first. */
  private Copy copyIn(Step step) {
    return model.named(step.text(0)).orElseThrow(Step.Impossible::new);
  }

  /** For a step whose second and third values are a node and its cluster. */
  private Server nodeIn(Step step) {
    return company.cluster(step.text(2)).node(step.text(1));
  }

  private Long timeIn(Step step, int index) {
    Long time = step.text(index) == null ? null : Clock.micros(step.text(index));
    // A script that has lost a wait must not have sales from the future.
    Step.require(time == null || time <= company.clock.now());
    return time;
  }

  private static BigDecimal amountIn(Step step, int index) {
    return step.text(index) == null ? null : new BigDecimal(step.text(index));
  }

  private void correct(Step step, Long time, BigDecimal amount) {
    Copy named = copyIn(step);
    clerks.correct(
        company.cluster(step.text(2)),
        nodeIn(step),
        named,
        new Sale(step.number(3), named.sale.site(), null, step.text(4), time, amount),
        step.form() == Step.Form.VOID);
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
      say("  define the view again");
      defineAgain();
      company.rest();
    }
    notePrices();
    comparison.compare(false);
  }

  /** Call it after a comparison. */
  private void rebuild() {
    Figures before = comparison.figures(hq.first());
    hq.nodes().forEach(node -> hq.restart(node.id, node.disk.withoutIndexes()));
    before.require(comparison.figures(hq.first()), "a rebuilt view answers as before");
  }

  /** The model is told of no loss, so every sale, erasure and statement must come back. */
  private void loseDisks(Cluster cluster) {
    Step.require(cluster.addIncrements());
    cluster.restore(cluster.continuousBackup());
    if (cluster.equals(hq)) {
      comparison.lostDisks();
    }
  }

  private void replaceNode(String id) {
    Step.require(hq.size > 1);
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

  private void close(Server node, String period, boolean force) {
    Step.require(company.hasView(node));
    comparison.releaseHold();
    comparison.reusedIds.closing();
    var _ = company.close(node, period, force);
  }

  /** The pauses are longer than the difference between clocks that a link ignores. */
  private Model.Erasure erase(
      Cluster cluster, Server node, Write<?> write, Predicate<Sale> covered) {
    company.clock.pass(Duration.ofSeconds(10));
    node.commit(write);
    var erasure = new Model.Erasure(cluster.name, company.clock.now());
    company.clock.pass(Duration.ofSeconds(10));
    model.erase(erasure, covered);
    if (cluster.equals(hq)) {
      model.hqHasErased = true;
      comparison.reusedIds.erasedAtHq(covered);
    }
    return erasure;
  }

  private void eraseKey(Cluster cluster, Server node, String key) {
    Set<Copy> seen = NodeLog.sales(node, cluster.name, model).keySet();
    Predicate<Sale> covered =
        sale -> sale.key().equals(key) && (cluster.equals(hq) || sale.site().equals(cluster.name));
    Write<?> write = node.data.retention().erasingKey(key, null, "asked", null);
    model.eraseEarlierVersions(erase(cluster, node, write, covered), covered, seen);
  }

  /** Empty if the node cannot answer now. */
  List<JsonObject> search(Server node) {
    return company.canAnswer(node) ? new Answers(node).search() : List.of();
  }

  private void eraseFound(Server node, int sale) {
    JsonObject entry =
        search(node).stream()
            .filter(one -> Answers.saleOf(one) == sale)
            .findFirst()
            .orElseThrow(Step.Impossible::new);
    eraseEntry(hq, node, Origin.parse(entry.getString("origin")), entry.getInt("sequence"), sale);
  }

  private void eraseAtShop(Cluster shop, Copy copy) {
    Step.require(comparison.withBodies(shop).contains(copy));
    Appended place = tills.places.get(copy);
    eraseEntry(shop, shop.first(), place.origin(), place.sequence(), copy.sale.number());
  }

  private void eraseEntry(Cluster cluster, Server node, Origin origin, long sequence, int number) {
    Set<Copy> seen = NodeLog.sales(node, cluster.name, model).keySet();
    Write<?> write =
        node.data
            .retention()
            .erasing(origin, sequence, "asked", null, state -> new IllegalStateException("absent"));
    model.eraseEventOf(erase(cluster, node, write, sale -> sale.number() == number), number, seen);
  }

  private void limit(Step step, RetentionLimits limit) {
    String which = step.text(0);
    Cluster cluster = company.cluster(step.text(1));
    cluster
        .first()
        .change(
            batch -> {
              StreamPolicy now = StreamPolicy.read(batch::named, "sales.any");
              new StreamPolicy(
                      "sales.*",
                      which.equals("retention") ? limit : now.retention(),
                      which.equals("hard") ? limit : now.hardLimit(),
                      true,
                      which.equals("archive") ? limit : now.archive())
                  .write(batch);
            });
    if (which.equals("hard")) {
      model.allowsLoss = true;
      comparison.losses.hardLimitAt(cluster.name);
    }
    cluster.signs |= which.equals("archive");
  }

  /** A log is cut in blocks, once all of a block's entries have expired or are archived. */
  private void cut(Cluster cluster) {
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
    company.run(8);
  }

  private void rewind(Server node, String start) {
    comparison.table.rewinding();
    String body = "{\"start\":\"%s\"}".formatted(start);
    GroupFields.Body fields = GroupFields.body(body.getBytes(UTF_8));
    Host.await(
        GroupWrites.rewind(
                new GroupRequest(node.data, Rights.ALL, Sinks.groupOf(Company.SINK), fields, null))
            .toCompletableFuture());
  }

  private void deleteView() {
    Server node = hq.first();
    // A deleted view loses the changes that no statement has, and its sink then stops and says so.
    Step.require(company.hasView(node) && model.prices.next() == 2);
    node.commit(node.views.deleting(Company.VIEW));
    comparison.releaseHold();
    model.allowsLoss = true;
    comparison.losses.viewDeleted();
  }

  private void defineAgain() {
    Step.require(!company.hasView(hq.first()));
    comparison.releaseHold();
    company.defineView(hq.first(), 1, null);
  }

  private void notePrices() {
    if (company.agreesOnView()) {
      model.prices.knownEverywhere(company.clock.now());
    }
  }

  private void split(String id) {
    Step.require(hq.size > 1);
    hq.isolate(id);
  }

  private void backUp(Cluster cluster) {
    backups.put(cluster, save(cluster::backup));
    // A restore of an earlier increment would leave this backup in the future.
    lastIncrements.remove(cluster);
  }

  private Saved save(Supplier<Cluster.Backup> backup) {
    // A timestamp may be some microseconds ahead of the clock.
    company.clock.pass(Duration.ofSeconds(1));
    Map<Copy, Integer> stored = new HashMap<>();
    model.copies.forEach(one -> stored.put(one, one.stored));
    return new Saved(backup.get(), company.clock.now(), stored, Map.copyOf(comparison.finals));
  }

  private void restore(Cluster cluster, Saved saved) {
    lastIncrements.remove(cluster);
    if (cluster.equals(hq)) {
      comparison.table.restoring();
      restored = true;
      model.copies.forEach(one -> one.stored = saved.stored().getOrDefault(one, 0));
    }
    cluster.restore(saved.backup());
    model.restore(cluster.name, saved.time());
    if (cluster.equals(hq)) {
      comparison.restored(saved.time(), saved.finals());
    }
  }

  /** The others have all that the node had, so nothing is lost. */
  private void restoreNode(String id) {
    company.rest();
    hq.restart(id, backups.get(hq).backup().disks().get(id).restored(company.clock.now()));
    company.rest();
  }

  private void changeZone(int offset, boolean isStandard) {
    ChangingZone.set(offset, isStandard);
    comparison.zoneHasChanged = true;
    // Until the next rest, one side of a split may not know the bounds that a statement has fixed.
    comparison.losses.zoneChanged(hq.isSplit() ? Long.MAX_VALUE : company.clock.now());
    hq.nodes().forEach(hq::restart);
  }

  @Override
  public void close() throws SQLException {
    company.close();
  }
}

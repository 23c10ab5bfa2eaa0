package io.parley.app.product;

import static io.parley.app.product.Disagreement.unless;

import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.app.product.Answers.Bounds;
import io.parley.app.product.Answers.Item;
import io.parley.app.product.Model.Copy;
import io.parley.app.product.Model.Sale;
import io.parley.app.product.Model.State;
import io.parley.replica.Entry;
import jakarta.json.JsonObject;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Compares statements, totals, {@code recompute} and the table with the model. */
final class Comparison {
  private static final String PERIOD_TOTAL = "a period's total";

  /** The lines of each statement that some node has shown as final, by its id. */
  final Map<String, String> finals = new HashMap<>();

  boolean zoneHasChanged;

  final Excuses excuses;
  final Losses losses;
  final ReusedIds reusedIds;
  final TableCheck table;

  private final Company company;
  private final Model model;

  /** The rare cases that a comparison has met. */
  private final Set<String> reached;

  /**
   * The erased entries that no statement had billed when all nodes knew of the erasure, with the
   * time of that comparison.
   */
  private final Map<Copy, Long> neverToBill = new HashMap<>();

  /** From and to when no period may close by itself, because all nodes were restored. */
  private Bounds held = new Bounds(0, 0);

  // These are as of the comparison that is under way.
  private List<List<Copy>> events;
  private Set<Copy> present;
  private List<JsonObject> periods;
  private List<Item> billed;
  private Prices.Check prices;
  private CorrectionCheck corrections;

  Comparison(Company company, Model model, Run run) {
    this.excuses = run.excuses;
    this.reached = run.reached;
    this.company = company;
    this.model = model;
    this.losses = new Losses(model);
    this.reusedIds = new ReusedIds(company, model, losses, excuses, run.setup.hasGrace());
    this.table = new TableCheck(company, model, this);
  }

  /** Headquarters has gone back to a time. */
  void restored(long time, Map<String, String> finalsThen) {
    finals.keySet().retainAll(finalsThen.keySet());
    neverToBill.values().removeIf(since -> since > time);
    losses.restored();
    reusedIds.restored();
    held = new Bounds(company.clock.now(), Long.MAX_VALUE);
  }

  void lostDisks() {
    losses.viewRebuilt();
    held = new Bounds(company.clock.now(), Long.MAX_VALUE);
  }

  /** Call it before an administrator closes a period or changes the view. */
  void releaseHold() {
    held = new Bounds(held.start(), Math.min(held.end(), company.clock.now()));
  }

  void noteFinals(List<JsonObject> statements) {
    for (JsonObject one : statements) {
      if (one.getString("status").equals("final")) {
        String lines = Answers.items(one).toString();
        String before = finals.computeIfAbsent(one.getString("id"), id -> lines);
        unless(before.equals(lines), "a final statement never changes", before, "became", lines);
      }
    }
  }

  /** The copies whose bodies a cluster still has. */
  Set<Copy> withBodies(Cluster cluster) {
    return NodeLog.sales(cluster.first(), cluster.name, model).keySet();
  }

  /** The names of all days that can have a sale, whatever the zone's offset. */
  private List<String> days() {
    LongSummaryStatistics times =
        model.copies.stream()
            .flatMapToLong(one -> LongStream.of(model.time(one), one.appended))
            .summaryStatistics();
    long hour = Clock.micros(Duration.ofHours(1));
    return times.getCount() == 0
        ? List.of()
        : LongStream.rangeClosed(
                (times.getMin() - hour) / (24 * hour), (times.getMax() + hour) / (24 * hour))
            .mapToObj(day -> LocalDate.ofEpochDay(day).toString())
            .toList();
  }

  void closeAll() {
    company.clock.pass(Duration.ofDays(2));
    company.run(3);
    releaseHold();
    Server node = company.hq.first();
    Map<String, Throwable> refused = close(days(), day -> company.closeIfComplete(node, day));
    unless(
        refused.values().stream().allMatch(Comparison::isIncomplete),
        "a period can be closed",
        refused);
    if (!refused.isEmpty()) {
      reached.add("refused closing");
      unless(mayLackAnything(), "only a gap holds a closing", refused);
      refused = close(refused.keySet(), day -> company.close(node, day, false));
      unless(refused.isEmpty(), "a period can be closed", refused);
    }
    compare(true);
  }

  /** Returns the failures by period. */
  private Map<String, Throwable> close(
      Collection<String> days, Function<String, CompletableFuture<?>> order) {
    Map<String, CompletableFuture<?>> closings = new TreeMap<>();
    days.forEach(day -> closings.put(day, order.apply(day)));
    // A rest lets the clock jump, after which a site may seem offline.
    for (int ticks = 0; ticks < 40 && !company.closings.isEmpty(); ticks++) {
      company.run(1);
    }
    company.rest();
    Map<String, Throwable> failures = new TreeMap<>();
    closings.forEach(
        (day, closing) -> {
          if (closing.isCompletedExceptionally()) {
            failures.put(day, closing.exceptionNow());
          }
        });
    return failures;
  }

  private static boolean isIncomplete(Throwable failure) {
    return failure instanceof RequestException refusal && refusal.kind() == ProblemKind.INCOMPLETE;
  }

  /** Whether anything has happened that can make a figure partial. */
  private boolean mayLackAnything() {
    Set<Copy> kept = withBodies(company.hq);
    return model.allowsLoss
        || model.copies.stream()
            .anyMatch(
                one ->
                    (!one.isVoid && !model.isReadable(one.sale))
                        || !kept.contains(one)
                        || model.copies.stream()
                            .anyMatch(
                                other ->
                                    Model.shareId(one.sale, other.sale)
                                        && !one.sale.equals(other.sale)));
  }

  private void checkErasures() {
    for (Cluster cluster : company.clusters()) {
      for (Server node : cluster.nodes()) {
        for (Copy copy : NodeLog.sales(node, cluster.name, model).keySet()) {
          unless(copy.state != State.ERASED, "an erased entry leaves the log", copy, cluster.name);
        }
      }
    }
    for (Server node : company.hq.nodes()) {
      for (JsonObject found : new Answers(node).search()) {
        unless(
            model.copiesOf(Answers.saleOf(found)).stream()
                .anyMatch(one -> one.state != State.ERASED),
            "a search finds no erased sale",
            found);
      }
    }
  }

  /** Call it while the product is at rest. */
  void compare(boolean allClosed) {
    present = withBodies(company.hq);
    checkErasures();
    losses.update(present);
    model.rested(company.clock.now());
    reusedIds.decide(present);
    events = model.events();
    corrections =
        new CorrectionCheck(model, present, listed("conflict"), listed("rejected"), excuses);
    corrections.checkArrivals(this::hasGap);
    Figures first = figures(company.hq.first());
    company.hq.nodes().stream()
        .skip(1)
        .forEach(node -> first.require(figures(node), "all nodes answer alike"));
    new Answers(company.hq.first()).totalsWithoutPeriods().ifPresent(this::checkPeriodless);
    for (Server node : company.hq.nodes()) {
      Answers answers = new Answers(node);
      periods = days().stream().map(answers::period).toList();
      prices = new Prices.Check(model, periods);
      checkPeriods();
      List<JsonObject> statements = answers.allStatements();
      model.rivalries.check(node, periods, statements);
      checkStatements(statements, allClosed);
      checkTotals(answers, "");
      checkTotals(answers, "&window=day");
      new AccountCheck(
              model,
              corrections,
              losses,
              excuses,
              present,
              periods,
              billed,
              answers.totals("by=sale,key,site"))
          .check();
    }
    checkParts(new Answers(company.hq.first()));
    table.check(present, corrections);
    noteRareCases();
    if (allClosed) {
      checkRecomputation();
    }
  }

  Figures figures(Server node) {
    return Figures.of(node, days());
  }

  /** The timestamps of the entries that the view lists with an outcome. */
  private Set<Long> listed(String outcome) {
    return new Answers(company.hq.first())
        .rejected().stream()
            .filter(one -> one.getString("outcome").equals(outcome))
            .map(one -> Clock.micros(one.getString("timestamp")))
            .collect(Collectors.toSet());
  }

  /** Such a view counts what the log still has. */
  private void checkPeriodless(JsonObject totals) {
    String where = "a view without periods";
    checkUnmarked(totals, where, one -> true);
    for (List<Copy> event : events) {
      Optional<Sale> sale = counted(event, Answers.items(totals), where);
      Optional<Copy> first =
          event.stream()
              .filter(one -> present.contains(one) && model.isReadable(one.sale))
              .findFirst();
      boolean voided = model.isVoided(event.get(0));
      if (model.isInDoubt(event.get(0))) {
        unless(sale.isEmpty() || first.isPresent(), where + " has the log's events", event, totals);
      } else if (voided && first.isPresent() && sale.isPresent()) {
        unless(
            Answers.saysTooHigh(totals) && !present.containsAll(model.versionsOf(event.get(0))),
            where + " has no voided sale, or says that it may be too high",
            event,
            totals);
      } else {
        unless(
            sale.isPresent() == (first.isPresent() && !voided),
            where + " has the log's events",
            event,
            totals);
      }
    }
  }

  private void noteRareCases() {
    Server node = company.hq.first();
    note(
        "archived and cut",
        node.state().origins().values().stream()
            .anyMatch(
                log ->
                    node.data.wholeLog().firstSequence(log.origin())
                        < log.pruning().firstSequence()));
    note(
        "expired",
        model.copies.stream()
            .anyMatch(one -> one.state == State.LIVE && one.stored > 0 && !present.contains(one)));
    note("credit", billed.stream().anyMatch(one -> one.count() < 0));
    note("refund", billed.stream().anyMatch(one -> one.count() > 0 && one.amount().signum() < 0));
    note("new price", prices.hasSeveral());
    note("partial", periods.stream().anyMatch(Comparison::isPartial));
    note("supplement", periods.stream().anyMatch(one -> one.getJsonArray("statements").size() > 1));
    note("stored twice", events.stream().anyMatch(event -> event.size() > 1));
  }

  private void note(String what, boolean happened) {
    if (happened) {
      reached.add(what);
    }
  }

  private void checkPeriods() {
    Bounds before = null;
    for (JsonObject period : periods) {
      Bounds bounds = Bounds.of(period);
      unless(before == null || before.end() == bounds.start(), "periods join", periods);
      before = bounds;
      int number = 0;
      for (JsonObject statement : Answers.list(period, "statements")) {
        unless(
            statement.getInt("number") == ++number && Bounds.of(statement).equals(bounds),
            "a period's statements follow each other",
            period);
      }
      unless(model.allowsLoss || !isPartial(period), "only a loss makes a period partial", period);
    }
  }

  private static boolean isPartial(JsonObject period) {
    return period.getBoolean("partial", false)
        || Answers.list(period, "statements").stream().anyMatch(one -> one.getBoolean("partial"));
  }

  private void checkStatements(List<JsonObject> statements, boolean allClosed) {
    noteFinals(statements);
    List<String> ids = statements.stream().map(one -> one.getString("id")).toList();
    unless(ids.containsAll(finals.keySet()), "a final statement stays", finals.keySet(), ids);
    billed = new ArrayList<>();
    // Without a loss, a statement has read each expired entry, so an unknown count hides nothing.
    int unknown = model.copies.stream().anyMatch(one -> losses.causeOf(one).isPresent()) ? 1 : 0;
    for (JsonObject statement : statements) {
      List<Item> items = Answers.items(statement);
      unless(
          Answers.value(statement, "amount").compareTo(sum(items)) == 0
              && statement.getInt("entries") - statement.getInt("credited", 0)
                  == items.stream().mapToLong(Item::count).sum(),
          "a statement's lines add up to its summary",
          statement);
      unless(
          statement.containsKey("by") || !held.has(Clock.micros(statement.getString("opened"))),
          "nothing closes unasked after a restore",
          statement);
      JsonObject account = statement.getJsonObject("account");
      unless(
          statement.getString("by", "").equals(Company.ACCEPTING)
              || (!statement.getBoolean("partial")
                  && Stream.of("rejected", "conflicts", "lost")
                      .allMatch(count -> account.getInt(count, unknown) <= 0)),
          "a statement leaves out only what was accepted",
          statement);
      billed.addAll(items);
    }
    requireKnown(billed, "a statement");
    corrections.checkStatements(billed, periods, allClosed);
    for (List<Copy> event : events) {
      Optional<Sale> sale = counted(event, billed, "a statement");
      if (sale.isPresent()) {
        unless(
            !copiesOf(event, sale.get()).stream()
                .allMatch(one -> one.state == State.ERASED && neverToBill.containsKey(one)),
            "an erased sale is not billed",
            event);
      } else {
        event.stream()
            .filter(one -> one.state == State.ERASED)
            .forEach(one -> neverToBill.putIfAbsent(one, company.clock.now()));
        if (allClosed && mustCount(event) && !isHeldBack(event)) {
          unless(isLost(event), "the bill is exact", event);
          unless(
              isInPartialPeriod(event), "a period that lacks an event is partial", event, periods);
        }
      }
    }
    for (JsonObject period : periods) {
      unless(!allClosed || period.getInt("unbilled") == 0, "a closing leaves nothing", period);
    }
  }

  /**
   * Totals that are not partial get no excuse, unless the rules leave an event open. A sale that
   * may have been erased must count if the log still has all its copies.
   */
  private void checkUnmarked(JsonObject totals, String where, Predicate<Copy> selected) {
    if (Answers.isPartial(totals)) {
      unless(mayLackAnything(), "only a gap makes totals partial", where, totals);
      return;
    }
    for (List<Copy> event : events) {
      if (event.stream()
          .anyMatch(
              one ->
                  (one.state == State.EITHER && !present.containsAll(event))
                      || model.isInDoubt(one)
                      || !selected.test(one))) {
        continue;
      }
      List<Copy> due =
          event.stream()
              .filter(one -> one.state != State.ERASED && !corrections.isSettled(one))
              .toList();
      Set<Sale> counted =
          counted(event, Answers.items(totals), where).stream().collect(Collectors.toSet());
      unless(
          due.stream().map(one -> one.sale).collect(Collectors.toSet()).equals(counted)
              || (where.equals(PERIOD_TOTAL)
                  && counted.isEmpty()
                  && due.stream().allMatch(this::isAccepted)),
          where + " is exact, or partial",
          model.versionsOf(event.get(0)),
          totals);
    }
  }

  /**
   * Whether a user has accepted the loss of a sale by closing the period whose account has it. That
   * need not be the sale's own period, whose total is partial until then.
   */
  private boolean isAccepted(Copy copy) {
    JsonObject own = periodAt(model.time(copy), periods);
    boolean isLate =
        losses.whyUnknown("lost", copy).isPresent() && inPlaceOf(own, copy, periods).isPresent();
    return !present.contains(copy)
        && periods.stream()
            .filter(
                one ->
                    (isLate && Bounds.of(one).end() > copy.appended)
                        || (!one.equals(own) && losses.mayHaveBeenIn(Bounds.of(one), copy)))
            .flatMap(one -> Answers.list(one, "statements").stream())
            .anyMatch(
                one ->
                    one.getString("by", "").equals(Company.ACCEPTING)
                        && Clock.micros(one.getString("opened")) > copy.appended
                        && Stream.of("rejected", "conflicts", "lost")
                            .anyMatch(count -> one.getJsonObject("account").getInt(count, 1) > 0))
        && excuses.use("a closing of another period has accepted the loss", List.of(copy));
  }

  private static BigDecimal sum(List<Item> items) {
    return items.stream().map(Item::amount).reduce(BigDecimal.ZERO, BigDecimal::add);
  }

  static List<Copy> copiesOf(List<Copy> event, Sale sale) {
    return event.stream().filter(one -> one.sale.equals(sale)).toList();
  }

  /** Each item must be a readable sale, with its own figures and in its own period. */
  void requireKnown(List<Item> items, String where) {
    for (Item item : items) {
      List<Copy> copies =
          model.copies.stream()
              .filter(one -> !one.isUndone() && one.sale.number() == item.sale())
              .toList();
      unless(!copies.isEmpty(), where + " has only what the log has had", item);
      Sale sale = copies.get(0).sale;
      unless(
          model.isReadable(sale)
              && sale.key().equals(item.key())
              && sale.site().equals(Objects.requireNonNullElse(item.site(), Company.HQ)),
          where + " has a sale as it was sent",
          item,
          sale);
      unless(
          item.bounds() == null
              || copies.stream().anyMatch(one -> item.bounds().has(model.time(one))),
          where + " has a sale in its period",
          item,
          copies);
      // A table cannot read an entry again that the log has lost.
      if (where.equals("the table") && copies.stream().anyMatch(one -> !present.contains(one))) {
        prices.requireAny(item, sale, where);
      } else {
        prices.require(item, copies, where);
      }
    }
  }

  /** The sale by which these items count an event. */
  static Optional<Sale> counted(List<Copy> event, List<Item> items, String where) {
    List<Sale> found = new ArrayList<>();
    for (Sale sale : event.stream().map(one -> one.sale).distinct().toList()) {
      long count =
          items.stream().filter(item -> item.sale() == sale.number()).mapToLong(Item::count).sum();
      unless(count >= 0, where + " credits only what was billed", sale);
      found.addAll(Collections.nCopies((int) count, sale));
    }
    unless(found.size() <= 1, where + " counts an event once", found, "of", event);
    return found.stream().findFirst();
  }

  /** The copies that may count now. Once one is billed, its rivals never do. */
  private List<Copy> candidates(List<Copy> event) {
    return counted(event, billed, "a statement").map(sale -> copiesOf(event, sale)).orElse(event);
  }

  /** Whether the log still has a copy that counts. A billed copy may be the one that is gone. */
  boolean isDeliverable(List<Copy> event) {
    List<Copy> stored = candidates(event).stream().filter(one -> one.stored > 0).toList();
    return counted(event, billed, "a statement").isPresent()
        ? present.containsAll(stored)
        : stored.stream().anyMatch(present::contains);
  }

  /** A repeat of a billed event need not take the place of its erased copy. */
  boolean mustCount(List<Copy> event) {
    Predicate<Copy> live =
        one ->
            one.state == State.LIVE
                && model.isReadable(one.sale)
                && !corrections.isSettled(one)
                && !model.isInDoubt(one);
    return counted(event, billed, "a statement").isPresent()
        ? candidates(event).stream().allMatch(live)
        : event.stream().anyMatch(live);
  }

  /**
   * Whether the product has reported it as a conflict that nothing can take back. That is a
   * replacement of something that cannot be credited, or a rival that a statement has left out.
   */
  boolean isHeldBack(List<Copy> event) {
    Copy first = event.get(0);
    return (corrections.mayLackCredit(first) && corrections.isListedAsUncredited(first))
        || wasClosedAsConflict(event);
  }

  /** What a statement has made of an entry stays, even if the sale that has won is then erased. */
  private boolean wasClosedAsConflict(List<Copy> event) {
    List<Copy> live = event.stream().filter(one -> one.state == State.LIVE).toList();
    return live.stream().allMatch(one -> hasLostToErased(one, event) && isListedOrGone(one))
        && live.stream()
            .flatMap(one -> Answers.list(periodAt(model.time(one), periods), "statements").stream())
            .anyMatch(statement -> statement.getJsonObject("account").getInt("conflicts", 0) > 0)
        && excuses.use("a statement has it as a conflict, and its rival is erased", event);
  }

  private static boolean hasLostToErased(Copy copy, List<Copy> event) {
    return event.stream()
        .anyMatch(
            one ->
                one.state != State.LIVE
                    && one.appended < copy.appended
                    && !one.sale.equals(copy.sale));
  }

  private boolean isListedOrGone(Copy copy) {
    Entry entry = NodeLog.sales(company.hq.first(), Company.HQ, model).get(copy);
    return entry == null ? copy.stored > 0 : corrections.conflicts().contains(entry.timestamp());
  }

  private boolean isLost(List<Copy> event) {
    Map<Copy, Entry> entries = NodeLog.sales(company.hq.first(), Company.HQ, model);
    // A repeat that a statement has passed over cannot take the lost copy's place, and must be
    // listed.
    return event.stream()
            .filter(present::contains)
            .allMatch(one -> corrections.conflicts().contains(entries.get(one).timestamp()))
        && event.stream()
            .flatMap(one -> losses.causeOf(one).stream())
            .anyMatch(cause -> excuses.use("lost to " + cause, event));
  }

  private boolean isInPartialPeriod(List<Copy> event) {
    for (Copy copy : event) {
      JsonObject own = periodAt(model.time(copy), periods);
      if (isPartial(own)
          || periods.stream()
              .anyMatch(
                  other ->
                      isPartial(other)
                          && losses.mayHaveBeenIn(Bounds.of(other), copy)
                          && excuses.use(Losses.OLD_ZONE, event))
          || inPlaceOf(own, copy, periods)
              .filter(other -> isPartial(other) || isClosed(other))
              .isPresent()) {
        return true;
      }
    }
    return false;
  }

  /**
   * If an entry is gone before the view has read it, nobody knows its time. It is then reported in
   * the periods that were open at its append, because it would otherwise mark every closed one.
   *
   * @return the period of the append, if the entry's own was closed by then
   */
  static Optional<JsonObject> inPlaceOf(JsonObject own, Copy copy, List<JsonObject> periods) {
    return Answers.list(own, "statements").stream()
        .findFirst()
        .filter(first -> Clock.micros(first.getString("opened")) < copy.appended)
        .map(first -> periodAt(copy.appended, periods));
  }

  /** A closed period cannot report an entry that a view has lost since. Only the totals do. */
  static boolean isClosed(JsonObject period) {
    return !Answers.list(period, "statements").isEmpty();
  }

  static JsonObject periodAt(long time, List<JsonObject> periods) {
    return periods.stream().filter(one -> Bounds.of(one).has(time)).findFirst().orElseThrow();
  }

  /** Whether the event never reached headquarters, and the status of its site says so. */
  boolean isInReportedGap(List<Copy> event) {
    return event.stream().anyMatch(one -> one.state == State.LIVE && one.stored == 0)
        && hasGap(event.get(0).site);
  }

  private boolean hasGap(String site) {
    return company.hq.first().transfers.sites().status(site).received().hasGap();
  }

  private void checkTotals(Answers answers, String window) {
    JsonObject totals = answers.totals("by=sale,key,site" + window);
    List<Item> items = Answers.items(totals);
    requireKnown(items, "a total");
    checkUnmarked(totals, "a total", one -> true);
    corrections.checkTotals(items, billed);
    // A day of the new rules is only a part of a period that was closed under the old ones.
    boolean cutsPeriods = zoneHasChanged && !window.isEmpty();
    for (List<Copy> event : events) {
      Optional<Sale> sale = counted(event, items, "a total");
      if (sale.isPresent()) {
        checkChoice(event, sale.get(), totals.getBoolean("includesErased", false));
      } else if (mustCount(event) && !isHeldBack(event)) {
        boolean isBilled = counted(event, billed, "a statement").isPresent();
        unless(
            isBilled
                ? cutsPeriods && excuses.use("a new zone rule divides its expired period", event)
                : isLost(event),
            "totals have every event",
            event,
            totals);
        unless(
            Answers.omits(totals, "expired"), "totals say that they lack an event", event, totals);
      }
    }
    // Totals without groups may come from other sums.
    JsonObject plain = answers.totals(window);
    BigDecimal all =
        Answers.list(plain, "items").stream()
            .map(one -> Answers.value(one, "amount"))
            .reduce(BigDecimal.ZERO, BigDecimal::add);
    unless(all.compareTo(sum(items)) == 0, "groups add up to the whole", plain, totals);
  }

  /** The totals of one period or one shop must have their own mark. */
  private void checkParts(Answers answers) {
    for (JsonObject period : periods) {
      String range = "&from=%s&to=%s".formatted(period.getString("start"), period.getString("end"));
      checkUnmarked(
          answers.totals("by=sale,key,site" + range),
          PERIOD_TOTAL,
          one -> Bounds.of(period).has(model.time(one)));
    }
    for (Cluster shop : company.shops) {
      checkUnmarked(
          answers.totals("by=sale,key,site&site=" + shop.name),
          "a shop's total",
          one -> one.sale.site().equals(shop.name));
    }
  }

  private void checkChoice(List<Copy> event, Sale sale, boolean includesErased) {
    boolean isBilled = counted(event, billed, "a statement").isPresent();
    List<Copy> copies = copiesOf(candidates(event), sale);
    unless(!copies.isEmpty(), "totals count the rival that was billed", sale, "of", event);
    unless(
        copies.stream().anyMatch(one -> one.state != State.ERASED)
            || (isBilled
                && includesErased
                && excuses.use("erased, but in totals with includesErased", event)),
        "totals have no erased sale",
        event);
    Optional<Copy> first =
        event.stream().filter(one -> one.state == State.LIVE && present.contains(one)).findFirst();
    unless(
        isBilled || first.isEmpty() || copies.get(0).appended <= first.get().appended,
        "totals count the first rival",
        sale,
        "of",
        event);
  }

  private void checkRecomputation() {
    boolean hasAll =
        model.copies.stream()
            .allMatch(one -> one.stored == 0 || (one.state == State.LIVE && present.contains(one)));
    boolean isWhole = NodeLog.all(company.hq.first()).stream().allMatch(log -> log.first() == 0);
    if (!days().isEmpty()) {
      String output = new Answers(company.hq.first()).recompute(List.copyOf(days()));
      unless(
          !output.contains("error: ") && !output.contains("not proved: "),
          "recompute reads every period",
          output);
      unless(
          !output.contains("FAILED") && !output.contains("INCOMPLETE"),
          "recompute finds no difference",
          output);
      unless(
          !hasAll || !isWhole || !output.contains("PARTLY"),
          "recompute proves a whole log",
          output);
      unless(!output.contains("no statement here has"), "recompute finds nothing unbilled", output);
      if (!company.shops.isEmpty()) {
        ManifestCheck.require(
            model,
            new Answers(company.hq.first()).recomputeComplete(days(), company),
            hasAll && isWhole);
      }
    }
  }
}

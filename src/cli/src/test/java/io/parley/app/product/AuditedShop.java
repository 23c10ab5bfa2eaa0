package io.parley.app.product;

import io.parley.app.view.http.ViewType;
import io.parley.cli.statement.Cause;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.Identity;
import io.parley.replica.NewEntry;
import io.parley.replica.RetentionLimits;
import io.parley.retention.StreamPolicy;
import io.parley.tlog.Policy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** The steps of an {@link AuditCase}. The shop signs 100, 900, 50 and a refund of 400. */
final class AuditedShop implements AutoCloseable {
  static final String FIRST = "2027-01-15";
  static final String SECOND = "2027-01-16";
  static final int REFUND = -400;

  private static final RetentionLimits SOON = new RetentionLimits(1, 0, 0);

  final Day day = new Day(0, 1, 1, 1);
  final Cluster hq = day.company.hq;
  final Cluster berlin = day.berlin;
  private List<String> audited = List.of(FIRST);
  private boolean knowsSites = true;

  /** Replaces a part of the view's definition. */
  AuditedShop define(String part, String replacement) {
    return define(part, replacement, null);
  }

  AuditedShop define(String part, String replacement, String from) {
    Server node = hq.first();
    if (from == null) {
      // A table cannot follow a change for all periods.
      node.commit(node.sinks.deleting(Company.SINK));
      day.company.dropTable();
    }
    String json = day.company.definition(1).replace('"', '`').replace(part, replacement);
    node.commit(
        new ViewType(node.views, node.statements, EntryFilter.ALL)
            .putting(Company.VIEW, json.replace('`', '"'), from));
    if (from == null) {
      String table = "{`view`:`sales`,`sql`:{`dataSource`:`jdbc/dwh`,`table`:`SALES`}}";
      node.commit(node.sinks.putting(Company.SINK, table.replace('`', '"')));
    }
    return this;
  }

  /** Adds members to the view's definition. */
  AuditedShop with(String members) {
    return define("`fields`", members + ",`fields`");
  }

  AuditedShop readingOnly(String stream) {
    return define("`sales.*`", "`%s`".formatted(stream));
  }

  AuditedShop timedBy(String formula) {
    return define("`time`:`/time`", "`computed`:{`t`:`%s`},`time`:`t`".formatted(formula));
  }

  AuditedShop pricedBy(String formula, String from) {
    return define("`/amount`}}", "`net`}},`computed`:{`net`:`%s`}".formatted(formula), from);
  }

  AuditedShop sales() {
    List.of(100, 900, 50).forEach(day::sell);
    day.company.rest();
    return this;
  }

  AuditedShop refund() {
    return sell(REFUND, 0);
  }

  /** Records a sale now, whose own time is so many days after the first. */
  AuditedShop sell(int amount, int days) {
    day.sell("sales.berlin", amount, day.begun.plus(Duration.ofDays(days)));
    day.company.rest();
    return this;
  }

  AuditedShop trade() {
    return sales().refund();
  }

  /** Appends a sale at headquarters. Its id may be null. */
  AuditedShop ownSale(int amount, String id) {
    return ownEntry("sales.web", amount, id);
  }

  AuditedShop ownEntry(String stream, int amount, String id) {
    var attributes = new EntryAttributes("k" + amount, id == null ? null : Identity.of(id), null);
    byte[] payload = day.payload(amount, day.begun);
    hq.first()
        .change(
            batch -> batch.append(new NewEntry(stream, "application/json", payload, attributes)));
    return this;
  }

  AuditedShop voidAt(Cluster at, int amount) {
    return then(its -> its.correct(at, amount, null));
  }

  AuditedShop replaceAt(Cluster at, int amount, int by, Instant time) {
    return then(its -> its.correct(at, amount, its.payload(by, time)));
  }

  AuditedShop eraseAt(Cluster at, int amount) {
    return then(its -> its.erase(at, amount));
  }

  /** Lets the sales at headquarters expire, also the unbilled ones if the limit is hard. */
  AuditedShop expire(boolean hard) {
    return expire("sales.*", hard);
  }

  AuditedShop expire(String streams, boolean hard) {
    RetentionLimits none = RetentionLimits.NONE;
    hq.first()
        .change(new StreamPolicy(streams, hard ? none : SOON, hard ? SOON : none, true)::write);
    day.company.rest();
    hq.first().change(new StreamPolicy(streams, none, none, true)::write);
    return this;
  }

  AuditedShop then(Consumer<Day> step) {
    day.company.clock.pass(Duration.ofSeconds(1));
    step.accept(day);
    day.company.rest();
    return this;
  }

  AuditedShop nextDay() {
    day.passDay();
    return this;
  }

  /** Closes the first day on the next one. */
  AuditedShop closed() {
    return nextDay().closed(FIRST);
  }

  AuditedShop closed(String period) {
    day.close(period);
    return this;
  }

  /** Closes the first day at once. */
  AuditedShop forced() {
    var closing = day.company.close(hq.first(), FIRST, true);
    day.company.rest();
    closing.join();
    return this;
  }

  /** Chooses the periods that the auditor checks; none for all. */
  void audit(String... periods) {
    audited = List.of(periods);
  }

  void auditWithoutSites() {
    knowsSites = false;
  }

  String strictly(Set<Cause> accepted) {
    long now = day.company.clock.now();
    return answers().recompute(audited, keys(), false, run -> run.requireFullProof(now, accepted));
  }

  /**
   * With {@code --partial} and the two options that demand more, as far as the policy allows them.
   */
  String asReleased() {
    long now = day.company.clock.now();
    return knowsSites
        ? answers().recompute(audited, keys(), true, run -> run.requireComplete(now))
        : answers().recompute(audited);
  }

  private Map<String, Policy> keys() {
    return knowsSites ? answers().keysOf(day.company) : Map.of();
  }

  private Answers answers() {
    return new Answers(hq.first());
  }

  @Override
  public void close() {
    day.close();
  }
}

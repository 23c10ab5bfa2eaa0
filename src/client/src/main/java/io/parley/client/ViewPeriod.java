package io.parley.client;

import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.json.JsonObject;
import io.parley.client.internal.view.ViewValues;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A day, week, month or quarter of a view that has a period, as the responding node had it.
 * Immutable.
 *
 * @since 1.0.0
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know the Javadoc tag for hiding.
public final class ViewPeriod {
  private final Nodes nodes;
  private final JsonObject period;
  private final boolean allowsPartial;

  ViewPeriod(Nodes nodes, JsonObject period, boolean allowsPartial) {
    this.nodes = nodes;
    this.period = period;
    this.allowsPartial = allowsPartial;
  }

  /**
   * Such as {@code 2027-01-05}, {@code 2027-W01}, {@code 2027-01} or {@code 2027-Q1}: the day, ISO
   * week, month or quarter in which it begins.
   */
  public String name() {
    return period.text("period");
  }

  /** Its start, in the view's time zone. */
  public OffsetDateTime start() {
    return OffsetDateTime.parse(period.text("start"));
  }

  /** The start of the next period. */
  public OffsetDateTime end() {
    return OffsetDateTime.parse(period.text("end"));
  }

  /**
   * It is {@code open} until it and its grace have ended, then {@code waiting}, and {@code closed}
   * once it has a statement. A period before the view's {@code since} is {@code excluded}: it never
   * gets a statement, and closing it is refused.
   */
  public String state() {
    return period.text("state");
  }

  /** The number of entries in its statements. */
  public long billed() {
    return period.number("billed");
  }

  /**
   * The number of counted entries that are in none of its statements, plus its {@link #credits}.
   */
  public long unbilled() {
    return period.number("unbilled");
  }

  /** The number of billed entries that were voided or replaced, and that wait for a supplement. */
  public long credits() {
    return period.findNumber("credits").orElse(0);
  }

  /** The number of its entries that the view cannot read. */
  public long rejected() {
    return period.number("rejected");
  }

  /**
   * The {@link ViewStatement#values} of its next statement. Only {@link View#period} gives them.
   *
   * @throws PartialResultException if they would leave out rejected, conflicting or lost entries,
   *     unless you {@link View#allowPartial}
   * @since 1.1.0
   */
  public Map<String, String> unbilledValues() {
    Optional<String> omission = period.findText("omission");
    if (omission.isPresent() && !allowsPartial) {
      throw new PartialResultException(
          omission.get() + " To accept a partial result, call allowPartial().");
    }
    return getUnbilledValues();
  }

  /**
   * What its account leaves out, and what else to know before its next statement. Only {@link
   * View#period} gives them.
   *
   * @since 1.1.0
   */
  public List<String> warnings() {
    return period.texts("warnings");
  }

  /**
   * The stable code of each of the {@link #warnings}, such as {@code entries-rejected}.
   *
   * @since 1.2.0
   */
  public List<String> warningCodes() {
    return period.texts("warningCodes");
  }

  /** What has become of all its entries. */
  public ViewAccount account() {
    return new ViewAccount(period.object("account"));
  }

  /** Whether entries may have been lost before they could be billed. */
  public boolean partial() {
    return period.isTrue("partial");
  }

  /** When its next statement will be made without a request; empty if none is planned. */
  public Optional<OffsetDateTime> due() {
    return period.findText("due").map(OffsetDateTime::parse);
  }

  /** Whether that time has long passed. */
  public boolean overdue() {
    return period.isTrue("overdue");
  }

  /** The nodes that it waits for, as in {@link PeriodWaitingException#missing}. */
  public List<String> missing() {
    return period.texts("missing");
  }

  /** Its statement and supplements, by number. Superseded ones are left out. */
  public List<ViewStatement> statements() {
    return period.objects("statements", statement -> new ViewStatement(nodes, statement));
  }

  @Override
  public String toString() {
    return "ViewPeriod[name=%s, state=%s, billed=%s, unbilled=%s]"
        .formatted(name(), state(), billed(), unbilled());
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public String getName() {
    return name();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public OffsetDateTime getStart() {
    return start();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public OffsetDateTime getEnd() {
    return end();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public String getState() {
    return state();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public long getBilled() {
    return billed();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public long getUnbilled() {
    return unbilled();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public long getCredits() {
    return credits();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public long getRejected() {
    return rejected();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public Map<String, String> getUnbilledValues() {
    return ViewValues.present(period.object("unbilledValues"));
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public List<String> getWarnings() {
    return warnings();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public List<String> getWarningCodes() {
    return warningCodes();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public ViewAccount getAccount() {
    return account();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public boolean isPartial() {
    return partial();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public Optional<OffsetDateTime> getDue() {
    return due();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public boolean isOverdue() {
    return overdue();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public List<String> getMissing() {
    return missing();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public List<ViewStatement> getStatements() {
    return statements();
  }
}

package io.parley.app.statement.service;

import io.parley.app.statement.Account;
import io.parley.app.statement.Statement;
import io.parley.app.statement.Summary;
import io.parley.app.view.Fate;
import io.parley.app.view.Fates;
import io.parley.app.view.Period;
import io.parley.text.internal.Warning;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Words the warnings about entries that a period or a statement leaves out, such as rejected,
 * erased or lost ones. It uses only figures that the same response shows anyway, so it reveals
 * nothing to a caller with a restricted link.
 */
public final class AccountWarnings {
  private static final String REJECTED = "entries-rejected";
  private static final String LOST = "entries-lost";
  private static final String SETTLE = "Settle the difference outside Parley";

  private final String view;
  private final String subject;
  private final List<Warning> warnings = new ArrayList<>();

  private AccountWarnings(String view, String subject) {
    this.view = view;
    this.subject = subject;
  }

  /** The warnings about all entries of a period, whether or not a statement has read them. */
  public static List<Warning> of(String view, PeriodStatus status) {
    AccountWarnings all = new AccountWarnings(view, status.period().name());
    if (status.rejected() > 0) {
      all.add(
          REJECTED,
          "has %s that the view rejected; %s".formatted(entries(status.rejected()), see(view)));
    }
    Account account = status.account();
    all.addLosses(account, "has", "may have");
    if (status.isPartial() && !account.total().isKnown(Fate.LOST)) {
      all.add(
          LOST, "may have lost an unknown number of entries to a hard limit or a gap. " + SETTLE);
    }
    return all.warnings;
  }

  /** What a bookkeeper must know before using the figures of a statement that counts. */
  public static List<Warning> of(Statement statement) {
    Summary summary = statement.summary();
    String view = statement.heading().view();
    AccountWarnings all = new AccountWarnings(view, "statement " + statement.heading().number());
    if (!statement.isSealed()) {
      all.add(
          "statement-provisional",
          "is provisional, so another one may still supersede it. Bill it once it is final");
    }
    if (!summary.missing().isEmpty()) {
      all.add("statement-forced", closedWithout(summary.missing(), isEarly(statement)));
    }
    if (summary.partial()) {
      all.add(
          "statement-partial",
          "may lack entries that expired, were lost or were set aside before it was made");
    }
    if (summary.figures().rejected() > 0) {
      all.add(
          REJECTED,
          "leaves out %s of its period that the view rejected; %s"
              .formatted(entries(summary.figures().rejected()), see(view)));
    }
    all.addLosses(summary.account(), "leaves out", "may leave out");
    return all.warnings;
  }

  /** For a page of a statement, from which this many lines are gone. */
  public static Warning ofGoneLines(Statement statement, long lines) {
    return new Warning(
        "statement-lines-gone",
        "statement %s has lost %s of its lines to an erasure or to expiry. Its totals still include them"
            .formatted(statement.heading().number(), number(lines)));
  }

  /** For rejected entries that count in another period, because their own time is unknown. */
  static Warning ofUndated(String view, Period period, long count) {
    return new Warning(
        "entries-undated",
        "%s may lack %s that the view rejected, perhaps for an unreadable time; %s"
            .formatted(period.name(), entries(count), see(view)));
  }

  private static boolean isEarly(Statement statement) {
    return statement.summary().place().opened() < statement.period().end();
  }

  /**
   * Words the warning about a forced statement. If the period had not ended and only sites are
   * missing, the text does not blame them, because no site can confirm such a period.
   */
  static String closedWithout(List<String> missing, boolean early) {
    String names =
        missing.stream()
            .map(one -> one.equals("*") ? "nodes that were never met" : one.replace(':', ' '))
            .collect(Collectors.joining(", "));
    return early && Missing.nodes(missing).isEmpty()
        ? "was closed before its period ended, so further entries of %s go into a supplement"
            .formatted(names)
        : "was closed without %s, whose entries go into a supplement".formatted(names);
  }

  /**
   * @param certain the verb for a known number
   * @param possible the verb for an unknown number
   */
  private void addLosses(Account account, String certain, String possible) {
    Fates total = account.total();
    // A statement from before 1.0.0 counts only what it has billed, so its unknown counts point to
    // no loss.
    boolean countsOnlyBilled = account.bySite().isEmpty() && total.count(Fate.BILLED) > 0;
    for (Fate fate : List.of(Fate.CONFLICT, Fate.ERASED, Fate.LOST)) {
      if (total.isKnown(fate)) {
        addLoss(fate, certain, total.count(fate), "");
        continue;
      }
      List<String> unknown = new ArrayList<>();
      for (String site : account.bySite().keySet()) {
        Fates its = account.of(site);
        if (its.isKnown(fate)) {
          addLoss(fate, certain, its.count(fate), " from " + source(site));
        } else {
          unknown.add(source(site));
        }
      }
      // An unknown loss makes a period or a statement partial, which has its own warning.
      if (fate != Fate.LOST && !countsOnlyBilled) {
        boolean anywhere = unknown.size() == account.bySite().size();
        String from = anywhere ? "" : " from " + String.join(", ", unknown);
        addLoss(fate, possible + " an unknown number of entries" + from);
      }
    }
  }

  private void addLoss(Fate fate, String verb, long count, String from) {
    if (count > 0) {
      addLoss(fate, verb + " " + entries(count) + from);
    }
  }

  private void addLoss(Fate fate, String which) {
    switch (fate) {
      case CONFLICT ->
          add(
              "entries-conflicting",
              which + " in conflict with a counted one, or without a credit; " + see(view));
      case ERASED -> add("entries-erased", which + " that an erasure took before billing");
      default ->
          add(
              LOST,
              which + " that a hard limit or a gap took before billing or crediting. " + SETTLE);
    }
  }

  private void add(String code, String predicate) {
    warnings.add(new Warning(code, subject + " " + predicate));
  }

  private static String see(String view) {
    return "see parley views rejected " + view;
  }

  private static String source(String site) {
    return site.equals(Account.OWN) ? "this cluster" : "site " + site;
  }

  private static String entries(long count) {
    return number(count) + (count == 1 ? " entry" : " entries");
  }

  private static String number(long count) {
    return String.format(Locale.ROOT, "%,d", count);
  }
}

package io.parley.app.product;

import static io.parley.app.product.Comparison.counted;
import static io.parley.app.product.Disagreement.unless;

import io.parley.app.product.Answers.Item;
import io.parley.app.product.Model.Arrival;
import io.parley.app.product.Model.Copy;
import io.parley.app.product.Model.State;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Checks that what a correction has replaced counts nowhere.
 *
 * @param present the copies whose bodies the log still has
 * @param conflicts the timestamps of the entries that the view lists as conflicts
 * @param rejected the same for rejected entries
 */
record CorrectionCheck(
    Model model, Set<Copy> present, Set<Long> conflicts, Set<Long> rejected, Excuses excuses) {
  /** Whether the view lists a correction of this entry's event, because its credit is lost. */
  boolean isListedAsUncredited(Copy copy) {
    return model.arrivalsOf(copy).stream().anyMatch(one -> conflicts.contains(one.time()))
        && excuses.use(
            "a listed conflict, because the credit's entry is gone", List.of(copy.original()));
  }

  /** An unreadable replacement is listed as rejected, so an account must have the conflict. */
  private boolean isReportedBesideRejection(List<Copy> event, List<JsonObject> periods) {
    return model.arrivalsOf(event.get(0)).stream().anyMatch(one -> rejected.contains(one.time()))
        && event.stream()
            .anyMatch(
                one ->
                    Comparison.periodAt(model.time(one), periods)
                            .getJsonObject("account")
                            .getInt("conflicts", 1)
                        > 0)
        && excuses.use("a lost credit, whose replacement is listed as rejected", event);
  }

  /** How many of the listed conflicts are corrections that the log has lost. */
  long goneConflicts() {
    return model.arrivals.stream()
        .filter(one -> conflicts.contains(one.time()))
        .filter(
            one ->
                one.correction() != null
                    && isGone(one.correction())
                    && mayLackCredit(one.correction()))
        .count();
  }

  /** Whether it need not count. A correction that has never arrived has not lost to another. */
  boolean isSettled(Copy copy) {
    return model.isVoided(copy) && (copy.corrects == null || copy.stored > 0);
  }

  private boolean isGone(Copy copy) {
    return copy.stored > 0 && !present.contains(copy);
  }

  /** Whether it is a replacement of something that may be billed, and that the log has lost. */
  boolean mayLackCredit(Copy copy) {
    return copy.corrects != null
        && model.versionsOf(copy).stream()
            .anyMatch(one -> !one.equals(copy) && !present.contains(one));
  }

  /** The corrections without an event that may be reported, because they get no credit. */
  List<Copy> doubtfulVoids() {
    return model.copies.stream()
        .filter(
            one ->
                (one.isVoid || one.state != State.LIVE || !model.isReadable(one.sale))
                    && mayLackCredit(one))
        .toList();
  }

  /** The voids that the log still has, and that cannot get the credit of a billed sale. */
  List<Copy> uncreditedVoids(List<Item> billed) {
    return voidedAmong(billed, "a statement").stream()
        .filter(event -> event.stream().allMatch(this::isGone))
        .flatMap(event -> model.versionsOf(event.get(0)).stream())
        .filter(one -> one.isVoid && present.contains(one) && !model.isVoided(one))
        .distinct()
        .toList();
  }

  private List<List<Copy>> voidedAmong(List<Item> items, String where) {
    return model.events().stream()
        .filter(event -> model.isVoided(event.get(0)) && counted(event, items, where).isPresent())
        .toList();
  }

  /** The predicate tells whether a site's status shows a gap. */
  void checkArrivals(Predicate<String> hasGap) {
    for (Copy copy : model.copies) {
      if (copy.corrects == null
          || copy.rolledBack
          || copy.site.equals(Company.HQ)
          || hasGap.test(copy.site)) {
        continue;
      }
      List<Arrival> arrivals = model.arrivalsOf(copy);
      unless(
          copy.stored > 0
              || (copy.state != State.LIVE
                  && arrivals.stream().anyMatch(one -> one.correction() == null)),
          "a correction reaches headquarters",
          copy);
      Copy winner = arrivals.get(arrivals.size() - 1).correction();
      unless(
          winner == null || !winner.site.equals(copy.site) || winner.appended >= copy.appended,
          "the corrections of a shop keep their order",
          winner,
          "has won against",
          copy);
    }
  }

  void checkStatements(List<Item> billed, List<JsonObject> periods, boolean allClosed) {
    List<List<Copy>> owed = voidedAmong(billed, "a statement");
    long credits = periods.stream().mapToInt(one -> one.getInt("credits", 0)).sum();
    long certain = owed.stream().filter(event -> event.stream().noneMatch(this::isGone)).count();
    unless(
        certain <= credits && (!allClosed || credits == 0),
        "a voided sale is credited",
        owed,
        periods);
    if (!allClosed) {
      return;
    }
    for (List<Copy> event : owed) {
      List<Copy> versions = model.versionsOf(event.get(0));
      unless(
          isListedAsUncredited(event.get(0)) || isReportedBesideRejection(event, periods),
          "a lost credit is listed",
          versions,
          periods);
      unless(
          versions.stream()
              .noneMatch(
                  one ->
                      !model.isVoided(one)
                          && counted(List.of(one), billed, "a statement").isPresent()),
          "a sale and its replacement are not both billed",
          versions,
          periods);
    }
  }

  /** A billed sale that is gone cannot be credited, and so stays in the totals of its period. */
  void checkTotals(List<Item> items, List<Item> billed) {
    for (List<Copy> event : voidedAmong(items, "a total")) {
      unless(
          counted(event, billed, "a statement").isPresent()
              && event.stream().anyMatch(this::isGone),
          "totals have no voided sale",
          model.versionsOf(event.get(0)));
    }
  }

  /** The rows of a table whose sales are voided. */
  List<List<Copy>> staleRows(List<Item> rows) {
    return voidedAmong(rows, "the table");
  }
}

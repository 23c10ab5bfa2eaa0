package io.parley.app.product;

import static io.parley.app.product.Comparison.counted;
import static io.parley.app.product.Disagreement.unless;

import io.parley.app.product.Answers.Bounds;
import io.parley.app.product.Answers.Item;
import io.parley.app.product.Model.Copy;
import io.parley.app.product.Model.Sale;
import io.parley.app.product.Model.State;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Compares the counts of periods' accounts, and of what totals omit, with the model.
 *
 * @param present the copies whose bodies the log still has
 * @param billed the items of all statements
 * @param totals for all times
 */
record AccountCheck(
    Model model,
    CorrectionCheck corrections,
    Losses losses,
    Excuses excuses,
    Set<Copy> present,
    List<JsonObject> periods,
    List<Item> billed,
    JsonObject totals) {
  private static final List<String> FATES =
      List.of(
          "billed", "unbilled", "repeated", "rejected", "conflicts", "voided", "erased", "lost");

  void check() {
    periods.forEach(this::checkAccount);
    checkOmissions();
  }

  private void checkAccount(JsonObject period) {
    try {
      checkAccount(period, List.of());
    } catch (Disagreement e) {
      List<Copy> moved = select(model.copies, one -> losses.mayHaveBeenIn(Bounds.of(period), one));
      checkAccount(period, moved);
      moved.forEach(one -> excuses.use(Losses.OLD_ZONE, List.of(one)));
    }
  }

  /** The moved entries may or may not be in the period. */
  private void checkAccount(JsonObject period, List<Copy> moved) {
    JsonObject account = period.getJsonObject("account");
    checkSum(account);
    Answers.list(account, "sites").forEach(AccountCheck::checkSum);
    Bounds bounds = Bounds.of(period);
    List<Copy> copies =
        select(
            model.copies,
            one -> !one.isVoid && (bounds.has(model.time(one)) || moved.contains(one)));
    List<Copy> certain =
        select(
            copies,
            one ->
                present.contains(one)
                    || !(moved.contains(one) || isReportedWhereAppended(one, period)));
    long inStatements =
        billed.stream().filter(one -> one.bounds().equals(bounds)).mapToLong(Item::count).sum()
            - period.getInt("credits", 0);
    List<Copy> unreadable = select(copies, one -> !model.isReadable(one.sale));
    List<Copy> inLog = select(copies, present::contains);
    // Of a sale that is stored twice, one entry may be gone.
    List<Copy> gone = select(copies, one -> !present.contains(one) || one.stored > 1);
    List<Copy> live = select(copies, one -> one.state == State.LIVE);
    long voids = atMost(corrections.doubtfulVoids());
    // An entry that has never left its site may be counted too.
    require(period, "received", stored(certain), atMost(copies) + voids, copies);
    require(period, "billed", inStatements, inStatements, copies);
    require(period, "unbilled", 0, sales(inLog), copies);
    List<Copy> rejected =
        select(
            unreadable,
            one ->
                live.contains(one)
                    && certain.contains(one)
                    && one.stored > 0
                    && !model.isVoided(one)
                    && !hasTwinBeyond(one, copies));
    // An entry has one fate, and a correction that has lost its credit is a conflict even if it is
    // unreadable.
    long asConflicts =
        Math.min(
            account.getInt("conflicts", 0), sales(select(rejected, corrections::mayLackCredit)));
    require(period, "rejected", sales(rejected) - asConflicts, stored(unreadable), copies);
    require(period, "erased", 0, atMost(select(copies, one -> !live.contains(one))), copies);
    require(
        period, "lost", 0, atMost(select(gone, one -> losses.causeOf(one).isPresent())), copies);
    require(period, "repeated", 0, stored(select(copies, this::hasTwin)), copies);
    require(
        period,
        "conflicts",
        0,
        stored(select(copies, one -> hasRival(one) || corrections.mayLackCredit(one))) + voids,
        copies);
    // Of a correction that is stored twice, the later entry takes the place of the earlier.
    require(
        period,
        "voided",
        select(inLog, one -> model.isVoided(one) && model.eventOf(one).size() == 1).size(),
        stored(
                select(
                    copies,
                    one ->
                        model.isVoided(one)
                            || model.isInDoubt(one)
                            || (one.corrects != null && one.stored > 1)))
            + voids,
        copies);
  }

  private boolean isReportedWhereAppended(Copy copy, JsonObject period) {
    return Comparison.inPlaceOf(period, copy, periods)
        .filter(
            other ->
                other.getJsonObject("account").isNull("received") || Comparison.isClosed(other))
        .isPresent();
  }

  private static void checkSum(JsonObject account) {
    unless(
        FATES.stream().anyMatch(account::isNull)
            ? account.isNull("received")
            : FATES.stream().mapToInt(account::getInt).sum() == account.getInt("received", -1),
        "an account adds up",
        account);
  }

  /** One side of a split cannot know whether the other has got what a shop has dropped. */
  private boolean wasClosedInSplit(JsonObject period) {
    return Answers.list(period, "statements").stream()
            .flatMap(one -> one.getJsonArray("missing").getValuesAs(JsonString::getString).stream())
            .anyMatch(name -> !name.startsWith("site:"))
        && model.copies.stream()
            .filter(
                one -> losses.isFromLimitedShop(one) && one.appended >= Bounds.of(period).start())
            .anyMatch(
                one ->
                    excuses.use(
                        "unknown counts after a shop's hard limit in a split", List.of(one)));
  }

  /**
   * An event is not appended before its time, so an entry that has arrived before a period is not
   * of it.
   */
  private boolean mayHaveUnread(Bounds period, String count) {
    return model.copies.stream()
        .filter(
            one ->
                (!present.contains(one) || one.stored > 1)
                    && Math.max(one.appended, one.arrived) >= period.start())
        .anyMatch(
            one ->
                losses
                    .whyUnknown(count, one)
                    .filter(cause -> excuses.use("unknown counts after " + cause, List.of(one)))
                    .isPresent());
  }

  /**
   * A count may be unknown only for an entry that went unread. The model's limits bind all others.
   */
  private void require(JsonObject period, String name, long min, long max, List<Copy> copies) {
    JsonObject account = period.getJsonObject("account");
    unless(
        account.isNull(name)
            ? mayHaveUnread(Bounds.of(period), name) || wasClosedInSplit(period)
            : min <= account.getInt(name) && account.getInt(name) <= max,
        "an account has what was " + name,
        min,
        "to",
        max,
        copies,
        period);
  }

  private void checkOmissions() {
    JsonObject omitted = totals.getOrDefault("omitted", JsonValue.EMPTY_JSON_OBJECT).asJsonObject();
    List<Copy> unreadable =
        select(
            List.copyOf(present),
            one -> !one.isVoid && !model.isReadable(one.sale) && !model.isVoided(one));
    unless(
        counts(omitted.getInt("rejected", 0), unreadable, List.of()),
        "totals count what is rejected",
        unreadable,
        totals);
    List<Copy> beaten = new ArrayList<>(corrections.uncreditedVoids(billed));
    List<Copy> late = new ArrayList<>(corrections.doubtfulVoids());
    for (List<Copy> event : model.events()) {
      if (model.isVoided(event.get(0)) || model.isInDoubt(event.get(0))) {
        // A correction settles only the conflicts that have arrived before it.
        late.addAll(select(event, one -> present.contains(one) && hasRival(one)));
        continue;
      }
      Optional<Sale> winner =
          counted(event, billed, "a statement")
              .or(() -> counted(event, Answers.items(totals), "a total"));
      beaten.addAll(
          select(
              event,
              one ->
                  present.contains(one)
                      && model.isReadable(one.sale)
                      && !winner.equals(Optional.of(one.sale))));
    }
    unless(
        counts(omitted.getInt("conflicts", 0) - corrections.goneConflicts(), beaten, late),
        "totals count conflicts",
        beaten,
        totals);
  }

  /** A copy may still count as a repeat after the first one has gone. */
  private boolean counts(long reported, List<Copy> copies, List<Copy> optional) {
    List<Copy> gone = select(model.copies, one -> one.stored > 0 && !present.contains(one));
    List<Copy> whole =
        select(copies, one -> gone.stream().noneMatch(other -> other.sale.equals(one.sale)));
    return sales(whole) <= reported && reported <= sales(copies) + sales(optional);
  }

  private boolean hasTwin(Copy copy) {
    return stored(select(model.copies, one -> one.sale.equals(copy.sale))) > 1;
  }

  /**
   * An entry that repeats one of another period counts as repeated, even if both are unreadable.
   */
  private boolean hasTwinBeyond(Copy copy, List<Copy> period) {
    return model.copies.stream()
        .anyMatch(one -> one.sale.equals(copy.sale) && !period.contains(one));
  }

  private boolean hasRival(Copy copy) {
    return model.isInDoubt(copy)
        || model.eventOf(copy).stream().anyMatch(one -> !one.sale.equals(copy.sale));
  }

  private static List<Copy> select(List<Copy> copies, Predicate<Copy> wanted) {
    return copies.stream().filter(wanted).toList();
  }

  private static long sales(List<Copy> copies) {
    return copies.stream().map(one -> one.sale).distinct().count();
  }

  private static long stored(List<Copy> copies) {
    return copies.stream().mapToLong(one -> one.stored).sum();
  }

  private static long atMost(List<Copy> copies) {
    return copies.stream().mapToLong(one -> Math.max(1, one.stored)).sum();
  }
}

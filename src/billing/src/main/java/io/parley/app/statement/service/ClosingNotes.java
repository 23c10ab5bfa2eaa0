package io.parley.app.statement.service;

import io.parley.app.statement.Chain;
import io.parley.app.statement.OwedCredits;
import io.parley.app.statement.ProducerProgress;
import io.parley.app.statement.Statement;
import io.parley.app.view.DroppedVersion;
import io.parley.app.view.EventTime;
import io.parley.app.view.Fate;
import io.parley.app.view.Measure;
import io.parley.app.view.Period;
import io.parley.app.view.PeriodRange;
import io.parley.app.view.TimeRules;
import io.parley.app.view.index.Observations;
import io.parley.app.view.index.PeriodRows;
import io.parley.app.view.index.Sums;
import io.parley.app.view.index.Tolerance;
import io.parley.app.view.index.ViewReader;
import io.parley.app.view.query.Selection;
import io.parley.app.view.query.Total;
import io.parley.app.view.query.TotalsQuery;
import io.parley.app.view.service.DroppedVersions;
import io.parley.app.view.service.SiteReports;
import io.parley.text.internal.Warning;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the warnings that a bookkeeper should see with a statement or its preview, such as a
 * recent restore, a producer that is behind, or a site that has lost entries. They are computed on
 * request, and are not part of the signed statement.
 *
 * <p>The parameter {@code opened} is the time at which the statement in question was begun. It is
 * {@link Long#MAX_VALUE} for a statement that is still to be made.
 */
public final class ClosingNotes {
  /** The most sites or omissions that the warnings name. */
  private static final int SHOWN = 10;

  private static final long DAY = TimeUnit.DAYS.toMicros(1);

  /** Supplements warn of a site's loss for this long, which includes the next monthly closing. */
  private static final long RESENDING = 35 * DAY;

  private final Ledger ledger;
  private final Chain chain;
  private final Statements.Parts parts;
  private final List<DroppedVersion> dropped;

  /** The time of the latest restore or import, or 0. */
  private final long restored;

  ClosingNotes(Ledger ledger, Chain chain) {
    this.parts = ledger.parts;
    this.restored = new Restores(parts).latest();
    this.ledger = ledger;
    this.chain = chain;
    this.dropped = DroppedVersions.of(ledger.views, ledger.view.name());
  }

  /** The values of a period's next statement over all keys. It blocks as {@link Books} does. */
  public List<@Nullable String> unbilledValues(Period period) {
    List<Measure> values = ledger.definition().at(period).values();
    return read(
        rows ->
            chain.of(period).isEmpty()
                ? totals(rows, period, values)
                : supplement(rows, period, values));
  }

  private <T> T read(Function<ViewReader, T> query) {
    return ledger.read(chain, false, Tolerance.EXPIRED, query).value();
  }

  /** A first statement bills the period's totals, which are far quicker to read than its rows. */
  private static List<@Nullable String> totals(
      ViewReader rows, Period period, List<Measure> values) {
    List<Integer> wanted =
        IntStream.range(0, values.size())
            .filter(i -> values.get(i).kind() != Measure.Kind.UNIQUE)
            .boxed()
            .toList();
    Selection all = during(period);
    List<@Nullable String> texts =
        new ArrayList<>(Sums.net(values, new Sums(values), new Sums(values)));
    for (Total total :
        rows.totals(new TotalsQuery(all, null, List.of(), wanted, List.of()), null, 1).items()) {
      for (int i = 0; i < wanted.size(); i++) {
        texts.set(wanted.get(i), total.values().get(i));
      }
    }
    return texts;
  }

  private List<@Nullable String> supplement(ViewReader rows, Period period, List<Measure> values) {
    Sums billed = new Sums(values);
    Sums credited = new Sums(values);
    ledger.unbilled(rows, chain, period, ledger.view.cursor()).forEach(billed::add, credited::add);
    return Sums.net(values, billed, credited);
  }

  /**
   * Announces the {@link OwedCredits} that a closing would issue. It blocks as {@link Books} does.
   */
  public List<Warning> supplements(Period period) {
    return read(rows -> new OwedCredits(ledger.history(chain), rows, ledger.view.cursor()))
        .before(period)
        .stream()
        .map(
            owing ->
                new Warning(
                    "supplement-first",
                    "the closing also makes a supplement of %s, to credit events that were moved out of it"
                        .formatted(owing.name())))
        .toList();
  }

  /** The warnings for a period's next statement. It does not wait for the view. */
  public List<Warning> warnings(Period period) {
    return Stream.concat(
            warnings(period, Long.MAX_VALUE).stream(), ofTheMoment(period, Long.MAX_VALUE))
        .toList();
  }

  /** The warnings for a statement, which may have been made after these notes. */
  public List<Warning> warnings(Statement statement) {
    return warnings(statement.period(), statement.summary().place().opened());
  }

  private List<Warning> warnings(Period period, long opened) {
    return Stream.of(
            // The conflict may arrive while the closing waits for the other nodes.
            ConflictHolds.warnings(ledger, opened),
            coded("statement-superseded", supersededFinals(period)),
            coded(
                "definition-dropped",
                dropped.stream()
                    .filter(one -> isDue(one, period.name(), opened))
                    .flatMap(one -> one.warning(ledger.definition()).stream())),
            coded("entries-skipped", skipped(period).stream().map(ClosingNotes::warning)),
            coded("site-restored", lossesAtSites(period, opened)),
            new SiteNotes(ledger, chain).warnings(period, opened),
            coded("site-entries-missing", omissions(period, opened)))
        .flatMap(some -> some)
        .distinct()
        .toList();
  }

  private static Stream<Warning> coded(String code, Stream<String> messages) {
    return messages.map(message -> new Warning(code, message));
  }

  /**
   * Describes the period's final statements that have lost to a rival, as when a removed node
   * returns. Invoices may have been sent for them, so every statement of the period warns for good.
   */
  private Stream<String> supersededFinals(Period period) {
    return chain.superseded().stream()
        .filter(one -> one.isSealed() && one.period().start() == period.start())
        .map(
            one ->
                "statement %s of %s with the id %s was final, but a rival has superseded it, so its entries count in other statements. Withdraw any invoices that you have sent for it"
                    .formatted(one.heading().number(), period.name(), one.id()));
  }

  private Stream<String> lossesAtSites(Period period, long opened) {
    return parts.sites().losses(ledger.definition()).stream()
        .filter(loss -> loss.noticed() < opened && mayHaveResent(loss, period, opened))
        .map(
            loss ->
                "site %s has lost entries until %s that it had sent, as after a restore. Those that are sent again without an id count twice, so compare the totals at both ends and void any doubles"
                    .formatted(
                        loss.site(),
                        EventTime.instant(loss.latest()).truncatedTo(ChronoUnit.SECONDS)));
  }

  /**
   * Whether a statement may have entries that a site has sent a second time after a loss. If the
   * view reads no time from the payload, such an entry falls into the period in which it is sent
   * again, which is assumed to be within a day of noticing the loss. A period's first statement
   * always warns, and a supplement only for {@link #RESENDING}.
   */
  private boolean mayHaveResent(SiteReports.Loss loss, Period period, long opened) {
    boolean concerned =
        ledger.definition().time() == null
            ? loss.latest() < period.end() && period.start() <= loss.noticed() + DAY
            : period.start() <= loss.latest();
    boolean first =
        chain.of(period).stream().noneMatch(one -> one.summary().place().opened() < opened);
    return concerned && (first || Math.min(opened, parts.now()) < loss.noticed() + RESENDING);
  }

  /**
   * Describes the entries that sites have recorded and headquarters lacks. If the view reads the
   * time from the payload, an entry that was recorded after the period may belong to it too.
   */
  private Stream<String> omissions(Period period, long opened) {
    List<String> all =
        parts
            .sites()
            .omissions(
                ledger.definition(),
                period.start(),
                ledger.definition().time() == null ? period.end() : opened);
    return Stream.concat(
        all.stream().limit(SHOWN),
        Stream.of(
                "the manifests list further entries that headquarters lacks; parley recompute counts them")
            .filter(more -> all.size() > SHOWN));
  }

  /**
   * The warnings that describe the moment of a closing. Only the response to that closing shows
   * them, because their causes change afterwards.
   */
  public List<Warning> ofTheMoment(Statement made) {
    return ofTheMoment(made.period(), made.summary().place().opened()).toList();
  }

  private Stream<Warning> ofTheMoment(Period period, long opened) {
    SiteReports sites = parts.sites();
    return Stream.of(
            undated(period),
            coded("closing-after-restore", afterRestore(period, opened)),
            producers(period),
            TimeRules.warnings(ledger.definition().at(period)).stream(),
            notAwaited("are revoked", sites.revoked(ledger.definition())),
            notAwaited("have never enrolled", sites.unenrolled(ledger.definition())))
        .flatMap(some -> some);
  }

  private static Stream<Warning> notAwaited(String reason, List<String> sites) {
    if (sites.isEmpty()) {
      return Stream.empty();
    }
    return Stream.of(
        new Warning(
            "sites-not-awaited",
            "a closing does not wait for sites that %s, so their entries may be missing: %s%s"
                .formatted(
                    reason,
                    String.join(", ", sites.subList(0, Math.min(sites.size(), SHOWN))),
                    sites.size() > SHOWN ? " and " + (sites.size() - SHOWN) + " more" : "")));
  }

  private Stream<Warning> producers(Period period) {
    long now = parts.now();
    return Gaps.producers(parts, ledger.definition())
        .flatMap(one -> ProducerProgress.warnings(one.getKey(), one.getValue(), period, now));
  }

  /**
   * Warns at the view's first closing after a restore, and at the first closing of each period that
   * had ended before the restore.
   */
  private Stream<String> afterRestore(Period period, long opened) {
    boolean first =
        restored > 0
            && restored < opened
            && chain.all().stream()
                .filter(one -> period.end() > restored || one.period().name().equals(period.name()))
                .mapToLong(one -> one.summary().place().opened())
                .noneMatch(time -> restored < time && time < opened);
    return Stream.of(
            "this closing follows a restore or an import, which may have lost entries, corrections, prices and statements. If you have issued a statement with this number before, compare the two")
        .filter(text -> first);
  }

  /**
   * Whether a statement is to warn of a {@link DroppedVersion}. The view's first statement after
   * the drop does, and so does the first one of each period that the version was for. If those
   * periods have no end, only the first of them to be closed warns.
   */
  private boolean isDue(DroppedVersion version, String period, long opened) {
    List<String> closedSince =
        chain.all().stream()
            .filter(
                one ->
                    version.time() < one.summary().place().opened()
                        && one.summary().place().opened() < opened)
            .map(one -> one.period().name())
            .toList();
    PeriodRange periods = version.periods();
    boolean alreadyWarned =
        periods.until().isEmpty()
            ? closedSince.stream().anyMatch(periods::has)
            : closedSince.contains(period);
    return version.time() < opened
        && (closedSince.isEmpty() || (periods.has(period) && !alreadyWarned));
  }

  private List<Observations.Skipped> skipped(Period period) {
    return ledger.view.peek(rows -> Observations.skipped(rows, period)).orElse(List.of());
  }

  /**
   * Warns of rejected entries that may belong to a period, but are counted in another one. An entry
   * without a readable time is rejected in the period in which it was appended.
   */
  private Stream<Warning> undated(Period period) {
    return ledger
        .view
        .peek(
            rows ->
                rows.omitted(during(period)).rejected()
                    - new PeriodRows(rows)
                        .spans(period).stream()
                            .mapToLong(span -> span.present().count(Fate.REJECTED))
                            .sum())
        .filter(count -> count > 0)
        .map(count -> AccountWarnings.ofUndated(ledger.view.name(), period, count))
        .stream();
  }

  private static Selection during(Period period) {
    return new Selection(stream -> true, period.start(), period.end(), null, Map.of(), Set.of());
  }

  private static String warning(Observations.Skipped skipped) {
    return "the view has skipped %s%s %s without %s%s, which its conditions read. No statement or account has such entries"
        .formatted(
            skipped.exact() ? "" : "up to ",
            skipped.count(),
            skipped.count() == 1 ? "entry" : "entries",
            skipped.member(),
            skipped.dated() ? "" : " or a readable time");
  }
}

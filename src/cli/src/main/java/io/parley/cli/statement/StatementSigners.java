package io.parley.cli.statement;

import io.parley.app.statement.Summary;
import io.parley.app.view.index.Revision;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.rows.Bytes;
import io.parley.cli.signer.Signer;
import io.parley.cli.signer.SignerCounts;
import io.parley.cli.signer.SiteProofs;
import io.parley.cli.statement.Finding.Level;
import io.parley.cli.support.Units;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/**
 * Counts who has signed the entries that a recomputed statement bills, credits or finds voided: a
 * site, or only headquarters. It reports forged copies, and with {@code --require-sites} each entry
 * that lacks a site's signature.
 */
final class StatementSigners {
  /**
   * How many faults are named. One missing key can refute a million entries, so the rest are only
   * counted.
   */
  private static final int MAX_FAULTS = 20;

  /** A message about one entry. Those with the lowest {@link LoggedRows#rankOf rank} are kept. */
  private record Fault(long rank, String text) {}

  private final SiteProofs proofs;
  private final int number;
  private final ExternalSort.Section ofPeriod;
  private final SignerCounts billed;
  private final SignerCounts credited;

  /** The signers of the corrections that have caused the credits. */
  private final SignerCounts causes;

  private final TreeSet<Fault> faults =
      new TreeSet<>(Comparator.comparingLong(Fault::rank).thenComparing(Fault::text));

  /**
   * How many entries of sites were voided or replaced without any correction that a site has
   * signed.
   */
  private long voidedWithoutSite;

  /** How many entries headquarters has written itself, apart from the {@link #ownReplacements}. */
  private long ownEntries;

  /** How many replacements headquarters has written for events of sites. */
  private long ownReplacements;

  /**
   * @param ofPeriod groups the sites' entries of all statements of the period by their originals
   */
  StatementSigners(SiteProofs proofs, Summary summary, ExternalSort.Section ofPeriod) {
    this.proofs = proofs;
    this.number = summary.heading().number();
    this.ofPeriod = ofPeriod;
    this.billed = Side.BILLED.signers(summary.figures().entries());
    this.credited = Side.CREDITED.signers(summary.figures().credited());
    this.causes = Side.causes(summary.figures().credited(), "");
  }

  /** Takes a billed or credited row. A site's entry is counted later, by {@link #addCopies}. */
  void add(Side side, ViewRow row, LoggedRows rows) {
    Signer signer = rows.signerOf(row);
    long rank = rows.rankOf(row);
    if (signer instanceof Signer.Site site) {
      // An original may be billed only once in the whole period. The exception is a replacement
      // that was voided, because a link may store a correction again, which is then credited and
      // billed again. addCopies reads these fields in the same order.
      boolean once = side == Side.BILLED && (row.correction() == null || row.voidedBy().isEmpty());
      Bytes.Writer out = new Bytes.Writer().natural(number).text(side.name()).natural(once ? 1 : 0);
      ofPeriod.add(site.original().bytes(), rank, site.write(out).natural(rank).text(name(row)));
    } else {
      if (signer instanceof Signer.Headquarters) {
        boolean replacesSale = row.correction() != null && row.site() != null;
        ownReplacements += replacesSale ? 1 : 0;
        ownEntries += replacesSale ? 0 : 1;
      }
      counts(side).addDistinct(signer).ifPresent(fault -> note(rank, name(row), fault));
    }
  }

  /**
   * Takes a credited row, and counts who has signed the correction that caused the credit. If such
   * a correction is gone, it may have been a site's, so headquarters is not named.
   */
  void credit(ViewRow row, Copies copies, Coverage coverage, LoggedRows rows) {
    add(Side.CREDITED, row, rows);
    Predicate<ViewRow> isCause = one -> coverage.covers(one) && Revision.voids(one, row);
    boolean noCauseIsGone = copies.gone().stream().noneMatch(isCause);
    // Of several causes, one that a site has signed counts first, and headquarters' own last.
    copies.corrections().stream()
        .filter(isCause)
        .map(rows::signerOf)
        .filter(one -> !(one instanceof Signer.Headquarters))
        .max(Comparator.comparing(one -> one instanceof Signer.Site))
        .or(() -> noCauseIsGone ? Optional.of(new Signer.Headquarters()) : Optional.empty())
        .ifPresent(causes::addDistinct);
  }

  /**
   * Counts the copies of one original of a site, and refutes each that counts it again. {@link
   * SignerCounts#REPEATED} says why there may be two.
   */
  static void addCopies(Iterable<Bytes.Reader> copies, IntFunction<StatementSigners> byNumber) {
    int inPeriod = 0;
    Set<SignerCounts> seen = new HashSet<>();
    for (Bytes.Reader in : copies) {
      StatementSigners signers = byNumber.apply(in.count());
      SignerCounts counts = signers.counts(Side.valueOf(in.name()));
      // A copy is a repeat if it is the period's second one that may be billed only once (see add),
      // or the second one on the same side of the same statement.
      boolean repeated = (in.count() == 1 && inPeriod++ > 0) || !seen.add(counts);
      Signer signer = Signer.read(in);
      counts
          .addDistinct(repeated ? SignerCounts.REPEATED : signer)
          .ifPresent(fault -> signers.note(in.natural(), in.name(), fault));
    }
  }

  private SignerCounts counts(Side side) {
    return side == Side.BILLED ? billed : credited;
  }

  /**
   * Checks the signers of the corrections that void a row. No line shows them, but they change
   * totals.
   */
  void voided(ViewRow row, List<ViewRow> corrections, LoggedRows rows) {
    boolean bySite = false;
    for (ViewRow correction : corrections) {
      Signer signer = rows.signerOf(correction);
      bySite |= signer instanceof Signer.Site;
      if (signer instanceof Signer.Refuted wrong) {
        note(rows.rankOf(correction), name(correction), wrong.fault());
      }
    }
    if (!bySite && rows.signerOf(row) instanceof Signer.Site) {
      voidedWithoutSite++;
    }
  }

  private static String name(ViewRow row) {
    return "entry " + row.stamp().origin() + "/" + row.sequence();
  }

  private void note(long rank, String entry, String fault) {
    faults.add(new Fault(rank, entry + " " + fault));
    if (faults.size() > MAX_FAULTS) {
      faults.pollLast();
    }
  }

  /** Call it once the findings say whether the source lags. */
  void check(Findings findings) {
    faults.forEach(fault -> findings.differs(fault.text()));
    boolean lacksKeys = billed.lacksKeys() || credited.lacksKeys();
    if (!proofs.hasKeys() && !lacksKeys) {
      return;
    }
    if (proofs.hasKeys() && lacksKeys) {
      findings.add(
          proofs.areRequired() ? Level.UNPROVED : Level.PARTLY,
          "some entries name a site whose key is not in the policy",
          Cause.OTHER_SITE);
    }
    billed.phrases().forEach(findings::note);
    credited.phrases().forEach(findings::note);
    if (proofs.areRequired() || (proofs.hasKeys() && findings.isStrict())) {
      demandSignatures(findings);
    }
    causes.phrases().forEach(findings::note);
    if (voidedWithoutSite > 0) {
      findings.note(
          "corrections without a site's signature have voided or replaced %s of sites"
              .formatted(Units.entries(voidedWithoutSite)));
    }
  }

  private void demandSignatures(Findings findings) {
    Level level = proofs.areRequired() ? Level.UNSIGNED : Level.DOUBT;
    if (ownEntries > 0) {
      findings.add(
          level,
          "headquarters has added %s".formatted(Units.entries(ownEntries)),
          Cause.OWN_ENTRIES);
    }
    if (ownReplacements > 0) {
      findings.add(
          level,
          "headquarters has written %s in place of a site's"
              .formatted(Units.entries(ownReplacements)),
          Cause.CORRECTED_BY_HQ);
    }
    // A source that lags may yet get the absent entries, and has an exit code of its own.
    if (proofs.areRequired() && !findings.isLagging() && billed.absent() + credited.absent() > 0) {
      findings.add(
          Level.BILLED_AND_GONE,
          "the signature of an entry that is gone cannot be checked",
          Cause.ERASED,
          Cause.EXPIRED);
    }
  }
}

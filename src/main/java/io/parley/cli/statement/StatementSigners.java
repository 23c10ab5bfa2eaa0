package io.parley.cli.statement;

import io.parley.app.statement.Summary;
import io.parley.app.view.index.ViewRow;
import io.parley.cli.signer.SeenOriginals;
import io.parley.cli.signer.Signer;
import io.parley.cli.signer.SignerCounts;
import io.parley.cli.signer.SiteProofs;
import io.parley.cli.support.Units;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Who has signed the entries that a recomputed statement bills, credits or finds voided. */
final class StatementSigners {
  /** One missing key can refute a million entries, which the counts then show. */
  private static final int MAX_FAULTS = 20;

  private final SiteProofs proofs;
  private final SeenOriginals ofPeriod;
  private final SignerCounts billed;
  private final SignerCounts credited;
  private final Set<String> faults = new LinkedHashSet<>();
  private long voidedWithoutSite;

  /**
   * @param ofPeriod is shared by all statements of the period
   */
  StatementSigners(SiteProofs proofs, Summary.Figures figures, SeenOriginals ofPeriod) {
    this.proofs = proofs;
    this.ofPeriod = ofPeriod;
    this.billed = new SignerCounts(figures.entries(), Side.BILLED::text);
    this.credited = new SignerCounts(figures.credited(), Side.CREDITED::text);
  }

  void bill(ViewRow row, LoggedRows rows) {
    Signer signer = rows.signerOf(row);
    // A link may store a correction again, which is then credited and billed again.
    if (row.correction() == null || row.voidedBy().isEmpty()) {
      signer = ofPeriod.add(signer);
    }
    billed.add(signer).ifPresent(fault -> note(row, fault));
  }

  void credit(ViewRow row, LoggedRows rows) {
    credited.add(rows.signerOf(row)).ifPresent(fault -> note(row, fault));
  }

  /** A void is in no line, but changes the totals too. */
  void voided(ViewRow row, List<ViewRow> corrections, LoggedRows rows) {
    boolean bySite = false;
    for (ViewRow correction : corrections) {
      Signer signer = rows.signerOf(correction);
      bySite |= signer instanceof Signer.Site;
      if (signer instanceof Signer.Refuted wrong) {
        note(correction, wrong.fault());
      }
    }
    if (!bySite && rows.signerOf(row) instanceof Signer.Site) {
      voidedWithoutSite++;
    }
  }

  private void note(ViewRow row, String fault) {
    if (faults.size() < MAX_FAULTS) {
      faults.add("entry %s/%s %s".formatted(row.stamp().origin(), row.sequence(), fault));
    }
  }

  /** Call it once the findings say whether the source lags. */
  void check(Findings findings) {
    faults.forEach(findings::differs);
    boolean lacksKeys = billed.lacksKeys() || credited.lacksKeys();
    if (!proofs.hasKeys() && !lacksKeys) {
      return;
    }
    if (proofs.hasKeys() && lacksKeys) {
      findings.unchecked("some entries name a site whose key is not in the policy");
    }
    for (SignerCounts counts : List.of(billed, credited)) {
      counts.phrases().forEach(findings::note);
      // A source that lags may yet get the absent entries, and has an exit code of its own.
      boolean unsigned =
          findings.isLagging() ? counts.hasSeenUnsigned() : !counts.unsigned().isEmpty();
      if (proofs.areRequired() && unsigned) {
        findings.lacksSignatures();
      }
    }
    if (voidedWithoutSite > 0) {
      findings.note(
          "corrections without a site's signature have voided or replaced %s of sites"
              .formatted(Units.entries(voidedWithoutSite)));
    }
  }
}

package io.parley.cli.statement;

import io.parley.app.view.Correction;
import io.parley.cli.signer.Signer;
import io.parley.cli.signer.SignerCounts;
import io.parley.entry.FirstWrite;
import io.parley.replica.Entry;
import io.parley.replica.Identity;
import io.parley.tlog.Receipt;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds who has signed the correction behind each credit in a customer's file. A <b>credit</b>
 * takes back an entry that an earlier statement has billed, and that a correction has voided or
 * replaced since.
 *
 * <p>Suppose that the site berlin records a sale of 91, and replaces it with 19 at 10:00.
 * Headquarters voids that at 11:00. If statements are made in between, both the 91 and the 19 get a
 * credit. Both corrections name the original sale, and neither names the entry that it overrides,
 * so only their times tell them apart. Either explains the credit of 91, and the site is preferred.
 * Only a correction after 10:00 explains the credit of 19, so that one is headquarters' alone.
 *
 * <p>The evidence is a correction's receipt ({@link #addReceipt}), or a replacement that the file
 * bills and a site has signed ({@link #add}).
 */
final class CreditSigners {
  /**
   * A credited entry, with the times at its site and at headquarters that the correction must
   * follow. Each correction is compared by the clock of the cluster that has signed it.
   */
  private record Credited(NamedEvent event, long atSite, long atHeadquarters) {}

  /** A correction that may have caused a credit. */
  private record Evidence(NamedEvent event, Signer signer, long time) {
    boolean explains(Credited credit) {
      return event.is(credit.event)
          && time > (signer instanceof Signer.Site ? credit.atSite : credit.atHeadquarters);
    }
  }

  private final List<Credited> credits = new ArrayList<>();
  private final Map<String, List<Evidence>> evidenceBySubject = new HashMap<>();

  /** Whether the file has receipts of corrections. If not, the report says how to get them. */
  private boolean hasReceipts;

  /** Takes each entry of the file. A credited one needs evidence, and a billed one may give it. */
  void add(Side side, Entry entry, Signer signer) {
    boolean replaces = Correction.in(entry).isPresent();
    if (side == Side.CREDITED) {
      NamedEvent event = NamedEvent.of(entry, null);
      // Any correction of the event explains the credit of an original, so its times are 0.
      credits.add(
          new Credited(
              event, replaces ? FirstWrite.time(entry) : 0, replaces ? entry.timestamp() : 0));
    } else if (replaces && signer instanceof Signer.Site) {
      // Headquarters may store a site's replacement a second time, to keep it last in the log when
      // an older correction arrives late. The second entry is then billed and the first credited.
      // Both have the same time at the site, so 1 is added to make the second count as later.
      addEvidence(new Evidence(NamedEvent.of(entry, null), signer, FirstWrite.time(entry) + 1));
    }
  }

  /** A receipt under an unknown key shows nothing, as the policy need not have every site. */
  void addReceipt(String text, Receipts receipts) {
    hasReceipts = true;
    Receipt receipt = Receipt.parse(text);
    receipts.ifSigned(StatementFile.CORRECTIONS, receipt).ifPresent(one -> addHeader(null, one));
    receipts.ofSites(StatementFile.CORRECTIONS, receipt).forEach(this::addHeader);
  }

  /**
   * Notes a correction, if the cluster that has signed the entry has also written it.
   *
   * @param site the signer; null for headquarters
   */
  private void addHeader(@Nullable String site, Entry entry) {
    // A cluster's log, which it signs, also has the corrections that it has received over a link.
    // The identity tells them apart: a cluster's own correction has the one that identityOf derives
    // from the subject, whereas a received one has an identity made from its sender's name.
    Optional<Identity> identityIfOwn =
        Correction.in(entry).map(one -> Correction.identityOf(one.subject()));
    if (identityIfOwn.isPresent()
        && identityIfOwn.get().hash(entry.stream()).equals(entry.header().identity())) {
      Signer signer =
          site == null ? new Signer.Headquarters() : new Signer.Site(site, entry.leaf());
      addEvidence(new Evidence(NamedEvent.of(entry, site), signer, entry.timestamp()));
    }
  }

  private void addEvidence(Evidence evidence) {
    evidenceBySubject
        .computeIfAbsent(evidence.event.subject(), first -> new ArrayList<>())
        .add(evidence);
  }

  /** Counts the signers for a line with so many credits. A site's signature is preferred. */
  SignerCounts count(long all) {
    SignerCounts counts =
        Side.causes(all, hasReceipts ? "" : "; ask for a file made with --corrections");
    for (Credited credit : credits) {
      evidenceBySubject.getOrDefault(credit.event.subject(), List.of()).stream()
          .filter(one -> one.explains(credit))
          .map(Evidence::signer)
          .max(Comparator.comparing(one -> one instanceof Signer.Site))
          .ifPresent(counts::addDistinct);
    }
    return counts;
  }
}

package io.parley.app.site.service.transfer;

import io.parley.app.site.proto.ErasureMark;
import io.parley.app.site.proto.Progress;
import io.parley.app.upgrade.Upgrade;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.Provenance;
import java.util.ArrayList;
import java.util.List;

/**
 * Converts each stored {@link Progress} that lacks {@code erasures_repeated}. Its mark may cover
 * erasures that have missed archived or expired copies, or that were relayed and never read. So the
 * mark is cleared, and the sender sends all its erasures once more.
 *
 * @param sites the names of this cluster's sites
 * @param isSite whether this cluster has a headquarters
 */
public record LinkUpgrade(Host host, List<String> sites, boolean isSite) implements Upgrade {
  /** It may wait for a commit. */
  @Override
  public void run() {
    List<String> due = new ArrayList<>();
    if (isSite) {
      due.add(Provenance.HQ);
    }
    if (!sites.isEmpty() && mayHaveMissedCopies()) {
      due.addAll(sites);
    }
    due.removeIf(sender -> Received.from(host.records(), sender).progress().getErasuresRepeated());
    if (!due.isEmpty() && host.reports().isWritable()) {
      host.apply(batch -> due.forEach(sender -> convert(batch, sender)));
    }
  }

  private boolean mayHaveMissedCopies() {
    return ExpiredCopyErasure.hasExpiries(host)
        || (host.state().cuts().size() > 0 && !host.log().counts().streams().isEmpty());
  }

  private static void convert(WriteBatch batch, String sender) {
    Progress progress = Received.from(batch, sender).progress();
    if (progress.getErasuresRepeated()) {
      return;
    }
    Progress.Builder next = progress.toBuilder().setErasuresRepeated(true);
    if (progress.hasErased()) {
      // The sender may have made a batch for the old mark already. With an empty batch under way,
      // that one needs a second pass, for which the sender begins with its first erasure.
      next.clearErased().setErasing(ErasureMark.getDefaultInstance()).clearBarrier().clearSpared();
    }
    Received.store(batch, sender, next.build());
  }
}

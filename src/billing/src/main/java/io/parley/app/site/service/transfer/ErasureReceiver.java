package io.parley.app.site.service.transfer;

import static io.parley.app.site.service.transfer.ErasureMatcher.sentBy;

import io.parley.app.site.Position;
import io.parley.app.site.Wire;
import io.parley.app.site.proto.ErasureBatch;
import io.parley.app.site.proto.ErasureMark;
import io.parley.app.site.proto.KeyErasure;
import io.parley.app.site.proto.Progress;
import io.parley.app.site.proto.Ref;
import io.parley.crdt.Origin;
import io.parley.entry.Original;
import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.Stamp;
import io.parley.retention.internal.Originals;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Applies the erasures that arrive from the other end of a site link, at headquarters or at a site.
 *
 * <p>Erasures come in batches. A batch's <b>mark</b> is its position among the sender's erasures,
 * and the sender repeats the batch until this cluster's {@link Progress} has that mark. A batch is
 * applied twice, because this node may lack entries that its peers already have:
 *
 * <ol>
 *   <li>The first time, this node erases the entries that it has, and makes a write called the
 *       <b>barrier</b>.
 *   <li>Once all nodes have reported that they have the barrier, this node has their earlier
 *       entries too. It applies the batch again, erases the rows in the tables of sinks, and stores
 *       the mark.
 * </ol>
 *
 * <p>The sender also <b>returns</b> the erasures that this cluster has sent to it. Suppose that
 * headquarters erases a key, a shop applies that, and headquarters is then restored from an older
 * backup. The restore turns the stored mark back too, so the shop sends the erasure again.
 * Headquarters applies it as if it were the shop's, so it reaches only that shop's entries.
 *
 * <p>{@link ErasureMatcher} finds the entries, and {@link KeyErasures} records erasures of keys.
 * Thread-safe.
 */
public record ErasureReceiver(Host host) {
  /**
   * Applies a batch, or does nothing while it waits for the nodes. The sender repeats it until the
   * progress has its mark.
   *
   * @param keepsCopies whether the site's rules let headquarters keep its copies, which are then
   *     only counted as spared
   */
  public void receive(Source source, ErasureBatch sent, boolean keepsCopies) {
    Progress before = Received.from(host.records(), source.name()).progress();
    ErasureMark mark = sent.getMark();
    boolean secondPass = before.hasBarrier() && before.getErasing().equals(mark);
    if (before.getErased().equals(mark) || (secondPass && !isStable(before.getBarrier()))) {
      return;
    }
    Set<String> patterns = Position.of(before.getLanesList()).patterns();
    ErasureBatch erasures =
        sent.toBuilder().mergeFrom(undone(source, sent.getReturned(), patterns)).build();
    // Until all nodes have reported, an erasure that seems undone may be on its way from a peer.
    int spared = apply(source, secondPass ? erasures : sent, patterns, keepsCopies);
    String by = Original.writer(source.name());
    // Rows are erased before the mark is stored, because the sender then forgets the hashes that
    // find them.
    if (secondPass
        && !keepsCopies
        && !host.data()
            .retention()
            .expiredRows()
            .erase(ExpiredCopyErasure.queries(source, erasures), reason(source), by, 0)) {
      return;
    }
    // An empty batch has nothing for a second pass to apply. It needs no barrier, unless its mark
    // would also confirm a batch that is under way.
    boolean done =
        secondPass
            || (erasures.getKeysCount() + erasures.getEntriesCount() + erasures.getRelayedCount()
                    == 0
                && !before.hasErasing());
    host.apply(
        batch -> {
          Progress.Builder next = Received.from(batch, source.name()).progress().toBuilder();
          // The mark is not stored if another pass has begun or ended since this call began.
          if (done
              && next.hasErasing() == before.hasErasing()
              && next.hasBarrier() == before.hasBarrier()) {
            next.setErased(mark).clearErasing().clearBarrier().setSpared(next.getSpared() + spared);
          } else {
            // The barrier is the write of this very record, which gets the next version.
            Origin own = batch.current();
            next.setErasing(mark).setBarrier(Wire.ref(own, batch.version(own) + 1));
          }
          Received.store(batch, source.name(), next.build());
        });
  }

  /**
   * Selects those of this cluster's own, returned erasures that are not in effect here, and gives
   * them the form of the sender's erasures. The erasure of a key is undone if no record here covers
   * as much. That of an entry is undone if the entry has its body again: at headquarters that is
   * the copy, and at a site the original.
   */
  private ErasureBatch undone(Source source, ErasureBatch returned, Set<String> patterns) {
    ErasureBatch.Builder undone = ErasureBatch.newBuilder();
    for (KeyErasure key : returned.getKeysList()) {
      // Returned times are by the site's clock in both directions, but apply() expects the
      // sender's. At headquarters, the sender is the site, so the time fits. At a site, it is the
      // site's own time, so the skew is added here, and KeyErasures subtracts it again.
      long time = key.getTime() + (source.isSite() ? 0 : source.skew());
      if (!new KeyErasures(host).hasErased(source, key, time)) {
        undone.addKeys(key.toBuilder().setTime(time));
      }
    }
    ErasureMatcher matcher = new ErasureMatcher(host, new Search(host));
    Set<Hash> copies = new HashSet<>();
    matcher
        .copiesOf(sentBy(source.name()), returned.getEntriesList(), patterns)
        .forEach(copy -> copies.add(Originals.subject(copy.entry())));
    returned.getEntriesList().stream()
        .filter(
            one ->
                source.isSite()
                    ? copies.contains(Wire.hash(one.getSubject()))
                    : matcher.original(one).isPresent())
        .forEach(undone::addEntries);
    return undone.build();
  }

  /** Whether all nodes have the barrier, and this node has all that they wrote before it. */
  private boolean isStable(Ref barrier) {
    Origin origin = Origin.parse(barrier.getOrigin());
    // A fork's resolution may have moved the barrier's write, so that its origin never reaches that
    // version. The origin's last version is then awaited instead.
    long version = Math.min(barrier.getVersion(), host.state().version(origin));
    return version == 0 || host.reports().isStable(new Stamp(origin, version, 0));
  }

  private static String reason(Source source) {
    return source.isSite() ? "Erased at site " + source.name() : "Erased at headquarters";
  }

  /**
   * Erases the entries that a batch refers to. Returns how many were <b>spared</b>: found, but kept
   * because their stream forbids erasure or because of {@code keepsCopies}.
   *
   * @param patterns the streams that the sender has sent
   */
  private int apply(
      Source source, ErasureBatch erasures, Set<String> patterns, boolean keepsCopies) {
    Search search = new Search(host);
    ErasureMatcher matcher = new ErasureMatcher(host, search);
    String reason = reason(source);
    List<ErasedEntry> found =
        new ArrayList<>(
            matcher.copiesOf(sentBy(source.name()), erasures.getEntriesList(), patterns));
    int spared = 0;
    if (source.isSite()) {
      found.addAll(matcher.copiesWithKeys(sentBy(source.name()), erasures.getKeysList(), patterns));
      ErasedReplacements replacements = new ErasedReplacements(host, source);
      List<Entry> replaced = replacements.find(erasures.getKeysList(), patterns);
      replaced.forEach(one -> found.add(ErasedEntry.byKey(one)));
      if (!keepsCopies) {
        replacements.reportIncomplete(erasures.getKeysList(), replaced);
      }
    } else {
      erasures
          .getEntriesList()
          .forEach(
              one ->
                  matcher
                      .original(one)
                      .ifPresent(entry -> found.add(ErasedEntry.namedBy(one, entry))));
      found.addAll(matcher.equalToOriginals(source, erasures.getEntriesList()));
      found.addAll(matcher.relayed(erasures.getRelayedList()));
      spared = new KeyErasures(host).erase(source, erasures.getKeysList(), reason);
    }
    ExpiredCopyErasure expired = new ExpiredCopyErasure(host, source, reason, erasures, patterns);
    found.addAll(expired.headers());
    if (keepsCopies) {
      return (int) found.stream().map(ErasedEntry::ref).distinct().count();
    }
    expired.commit();
    spared += search.erase(found, reason, Original.writer(source.name()));
    // A site erases the corrections of cut events in its own name (by is null), so that their
    // erasure is sent up. Headquarters may have received those corrections in the meantime.
    return source.isSite()
        ? spared
        : spared + search.erase(matcher.correctionsOfCut(erasures.getEntriesList()), reason, null);
  }
}

package io.parley.app.site.service.transfer;

import io.parley.app.site.LinkException;
import io.parley.app.site.Position;
import io.parley.app.site.Proofs;
import io.parley.app.site.RefusedEntry;
import io.parley.app.site.StoredSpans;
import io.parley.app.site.proto.EntryName;
import io.parley.app.site.proto.Gap;
import io.parley.app.site.proto.Missed;
import io.parley.app.site.proto.Page;
import io.parley.app.site.proto.Progress;
import io.parley.app.site.service.transfer.Arrivals.Arrival;
import io.parley.app.view.index.RemovalSet;
import io.parley.crdt.Origin;
import io.parley.entry.FirstWrite;
import io.parley.entry.Original;
import io.parley.entry.PendingSearch;
import io.parley.merkle.Hash;
import io.parley.node.error.LimitReachedException;
import io.parley.node.error.ParleyException;
import io.parley.node.error.TooLargeException;
import io.parley.node.state.EventLog;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Write;
import io.parley.replica.Entry;
import io.parley.replica.NewEntry;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.Provenance;
import io.parley.replica.internal.stream.Patterns;
import io.parley.replica.internal.stream.StatementStreams;
import io.parley.retention.internal.Originals;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Stores a page of entries that has arrived over a site link, exactly once (invariant I27 of the
 * design).
 *
 * <p>It verifies the entries' proofs and the sender's rights. {@link Arrivals} drops the entries
 * that are here already. The rest are appended as <b>copies</b>, in one commit with the sender's
 * new {@link Position}. A page names the position that it follows, and is ignored if the stored
 * position differs, so a repeated page does no harm. Thread-safe.
 */
public record Receiver(Host host, Senders senders, ErasedContents contents) {
  private static final int MAX_POSITION_BYTES = 256 * 1024;

  /**
   * Verifies a page, and returns the write that stores it. That changes nothing if the position has
   * moved meanwhile. Pass it to {@link #submit}.
   *
   * @param also stages what must be committed with the page
   */
  public Write<Received> receiving(Source source, Page page, Consumer<WriteBatch> also) {
    Received before = Received.from(host.records(), source.name());
    if (!page.getPatternsList().equals(source.patterns()) || !follows(page, before)) {
      return new Write<>(Operation.local(batch -> before), 0);
    }
    Arrivals arrivals =
        new Arrivals(
            host, source, verified(source, page, before.progress()), before.position(), senders);
    ArrivingCorrections corrections =
        new ArrivingCorrections(host, source, page, arrivals.all, before.position());
    List<Hash> identities = new ArrayList<>();
    int bytes = page.getManifests().getSerializedSize();
    for (Arrival one : arrivals.all) {
      NewEntry copy = one.copy();
      identities.add(Objects.requireNonNull(copy.identity()));
      bytes +=
          copy.payload().length + Objects.requireNonNull(copy.attributes().from()).proof().length;
    }
    Write<Received> write =
        Host.atomic(
            batch -> {
              Received present = Received.from(batch, source.name());
              if (!follows(page, present)) {
                return present;
              }
              also.accept(batch);
              return Received.store(
                  batch, source.name(), stage(batch, source, page, arrivals, corrections, present));
            },
            bytes);
    return new Write<>(Operation.appending(identities, write.operation()), write.bytes());
  }

  public CompletableFuture<Received> submit(Write<Received> write) {
    return host.data().log().submit(write);
  }

  private static boolean follows(Page page, Received received) {
    return page.getBase().equals(received.position().hash());
  }

  /** Returns a page's entries once their proofs hold and the sender may send them all. */
  private List<Original> verified(Source source, Page page, Progress progress) {
    List<Original> originals;
    try {
      if (Page.newBuilder()
              .addAllLanes(page.getLanesList())
              .addAllForked(page.getForkedList())
              .build()
              .getSerializedSize()
          > MAX_POSITION_BYTES) {
        throw new IllegalArgumentException(
            "position: got more than " + MAX_POSITION_BYTES + " bytes");
      }
      // Parsing refuses malformed patterns and origins before they are stored.
      var _ = Position.filter(Position.of(page.getLanesList()).patterns());
      page.getForkedList().forEach(Origin::parse);
      page.getMissedList().forEach(one -> Shortfalls.requireValid(one, source.patterns()));
      originals = Proofs.verify(page);
    } catch (IllegalArgumentException e) {
      throw new LinkException(LinkException.INVALID, "page: " + e.getMessage(), e);
    }
    for (Original original : originals) {
      Entry entry = original.entry();
      if (isAside(entry, progress)) {
        continue;
      }
      if (!Patterns.anyCovers(source.patterns(), entry.stream())
          || StatementStreams.includes(entry.stream())) {
        throw new LinkException(
            LinkException.FORBIDDEN,
            RefusedEntry.message(entry, "the stream is not one of " + source.patterns()));
      }
      if (source.isSite() && entry.attributes().from() != null) {
        throw new LinkException(
            LinkException.FORBIDDEN,
            RefusedEntry.message(entry, "it is a copy, and a site can send only its own entries"));
      }
      Optional<String> refusal = ArrivingCorrections.refusal(host, source, entry);
      if (refusal.isPresent()) {
        throw new LinkException(
            LinkException.FORBIDDEN, RefusedEntry.message(entry, refusal.get()));
      }
    }
    return originals;
  }

  private static boolean isAside(Entry entry, Progress progress) {
    return progress.getAsideCount() > 0
        && progress.getAsideList().contains(RefusedEntry.name(entry));
  }

  /**
   * Stages the copies, and returns the sender's new progress. An arrival is <b>kept</b>, or is
   * <b>covered</b> by an erasure here, or is <b>dropped</b> because an administrator has set it
   * aside. What is not stored is recorded for a site, so that statements can account for it.
   */
  private Progress stage(
      WriteBatch batch,
      Source source,
      Page page,
      Arrivals arrivals,
      ArrivingCorrections corrections,
      Received present) {
    Progress.Builder next = present.progress().toBuilder().clearForked().clearResync();
    if (page.getForkedCount() > 0) {
      return next.addAllForked(page.getForkedList()).build();
    }
    long used = present.bytesOfDay(batch.now());
    // The quota is checked before the page is counted, so a day's last page may exceed it.
    if (used >= source.bytesPerDay() && !arrivals.all.isEmpty()) {
      throw new LinkException(
          LinkException.QUOTA,
          "Site %s has sent %d bytes today, and its quota is %d. Raise quota.bytesPerDay, or wait until 00:00 UTC"
              .formatted(source.name(), used, source.bytesPerDay()));
    }
    RemovalSet.Erasures erasures = host.removals().erasures();
    List<Missed> dropped = new ArrayList<>(arrivals.doubtfulRanges());
    // A site does not compare arriving entries with the contents of erased ones.
    Predicate<Entry> repeatsErased = source.isSite() ? contents.covering(source) : _ -> false;
    List<Arrival> kept = new ArrayList<>();
    List<Entry> covered = new ArrayList<>();
    for (Arrival one : arrivals.all) {
      Entry original = one.original();
      used += original.header().size() + original.salt().length;
      if (isAside(original, present.progress())) {
        dropped.add(Shortfalls.single(original, false));
      } else if (isErased(one, erasures) || repeatsErased.test(original)) {
        covered.add(original);
      } else {
        kept.add(one);
      }
    }
    // An erased customer's entry may lack the key, and only a search can then tell whose it is.
    long earliest = kept.stream().mapToLong(Receiver::firstWritten).min().orElse(Long.MAX_VALUE);
    if (earliest < erasures.latest
        && erasures.all().stream()
            .anyMatch(one -> one.entry() == null && earliest < one.absence().time())) {
      PendingSearch.add(batch, host.state().version());
    }
    EventLog.Copied copied =
        copy(batch, source, corrections.arrange(batch, kept, covered, dropped));
    List<Entry> doubts = arrivals.doubts();
    long gap = doubts.stream().mapToLong(Entry::timestamp).reduce(page.getGap(), Math::max);
    if (gap > 0) {
      next.setGap(
          Gap.newBuilder()
              .setTime(batch.now())
              .setLatest(Math.max(next.getGap().getLatest(), gap)));
    }
    if (source.isSite()) {
      // These entries are stored now, although an earlier page has passed their place in the log.
      List<Entry> late = kept.stream().filter(one -> !one.first()).map(Arrival::original).toList();
      Shortfalls.stage(batch, source.name(), present, page, dropped, late);
      dropped.addAll(page.getMissedList());
      StoredSpans spans =
          new StoredSpans(present.progress().getStoredList())
              .with(
                  present.progress(),
                  page.getPatternsList(),
                  kept.stream().map(Arrival::original).toList(),
                  dropped);
      next.clearStored().addAllStored(spans.all());
      // Shortfalls.stage has recorded the gap. Without this flag, it would be added again.
      if (next.hasGap()) {
        next.getGapBuilder().setCounted(true);
      }
    }
    // A page that sends a log again begins a new epoch. That tells the sender that the positions
    // which it has remembered are outdated.
    return next.clearLanes()
        .addAllLanes(page.getLanesList())
        .clearAside()
        .addAllAside(stillAside(present.progress(), page))
        .setEpoch(page.getRestarted() ? batch.nextTimestamp() : next.getEpoch())
        .setEntries(next.getEntries() + copied.entries())
        .setConflicts(next.getConflicts() + copied.conflicts())
        .setUnverified(next.getUnverified() + doubts.size())
        .setDay(TimeUnit.MICROSECONDS.toDays(batch.now()))
        .setDayBytes(used)
        .build();
  }

  /** A copy is later than the erasures here, so they are tested with its original's time. */
  private static boolean isErased(Arrival one, RemovalSet.Erasures erasures) {
    return !erasures.all().isEmpty()
        && erasures.covers(FirstWrite.at(one.original(), firstWritten(one)));
  }

  private static long firstWritten(Arrival one) {
    Provenance from = Objects.requireNonNull(one.copy().attributes().from());
    return Originals.firstWritten(one.original(), from);
  }

  /**
   * The entries that were set aside and that the page has not passed yet. Passed ones are
   * forgotten, because a restored sender may use their sequence numbers again.
   */
  private static List<EntryName> stillAside(Progress before, Page page) {
    if (before.getAsideCount() == 0 || page.getRestarted()) {
      return List.of();
    }
    Position after = Position.of(page.getLanesList());
    return before.getAsideList().stream()
        .filter(
            one ->
                page.getPatternsList().stream()
                    .map(pattern -> after.mark(pattern, Origin.parse(one.getOrigin())))
                    .anyMatch(mark -> mark.getSize() <= one.getSequence()))
        .toList();
  }

  /** Appends the arrivals. If a limit refuses them, the error names the entry that is to blame. */
  private EventLog.Copied copy(WriteBatch batch, Source source, List<Arrival> arrivals) {
    try {
      return append(batch, source, arrivals);
    } catch (TooLargeException e) {
      throw culprit(batch, source, arrivals, e)
          .map(entry -> new TooLargeException(RefusedEntry.message(entry, e.getMessage())))
          .orElse(e);
    } catch (LimitReachedException e) {
      // An entry of an existing stream meets only the storage limit, which stops all entries alike.
      List<Arrival> creating =
          arrivals.stream()
              .filter(one -> !host.localIndex().streams().containsKey(one.copy().stream()))
              .toList();
      throw culprit(batch, source, creating, e)
          .map(entry -> new LimitReachedException(RefusedEntry.message(entry, e.getMessage())))
          .orElse(e);
    }
  }

  private EventLog.Copied append(WriteBatch batch, Source source, List<Arrival> arrivals) {
    Set<NewEntry> first = Collections.newSetFromMap(new IdentityHashMap<>());
    arrivals.stream().filter(Arrival::first).forEach(one -> first.add(one.copy()));
    String tenant = source.isSite() ? Original.writer(source.name()) : null;
    EventLog log = host.data().log();
    int entries = 0;
    int conflicts = 0;
    for (List<NewEntry> run : ArrivingCorrections.apart(arrivals)) {
      EventLog.Copied copied = log.copy(batch, run, first::contains, tenant);
      if (ArrivingCorrections.isCorrection(run.get(0))) {
        // All corrections of an event share an identity, so the log may have skipped this one as a
        // repeat. True repeats were left out before, so it is stored anyway.
        if (copied.entries() == 0) {
          log.stageCorrection(batch, run.get(0));
        }
        entries++;
      } else {
        entries += copied.entries();
        conflicts += copied.conflicts();
      }
    }
    return new EventLog.Copied(entries, conflicts);
  }

  /**
   * Finds the entry to name in a refusal, by appending the arrivals one by one. These trial appends
   * are never committed, because the caller throws the refusal afterwards.
   */
  private Optional<Entry> culprit(
      WriteBatch batch, Source source, List<Arrival> arrivals, ParleyException refusal) {
    for (Arrival one : arrivals) {
      try {
        var _ = append(batch, source, List.of(one));
      } catch (ParleyException e) {
        return Optional.of(one.original()).filter(entry -> e.getClass() == refusal.getClass());
      }
    }
    return Optional.empty();
  }
}

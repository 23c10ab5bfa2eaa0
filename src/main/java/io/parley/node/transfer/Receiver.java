package io.parley.node.transfer;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.node.config.LimitSettings;
import io.parley.node.state.EventLog;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Write;
import io.parley.replica.Entry;
import io.parley.replica.LogIndex;
import io.parley.replica.LogStart;
import io.parley.replica.NewEntry;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.Patterns;
import io.parley.replica.internal.Provenance;
import io.parley.replica.internal.StatementStreams;
import io.parley.site.LinkException;
import io.parley.site.Original;
import io.parley.site.Position;
import io.parley.site.Proofs;
import io.parley.site.proto.Gap;
import io.parley.site.proto.Page;
import io.parley.site.proto.Progress;
import io.parley.view.index.RemovalSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Checks a page, and commits its copies together with the new position (I27). Thread-safe. */
public final class Receiver {
  private static final int MAX_POSITION_BYTES = 256 * 1024;

  /**
   * Whom a page is from.
   *
   * @param patterns the streams that it may send
   * @param skew how far its clock is ahead
   * @param isSite whether the limits of a restricted user apply, and it may send no copies
   */
  public record Source(
      String name, List<String> patterns, long skew, long bytesPerDay, boolean isSite) {}

  /**
   * A page's copies, without those that an earlier page had.
   *
   * @param gap the greatest timestamp of an unverified one, which may be lost; or 0
   */
  private record Copies(List<NewEntry> entries, List<Entry> originals, int unverified, long gap) {}

  private final Host host;

  public Receiver(Host host) {
    this.host = host;
  }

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
    Copies copies = copies(source, verified(source, page), before.position());
    List<Hash> identities = new ArrayList<>();
    int bytes = 0;
    for (NewEntry copy : copies.entries()) {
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
                  batch, source.name(), stage(batch, source, page, copies, present));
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

  private static List<Original> verified(Source source, Page page) {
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
      var unused = Position.filter(Position.of(page.getLanesList()).patterns());
      page.getForkedList().forEach(Origin::parse);
      originals = Proofs.verify(page);
    } catch (IllegalArgumentException e) {
      throw new LinkException(LinkException.INVALID, "page: " + e.getMessage(), e);
    }
    for (Original original : originals) {
      Entry entry = original.entry();
      if (!Patterns.anyCovers(source.patterns(), entry.stream())
          || StatementStreams.includes(entry.stream())) {
        throw new LinkException(
            LinkException.FORBIDDEN,
            "stream: got \"%s\", want one of %s".formatted(entry.stream(), source.patterns()));
      }
      if (source.isSite() && entry.attributes().from() != null) {
        throw new LinkException(
            LinkException.FORBIDDEN,
            "Entry %s/%d is a copy from another site. A site can send only its own entries"
                .formatted(entry.origin(), entry.sequence()));
      }
    }
    return originals;
  }

  /**
   * An append recognizes an id only for a limited time. So an entry that may have come before, in a
   * log that is sent again or under another origin, is looked up whatever its age.
   */
  private Copies copies(Source source, List<Original> originals, Position position) {
    Map<List<?>, Long> latest = new HashMap<>();
    List<NewEntry> all = new ArrayList<>();
    Set<Hash> doubtful = new HashSet<>();
    for (Original original : originals) {
      Entry entry = original.entry();
      NewEntry copy = original.copy(source.name(), source.skew());
      all.add(copy);
      long passed =
          latest.computeIfAbsent(
              List.of(entry.stream(), entry.origin()),
              key -> position.mark(entry.stream(), entry.origin()).getLatest());
      if (entry.timestamp() <= passed || entry.attributes().copyOf() != null) {
        doubtful.add(copy.identity());
      }
    }
    Map<Hash, List<LogIndex.Location>> found =
        doubtful.isEmpty() ? Map.of() : host.log().local().locate(doubtful);
    long forgotten = doubtful.isEmpty() ? 0 : forgottenUpTo();
    List<NewEntry> entries = new ArrayList<>();
    List<Entry> kept = new ArrayList<>();
    int unverified = 0;
    long gap = 0;
    for (int i = 0; i < all.size(); i++) {
      NewEntry copy = all.get(i);
      Entry original = originals.get(i).entry();
      if (!doubtful.isEmpty() && doubtful.contains(copy.identity())) {
        if (isAmong(copy, found.getOrDefault(copy.identity(), List.of()))) {
          continue;
        }
        if (original.attributes().copyOf() == null && localTime(copy) < forgotten) {
          unverified++;
          gap = Math.max(gap, original.timestamp());
          continue;
        }
      }
      entries.add(copy);
      kept.add(original);
    }
    return new Copies(entries, kept, unverified, gap);
  }

  private static long localTime(NewEntry copy) {
    return Objects.requireNonNull(copy.attributes().from()).localTime();
  }

  /** Entries from before this time may have been cut, and their ids forgotten. */
  private long forgottenUpTo() {
    long cut =
        host.state().cuts().asMap().keySet().stream()
            .flatMap(origin -> host.store().start(origin).stream())
            .mapToLong(LogStart::timestamp)
            .max()
            .orElse(0);
    Duration retention = host.data().settings().get(LimitSettings.IDENTITY_RETENTION);
    return Math.min(cut, host.now() - TimeUnit.MICROSECONDS.convert(retention));
  }

  private boolean isAmong(NewEntry copy, List<LogIndex.Location> places) {
    long time = Objects.requireNonNull(copy.attributes().from()).time();
    return places.stream()
        .flatMap(place -> host.log().local().find(place).stream())
        .anyMatch(
            stored -> {
              Provenance its = stored.attributes().from();
              return copy.hasContentOf(stored) && (its == null || its.time() == time);
            });
  }

  private Progress stage(
      WriteBatch batch, Source source, Page page, Copies copies, Received present) {
    Progress.Builder next = present.progress().toBuilder().clearForked().clearResync();
    if (page.getForkedCount() > 0) {
      return next.addAllForked(page.getForkedList()).build();
    }
    long used = present.bytesOfDay(batch.now());
    if (used >= source.bytesPerDay() && !copies.entries().isEmpty()) {
      throw new LinkException(
          LinkException.QUOTA,
          "Site %s has sent %d bytes today, and its quota is %d. Raise quota.bytesPerDay, or wait until 00:00 UTC"
              .formatted(source.name(), used, source.bytesPerDay()));
    }
    List<NewEntry> entries = notErased(copies);
    EventLog.Copied copied =
        host.data()
            .log()
            .copy(batch, entries, source.isSite() ? Original.writer(source.name()) : null);
    for (Entry original : copies.originals()) {
      used += original.header().size() + original.salt().length;
    }
    long gap = Math.max(page.getGap(), copies.gap());
    if (gap > 0) {
      next.setGap(
          Gap.newBuilder()
              .setTime(batch.now())
              .setLatest(Math.max(next.getGap().getLatest(), gap)));
    }
    return next.clearLanes()
        .addAllLanes(page.getLanesList())
        .setEpoch(page.getRestarted() ? batch.nextTimestamp() : next.getEpoch())
        .setEntries(next.getEntries() + copied.entries())
        .setConflicts(next.getConflicts() + copied.conflicts())
        .setUnverified(next.getUnverified() + copies.unverified())
        .setDay(TimeUnit.MICROSECONDS.toDays(batch.now()))
        .setDayBytes(used)
        .build();
  }

  /** A copy is later than the erasures here, so they are tested with its original's time. */
  private List<NewEntry> notErased(Copies copies) {
    RemovalSet.Erasures erasures = host.views().removals().erasures();
    if (erasures.all().isEmpty()) {
      return copies.entries();
    }
    List<NewEntry> kept = new ArrayList<>();
    for (int i = 0; i < copies.entries().size(); i++) {
      NewEntry copy = copies.entries().get(i);
      if (!erasures.covers(LateCopies.at(copies.originals().get(i), localTime(copy)))) {
        kept.add(copy);
      }
    }
    return kept;
  }
}

package io.parley.app.site.service.transfer;

import io.parley.app.site.Position;
import io.parley.app.site.Wire;
import io.parley.app.site.proto.EntryErasure;
import io.parley.app.site.proto.ErasedContent;
import io.parley.app.site.proto.ErasureBatch;
import io.parley.app.site.proto.ErasureMark;
import io.parley.app.site.proto.KeyErasure;
import io.parley.app.site.proto.Progress;
import io.parley.app.site.proto.Reach;
import io.parley.app.view.index.RemovalSet;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.entry.ErasureReach;
import io.parley.entry.Original;
import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.Provenance;
import io.parley.replica.internal.stream.Patterns;
import io.parley.retention.internal.Originals;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Builds the batches of erasures that the other end of a site link has yet to apply; {@link
 * ErasureReceiver} applies them.
 *
 * <p>The receiver's progress is an {@link ErasureMark}: a cursor over this cluster's erasures, and
 * a hash of the erasures that it covers. If the hash does not match, as after this cluster was
 * restored, all erasures are sent again. Erasures that came from the receiver go back in a separate
 * part of the batch, so that a restored receiver regains them. Thread-safe.
 */
public final class ErasureSender {
  private static final int BATCH = 1024;

  private static final Comparator<ErasureCell> ORDER =
      Comparator.comparingLong(ErasureCell::timestamp).thenComparing(ErasureCell::origin);

  /** The erasures in the log's order, and the mark of all. */
  private record Sorted(RemovalSet.Erasures of, List<ErasureCell> all, ErasureMark mark) {}

  private final Host host;
  private final ErasedContents contents;
  private volatile Sorted sorted =
      new Sorted(RemovalSet.Erasures.NONE, List.of(), ErasureMark.getDefaultInstance());

  public ErasureSender(Host host) {
    this.host = host;
    this.contents = new ErasedContents(host);
  }

  public ErasedContents contents() {
    return contents;
  }

  /** The name of the shared record in which {@link #describing} keeps an erased entry's details. */
  private static String record(EntryRef entry) {
    return "erased/" + entry;
  }

  /**
   * Reads an entry that is about to be erased, and returns the write of what will find its copies
   * and its original when it is gone.
   *
   * @param sent whether another cluster may have copies of its stream
   */
  public Consumer<WriteBatch> describing(Entry header, boolean sent) {
    Entry entry = new Search(host).withBody(EntryRef.of(header)).orElse(header);
    EntryErasure.Builder description =
        EntryErasure.newBuilder()
            .setStream(entry.stream())
            .setDigest(Wire.bytes(entry.digest()))
            .setSubject(Wire.bytes(Originals.subject(entry)))
            .setHasIdentity(entry.header().identity() != null)
            .setWritten(ExpiredCopies.describe(entry, host.localIndex()));
    Original.of(entry)
        .map(Original::entry)
        .ifPresent(
            original ->
                description
                    .setSite(Objects.requireNonNull(entry.attributes().from()).site())
                    .setOriginal(Wire.ref(original.origin(), original.version()))
                    .setOriginalDigest(Wire.bytes(original.digest())));
    Consumer<WriteBatch> content = ErasedContents.describing(entry, sent);
    return content.andThen(
        batch -> SharedRecords.write(batch, record(EntryRef.of(entry)), description.build()));
  }

  private Sorted sorted() {
    RemovalSet.Erasures now = host.removals().erasures();
    Sorted known = sorted;
    if (!known.of().equals(now)) {
      List<ErasureCell> all = new ArrayList<>(now.all());
      all.sort(ORDER);
      known = new Sorted(now, all, plus(ErasureMark.getDefaultInstance(), all));
      sorted = known;
    }
    return known;
  }

  /** The mark after further erasures. Its hash is a sum, so their order does not matter. */
  private static ErasureMark plus(ErasureMark mark, List<ErasureCell> more) {
    Map<Origin, Long> versions = new HashMap<>(Wire.vector(mark.getCursorList()).asMap());
    more.forEach(one -> versions.merge(one.origin(), one.version(), Math::max));
    return ErasureMark.newBuilder()
        .addAllCursor(Wire.refs(VersionVector.of(versions)))
        .setHash(mark.getHash() + RemovalSet.Erasures.hashOf(more))
        .build();
  }

  /**
   * Returns the mark, or an empty one if it is of another history, as after a restore of this
   * cluster. While this node lacks some of the writes that the mark covers, a different hash proves
   * nothing, and the mark is trusted.
   */
  private ErasureMark valid(ErasureMark mark, Sorted now) {
    VersionVector cursor = Wire.vector(mark.getCursorList());
    List<ErasureCell> covered = now.all().stream().filter(one -> isCovered(one, cursor)).toList();
    return RemovalSet.Erasures.hashOf(covered) == mark.getHash() || !host.hasAll(cursor)
        ? mark
        : ErasureMark.getDefaultInstance();
  }

  private static boolean isCovered(ErasureCell erasure, VersionVector cursor) {
    return erasure.version() <= cursor.get(erasure.origin());
  }

  /** The erasures that are not in a mark, the oldest first. */
  public List<ErasureCell> after(ErasureMark mark) {
    Sorted now = sorted();
    if (mark.equals(now.mark())) {
      return List.of();
    }
    VersionVector cursor = Wire.vector(valid(mark, now).getCursorList());
    return now.all().stream().filter(one -> !isCovered(one, cursor)).toList();
  }

  /**
   * The next batch of erasures for a receiver; empty if it has applied them all. The batch's mark
   * also covers the erasures that do not concern the receiver, so a batch may have nothing else.
   *
   * <p>Each erasure goes into at most one of these parts. For a batch from headquarters to Paris:
   *
   * <ul>
   *   <li><i>keys</i> or <i>entries</i>, if Paris has yet to apply it;
   *   <li><i>returned</i>, if Paris itself has asked for it;
   *   <li><i>relayed</i>, if it is Berlin's request, and {@link RelaySender} must forward it.
   * </ul>
   *
   * @param progress the receiver's progress
   * @param sender what the receiver calls this cluster
   * @param patterns the streams that the two share now. Those that the receiver has had earlier,
   *     according to its progress, count too
   */
  public Optional<ErasureBatch> next(
      Progress progress, String sender, String receiver, Set<String> patterns) {
    Sorted now = sorted();
    if (progress.getErased().equals(now.mark())) {
      return Optional.empty();
    }
    ErasureMark start = valid(progress.getErased(), now);
    VersionVector cursor = Wire.vector(start.getCursorList());
    List<ErasureCell> due =
        now.all().stream().filter(one -> !isCovered(one, cursor)).limit(BATCH).toList();
    if (due.isEmpty()) {
      return Optional.empty();
    }
    ErasureBatch.Builder batch = ErasureBatch.newBuilder().setMark(plus(start, due));
    Set<String> received = Position.of(progress.getLanesList()).patterns();
    Set<String> shared = new HashSet<>(patterns);
    shared.addAll(received);
    for (ErasureCell one : due) {
      String stream = one.stream();
      EntryRef entry = one.entry();
      if (sender.equals(Provenance.HQ)) {
        new RelaySender(host).forward(one, receiver, received).ifPresent(batch::addRelayed);
      }
      Provenance.Scope scope = one.scope();
      if ((scope != null && !isKeyRequestOf(receiver, scope))
          || (stream != null && !Patterns.anyCovers(shared, stream))) {
        continue;
      }
      ErasureBatch.Builder part = isKnownTo(receiver, one) ? batch.getReturnedBuilder() : batch;
      if (entry == null) {
        // A returned request keeps the time that the site gave it, by the site's clock.
        part.addKeys(ofKey(one, shared, scope == null ? one.absence().time() : scope.time()));
      } else {
        // A site's erasure of a copy from headquarters stays at the site: it must not take the
        // original away from headquarters and the other sites.
        host.records()
            .read(record(entry), EntryErasure.parser())
            .latest()
            .filter(
                description ->
                    !description.getSite().equals(Provenance.HQ)
                        && Patterns.anyCovers(shared, description.getStream()))
            .map(description -> forReceiver(entry, description, sender, receiver, received))
            .ifPresent(part::addEntries);
      }
    }
    return Optional.of(batch.build());
  }

  /**
   * Whether a scoped erasure records the receiver's own request to erase a key. A scoped erasure
   * (see {@link ExpiredCopyErasure}) is never this cluster's own decision, so it must not be sent
   * as an ordinary one. Berlin's erasure of the key "ann" would otherwise take the entries that
   * Paris has written about Ann. Only that of a key is returned to the site that asked for it.
   */
  private static boolean isKeyRequestOf(String receiver, Provenance.Scope scope) {
    return !scope.ofEntry() && scope.site().equals(receiver);
  }

  /**
   * Whether an erasure came from the receiver, so that it is only returned.
   *
   * <p>There is one exception. Headquarters erases an event while a shop uploads a correction of
   * it. The shop then erases that correction in the name of headquarters, but headquarters has not
   * erased its new copy, and must get this erasure as a new one. Such a record is recognised by
   * taking effect at an earlier time than its own timestamp.
   */
  private static boolean isKnownTo(String receiver, ErasureCell erasure) {
    boolean backdated = erasure.entry() != null && erasure.absence().time() < erasure.timestamp();
    return Original.writer(receiver).equals(erasure.by())
        && !(backdated && receiver.equals(Provenance.HQ));
  }

  /**
   * The form in which a key's erasure is sent.
   *
   * @param shared the receiver learns only of the locks on these streams
   */
  static KeyErasure ofKey(ErasureCell erasure, Collection<String> shared, long time) {
    return KeyErasure.newBuilder()
        .setKeyHash(Wire.bytes(erasure.target()))
        .setStream(Objects.requireNonNullElse(erasure.stream(), ""))
        .addAllExcept(erasure.except().stream().filter(locked -> overlaps(shared, locked)).toList())
        .setTime(time)
        .build();
  }

  private static boolean overlaps(Collection<String> patterns, String other) {
    return patterns.stream().anyMatch(one -> Patterns.intersection(one, other).isPresent());
  }

  /**
   * Adapts the stored description of an erased entry to one receiver. The subject becomes the
   * identity that the copy has there. The original is named only to the site that has it, so a site
   * learns nothing about another site.
   */
  private EntryErasure forReceiver(
      EntryRef entry,
      EntryErasure description,
      String sender,
      String receiver,
      Set<String> received) {
    Hash identity =
        Originals.identity(sender, Wire.hash(description.getSubject()))
            .hash(description.getStream());
    EntryErasure.Builder sent =
        description.toBuilder()
            .clearSite()
            .setSubject(Wire.bytes(identity))
            .setReach(Reach.valueOf(ErasureReach.stored(host.store(), entry).name()));
    Optional<ErasedContent> content = ErasedContents.stored(host.records(), entry.toString());
    if (!description.getSite().equals(receiver)) {
      content
          .filter(one -> Patterns.anyCovers(received, description.getStream()))
          .map(ErasedContents::forCopies)
          .ifPresent(sent::setCopies);
      return sent.clearOriginal().clearOriginalDigest().build();
    }
    content.filter(one -> one.getSite().equals(receiver)).ifPresent(sent::setContent);
    return sent.build();
  }
}

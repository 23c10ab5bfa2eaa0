package io.parley.app.site.exchange;

import com.google.protobuf.ByteString;
import io.parley.app.site.Position;
import io.parley.app.site.Wire;
import io.parley.app.site.proto.EntryErasure;
import io.parley.app.site.proto.ErasedContent;
import io.parley.app.site.proto.ErasureBatch;
import io.parley.app.site.proto.ErasureMark;
import io.parley.app.site.proto.KeyErasure;
import io.parley.app.site.proto.Progress;
import io.parley.app.site.proto.Reach;
import io.parley.app.site.proto.Ref;
import io.parley.app.site.proto.Relayed;
import io.parley.app.view.Correction;
import io.parley.crdt.Origin;
import io.parley.entry.ErasureReach;
import io.parley.entry.FirstWrite;
import io.parley.entry.Original;
import io.parley.merkle.Hash;
import io.parley.replica.CellKinds;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.Stamp;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.Provenance;
import io.parley.replica.internal.StatementStreams;
import io.parley.retention.Erasures;
import io.parley.retention.internal.Originals;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies the other end's erasures. This node may lack entries that they concern, so it applies
 * them again once all nodes have reported, and only then counts them as done. Thread-safe.
 *
 * <p>The other end also returns this cluster's own erasures. A restore turns the mark back, so they
 * come again, and those that it has undone are applied as the sender's. So they reach nothing that
 * the sender could not erase itself.
 */
public record ErasureReceiver(ExchangeHost host) {
  /**
   * Applies a batch, or does nothing while it waits for the nodes. The sender repeats it until the
   * progress has its mark.
   *
   * @param keepsCopies whether the entries are only counted as spared
   */
  public void receive(Source source, ErasureBatch sent, boolean keepsCopies) {
    Progress before = Received.from(host.records(), source.name()).progress();
    ErasureMark mark = sent.getMark();
    boolean begun = before.hasBarrier() && before.getErasing().equals(mark);
    if (before.getErased().equals(mark) || (begun && !isStable(before.getBarrier()))) {
      return;
    }
    Set<String> patterns = Position.of(before.getLanesList()).patterns();
    ErasureBatch erasures =
        sent.toBuilder().mergeFrom(undone(source, sent.getReturned(), patterns)).build();
    // Until all nodes have reported, an erasure that seems undone may be on its way from a peer.
    int spared = apply(source, begun ? erasures : sent, patterns, keepsCopies);
    String by = Original.writer(source.name());
    // The sender keeps the hashes that find the rows until the batch counts as done.
    if (begun
        && !keepsCopies
        && !host.eraseRows(ExpiredCopyErasure.queries(source, erasures), reason(source), by)) {
      return;
    }
    // A batch that was made before a repeat was asked for would skip the earlier erasures.
    boolean restarting = before.getErasuresRepeated() && !before.hasErased();
    boolean done =
        begun
            || (erasures.getKeysCount() + erasures.getEntriesCount() + erasures.getRelayedCount()
                    == 0
                && !restarting);
    host.commit(
        batch -> {
          Progress.Builder next = Received.from(batch, source.name()).progress().toBuilder();
          if (done && next.getErasuresRepeated() == before.getErasuresRepeated()) {
            next.setErased(mark).clearErasing().clearBarrier().setSpared(next.getSpared() + spared);
          } else {
            Origin own = batch.current();
            next.setErasing(mark).setBarrier(Wire.ref(own, batch.version(own) + 1));
          }
          return Received.store(batch, source.name(), next.build());
        });
  }

  private ErasureBatch undone(Source source, ErasureBatch returned, Set<String> patterns) {
    ErasureBatch.Builder undone = ErasureBatch.newBuilder();
    for (KeyErasure key : returned.getKeysList()) {
      long time = key.getTime() + (source.isSite() ? 0 : source.skew());
      if (!hasErased(source, key, time)) {
        undone.addKeys(key.toBuilder().setTime(time));
      }
    }
    Search search = new Search(host);
    Set<Hash> copies = new HashSet<>();
    copiesOf(sentBy(source.name()), returned.getEntriesList(), patterns, search)
        .forEach(copy -> copies.add(Originals.subject(copy.entry())));
    returned.getEntriesList().stream()
        .filter(
            one ->
                source.isSite()
                    ? copies.contains(Wire.hash(one.getSubject()))
                    : original(one, search).isPresent())
        .forEach(undone::addEntries);
    return undone.build();
  }

  /** {@code time} is by the sender's clock. */
  private boolean hasErased(Source source, KeyErasure key, long time) {
    ErasureCell wanted = probe(host, key, time);
    return host.store().named(ErasureCell.KIND, wanted.name()).stream()
        .filter(one -> one.target().equals(wanted.target()))
        .filter(one -> Objects.equals(one.stream(), wanted.stream()))
        .anyMatch(
            one ->
                one.scope() == null
                    ? one.absence().time() >= time - source.skew()
                    : one.scope().site().equals(source.name()) && one.scope().time() >= time);
  }

  private boolean isStable(Ref barrier) {
    Origin origin = Origin.parse(barrier.getOrigin());
    // A fork's resolution may have moved the write.
    long version = Math.min(barrier.getVersion(), host.state().version(origin));
    return version == 0 || host.isStable(new Stamp(origin, version, 0));
  }

  private static String reason(Source source) {
    return source.isSite() ? "Erased at site " + source.name() : "Erased at headquarters";
  }

  private int apply(
      Source source, ErasureBatch erasures, Set<String> patterns, boolean keepsCopies) {
    Search search = new Search(host);
    String reason = reason(source);
    List<ErasedEntry> found =
        new ArrayList<>(
            copiesOf(sentBy(source.name()), erasures.getEntriesList(), patterns, search));
    int spared = 0;
    if (source.isSite()) {
      found.addAll(copiesWithKeys(sentBy(source.name()), erasures.getKeysList(), patterns, search));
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
                  original(one, search)
                      .ifPresent(entry -> found.add(ErasedEntry.namedBy(one, entry))));
      found.addAll(equalToOriginals(source, erasures.getEntriesList(), search));
      found.addAll(relayed(erasures.getRelayedList(), search));
      spared = eraseKeys(source, erasures.getKeysList(), reason, search);
    }
    ExpiredCopyErasure expired = new ExpiredCopyErasure(host, source, reason, erasures, patterns);
    found.addAll(expired.headers());
    if (keepsCopies) {
      return (int) found.stream().map(ErasedEntry::ref).distinct().count();
    }
    expired.commit();
    spared += search.erase(found, reason, Original.writer(source.name()));
    // Headquarters may have received these since, so they are erased in the site's own name, which
    // sends the erasure back.
    return source.isSite()
        ? spared
        : spared + search.erase(correctionsOfCut(erasures.getEntriesList(), search), reason, null);
  }

  /** The corrections of erased events whose originals have no header left that leads to them. */
  private List<ErasedEntry> correctionsOfCut(List<EntryErasure> erasures, Search search) {
    Set<EntryRef> originals = new HashSet<>();

    Set<String> streams = new HashSet<>();
    for (EntryErasure one : erasures) {
      if (one.hasOriginal() && one.getReach() == Reach.EVENT) {
        EntryRef ref =
            new EntryRef(
                Origin.parse(one.getOriginal().getOrigin()), one.getOriginal().getVersion());
        if (host.entry(ref, EntryFilter.ALL).isEmpty()) {
          originals.add(ref);
          streams.add(one.getStream());
        }
      }
    }
    List<ErasedEntry> found = new ArrayList<>();
    if (!originals.isEmpty()) {
      // The identity of their corrections is unknown if they had no id, so all headers are read.
      for (Origin origin : host.state().origins().keySet()) {
        search.scan(
            host.index(),
            Position.filter(streams),
            origin,
            one ->
                Correction.in(one)
                    .map(Correction::original)
                    .filter(originals::contains)
                    .ifPresent(original -> found.add(new ErasedEntry(one, ErasureReach.EVENT))));
      }
    }
    return found;
  }

  private static Optional<Entry> original(EntryErasure erasure, Search search) {
    Ref ref = erasure.getOriginal();
    return erasure.hasOriginal()
        ? search
            .withBody(new EntryRef(Origin.parse(ref.getOrigin()), ref.getVersion()))
            .filter(entry -> Wire.bytes(entry.digest()).equals(erasure.getOriginalDigest()))
        : Optional.empty();
  }

  /** Headquarters cannot name those that this site has yet to send. */
  private static List<ErasedEntry> equalToOriginals(
      Source source, List<EntryErasure> erasures, Search search) {
    List<EntryErasure> described = erasures.stream().filter(EntryErasure::hasContent).toList();
    List<ErasedContent> contents = described.stream().map(EntryErasure::getContent).toList();
    return search
        .withIdentities(
            contents.stream().map(one -> Wire.hash(one.getIdentity())).collect(Collectors.toSet()),
            described.stream().map(EntryErasure::getStream).collect(Collectors.toSet()))
        .stream()
        .flatMap(ref -> search.withBody(ref).stream())
        .flatMap(
            entry ->
                described.stream()
                    .filter(
                        one ->
                            ErasedContents.covering(List.of(one.getContent()), -source.skew())
                                .test(entry))
                    .map(one -> ErasedEntry.namedBy(one, entry)))
        .toList();
  }

  /**
   * Gives an entry as it was after its first link from the cluster that has erased it. It is empty
   * for the entries of all others.
   */
  private interface FirstCopy {
    Optional<Entry> of(Entry entry);
  }

  private static FirstCopy sentBy(String sender) {
    return entry ->
        Optional.ofNullable(entry.attributes().from())
            .filter(from -> from.site().equals(sender))
            .map(from -> entry);
  }

  /** Such a copy has crossed two links, and its original is the copy that headquarters had. */
  private static FirstCopy passedOnFrom(String site) {
    return entry ->
        sentBy(Provenance.HQ)
            .of(entry)
            .flatMap(Original::of)
            .flatMap(original -> sentBy(site).of(original.entry()));
  }

  /** The copies here of what other sites have erased. Each search may read the archive. */
  private List<ErasedEntry> relayed(List<Relayed> all, Search search) {
    List<ErasedEntry> found = new ArrayList<>();
    all.stream()
        .collect(Collectors.groupingBy(Relayed::getSite))
        .forEach(
            (site, some) -> {
              Set<String> streams = new HashSet<>();
              some.forEach(one -> streams.addAll(one.getStreamsList()));
              List<KeyErasure> keys =
                  some.stream().filter(Relayed::hasKey).map(Relayed::getKey).toList();
              List<EntryErasure> entries =
                  some.stream().filter(Relayed::hasEntry).map(Relayed::getEntry).toList();
              found.addAll(copiesWithKeys(passedOnFrom(site), keys, streams, search));
              found.addAll(copiesOf(passedOnFrom(site), entries, streams, search));
            });
    return found;
  }

  private static List<ErasedEntry> copiesOf(
      FirstCopy firstCopy, List<EntryErasure> erasures, Set<String> patterns, Search search) {
    Map<Hash, List<EntryErasure>> byIdentity =
        erasures.stream().collect(Collectors.groupingBy(one -> Wire.hash(one.getSubject())));
    return search.withIdentities(byIdentity.keySet(), patterns).stream()
        .flatMap(ref -> search.withBody(ref).stream())
        .flatMap(
            copy -> {
              Entry first = firstCopy.of(copy).orElse(null);
              if (first == null) {
                return Stream.empty();
              }
              // Other content may have the same id.
              ByteString digest = Wire.bytes(Original.of(first).orElseThrow().entry().digest());
              return byIdentity.getOrDefault(copy.header().identity(), List.of()).stream()
                  .filter(
                      one ->
                          !one.getHasIdentity()
                              || one.getDigest().equals(digest)
                              || isRepeat(first, one.getCopies()))
                  .map(one -> ErasedEntry.namedBy(one, copy));
            })
        .toList();
  }

  /** The sender cannot name an equal entry whose body it has lost. */
  private static boolean isRepeat(Entry copy, ErasedContent erased) {
    return Objects.requireNonNull(copy.attributes().from()).time() < erased.getBefore()
        && Erasures.contentOf(copy).map(Wire::bytes).equals(Optional.of(erased.getHash()));
  }

  /** The record that an erasure would have here. It covers what was written before a time. */
  private static ErasureCell cell(
      KeyErasure erasure,
      Stamp stamp,
      String reason,
      @Nullable String by,
      List<String> except,
      long time) {
    return new ErasureCell(
        stamp,
        reason,
        by,
        Wire.hash(erasure.getKeyHash()),
        erasure.getStream().isEmpty() ? null : erasure.getStream(),
        except,
        null,
        Math.max(1, time));
  }

  static ErasureCell probe(ExchangeHost host, KeyErasure erasure, long time) {
    Stamp last = new Stamp(host.state().current(), 1, Long.MAX_VALUE);
    return cell(erasure, last, "search", null, erasure.getExceptList(), time);
  }

  /** A site's erasure reaches only that site's own copies. */
  private List<ErasedEntry> copiesWithKeys(
      FirstCopy firstCopy, List<KeyErasure> erasures, Set<String> patterns, Search search) {
    Map<Hash, List<ErasureCell>> byKey =
        erasures.stream()
            .map(one -> probe(host, one, one.getTime()))
            .collect(Collectors.groupingBy(ErasureCell::target));
    List<ErasedEntry> found = new ArrayList<>();
    for (EntryRef ref : search.withKeys(byKey.keySet(), patterns)) {
      Entry copy = search.withBody(ref).orElse(null);
      Entry sent = copy == null ? null : firstCopy.of(copy).orElse(null);
      String key = copy == null ? null : copy.attributes().key();
      if (copy != null && sent != null && key != null) {
        Entry first = FirstWrite.at(copy, Objects.requireNonNull(sent.attributes().from()).time());
        if (byKey.getOrDefault(ErasureCell.hashOf(key), List.of()).stream()
            .anyMatch(one -> one.covers(first))) {
          found.add(ErasedEntry.byKey(copy));
        }
      }
    }
    return found;
  }

  /** Returns how many entries a lock has kept. */
  private int eraseKeys(Source source, List<KeyErasure> erasures, String reason, Search search) {
    if (erasures.isEmpty()) {
      return 0;
    }
    String by = Original.writer(source.name());
    List<String> locks =
        host.commit(
            batch -> {
              List<String> locked =
                  List.copyOf(CellKinds.locks(host.store(), batch.changes().put()).locks());
              erasures.forEach(
                  one -> stage(batch, one, reason, by, locked, one.getTime() - source.skew()));
              return locked;
            });
    List<ErasureCell> probes =
        erasures.stream().map(one -> probe(host, one, one.getTime() - source.skew())).toList();
    return (int)
        search.withKeys(probes.stream().map(ErasureCell::target).toList(), locks).stream()
            .flatMap(ref -> search.withBody(ref).stream())
            .filter(entry -> probes.stream().anyMatch(one -> one.covers(entry)))
            .count();
  }

  private static void stage(
      WriteBatch batch,
      KeyErasure erasure,
      String reason,
      String by,
      List<String> locks,
      long time) {
    SortedSet<String> except = new TreeSet<>(erasure.getExceptList());
    except.addAll(locks);
    except.add(StatementStreams.of("**"));
    Function<Stamp, ErasureCell> record =
        stamp -> cell(erasure, stamp, reason, by, List.copyOf(except), time);
    ErasureCell next = record.apply(new Stamp(batch.current(), 1, 0));
    boolean known =
        batch.named(ErasureCell.KIND, next.name()).stream()
            .anyMatch(
                one ->
                    one.scope() == null
                        && one.target().equals(next.target())
                        && Objects.equals(one.stream(), next.stream())
                        && one.original() >= next.original()
                        && except.containsAll(one.except()));
    if (!known) {
      batch.write(record);
    }
  }
}

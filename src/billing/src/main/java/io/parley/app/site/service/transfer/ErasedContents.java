package io.parley.app.site.service.transfer;

import com.google.protobuf.ByteString;
import io.parley.app.site.Wire;
import io.parley.app.site.proto.EntryErasure;
import io.parley.app.site.proto.ErasedContent;
import io.parley.entry.Original;
import io.parley.merkle.Hash;
import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.NamedCell;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.Provenance;
import io.parley.replica.internal.stream.Patterns;
import io.parley.retention.Erasures;
import io.parley.retention.internal.Originals;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Keeps the content hash of an erased entry, so that the cluster at the other end of a site link
 * can erase the entry's duplicates too. This cluster cannot name the duplicates that a site has yet
 * to send, nor those whose bodies have expired here.
 *
 * <p>Say that Berlin sends a sale, goes offline, and records the same sale again. Headquarters
 * erases its copy. The erasure names only Berlin's first entry, so the second would bring the data
 * back. With the hash, Berlin erases both, and headquarters does not store the second if it arrives
 * first.
 *
 * <p>A hash still says something about erased data, so it is kept only until every {@link Peer} has
 * confirmed the erasure. {@link #describing} and {@link #keep} write it, {@link #stored} reads it
 * for a batch of erasures, and {@link #forget} empties it. The records are read from the store on
 * first use. Thread-safe.
 */
public final class ErasedContents {
  private static final String PREFIX = "content/";
  private static final int AT_ONCE = 256;

  /**
   * The other end of a link.
   *
   * @param receives the streams that are sent to it
   * @param unconfirmed gives the erasures that it has yet to confirm
   */
  public record Peer(String name, List<String> receives, Supplier<List<ErasureCell>> unconfirmed) {
    private boolean needs(ErasedContent content) {
      return name.equals(content.getSite())
          || (!content.getStream().isEmpty() && Patterns.anyCovers(receives, content.getStream()));
    }
  }

  private final Host host;
  private final Set<String> changed = ConcurrentHashMap.newKeySet();

  /** By the names of their records. */
  private final Map<String, ErasedContent> kept = new HashMap<>();

  /** The {@link io.parley.replica.LogIndex#generation} of the cache; -1 before the first read. */
  private long generation = -1;

  ErasedContents(Host host) {
    this.host = host;
  }

  /**
   * Returns the write that keeps an entry's content hash. It must follow the erasure in the same
   * commit, because it reads the erasure's record. The record says who needs the hash, and is not
   * written if nobody does:
   *
   * <ul>
   *   <li>Its <i>stream</i> is set if other clusters may have copies. All receivers of that stream
   *       need it.
   *   <li>Its <i>site</i> is set if the entry is a copy from a site, which may have duplicates of
   *       the original. They are found by the original's identity, so an original without one needs
   *       nothing.
   * </ul>
   *
   * @param sent whether another cluster may have copies of its stream
   */
  static Consumer<WriteBatch> describing(Entry entry, boolean sent) {
    Provenance from = entry.attributes().from();
    Hash hash = Erasures.contentOf(entry).orElse(null);
    // A site that erases a copy from headquarters erases it only for itself, and tells nobody.
    if (hash == null || (from != null && from.site().equals(Provenance.HQ))) {
      return batch -> {};
    }
    Hash identity = Originals.of(entry).map(one -> one.header().identity()).orElse(null);
    EntryRef ref = EntryRef.of(entry);
    return batch -> {
      ErasureCell erasure =
          batch.named(ErasureCell.KIND, ref.toString()).stream()
              .filter(one -> one.covers(entry))
              .findFirst()
              .orElse(null);
      // At a site: headquarters, the only peer, has asked for this erasure, and so needs no hash.
      if (erasure == null || Original.writer(Provenance.HQ).equals(erasure.by())) {
        return;
      }
      ErasedContent.Builder content =
          ErasedContent.newBuilder()
              .setHash(Wire.bytes(hash))
              .setBefore(erasure.absence().time())
              .setStream(sent ? entry.stream() : "");
      // At headquarters: a site that has asked for the erasure has erased its own duplicates. The
      // other sites still need the hash, by the stream above.
      if (from != null && identity != null && !Original.writer(from.site()).equals(erasure.by())) {
        content.setSite(from.site()).setIdentity(Wire.bytes(identity));
      }
      if (sent || !content.getSite().isEmpty()) {
        SharedRecords.write(batch, PREFIX + ref, content.build());
      }
    };
  }

  /** Keeps the hash that came with a site's erasure, until that has reached the other sites. */
  static void keep(WriteBatch batch, String name, EntryErasure erasure) {
    SharedRecords.write(
        batch,
        PREFIX + name,
        ErasedContent.newBuilder()
            .setHash(Wire.bytes(Wire.hash(erasure.getCopies().getHash())))
            .setBefore(erasure.getCopies().getBefore())
            .setStream(erasure.getStream())
            .build());
  }

  /**
   * Reads a kept hash from the store; empty if there is none, or it has been forgotten.
   *
   * @param name an entry's ref, or the {@link RelaySender#requestName} of a forwarded erasure
   */
  static Optional<ErasedContent> stored(SharedRecords records, String name) {
    return read(records, PREFIX + name);
  }

  /**
   * The form for a cluster that has received copies of the entry: only the hash and the time limit,
   * without the site that the entry came from or its identity there.
   */
  static ErasedContent forCopies(ErasedContent kept) {
    return ErasedContent.newBuilder().setHash(kept.getHash()).setBefore(kept.getBefore()).build();
  }

  private static Optional<ErasedContent> read(SharedRecords records, String name) {
    return records.read(name, ErasedContent.parser()).all().stream()
        .filter(one -> !one.getHash().isEmpty())
        .findFirst();
  }

  /**
   * Selects a site's own entries that have the identity and content of one of these erased entries,
   * and were written before its erasure. What the site writes afterwards is a new entry, and stays.
   * A site calls this with the hashes that headquarters has sent.
   *
   * @param skew how far the site's clock is ahead of that of headquarters
   */
  static Predicate<Entry> covering(List<ErasedContent> all, long skew) {
    Map<ByteString, List<ErasedContent>> byIdentity =
        all.stream().collect(Collectors.groupingBy(ErasedContent::getIdentity));
    return entry -> {
      Hash identity = entry.header().identity();
      return identity != null
          && byIdentity.getOrDefault(Wire.bytes(identity), List.of()).stream()
              .filter(one -> Originals.time(entry) - skew < one.getBefore())
              .anyMatch(
                  one ->
                      Erasures.contentOf(entry)
                          .map(Wire::bytes)
                          .equals(Optional.of(one.getHash())));
    };
  }

  /**
   * At headquarters: selects the arriving entries of a site that must not be stored, because they
   * equal an erased entry whose hash is kept here.
   */
  Predicate<Entry> covering(Source source) {
    List<ErasedContent> all =
        all().values().stream().filter(one -> one.getSite().equals(source.name())).toList();
    return all.isEmpty() ? entry -> false : covering(all, source.skew());
  }

  /** Empties the records that no peer needs any more. It may wait for a commit. */
  public void forget(Supplier<List<Peer>> peers) {
    Map<String, ErasedContent> all = all();
    if (all.isEmpty()) {
      return;
    }
    // Only records whose erasure is known here may be emptied. A record can be seen a moment before
    // its erasure, and would then look as if all peers had confirmed it.
    Set<String> unneeded = new TreeSet<>(all.keySet());
    unneeded.retainAll(names(host.removals().erasures().all()));
    for (Peer peer : peers.get()) {
      Predicate<String> needed = name -> peer.needs(Objects.requireNonNull(all.get(name)));
      // A hash stays if the peer needs it and has not confirmed its erasure. The first test only
      // saves computing the unconfirmed erasures of a peer that needs none.
      if (unneeded.stream().anyMatch(needed)) {
        unneeded.removeIf(needed.and(names(peer.unconfirmed().get())::contains));
      }
    }
    List<String> done = unneeded.stream().limit(AT_ONCE).toList();
    if (!done.isEmpty() && host.reports().isWritable()) {
      host.apply(
          batch ->
              done.forEach(
                  name -> SharedRecords.write(batch, name, ErasedContent.getDefaultInstance())));
    }
  }

  private static Set<String> names(List<ErasureCell> erasures) {
    return erasures.stream().map(ErasedContents::name).collect(Collectors.toSet());
  }

  private static String name(ErasureCell erasure) {
    Provenance.Scope scope = erasure.scope();
    return PREFIX + (scope == null ? erasure.name() : RelaySender.requestName(erasure, scope));
  }

  /** Takes note of a commit, without blocking. */
  public void committed(Changes changes) {
    changes.put().forEach(this::invalidate);
  }

  private void invalidate(NamedCell cell) {
    if (SharedRecords.isRecord(cell) && cell.name().startsWith(PREFIX)) {
      changed.add(cell.name());
    }
  }

  private synchronized Map<String, ErasedContent> all() {
    long now = host.localIndex().generation();
    if (now != generation) {
      kept.clear();
      host.records().cells().stream().filter(SharedRecords::hasValue).forEach(this::invalidate);
      generation = now;
    }
    for (String name : List.copyOf(changed)) {
      // The name is removed before the read, so that a commit during the read adds it again.
      changed.remove(name);
      try {
        kept.compute(name, (same, old) -> read(host.records(), name).orElse(null));
      } catch (RuntimeException e) {
        changed.add(name);
        throw e;
      }
    }
    return Map.copyOf(kept);
  }
}

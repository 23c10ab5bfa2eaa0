package io.parley.site.exchange;

import com.google.protobuf.ByteString;
import io.parley.merkle.Hash;
import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.NamedCell;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.Provenance;
import io.parley.retention.Erasures;
import io.parley.site.Original;
import io.parley.site.Wire;
import io.parley.site.proto.ErasedContent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Recognises the equal entries that a site may still send after headquarters has erased a copy. The
 * hash of the content is kept only until the site has erased those too. It reads the store when it
 * is first used. Thread-safe.
 */
public final class ErasedContents {
  private static final String PREFIX = "content/";
  private static final int AT_ONCE = 256;

  private final ExchangeHost host;
  private final Set<String> changed = ConcurrentHashMap.newKeySet();

  /** By the names of their records. */
  private final Map<String, ErasedContent> kept = new HashMap<>();

  private long generation = -1;

  public ErasedContents(ExchangeHost host) {
    this.host = host;
  }

  /** Returns the write that must follow an entry's erasure in its commit. */
  static Consumer<WriteBatch> describing(Entry copy) {
    Provenance from = copy.attributes().from();
    Entry original = Original.of(copy).map(Original::entry).orElse(null);
    Hash hash = original == null ? null : Erasures.contentOf(original).orElse(null);
    if (from == null || original == null || hash == null || from.site().equals(Provenance.HQ)) {
      return batch -> {};
    }
    EntryRef ref = EntryRef.of(copy);
    ErasedContent.Builder content =
        ErasedContent.newBuilder()
            .setSite(from.site())
            .setIdentity(Wire.bytes(Objects.requireNonNull(original.header().identity())))
            .setHash(Wire.bytes(hash));
    // A site that has asked for the erasure has erased its own equal entries.
    String site = Original.writer(from.site());
    return batch ->
        batch.named(ErasureCell.KIND, ref.toString()).stream()
            .filter(one -> one.covers(copy) && !site.equals(one.by()))
            .findFirst()
            .ifPresent(
                one ->
                    SharedRecords.write(
                        batch, PREFIX + ref, content.setBefore(one.absence().time()).build()));
  }

  static Optional<ErasedContent> stored(SharedRecords records, EntryRef entry) {
    return read(records, PREFIX + entry);
  }

  private static Optional<ErasedContent> read(SharedRecords records, String name) {
    return records.read(name, ErasedContent.parser()).all().stream()
        .filter(one -> !one.getHash().isEmpty())
        .findFirst();
  }

  /**
   * Selects the site's own entries that one of these erasures covers.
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
              .filter(one -> Original.time(entry) - skew < one.getBefore())
              .anyMatch(
                  one ->
                      Erasures.contentOf(entry)
                          .map(Wire::bytes)
                          .equals(Optional.of(one.getHash())));
    };
  }

  /** Selects the originals from a site that must not be stored. */
  public Predicate<Entry> covering(Source source) {
    List<ErasedContent> all =
        all().values().stream().filter(one -> one.getSite().equals(source.name())).toList();
    return all.isEmpty() ? entry -> false : covering(all, source.skew());
  }

  /**
   * Empties the records that are no longer needed. It may wait for a commit.
   *
   * @param unconfirmed gives the erasures that a site has yet to confirm
   */
  public void forget(Function<String, List<ErasureCell>> unconfirmed) {
    Map<String, ErasedContent> all = all();
    if (all.isEmpty()) {
      return;
    }
    // A record may be seen a moment before its erasure is.
    Set<String> known = names(host.removals().erasures().all());
    Map<String, Set<String>> owed = new HashMap<>();
    Predicate<String> isOwed =
        name ->
            owed.computeIfAbsent(
                    Objects.requireNonNull(all.get(name)).getSite(),
                    site -> names(unconfirmed.apply(site)))
                .contains(name);
    List<String> done =
        all.keySet().stream()
            .filter(known::contains)
            .filter(isOwed.negate())
            .sorted()
            .limit(AT_ONCE)
            .toList();
    if (!done.isEmpty() && host.isWritable()) {
      host.commit(
          batch -> {
            done.forEach(
                name -> SharedRecords.write(batch, name, ErasedContent.getDefaultInstance()));
            return true;
          });
    }
  }

  private static Set<String> names(List<ErasureCell> erasures) {
    return erasures.stream().map(one -> PREFIX + one.name()).collect(Collectors.toSet());
  }

  /** Takes note of a commit, without blocking. */
  public void committed(Changes changes) {
    changes.put().forEach(this::note);
  }

  private void note(NamedCell cell) {
    if (SharedRecords.isRecord(cell) && cell.name().startsWith(PREFIX)) {
      changed.add(cell.name());
    }
  }

  private synchronized Map<String, ErasedContent> all() {
    long now = host.localIndex().generation();
    if (now != generation) {
      kept.clear();
      host.records().cells().stream().filter(SharedRecords::hasValue).forEach(this::note);
      generation = now;
    }
    for (String name : List.copyOf(changed)) {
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

package io.parley.app.view.index;

import io.parley.app.view.ViewDefinition;
import io.parley.app.view.rows.Bytes;
import io.parley.app.view.rows.Key;
import io.parley.app.view.rows.Part;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.entry.FirstWrite;
import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.EntryHeader;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.ExpiryCell;
import io.parley.replica.Removals;
import io.parley.replica.Stamp;
import io.parley.replica.internal.Provenance;
import io.parley.replica.internal.stream.Patterns;
import io.parley.replica.internal.stream.StatementStreams;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of all erasures and expiries. A view removes rows by these replicated records, and not
 * when bodies are deleted, because a node never deletes the body of an archived entry itself.
 */
public record RemovalSet(Erasures erasures, Expiries expiries) {

  /** All erasures at one time. */
  public static final class Erasures {
    public static final Erasures NONE = new Erasures(List.of());

    final List<ErasureCell> all;
    private final Set<Stamp> stamps;

    /**
     * The erasures by {@link ErasureCell#name}, which is the erased entry, or the erased key's
     * partition. A header has both, so {@link #candidates} needs no body.
     */
    private final Map<String, List<ErasureCell>> byName;

    /** The {@link #hashOf} all these erasures, by which two sets are compared cheaply. */
    final long hash;

    /** The time of the latest erasure; 0 if there is none. */
    public final long latest;

    /**
     * A hash of the erasures that are {@linkplain ErasureCell#narrowed narrowed}. Narrowing can
     * bring bodies back, so views are built again when this changes.
     */
    final long narrowed;

    public Erasures(List<ErasureCell> all) {
      this.all = all;
      this.latest = all.stream().mapToLong(one -> one.absence().time()).max().orElse(0);
      this.stamps = all.stream().map(ErasureCell::stamp).collect(Collectors.toSet());
      this.byName = all.stream().collect(Collectors.groupingBy(ErasureCell::name));
      this.hash = stamps.stream().mapToLong(Erasures::hash).sum();
      this.narrowed = hashOf(all.stream().filter(ErasureCell::narrowed).toList());
    }

    /** Hashes some erasures in any order. The hash of a union is the sum of its parts' hashes. */
    public static long hashOf(List<ErasureCell> some) {
      return some.stream().mapToLong(one -> hash(one.stamp())).sum();
    }

    private static long hash(Stamp stamp) {
      Key hash = new Bytes.Writer().origin(stamp.origin()).fixed(stamp.timestamp()).toHash(8);
      return ByteBuffer.wrap(hash.bytes()).getLong();
    }

    public List<ErasureCell> all() {
      return all;
    }

    /** Whether an erasure covers an entry whose body is still here. */
    public boolean covers(Entry entry) {
      return covering(entry).isPresent();
    }

    /** The erasures that cover an entry, or have taken its body. */
    public List<ErasureCell> allCovering(Entry entry) {
      return candidates(entry).stream().filter(one -> one.covers(entry)).toList();
    }

    /** The erasures that may cover a header, which has only the partition of its key. */
    public Stream<ErasureCell> possiblyCovering(Entry header) {
      return candidates(header).stream().filter(one -> one.coversHeader(header));
    }

    Optional<ErasureCell> covering(Entry entry) {
      return candidates(entry).stream().filter(one -> one.covers(entry)).findFirst();
    }

    /**
     * As {@link #covers(Entry)}, and also for a copy whose original was written before the erasure.
     */
    public boolean coversFirstWrite(Entry entry) {
      return !all.isEmpty()
          && (covers(entry) || FirstWrite.of(entry).filter(this::covers).isPresent());
    }

    /**
     * Whether a key was erased in a stream at this time or later.
     *
     * @param site where the entries are from; null for this cluster's own
     */
    public boolean coversKey(String key, String stream, @Nullable String site, long since) {
      if (latest < since) {
        return false;
      }
      Hash target = ErasureCell.hashOf(key);
      // This is the partition that a header would have for the key. It is computed here, because a
      // key from a payload need not be valid as an entry's own key.
      int partition =
          Math.floorMod(ByteBuffer.wrap(target.bytes()).getInt(), EntryHeader.PARTITIONS);
      return byName.getOrDefault(ErasureCell.nameOf(partition), List.of()).stream()
          .anyMatch(
              one ->
                  one.target().equals(target)
                      && reaches(one, site, since)
                      && (one.stream() == null || stream.equals(one.stream()))
                      && !Patterns.anyCovers(one.except(), stream));
    }

    /**
     * Whether an erasure of a key extends to entries from this site and time. One with a scope is a
     * site's own, and covers only that site's copies.
     */
    private static boolean reaches(ErasureCell erasure, @Nullable String site, long since) {
      Provenance.Scope scope = erasure.scope();
      return scope == null
          ? erasure.absence().time() >= since
          : !scope.ofEntry() && scope.site().equals(site) && scope.to() >= since;
    }

    public boolean has(ErasureCell erasure) {
      return stamps.contains(erasure.stamp());
    }

    /** Whether this set has every erasure of the other. */
    public boolean includes(Erasures others) {
      return hash == others.hash || stamps.containsAll(others.stamps);
    }

    private List<ErasureCell> candidates(Entry entry) {
      return all.isEmpty()
          ? all
          : Stream.of(EntryRef.of(entry).toString(), ErasureCell.nameOf(entry.header().partition()))
              .flatMap(name -> byName.getOrDefault(name, List.of()).stream())
              .toList();
    }
  }

  /** All expiries at one time. */
  public static final class Expiries {
    static final Expiries NONE = new Expiries(List.of());

    final Map<Part, ExpiryCell> byPart = new HashMap<>();

    public Expiries(List<ExpiryCell> all) {
      for (ExpiryCell cell : all) {
        byPart.merge(
            new Part(cell.upTo().origin(), cell.name()),
            cell,
            (one, other) -> one.replaces(other) ? one : other);
      }
    }

    /** Whether an entry of a stream has expired. */
    public boolean covers(EntryRef entry, String stream) {
      ExpiryCell cell = byPart.get(new Part(entry.origin(), stream));
      return cell != null && entry.version() <= cell.upTo().version();
    }

    /**
     * Among the expiries of an origin's entries that reach past a time, the least version up to
     * which one goes; {@link Long#MAX_VALUE} if there is none.
     */
    public long firstAfter(Origin origin, long time) {
      return byPart.values().stream()
          .filter(cell -> cell.upTo().origin().equals(origin) && cell.latest() > time)
          .mapToLong(cell -> cell.upTo().version())
          .min()
          .orElse(Long.MAX_VALUE);
    }

    /** As {@link #latest}, for those of a view's streams that are selected. */
    public long latestOf(ViewDefinition view, Predicate<String> streams) {
      return latest(cell -> isOf(view, cell) && streams.test(cell.name()));
    }

    /** For each origin, the time at which it has last expired entries of a view. */
    public VersionVector times(ViewDefinition view) {
      return VersionVector.of(
          byPart.values().stream()
              .filter(cell -> isOf(view, cell))
              .collect(Collectors.toMap(ExpiryCell::origin, ExpiryCell::timestamp, Math::max)));
    }

    /** Whether a record has expired entries that a view may have counted. */
    public static boolean isOf(ViewDefinition view, ExpiryCell cell) {
      return !StatementStreams.includes(cell.name()) && view.reads(cell.name());
    }

    /** The greatest timestamp of an entry that the selected records may have expired; or 0. */
    public long latest(Predicate<ExpiryCell> selected) {
      return byPart.values().stream()
          .filter(selected)
          .mapToLong(Expiries::latestOf)
          .max()
          .orElse(0);
    }

    /** A record may lack its last entry's timestamp. Its own time is then an upper bound. */
    static long latestOf(ExpiryCell cell) {
      return cell.latest() == 0 ? cell.timestamp() : cell.latest();
    }
  }

  boolean isEmpty() {
    return erasures.all.isEmpty() && expiries.byPart.isEmpty();
  }

  /** Whether a record covers an entry, although its body is still here. */
  boolean covers(Entry entry) {
    ExpiryCell expiry = expiries.byPart.get(new Part(entry.origin(), entry.stream()));
    List<ErasureCell> candidates = erasures.candidates(entry);
    return (expiry != null || !candidates.isEmpty())
        && Removals.absence(entry, expiry, () -> candidates).isPresent();
  }

  /** Whether a record may cover a header, which has only the partition of its key. */
  public boolean mayCover(Entry header) {
    return expiries.covers(EntryRef.of(header), header.stream())
        || erasures.possiblyCovering(header).findAny().isPresent();
  }
}

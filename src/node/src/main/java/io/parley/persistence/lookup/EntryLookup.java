package io.parley.persistence.lookup;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import io.parley.persistence.log.OriginKey;
import io.parley.replica.Damage;
import io.parley.replica.DamagedException;
import io.parley.replica.StoreException;
import io.parley.replica.internal.identity.IdentityIndex.Place;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;

/**
 * Finds entries by identity and by key. It reflects every commit that has returned, also a deferred
 * one. Thread-safe.
 *
 * <p>Every method throws a {@link StoreException} if the database fails. A lookup throws a {@link
 * DamagedException} if its result may lack an entry that was damaged when it was indexed.
 */
public final class EntryLookup {
  private static final Comparator<Place> LOG_ORDER =
      Comparator.comparingLong(Place::timestamp).thenComparing(Place::origin);

  private final Indexes indexes;

  /** Whether a lookup fails if damage may hide one of its results. */
  private final boolean complete;

  public EntryLookup(LookupKeeper keeper) {
    this(keeper, true);
  }

  private EntryLookup(LookupKeeper keeper, boolean complete) {
    this.indexes = keeper.indexes();
    this.complete = complete;
  }

  /** Leaves out the entries that damage hides. It is for repairs, which cannot wait for those. */
  public static EntryLookup despiteDamage(LookupKeeper keeper) {
    return new EntryLookup(keeper, false);
  }

  /** The stored entries with each of these identities, in log order. Unknown ones are left out. */
  public Map<Hash, List<Place>> places(Collection<Hash> identities) {
    if (identities.isEmpty()) {
      return Map.of();
    }
    List<Hash> wanted = List.copyOf(identities);
    List<ShortHash> hashes = wanted.stream().map(ShortHash::of).toList();
    return indexes.read(
        view -> {
          // An entry with an unknown identity could be a match, wherever it is in the logs.
          requireKnown(view, view.nextUnknown(view.identities(), 0), Positions.NONE);
          List<List<Posting>> postings = view.identities().findEach(hashes);
          Map<Hash, List<Place>> found = new HashMap<>();
          for (int i = 0; i < wanted.size(); i++) {
            if (!postings.get(i).isEmpty()) {
              found.put(
                  wanted.get(i),
                  postings.get(i).stream().map(one -> place(view, one)).sorted(LOG_ORDER).toList());
            }
          }
          return found;
        });
  }

  /**
   * Throws if an entry whose hash is unknown lies before {@code end}, because it might be a match.
   *
   * @param unknown the first position whose hash is unknown. Look it up before the postings. In the
   *     other order, a repair between the two lookups would add a posting that the first has
   *     missed, and remove the mark that the second should have found
   */
  private void requireKnown(Indexes.View view, long unknown, long end) {
    if (complete && unknown < end) {
      throw new DamagedException(Damage.entry(view.originAt(unknown), OriginKey.number(unknown)));
    }
  }

  private static Place place(Indexes.View view, Posting posting) {
    Origin origin = view.originAt(posting.position());
    return new Place(
        origin, OriginKey.number(posting.position()), posting.version(), posting.timestamp());
  }

  /**
   * The first {@code max} positions in [{@code from}, {@code to}) whose bodies have a key.
   *
   * @param streams selects streams by their numbers
   */
  public List<Long> withKey(ShortHash key, long from, long to, IntPredicate streams, int max) {
    return indexes.read(
        view -> {
          // An entry with an unknown key matters only before the last result of a full page.
          long unknown = view.nextUnknown(view.keys(), from);
          List<Posting> found =
              view.keys().find(key, from, to, one -> streams.test(one.tag()), max);
          requireKnown(
              view,
              unknown,
              found.isEmpty() || found.size() < max ? to : found.get(max - 1).position());
          return found.stream().map(Posting::position).toList();
        });
  }

  /**
   * As {@link io.parley.replica.LogIndex#expire}. It scans the whole index. An expired id returns
   * if its entry is indexed again, as in a rebuild.
   */
  public boolean expire(VersionVector stable, long before, int max) {
    return indexes.expire(stable, before, max);
  }
}

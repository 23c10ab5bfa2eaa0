package io.parley.persistence.lookup;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import io.parley.persistence.log.OriginKey;
import io.parley.replica.StoreException;
import io.parley.replica.internal.IdentityIndex.Place;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;

/**
 * Finds entries by identity and by key. It reflects every commit that has returned, also a deferred
 * one. Thread-safe; every method throws a {@link StoreException} if the database fails.
 */
public final class EntryLookup {
  private static final Comparator<Place> LOG_ORDER =
      Comparator.comparingLong(Place::timestamp).thenComparing(Place::origin);

  private final LookupKeeper keeper;

  public EntryLookup(LookupKeeper keeper) {
    this.keeper = keeper;
  }

  /** The stored entries with each of these identities, in log order. Unknown ones are left out. */
  public Map<Hash, List<Place>> places(Collection<Hash> identities) {
    if (identities.isEmpty()) {
      return Map.of();
    }
    List<Hash> asked = List.copyOf(identities);
    List<ShortHash> hashes = asked.stream().map(ShortHash::of).toList();
    return keeper.read(
        indexes -> {
          List<List<Posting>> postings = indexes.identities.findEach(hashes);
          Map<Hash, List<Place>> found = new HashMap<>();
          for (int i = 0; i < asked.size(); i++) {
            if (!postings.get(i).isEmpty()) {
              found.put(
                  asked.get(i),
                  postings.get(i).stream()
                      .map(one -> place(indexes, one))
                      .sorted(LOG_ORDER)
                      .toList());
            }
          }
          return found;
        });
  }

  private static Place place(Indexes indexes, Posting posting) {
    Origin origin = indexes.originAt(posting.position());
    return new Place(
        origin, OriginKey.number(posting.position()), posting.version(), posting.timestamp());
  }

  /**
   * The first {@code max} positions in [{@code from}, {@code to}) whose bodies have a key.
   *
   * @param streams selects streams by their numbers
   */
  public List<Long> withKey(ShortHash key, long from, long to, IntPredicate streams, int max) {
    return keeper
        .read(indexes -> indexes.keys.find(key, from, to, one -> streams.test(one.tag()), max))
        .stream()
        .map(Posting::position)
        .toList();
  }

  /**
   * As {@link io.parley.replica.LogIndex#expire}. It scans the index, and an id is known again once
   * its entry is read again.
   */
  public boolean expire(VersionVector stable, long before, int max) {
    return keeper.maintain(
        indexes -> {
          keeper.commit(indexes, Cleaning.NONE);
          List<Posting> due =
              indexes.identities.scanSingles(
                  one ->
                      one.tag() == Posting.MAY_EXPIRE
                          && one.timestamp() < before
                          && one.version() <= stable.get(indexes.originAt(one.position())),
                  max);
          Update update = new Update();
          due.forEach(one -> update.removed().add(one.position()));
          indexes.identities.apply(update);
          keeper.commit(indexes, Cleaning.NONE);
          return due.size() == max;
        });
  }
}

package io.parley.persistence.lookup;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * One in-memory layer of a {@link PostingIndex}: the added postings and removed positions that
 * Lucene does not have yet. Thread-safe.
 */
final class RecentPostings {
  private final Map<ShortHash, List<Posting>> byHash = new HashMap<>();

  /** As they have come, which is nearly their order. */
  private final List<Posting> added = new ArrayList<>();

  /** The positions at which older postings no longer count. */
  private final Positions hidden = new Positions();

  synchronized void apply(Update update) {
    Positions removed = update.removed();
    if (!removed.isEmpty()) {
      hidden.addAll(removed);
      // Postings of this layer are really removed. So is a hash whose last posting has gone.
      added.removeIf(one -> removed.contains(one.position()));
      byHash
          .values()
          .removeIf(its -> its.removeIf(one -> removed.contains(one.position())) && its.isEmpty());
    }
    added.addAll(update.added());
    for (Posting posting : update.added()) {
      byHash.computeIfAbsent(posting.hash(), first -> new ArrayList<>(1)).add(posting);
    }
  }

  synchronized boolean hides(long position) {
    return hidden.contains(position);
  }

  /** In no order. */
  synchronized List<Posting> find(ShortHash hash, Predicate<Posting> wanted) {
    List<Posting> its = byHash.get(hash);
    return its == null ? List.of() : its.stream().filter(wanted).toList();
  }

  /** Returns all updates as one, with the postings in order. Nothing may be applied afterwards. */
  Update joined() {
    List<Posting> all = new ArrayList<>();
    synchronized (this) {
      all.addAll(added);
    }
    all.sort(Posting.ORDER);
    return new Update(hidden, all);
  }
}

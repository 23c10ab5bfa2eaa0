package io.parley.persistence.log;

import io.parley.crdt.Origin;
import jakarta.persistence.EntityManager;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The small numbers that stand for origins in the rows. Committed numbers are cached, because they
 * never change. Safe for any thread.
 */
public final class Origins {
  private final Map<Origin, Integer> numbers = new ConcurrentHashMap<>();
  private final Map<Integer, Origin> origins = new ConcurrentHashMap<>();

  /** A search hint per origin: how many cells before the last position were not entries. */
  private final Map<Integer, Long> others = new ConcurrentHashMap<>();

  /** The first sequences other than 0, by number; null until they are read. */
  private volatile @Nullable Map<Integer, Long> firstSequences;

  /** Remembers a committed number. */
  public void add(Origin origin, int number) {
    numbers.put(origin, number);
    origins.put(number, origin);
  }

  /** Clears the cache, because it is not known what was committed. */
  public void clear() {
    numbers.clear();
    origins.clear();
    firstSequences = null;
  }

  /** The entries of an origin, if it has a number. */
  public Optional<EntryTable> entries(EntityManager em, Origin origin) {
    return number(em, origin).map(number -> new EntryTable(em, number, origin, first(em, number)));
  }

  private long first(EntityManager em, int number) {
    Map<Integer, Long> known = firstSequences;
    if (known == null) {
      known =
          em.createQuery("select s from LogStartRow s", LogStartRow.class).getResultList().stream()
              .collect(Collectors.toMap(row -> row.originNo, row -> row.firstSequence));
      firstSequences = known;
    }
    return known.getOrDefault(number, 0L);
  }

  /**
   * The sequence of an origin's first entry after a version; beyond its log if there is none.
   * Sequential paging takes two lookups per page.
   */
  public long sequenceAfter(EntryTable table, long version) {
    long before = others.getOrDefault(table.originNo(), 0L);
    long sequence = LogSearch.afterVersion(table, version, version - before);
    others.put(table.originNo(), version - sequence);
    return sequence;
  }

  /** The number of an origin, if it has one. */
  public Optional<Integer> number(EntityManager em, Origin origin) {
    Integer known = numbers.get(origin);
    if (known != null) {
      return Optional.of(known);
    }
    List<Integer> found =
        em.createQuery(
                "select o.originNo from OriginRow o"
                    + " where o.node = :node and o.incarnation = :incarnation",
                Integer.class)
            .setParameter("node", origin.node())
            .setParameter("incarnation", origin.incarnation())
            .getResultList();
    return found.stream().findFirst();
  }

  /** The origin for a number from a row. */
  public Origin origin(EntityManager em, int number) {
    Origin known = origins.get(number);
    if (known == null) {
      OriginRow row = em.find(OriginRow.class, number);
      if (row == null) {
        throw new IllegalStateException("origin " + number + ": got none, want the one it names");
      }
      known = row.origin();
      add(known, number);
    }
    return known;
  }
}

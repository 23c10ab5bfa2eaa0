package io.parley.persistence.log;

import io.parley.crdt.Origin;
import io.parley.persistence.transaction.Reads;
import io.parley.replica.LogStart;
import io.parley.replica.OriginState;
import io.parley.replica.Pruning;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The small numbers that stand for origins in the rows. Committed numbers are cached, because they
 * never change. Safe for any thread.
 */
public final class Origins {
  /** A loaded row takes about 5 KiB, so all of them at once could fill the heap. */
  private static final int ORIGINS_AT_ONCE = 1000;

  private final Map<Origin, Integer> numbers = new ConcurrentHashMap<>();
  private final Map<Integer, Origin> origins = new ConcurrentHashMap<>();

  /**
   * By the origin's number, how far the version was ahead of the sequence in the last {@link
   * #sequenceAfter}. Every write takes a version, but only entries take a sequence. The difference
   * changes little between two pages, so it gives the next search a good first guess.
   */
  private final Map<Integer, Long> versionLeads = new ConcurrentHashMap<>();

  private final LogStarts starts = new LogStarts();

  /**
   * Reads the states of all origins. Only the writer may call it. It locks the rows, and so waits
   * for any transaction that still writes them. A commit that was reported as failed may still be
   * under way in the database, and its versions must not be issued again (I1).
   */
  public List<OriginState> load(EntityManager em) {
    List<OriginState> states = new ArrayList<>();
    int last = 0;
    List<OriginRow> rows;
    do {
      rows =
          em.createQuery(
                  "select o from OriginRow o where o.originNo > :last and o.originNo <= :end order by o.originNo",
                  OriginRow.class)
              .setParameter("last", last)
              .setParameter("end", last + ORIGINS_AT_ONCE)
              .setLockMode(LockModeType.PESSIMISTIC_WRITE)
              .getResultList();
      Map<Integer, Pruning> prunings = PruningTable.read(em, last, last + ORIGINS_AT_ONCE);
      for (OriginRow row : rows) {
        // A truncated origin keeps its number.
        if (row.version > 0 || prunings.containsKey(row.originNo)) {
          states.add(row.state(prunings.getOrDefault(row.originNo, Pruning.NONE)));
        }
        add(row.origin(), row.originNo);
      }
      em.clear();
      last += ORIGINS_AT_ONCE;
      // The numbers begin at 1 and have no gaps.
    } while (rows.size() == ORIGINS_AT_ONCE);
    starts.load(em);
    return states;
  }

  /** Remembers a committed number. */
  public void add(Origin origin, int number) {
    numbers.put(origin, number);
    origins.put(number, origin);
  }

  /** Clears the cache, because it is not known what was committed. */
  public void clear() {
    numbers.clear();
    origins.clear();
    starts.forget();
  }

  /** The entries of an origin, if it has a number. */
  public Optional<EntryTable> entries(EntityManager em, Origin origin) {
    return number(em, origin)
        .map(number -> new EntryTable(em, number, origin, starts.of(em, number), starts));
  }

  public LogStarts starts() {
    return starts;
  }

  /** Where a log is cut. It costs no query, unless the log is unknown or being cut. */
  public Optional<LogStart> start(Reads reads, Origin origin) {
    Integer number = numbers.get(origin);
    Map<Integer, LogStart> known = number == null ? null : starts.cache(number);
    return known != null
        ? Optional.ofNullable(known.get(number))
        : reads.read("the start of a log", em -> entries(em, origin).flatMap(EntryTable::start));
  }

  /**
   * The sequence of an origin's first entry after a version; beyond its log if there is none.
   * Sequential paging takes two lookups per page.
   */
  public long sequenceAfter(EntryTable table, long version) {
    if (version <= table.cutVersion()) {
      return table.first();
    }
    long before = versionLeads.getOrDefault(table.originNo(), 0L);
    long sequence = LogSearch.afterVersion(table, version, version - before);
    versionLeads.put(table.originNo(), version - sequence);
    return sequence;
  }

  /** The number of an origin, if it is cached. */
  public Optional<Integer> known(Origin origin) {
    return Optional.ofNullable(numbers.get(origin));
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

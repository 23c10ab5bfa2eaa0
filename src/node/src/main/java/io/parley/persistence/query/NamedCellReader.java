package io.parley.persistence.query;

import io.parley.crdt.Origin;
import io.parley.crdt.PnCounter;
import io.parley.crdt.VersionVector;
import io.parley.persistence.JpaStore;
import io.parley.persistence.cell.CellCache;
import io.parley.persistence.cell.CellChecksum;
import io.parley.persistence.cell.CellRow;
import io.parley.persistence.log.OriginKey;
import io.parley.persistence.log.Origins;
import io.parley.persistence.transaction.Reads;
import io.parley.replica.CanonicalReader;
import io.parley.replica.CellKind;
import io.parley.replica.CounterCell;
import io.parley.replica.Counters;
import io.parley.replica.DamagedException;
import io.parley.replica.MaxCell;
import io.parley.replica.NamedCell;
import io.parley.replica.RegisterCell;
import io.parley.replica.ReplicaState;
import jakarta.persistence.EntityManager;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reads and lists counters, maxima and registers for the REST API. Safe for any thread; every
 * method throws {@link io.parley.replica.StoreException} when the database is unavailable or fails.
 *
 * <p>Names come in the database's own order, which its collation decides. So paging must continue
 * on the same node. Results may include commits newer than the given state.
 */
public final class NamedCellReader {
  /** The two counters that the log keeps itself; they come before all others. */
  private static final List<String> OF_THE_LOG = List.of(Counters.ACTIVITY, Counters.EVENTS);

  /** Cells that one page of counters or maxima reads, tombstones too. Limits memory and time. */
  private static final int MAX_SHARES = 16 * 1024;

  private static final int CHUNK = 1024;

  /** The most deleted or expired registers that a page skips. Bounds the time of a page. */
  private static final int MAX_DELETED = 2 * CHUNK;

  /**
   * Selects only the content before the value: the name, the media type and some headers. Native
   * SQL, because JPQL has no substring for bytes.
   */
  private static final String REGISTERS =
      "select c.id, c.name, c.stamp, substring(c.content from 1 for "
          + CellChecksum.HEAD_BYTES
          + "), c.size_bytes, c.checksum,"
          + " (select e.expires from parley_expiry e where e.id = c.id)"
          + " from parley_cell c where c.kind = :kind and c.name > :after"
          + " and c.name like :prefix escape '!'";

  private static final String IN_ORDER = " order by c.kind, c.name";

  private final JpaStore store;
  private final Reads reads;
  private final Origins origins;
  private final NameOrder order = new NameOrder();

  /** Uses the database of {@code store}. */
  public NamedCellReader(JpaStore store) {
    this.store = store;
    this.reads = store.reads();
    this.origins = store.origins();
  }

  /** A counter; empty if it is unknown or was reset. The log's own two always exist. */
  public Optional<PnCounter> counter(ReplicaState state, String name) {
    List<CounterCell> shares = store.named(CounterCell.KIND, name);
    return shares.stream().noneMatch(CounterCell::live) && !Counters.reserved(name)
        ? Optional.empty()
        : Optional.of(Counters.of(name, shares, state));
  }

  /** The shares of each counter under a prefix. It reads a page at a time, as they are needed. */
  public Stream<List<CounterCell>> counterShares(String prefix) {
    Function<String, NamedPage<List<CounterCell>>> after =
        name -> cells(CounterCell.KIND, prefix, name, 1000);
    return Stream.iterate(
            Optional.of(after.apply("")),
            Optional::isPresent,
            page -> page.flatMap(NamedPage::next).map(after))
        .flatMap(page -> page.orElseThrow().items().stream());
  }

  /**
   * Counters whose names begin with {@code prefix}, the log's own two among them.
   *
   * @param prefix may be empty
   * @param after a name, exclusive; empty: from the beginning
   * @param max the maximum count, at least 1; fewer, or none, among very many shares or resets
   */
  public NamedPage<NamedCounter> counters(
      ReplicaState state, String prefix, String after, int max) {
    List<NamedCounter> page = new ArrayList<>();
    // The log's own counters come first. If the last page ended with one of them, this one goes on
    // with the next, and then lists the other counters from their beginning.
    int builtInListed = OF_THE_LOG.indexOf(after) + 1;
    if (after.isEmpty() || builtInListed > 0) {
      OF_THE_LOG.stream()
          .skip(builtInListed)
          .filter(name -> name.startsWith(prefix))
          .forEach(name -> page.add(new NamedCounter(name, counter(state, name).orElseThrow())));
    }
    if (page.size() > max) {
      return NamedPage.first(max, page, NamedCounter::name);
    }
    String from = OF_THE_LOG.contains(after) ? "" : after;
    NamedPage<List<CounterCell>> rest = cells(CounterCell.KIND, prefix, from, max - page.size());
    for (List<CounterCell> cells : rest.items()) {
      String name = cells.get(0).name();
      page.add(new NamedCounter(name, Counters.of(name, cells, state)));
    }
    // If the log's own counters have filled the page, the cursor of the others is still empty.
    // The next page must then continue after the last name of this one.
    return new NamedPage<>(
        page, rest.next().map(name -> name.isEmpty() ? page.get(max - 1).name() : name));
  }

  /** As {@link #counters}, with the greatest cell of each maximum. */
  public NamedPage<MaxCell> maxima(String prefix, String after, int max) {
    return cells(MaxCell.KIND, prefix, after, max).map(all -> MaxCell.greatest(all).orElseThrow());
  }

  /** All cells of each name that has a live one. */
  private <C extends NamedCell> NamedPage<List<C>> cells(
      CellKind<C> kind, String prefix, String after, int max) {
    return reads.read(
        "cells by name",
        em -> {
          List<List<C>> page = new ArrayList<>();
          int shares = 0;
          String name = after;
          while (true) {
            Map<String, List<C>> next = shares(em, kind, prefix, name);
            if (next.isEmpty()) {
              return new NamedPage<>(page, Optional.empty());
            }
            for (List<C> cells : next.values()) {
              boolean live = cells.stream().anyMatch(NamedCell::live);
              if ((live && page.size() == max) || shares >= MAX_SHARES) {
                return new NamedPage<>(page, Optional.of(name));
              }
              if (live) {
                page.add(cells);
              }
              name = cells.get(0).name();
              shares += cells.size();
            }
          }
        });
  }

  /**
   * Reads the next names after {@code after}, each with all its cells, including tombstones. The
   * cells are called <b>shares</b> here, because a counter has one for each origin that has changed
   * it. The result is empty at the end.
   */
  private <C extends NamedCell> Map<String, List<C>> shares(
      EntityManager em, CellKind<C> kind, String prefix, String after) {
    em.clear();
    List<CellRow> rows =
        order
            .bind(
                em,
                em.createQuery(
                    "select c from CellRow c where c.kind = :kind and c.name > :after"
                        + " and c.name not in :own and c.name like :prefix escape '!'"
                        + order.range(em, prefix)
                        + IN_ORDER
                        + ", c.id",
                    CellRow.class),
                prefix)
            .setParameter("kind", kind.tag())
            .setParameter("after", after)
            // No name is empty, and SQL has no empty list.
            .setParameter("own", kind.equals(CounterCell.KIND) ? OF_THE_LOG : List.of(""))
            .setParameter("prefix", pattern(prefix))
            .setMaxResults(CHUNK)
            .getResultList();
    Map<String, List<C>> shares = new LinkedHashMap<>();
    for (CellRow row : rows) {
      shares
          .computeIfAbsent(row.name, n -> new ArrayList<>())
          .add(kind.type().cast(row.cell(origins.origin(em, OriginKey.originNo(row.id)))));
    }
    // The last name may have more cells beyond the chunk. It is left for the next call, unless it
    // fills the chunk alone, in which case all its cells are read now.
    if (rows.size() == CHUNK) {
      String last = rows.get(CHUNK - 1).name;
      if (shares.size() == 1) {
        shares.put(last, store.named(kind, last));
      } else {
        shares.remove(last);
      }
    }
    return shares;
  }

  /**
   * Registers that hold a value at the time {@code now} and whose names begin with {@code prefix}.
   *
   * @param prefix may be empty
   * @param after a name, exclusive; empty: from the beginning
   * @param max the maximum count, at least 1; fewer, or none, where very many were deleted
   */
  public NamedPage<RegisterHead> registers(long now, String prefix, String after, int max) {
    return reads.read(
        "registers",
        em -> {
          List<RegisterHead> heads = new ArrayList<>();
          String name = after;
          int deleted = 0;
          // The first query reads one row more than the page, to learn whether others follow. A
          // further query is needed only if deleted registers took up rows, and reads a whole
          // chunk.
          for (int rowsWanted = max + 1; deleted < MAX_DELETED; rowsWanted = CHUNK) {
            List<?> rows = registers(em, prefix, name, rowsWanted);
            for (Object each : rows) {
              CellRow row = checkedHead(em, (Object[]) each);
              // The last column of REGISTERS is the expiry, and null if there is none. A row
              // without a
              // size is a tombstone.
              long expires = ((Object[]) each)[6] instanceof Number time ? time.longValue() : 0;
              if (row.sizeBytes == null || (expires > 0 && expires <= now)) {
                deleted++;
              } else if (heads.size() < max) {
                heads.add(head(em, row, expires));
              } else {
                return new NamedPage<>(heads, Optional.of(name));
              }
              name = row.name;
            }
            if (rows.size() < rowsWanted) {
              return new NamedPage<>(heads, Optional.empty());
            }
          }
          return new NamedPage<>(heads, Optional.of(name));
        });
  }

  /** The names of all registers that begin with a prefix and have a value, even an expired one. */
  public List<String> registerNames(String prefix) {
    List<String> names = new ArrayList<>();
    for (Optional<String> after = Optional.of(""); after.isPresent(); ) {
      NamedPage<RegisterHead> page = registers(0, prefix, after.get(), CHUNK);
      page.items().forEach(one -> names.add(one.name()));
      after = page.next();
    }
    return names;
  }

  /** Rows of registers after a name, including deleted ones. */
  private List<?> registers(EntityManager em, String prefix, String after, int max) {
    return order
        .bind(em, em.createNativeQuery(REGISTERS + order.range(em, prefix) + IN_ORDER), prefix)
        .setParameter("kind", RegisterCell.KIND.tag())
        .setParameter("after", after)
        .setParameter("prefix", pattern(prefix))
        .setMaxResults(max)
        .getResultList();
  }

  /** The names of the elements of sets and maps. */
  public ElementNames elements() {
    return new ElementNames(reads, order, store.sizes());
  }

  /**
   * Whether a name without cells may have had some since this node started. A watcher is then told
   * that the name was deleted, although its tombstone is purged. The answer can be true for a name
   * that was never written.
   */
  public boolean mayBePurged(CellKind<?> kind, String name) {
    return store.removedNames().mayContain(kind, name);
  }

  /** The names whose tombstones above a position are purged; empty if this node cannot tell. */
  public Optional<List<String>> purgedAfter(CellKind<?> kind, VersionVector position) {
    return store.purgedTombstones().namesAfter(kind, position);
  }

  /**
   * Returns all cells of a kind except tombstones. Use it only for kinds with few cells. Deferred
   * commits change only the kinds that the {@link CellCache} takes, so the other kinds need no
   * flush.
   */
  public List<NamedCell> live(CellKind<?> kind) {
    return (CellCache.takes(kind) ? reads : reads.withoutFlush())
        .read(
            "cells of a kind",
            em ->
                CellRow.cells(
                    em,
                    origins,
                    em.createQuery(
                            "select c from CellRow c where c.kind = :kind and c.sizeBytes is not null",
                            CellRow.class)
                        .setParameter("kind", kind.tag())
                        .getResultList()));
  }

  /** A row of {@link #REGISTERS}, whose content is cut. */
  private CellRow checkedHead(EntityManager em, Object[] columns) {
    CellRow row = new CellRow();
    row.id = ((Number) columns[0]).longValue();
    row.kind = RegisterCell.KIND.tag();
    row.name = (String) columns[1];
    row.stamp = ((Number) columns[2]).longValue();
    row.content = (byte[]) columns[3];
    row.sizeBytes = (Integer) columns[4];
    row.checksum = (byte[]) columns[5];
    Origin origin = origins.origin(em, OriginKey.originNo(row.id));
    if (!CellChecksum.matchesHead(origin, row)) {
      throw new DamagedException(row.damage(origin));
    }
    return row;
  }

  private RegisterHead head(EntityManager em, CellRow row, long expires) {
    CanonicalReader content = new CanonicalReader(row.content);
    // Skips the kind's tag and the name. The media type and the value's length come next.
    content.number();
    content.text();
    return new RegisterHead(
        row.name,
        origins.origin(em, OriginKey.originNo(row.id)),
        OriginKey.number(row.id),
        row.stamp,
        Objects.requireNonNull(content.text(), "media type"),
        content.length(),
        expires);
  }

  private static String pattern(String prefix) {
    return prefix.replace("!", "!!").replace("%", "!%").replace("_", "!_") + "%";
  }
}

package io.parley.persistence.query;

import io.parley.crdt.Origin;
import io.parley.crdt.PnCounter;
import io.parley.persistence.JpaStore;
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

/**
 * Reads counters and registers for people. Safe for any thread; every method throws {@link
 * io.parley.replica.StoreException} when the database is unavailable or fails.
 *
 * <p>Names come in the database's own order, which its collation decides. So paging must continue
 * on the same node. Results may include commits newer than the given state.
 */
public final class NamedCellReader {
  /** The two counters that the log keeps itself; they come before all others. */
  private static final List<String> OF_THE_LOG = List.of(Counters.ACTIVITY, Counters.EVENTS);

  /** Shares of all counters on one page: bounds memory where many origins count. */
  private static final int MAX_SHARES = 16 * 1024;

  private static final int CHUNK = 1024;

  /** The most deleted registers that a page skips. Bounds the time of a page. */
  private static final int MAX_DELETED = 2 * CHUNK;

  /**
   * Selects only the content before the value: the name, the media type and some headers. Native
   * SQL, because JPQL has no substring for bytes.
   */
  private static final String REGISTERS =
      "select c.id, c.name, c.stamp, substring(c.content from 1 for "
          + CellChecksum.HEAD_BYTES
          + "), c.size_bytes, c.checksum from parley_cell c where c.kind = :kind and c.name > :after"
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

  /** A counter; empty if nobody ever counted under this name. The log's own two always exist. */
  public Optional<PnCounter> counter(ReplicaState state, String name) {
    List<CounterCell> shares = store.named(CounterCell.KIND, name);
    return shares.isEmpty() && !Counters.reserved(name)
        ? Optional.empty()
        : Optional.of(Counters.of(name, shares, state));
  }

  /**
   * Counters whose names begin with {@code prefix}, the log's own two among them.
   *
   * @param prefix may be empty
   * @param after a name, exclusive; empty: from the beginning
   * @param max the maximum count, at least 1; fewer where they have very many shares
   */
  public NamedPage<NamedCounter> counters(
      ReplicaState state, String prefix, String after, int max) {
    List<NamedCounter> page = new ArrayList<>();
    int done = OF_THE_LOG.indexOf(after) + 1;
    if (after.isEmpty() || done > 0) {
      OF_THE_LOG.stream()
          .skip(done)
          .filter(name -> name.startsWith(prefix))
          .forEach(name -> page.add(new NamedCounter(name, counter(state, name).orElseThrow())));
    }
    if (page.size() > max) {
      return NamedPage.first(max, page, NamedCounter::name);
    }
    String from = OF_THE_LOG.contains(after) ? "" : after;
    return reads.read(
        "counters",
        em -> {
          int shares = 0;
          String name = from;
          while (true) {
            Map<String, List<CounterCell>> next = shares(em, prefix, name);
            if (next.isEmpty()) {
              return new NamedPage<>(page, Optional.empty());
            }
            for (Map.Entry<String, List<CounterCell>> one : next.entrySet()) {
              if (page.size() == max || shares >= MAX_SHARES) {
                return new NamedPage<>(page, Optional.of(page.get(page.size() - 1).name()));
              }
              name = one.getKey();
              page.add(new NamedCounter(name, Counters.of(name, one.getValue(), state)));
              shares += one.getValue().size();
            }
          }
        });
  }

  /** Some counters after a name, each with all its shares. */
  private Map<String, List<CounterCell>> shares(EntityManager em, String prefix, String after) {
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
            .setParameter("kind", CounterCell.KIND.tag())
            .setParameter("after", after)
            .setParameter("own", OF_THE_LOG)
            .setParameter("prefix", pattern(prefix))
            .setMaxResults(CHUNK)
            .getResultList();
    Map<String, List<CounterCell>> shares = new LinkedHashMap<>();
    for (CellRow row : rows) {
      shares
          .computeIfAbsent(row.name, n -> new ArrayList<>())
          .add((CounterCell) row.cell(origins.origin(em, OriginKey.originNo(row.id))));
    }
    if (rows.size() == CHUNK) {
      String last = rows.get(CHUNK - 1).name;
      if (shares.size() == 1) {
        shares.put(last, store.named(CounterCell.KIND, last));
      } else {
        shares.remove(last);
      }
    }
    return shares;
  }

  /**
   * Registers that hold a value and whose names begin with {@code prefix}.
   *
   * @param prefix may be empty
   * @param after a name, exclusive; empty: from the beginning
   * @param max the maximum count, at least 1; fewer, or none, where very many were deleted
   */
  public NamedPage<RegisterHead> registers(String prefix, String after, int max) {
    return reads.read(
        "registers",
        em -> {
          List<RegisterHead> heads = new ArrayList<>();
          String name = after;
          int deleted = 0;
          for (int asked = max + 1; deleted < MAX_DELETED; asked = CHUNK) {
            List<?> rows = registers(em, prefix, name, asked);
            for (Object each : rows) {
              CellRow row = checkedHead(em, (Object[]) each);
              if (row.sizeBytes == null) {
                deleted++;
              } else if (heads.size() < max) {
                heads.add(head(em, row));
              } else {
                return new NamedPage<>(heads, Optional.of(name));
              }
              name = row.name;
            }
            if (rows.size() < asked) {
              return new NamedPage<>(heads, Optional.empty());
            }
          }
          return new NamedPage<>(heads, Optional.of(name));
        });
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

  /**
   * Cells whose names begin with {@code prefix}. Only for kinds with one small cell per name.
   *
   * @param prefix may be empty
   * @param after a name, exclusive; empty: from the beginning
   * @param max the maximum count, at least 1
   */
  public <C extends NamedCell> NamedPage<C> named(
      CellKind<C> kind, String prefix, String after, int max) {
    return reads.read(
        "cells of a kind",
        em -> {
          List<C> cells =
              order
                  .bind(
                      em,
                      em.createQuery(
                          "select c from CellRow c where c.kind = :kind and c.name > :after"
                              + " and c.name like :prefix escape '!'"
                              + order.range(em, prefix)
                              + IN_ORDER,
                          CellRow.class),
                      prefix)
                  .setParameter("kind", kind.tag())
                  .setParameter("after", after)
                  .setParameter("prefix", pattern(prefix))
                  .setMaxResults(max + 1)
                  .getResultList()
                  .stream()
                  .map(row -> row.cell(origins.origin(em, OriginKey.originNo(row.id))))
                  .map(kind.type()::cast)
                  .toList();
          return NamedPage.first(max, cells, NamedCell::name);
        });
  }

  /** All cells of a kind except tombstones. Only for kinds with few cells. */
  public List<NamedCell> live(CellKind<?> kind) {
    return reads.read(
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

  private RegisterHead head(EntityManager em, CellRow row) {
    CanonicalReader content = new CanonicalReader(row.content);
    content.number();
    content.text();
    return new RegisterHead(
        row.name,
        origins.origin(em, OriginKey.originNo(row.id)),
        OriginKey.number(row.id),
        row.stamp,
        Objects.requireNonNull(content.text(), "media type"),
        content.length());
  }

  private static String pattern(String prefix) {
    return prefix.replace("!", "!!").replace("%", "!%").replace("_", "!_") + "%";
  }
}

package io.parley.app.sink.service.sql;

import io.parley.app.sink.Message;
import io.parley.app.sink.TargetException;
import io.parley.app.sink.service.sql.Positions.State;
import io.parley.app.sink.service.sql.TableReport.Example;
import io.parley.app.sink.service.sql.TableReport.Findings;
import io.parley.app.view.index.RemovalSet;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.query.ResultPage;
import io.parley.app.view.query.Selection;
import io.parley.crdt.VersionVector;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.Stamp;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Compares a table with its view, a page at a time, while both go on changing. It first looks for
 * the view's entries in the table, and then for the table's rows in the view. It changes nothing
 * and takes no lock. For one use.
 */
public final class TableCheck {
  private static final int PAGE = 1000;
  private static final int EXAMPLES = 5;

  /**
   * What the sink is known to have delivered, as of before the check.
   *
   * @param start the least timestamp of the entries that it was ever asked to deliver
   * @param lagging whether it has entries to deliver
   */
  public record Progress(VersionVector cursor, long start, Set<EntryRef> parked, boolean lagging) {}

  private static final class Tally {
    private final List<Example> examples = new ArrayList<>();
    private long count;

    void add(Example example) {
      if (count++ < EXAMPLES) {
        examples.add(example);
      }
    }

    Findings findings() {
      return new Findings(count, List.copyOf(examples));
    }
  }

  private final Rows rows;
  private final TableAccess access;
  private final NodeLog log;
  private final Progress progress;
  private final Tally missing = new Tally();
  private final Tally extra = new Tally();
  private final Tally different = new Tally();

  /** Whether the sink has yet to notice that its view was changed from a period on. */
  private boolean outdated;

  /** The entries that were waiting to be mirrored again when the check began. */
  private final EntrySet stale = new EntrySet();

  private long matching;
  private long expired;
  private long parked;
  private long pending;
  private long beforeStart;

  TableCheck(TableAccess access, Rows rows, NodeLog log, Progress progress) {
    this.rows = rows;
    this.access = access;
    this.log = log;
    this.progress = progress;
  }

  /** A table of whole entries is only checked for lost rows. */
  TableReport run(Session session) throws SQLException, TargetException {
    Table table = access.existing(session).orElse(null);
    if (table != null && access.positions(session).readIfCreated().isPresent()) {
      outdated = access.outdated(session).isPresent();
      StoredEntrySet.stale(access.positions(session)).readInto(stale);
    }
    if (rows.areOfView()) {
      findEntries(table);
    }
    if (table != null && rows.areOfView()) {
      findRows(table, access.positions(session));
    } else if (table != null) {
      findLostRows(table.withoutPayloads());
    }
    return new TableReport(
        matching,
        missing.findings(),
        extra.findings(),
        different.findings(),
        expired,
        parked,
        pending,
        beforeStart);
  }

  private boolean awaitsRewriting(EntryRef entry) {
    return outdated || stale.contains(entry);
  }

  private void findEntries(@Nullable Table table) throws SQLException {
    String next = null;
    do {
      String after = next;
      ResultPage<ViewRow> page = log.read(reader -> reader.search(Selection.ALL, after, PAGE));
      Map<EntryRef, List<Stored>> found =
          table == null ? Map.of() : table.rowsOf(page.items().stream().map(ViewRow::ref).toList());
      List<ViewRow> lacking = new ArrayList<>();
      for (ViewRow entry : page.items()) {
        List<Stored> own = found.getOrDefault(entry.ref(), List.of());
        if (own.isEmpty()) {
          lacking.add(entry);
        } else {
          compare(entry, own);
        }
      }
      // An erasure or a rival may have come since the page was read.
      for (ViewRow entry :
          inView(
              lacking.stream().map(one -> Map.entry(one.stamp(), one.reading().time())).toList())) {
        if (entry.status() == ViewRow.Status.COUNTED) {
          explainAbsence(entry, table);
        }
      }
      next = page.next();
    } while (next != null);
  }

  private List<ViewRow> inView(List<Map.Entry<Stamp, Long>> entries) {
    return entries.isEmpty() ? List.of() : log.read(reader -> reader.rowsOf(entries));
  }

  private void compare(ViewRow entry, List<Stored> own) {
    List<String> columns = rows.differences(own.get(0), entry);
    if (columns.isEmpty()) {
      matching++;
    } else if (awaitsRewriting(entry.ref())) {
      pending++;
    } else {
      different.add(
          new Example(entry.ref(), entry.sequence(), entry.stream(), own.get(0).id(), columns));
    }
    own.stream().skip(1).forEach(row -> extra.add(example(row)));
  }

  private void explainAbsence(ViewRow entry, @Nullable Table table) throws SQLException {
    if (entry.stamp().timestamp() < progress.start()) {
      beforeStart++;
    } else if (progress.parked().contains(entry.ref())) {
      parked++;
    } else if (!entry.ref().isCoveredBy(progress.cursor()) || awaitsRewriting(entry.ref())) {
      pending++;
    } else if (table == null || !hasExpiredRival(entry, table)) {
      missing.add(new Example(entry.ref(), entry.sequence(), entry.stream(), null, List.of()));
    }
  }

  /** A view counts a repeat once its rival or correction has expired, but the table keeps those. */
  private boolean hasExpiredRival(ViewRow counted, Table table) throws SQLException {
    EntryRef ref = counted.ref();
    RemovalSet removals = log.removals();
    if (removals.expiries().latest(cell -> cell.name().equals(counted.stream())) == 0) {
      return false;
    }
    for (Entry entry : log.entries(ref.origin(), ref.version() - 1, ref.version())) {
      Message message = new Message(entry, false);
      List<Stored> found = new ArrayList<>(table.withIdBeginning(message.idInView()));
      found.addAll(table.find(Rows.replacementIds(entry)));
      if (found.stream()
          .filter(row -> row.hasExpired(removals))
          .map(row -> new RetainedRow(rows, row))
          .anyMatch(row -> row.isRivalOf(message, counted) && row.beats(message, counted))) {
        return true;
      }
    }
    return false;
  }

  private void findRows(Table table, Positions positions) throws SQLException {
    for (String after = ""; ; ) {
      // The applied erasures are read first, then the rows, and then the view. In this order, a
      // change in between makes a row pending, and not extra.
      Optional<State> state = positions.readIfCreated();
      List<Stored> page = table.after(after);
      if (page.isEmpty()) {
        return;
      }
      VersionVector here = log.state().version();
      Map<EntryRef, ViewRow> entries = new HashMap<>();
      inView(page.stream().flatMap(row -> row.position().stream()).toList())
          .forEach(one -> entries.put(one.ref(), one));
      RemovalSet removals = log.removals();
      boolean erasing =
          state
              .filter(one -> !removals.erasures().all().stream().allMatch(one.owner()::hasHad))
              .isPresent();
      for (Stored row : page) {
        EntryRef ref = row.ref().orElse(null);
        ViewRow entry = entries.get(ref);
        if (entry != null && entry.status() == ViewRow.Status.COUNTED) {
          continue;
        }
        if (entry == null && row.hasExpired(removals)) {
          expired++;
        } else if ((entry == null ? isPending(row, here, erasing) : isPending(entry))
            || (ref != null && awaitsRewriting(ref))) {
          pending++;
        } else {
          extra.add(example(row));
        }
      }
      after = page.get(page.size() - 1).id();
    }
  }

  private void findLostRows(Table table) throws SQLException {
    RemovalSet removals = log.removals();
    table.forEach(
        row -> {
          if (row.number(Rows.VERSION) == Table.LOST) {
            extra.add(example(row));
          } else if (row.isDetached()) {
            pending++;
          } else if (row.hasExpired(removals)) {
            expired++;
          } else {
            matching++;
          }
        });
  }

  /**
   * Whether the sink may yet delete the row of an entry that does not count. That is so while it
   * has entries to deliver. Corrections do not count towards its lag, so it is also so if the entry
   * is voided only by corrections beyond the cursor.
   */
  private boolean isPending(ViewRow entry) {
    return progress.lagging()
        || (!entry.voidedBy().isEmpty() && !entry.isVoidedAt(progress.cursor()));
  }

  /**
   * Whether a row whose entry the view lacks may yet be put right: by an erasure that the table has
   * not had, by the entry's arrival at this node, or by a copy after a fork.
   */
  private boolean isPending(Stored row, VersionVector here, boolean erasing) {
    return row.ref()
        .map(ref -> ref.isCoveredBy(here) ? erasing : !log.hasLost(ref.origin(), ref.version()))
        .orElse(row.number(Rows.VERSION) == Table.MOVED);
  }

  private static Example example(Stored row) {
    return new Example(
        row.ref().orElse(null),
        row.number(Rows.SEQUENCE),
        Objects.toString(row.text(Rows.STREAM), ""),
        row.id(),
        List.of());
  }
}

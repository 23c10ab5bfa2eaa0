package io.parley.cli.statement;

import io.parley.crdt.Origin;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.statement.IdentitySet;
import io.parley.view.EntryReader;
import io.parley.view.Reading;
import io.parley.view.ViewDefinition;
import io.parley.view.index.ViewRow;
import io.parley.view.rows.Key;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * What a view makes of some signed logs. The headers tell which identities repeat, so only the rows
 * of those are kept in memory.
 */
final class LoggedRows {
  /**
   * The entries of the view's streams that have one identity. Both lists are empty for a row that
   * has no other copy.
   *
   * @param gone those without a body, whose readings are empty
   */
  record Copies(List<ViewRow> present, List<ViewRow> gone) {
    static final Copies NONE = new Copies(List.of(), List.of());
  }

  /**
   * The first entries of a log, of which not even headers are left.
   *
   * @param latest no timestamp among them is greater
   */
  record Cut(long size, long latest) {
    static final Cut NONE = new Cut(0, 0);
  }

  private final Collection<SignedLog> logs;
  private final ViewDefinition view;
  private final EntryReader reader;
  private final IdentitySet repeated = new IdentitySet();
  private final Map<Origin, Cut> cuts = new HashMap<>();

  /** Reads the headers of all streams, and shows them to an observer. */
  LoggedRows(Collection<SignedLog> logs, ViewDefinition view, Consumer<Entry> observer) {
    this.logs = logs;
    this.view = view;
    this.reader = new EntryReader(view);
    EntryFilter filter = view.filter();
    IdentitySet seen = new IdentitySet();
    for (SignedLog log : logs) {
      long cut =
          log.headers(
              header -> {
                observer.accept(header);
                cuts.putIfAbsent(log.origin(), new Cut(header.sequence(), header.timestamp()));
                Key identity =
                    filter.matchesStream(header.stream()) ? ViewRow.identityOf(header) : null;
                if (identity != null) {
                  (seen.has(identity) ? repeated : seen).add(identity);
                }
              });
      noteCut(log, cut);
    }
  }

  private ViewRow unread(Entry header) {
    return ViewRow.of(
        view, header, new Reading(header.timestamp(), null, List.of(), List.of(), null));
  }

  /** A log may be cut further while it is read. */
  private void noteCut(SignedLog log, long size) {
    if (size > cut(log.origin()).size()) {
      cuts.put(log.origin(), new Cut(size, Long.MAX_VALUE));
    }
  }

  Cut cut(Origin origin) {
    return cuts.getOrDefault(origin, Cut.NONE);
  }

  /** Reads the bodies. The rows come in any order. */
  void forEach(BiConsumer<ViewRow, Copies> present, BiConsumer<ViewRow, Gap> gone) {
    Map<Key, Copies> held = new HashMap<>();
    Consumer<SignedLog.Item> action =
        item -> {
          Entry entry = item.entry();
          Gap gap = item.gap();
          ViewRow row =
              gap != null
                  ? unread(entry)
                  : reader
                      .read(entry)
                      .map(reading -> ViewRow.of(view, entry, reading))
                      .orElse(null);
          if (row == null) {
            return;
          }
          if (gap != null) {
            gone.accept(row, gap);
          }
          Key identity = row.identity();
          if (identity != null && repeated.has(identity)) {
            Copies copies =
                held.computeIfAbsent(
                    identity, first -> new Copies(new ArrayList<>(), new ArrayList<>()));
            (gap == null ? copies.present() : copies.gone()).add(row);
          } else if (gap == null) {
            present.accept(row, Copies.NONE);
          }
        };
    logs.forEach(log -> noteCut(log, log.read(view.streams(), 0, log.size(), action)));
    held.values().forEach(copies -> copies.present().forEach(row -> present.accept(row, copies)));
  }
}

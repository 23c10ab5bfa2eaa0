package io.parley.cli.statement;

import io.parley.app.statement.IdentitySet;
import io.parley.app.view.Correction;
import io.parley.app.view.EntryReader;
import io.parley.app.view.Reading;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.Revision;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.rows.Key;
import io.parley.cli.signer.Signer;
import io.parley.crdt.Origin;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What a view makes of some signed logs. The headers tell which identities repeat and which events
 * are corrected, so only the rows of those are kept in memory.
 */
final class LoggedRows {
  /** Takes an entry without a body, whose reading is empty. */
  @FunctionalInterface
  interface Gone {
    void accept(ViewRow row, Copies copies, Gap why);
  }

  /** The rows of one {@link ViewRow#event}. */
  private record Held(List<ViewRow> rows, Map<ViewRow, Gap> gone) {}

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
  private final IdentitySet corrected = new IdentitySet();
  private final Map<Origin, Cut> cuts = new HashMap<>();
  private final Map<EntryRef, Signer> signers = new HashMap<>();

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
                if (filter.matchesStream(header.stream())) {
                  note(header, seen);
                }
              });
      noteCut(log, cut);
    }
  }

  private void note(Entry header, IdentitySet seen) {
    Key identity = ViewRow.identityOf(header);
    if (identity != null) {
      (seen.has(identity) ? repeated : seen).add(identity);
    } else if (Correction.in(header).isPresent()) {
      corrected.add(ViewRow.ofCorrection(header).event());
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

  /**
   * Reads the bodies, and applies the corrections. The rows come in any order.
   *
   * @param signer gives what {@link #signerOf} returns, or null for a row that is never asked for
   */
  void forEach(
      BiFunction<Entry, ViewRow, @Nullable Signer> signer,
      BiConsumer<ViewRow, Copies> present,
      Gone gone) {
    Map<Key, Held> held = new HashMap<>();
    Consumer<SignedLog.Item> action =
        item -> {
          Gap gap = item.gap();
          ViewRow row = gap == null ? read(item.entry()) : unread(item.entry());
          if (row == null) {
            return;
          }
          if (gap == null) {
            signers.compute(row.ref(), (ref, before) -> signer.apply(item.entry(), row));
          }
          if (hasCompany(row)) {
            hold(
                held.computeIfAbsent(
                    row.event(), first -> new Held(new ArrayList<>(), new LinkedHashMap<>())),
                row,
                item);
          } else if (gap == null) {
            present.accept(row, Copies.NONE);
            signers.remove(row.ref());
          } else {
            gone.accept(row, Copies.NONE, gap);
          }
        };
    logs.forEach(log -> noteCut(log, log.read(view.streams(), 0, log.size(), action)));
    for (Held event : held.values()) {
      List<ViewRow> revised = Revision.apply(event.rows());
      Copies copies = Copies.of(revised, List.copyOf(event.gone().keySet()));
      revised.stream()
          .filter(row -> row.status() != ViewRow.Status.CORRECTION)
          .forEach(row -> present.accept(row, copies));
      event.gone().forEach((row, gap) -> gone.accept(row, copies, gap));
    }
  }

  /**
   * For the row that {@link #forEach} is showing, and its copies. One without a body has no proof.
   */
  Signer signerOf(ViewRow row) {
    return signers.getOrDefault(row.ref(), new Signer.Headquarters());
  }

  /** Null for an entry that means nothing to the view. */
  private @Nullable ViewRow read(Entry entry) {
    return reader
        .read(entry)
        .map(reading -> ViewRow.of(view, entry, reading))
        .or(() -> Correction.in(entry).map(any -> ViewRow.ofCorrection(entry)))
        .orElse(null);
  }

  private boolean hasCompany(ViewRow row) {
    Key identity = row.identity();
    return row.correction() != null
        || (identity != null && repeated.has(identity))
        || (corrected.size() > 0 && corrected.has(row.event()));
  }

  private static void hold(Held event, ViewRow row, SignedLog.Item item) {
    Gap gap = item.gap();
    if (gap == null) {
      event.rows().add(row);
      return;
    }
    event.gone().put(row, gap);
    if (row.correction() != null) {
      // Its header still voids.
      event.rows().add(ViewRow.ofCorrection(item.entry()));
    }
  }
}

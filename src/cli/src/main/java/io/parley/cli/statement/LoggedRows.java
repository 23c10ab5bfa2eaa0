package io.parley.cli.statement;

import io.parley.app.statement.IdentitySet;
import io.parley.app.view.Correction;
import io.parley.app.view.EntryReader;
import io.parley.app.view.Reading;
import io.parley.app.view.Remarks;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.Revision;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.rows.Bytes;
import io.parley.app.view.rows.Key;
import io.parley.cli.signer.Signer;
import io.parley.cli.signer.SiteProofs;
import io.parley.crdt.Origin;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.apache.lucene.util.FixedBitSet;
import org.jspecify.annotations.Nullable;

/**
 * Reads the entries of a view from the signed logs as <b>rows</b>, which hold what the view makes
 * of an entry. The constructor reads all headers, {@link #read} the bodies, and {@link #forEach}
 * gives the rows. They are sorted by event on disk, so only one event at a time is in memory.
 *
 * <p>A row of another period matters only if its event has further entries. Suppose that Monday is
 * recomputed, and sale 7 was sent with Sunday's date and again with Monday's. Sunday's row is kept,
 * because it may be the one that counts. Sunday's other sales are dropped. The headers tell which
 * events repeat, through two Bloom filters of limited size: one of the events that were seen, and
 * one of those seen again or corrected. A false positive merely sorts a row in vain.
 */
final class LoggedRows {
  /** Takes an entry without a body, whose reading is empty. */
  @FunctionalInterface
  interface Gone {
    void accept(ViewRow row, Copies copies, Gap why);
  }

  // The kinds of sorted records: an identity that a statement lists, a row, an entry without a
  // body, and an entry that does not meet the view's conditions.
  static final int LISTED = 0;
  private static final int PRESENT = 1;
  private static final int GONE = 2;
  private static final int SKIPPED = 3;

  /** The entries of one {@link ViewRow#event}. */
  private static final class EventEntries {
    final List<ViewRow> rows = new ArrayList<>();
    final Map<ViewRow, Gap> gone = new LinkedHashMap<>();

    /** How many of the entries have an identity, including gone and skipped ones. */
    int identified;

    boolean corrected;
  }

  /** A row's position in the order of reading, and who has signed its entry. */
  private record Found(long rank, Signer signer) {}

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
  private final ExternalSort.Section events;

  /** A Bloom filter of the events that have several entries or a correction. */
  private final FixedBitSet repeated;

  private final Map<Origin, Cut> cuts = new HashMap<>();

  /** The rows of the group that {@link #forEach} is giving out. */
  private final Map<EntryRef, Found> currentRows = new HashMap<>();

  /** Whether the event that {@link #forEach} is giving out has a correction or several copies. */
  private boolean hasSeveralEntries;

  /**
   * Reads the headers of all streams, and shows them to an observer.
   *
   * @param filterBytes the most memory for each of the two Bloom filters
   */
  LoggedRows(
      Collection<SignedLog> logs,
      ViewDefinition view,
      ExternalSort.Section events,
      int filterBytes,
      Consumer<Entry> observer) {
    this.events = events;
    this.logs = logs;
    this.view = view;
    this.reader = new EntryReader(view);
    EntryFilter filter = view.filter();
    long entries = logs.stream().mapToLong(SignedLog::size).sum();
    // A filter gets up to 4 bytes for each entry. The extra bit keeps its length above 0 for empty
    // logs, because hashes are taken modulo the length.
    this.repeated = new FixedBitSet(1 + Byte.SIZE * (int) Math.min(filterBytes, 4 * entries));
    FixedBitSet seen = new FixedBitSet(repeated.length());
    for (SignedLog log : logs) {
      long cut =
          log.headers(
              header -> {
                observer.accept(header);
                // Only a log's first header counts here. Its sequence is the number of entries that
                // were cut, and none of those is later than it.
                cuts.putIfAbsent(log.origin(), new Cut(header.sequence(), header.timestamp()));
                if (filter.matchesStream(header.stream())) {
                  addToFilters(header, seen);
                }
              });
      recordGrownCut(log, cut);
    }
  }

  /**
   * Marks an event as seen at its first entry, and as repeated at its second or at a correction.
   */
  private void addToFilters(Entry header, FixedBitSet seen) {
    boolean corrects = Correction.in(header).isPresent();
    if (corrects || header.header().identity() != null) {
      long hash = IdentitySet.hash(ViewRow.eventOf(header));
      set(corrects || mayHave(seen, hash) ? repeated : seen, hash);
    }
  }

  /** Sets two bits, of which one comes from the whole hash and one from its upper half. */
  private static void set(FixedBitSet filter, long hash) {
    filter.set(Math.floorMod(hash, filter.length()));
    filter.set(Math.floorMod(hash >> Integer.SIZE, filter.length()));
  }

  private static boolean mayHave(FixedBitSet filter, long hash) {
    return filter.get(Math.floorMod(hash, filter.length()))
        && filter.get(Math.floorMod(hash >> Integer.SIZE, filter.length()));
  }

  /**
   * Returns false only if the event with this hash has neither two entries nor a correction. After
   * {@link #read}, it is also true for an entry without a body, because only the statements' lists
   * can tell which period has billed that entry.
   */
  boolean mayRepeat(long hash) {
    return mayHave(repeated, hash);
  }

  static byte[] groupOf(long hash) {
    return ByteBuffer.allocate(Long.BYTES).putLong(hash).array();
  }

  /**
   * Makes a row without a key or values from a header. The time of the append stands in for the
   * event's.
   */
  private ViewRow rowOfHeader(Entry header) {
    return ViewRow.of(
        view, header, new Reading(header.timestamp(), null, List.of(), List.of(), null));
  }

  /**
   * Records a cut that has grown while the log was read. No header bounds the times below such a
   * cut, so any time is assumed to be possible.
   */
  private void recordGrownCut(SignedLog log, long size) {
    if (size > cut(log.origin()).size()) {
      cuts.put(log.origin(), new Cut(size, Long.MAX_VALUE));
    }
  }

  Cut cut(Origin origin) {
    return cuts.getOrDefault(origin, Cut.NONE);
  }

  /** Reads the bodies, and keeps the rows that can matter for the wanted times. */
  void read(LongPredicate wanted, SiteProofs proofs, @Nullable CompletenessCheck check) {
    for (SignedLog log : logs) {
      recordGrownCut(
          log, log.read(view.streams(), 0, log.size(), item -> add(item, wanted, proofs, check)));
    }
  }

  private void add(
      SignedLog.Item item,
      LongPredicate wanted,
      SiteProofs proofs,
      @Nullable CompletenessCheck check) {
    Entry entry = item.entry();
    Gap gap = item.gap();
    Remarks remarks = new Remarks();
    Reading reading = gap == null ? reader.read(entry, remarks).orElse(null) : null;
    boolean needed =
        Correction.in(entry).isPresent() || (reading != null && wanted.test(reading.time()));
    long hash = IdentitySet.hash(ViewRow.eventOf(entry));
    // Checking a site's signature is skipped where nothing uses the result. Headquarters is then a
    // placeholder.
    Signer signer =
        gap == null && (needed || check != null)
            ? proofs.signerOf(entry)
            : new Signer.Headquarters();
    if (check != null) {
      check.add(item, reading, remarks, signer);
    }
    // An entry outside the wanted periods is still kept if it may be a copy of one inside them.
    if (gap == null && !needed && !mayRepeat(hash)) {
      return;
    }
    Bytes.Writer out = new Bytes.Writer(256);
    if (gap != null) {
      // Only the statements' lists can tell which period has billed an entry without a body. This
      // makes ListedIdentities.readOthers keep the listings of its event.
      set(repeated, hash);
      out.natural(GONE).bytes(entry.canonical()).text(gap.name());
    } else if (reading == null && !needed) {
      out.natural(SKIPPED).bytes(entry.canonical());
    } else {
      ViewRow row =
          reading == null ? ViewRow.ofCorrection(entry) : ViewRow.of(view, entry, reading);
      row.write(out.natural(PRESENT)).natural(events.size());
      (needed ? signer : new Signer.Headquarters()).write(out);
    }
    events.add(groupOf(hash), events.size(), out);
  }

  /** Applies the corrections, and gives the rows of each event together. Call it once. */
  void forEach(ListedIdentities listed, BiConsumer<ViewRow, Copies> present, Gone gone) {
    events.forEachGroup(
        "matching events",
        records -> {
          // Statements list only 64 bits of an identity, so a group may have several events.
          Map<Key, EventEntries> byEvent = new LinkedHashMap<>();
          for (Bytes.Reader in : records) {
            int kind = in.count();
            if (kind == LISTED) {
              listed.show(in);
            } else {
              addToEvent(kind, in, byEvent);
            }
          }
          byEvent.values().forEach(event -> giveOut(event, present, gone));
          listed.clear();
          currentRows.clear();
        });
  }

  private void addToEvent(int kind, Bytes.Reader in, Map<Key, EventEntries> byEvent) {
    Entry header = kind == PRESENT ? null : Entry.decode(in.key().bytes());
    ViewRow row = header == null ? ViewRow.read(in) : rowOfHeader(header);
    EventEntries event = byEvent.computeIfAbsent(row.event(), first -> new EventEntries());
    event.identified += row.identity() == null ? 0 : 1;
    event.corrected |= row.correction() != null;
    if (header == null) {
      event.rows.add(row);
      currentRows.put(row.ref(), new Found(in.natural(), Signer.read(in)));
    } else if (kind == GONE) {
      event.gone.put(row, Gap.valueOf(in.name()));
      if (row.correction() != null) {
        // A correction names its event in its header, so it voids that event even without a body.
        event.rows.add(ViewRow.ofCorrection(header));
      }
    }
  }

  private void giveOut(EventEntries event, BiConsumer<ViewRow, Copies> present, Gone gone) {
    hasSeveralEntries = event.corrected || event.identified > 1;
    List<ViewRow> revised = hasSeveralEntries ? Revision.apply(event.rows) : event.rows;
    Copies copies =
        hasSeveralEntries ? Copies.of(revised, List.copyOf(event.gone.keySet())) : Copies.NONE;
    revised.stream()
        .filter(row -> row.status() != ViewRow.Status.CORRECTION)
        .forEach(row -> present.accept(row, copies));
    event.gone.forEach((row, gap) -> gone.accept(row, copies, gap));
  }

  /** Orders the faults of rows as the logs do, but those of repeated or corrected events last. */
  long rankOf(ViewRow row) {
    return Objects.requireNonNull(currentRows.get(row.ref())).rank()
        + (hasSeveralEntries ? events.size() : 0);
  }

  /**
   * Who has signed the row that {@link #forEach} is showing, or one of its copies. An entry without
   * a body has no proof of a site, and counts as headquarters'.
   */
  Signer signerOf(ViewRow row) {
    Found found = currentRows.get(row.ref());
    return found == null ? new Signer.Headquarters() : found.signer();
  }
}

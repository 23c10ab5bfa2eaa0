package io.parley.app.load;

import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.Option;
import io.parley.app.load.read.HashTable;
import io.parley.app.load.read.Input;
import io.parley.app.load.read.Line;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/** A file's rows as a multiset of hashes, for {@link Overlap} to compare with the stream. */
final class FileRows extends RowHashes {
  final TimeCoverage time = new TimeCoverage();

  /** The columns that add up, with sums of zero. */
  final Totals zero;

  /** The ids that the rows seem to have, if nobody has said whether they have any; or null. */
  final IdColumns.@Nullable Proposal proposal;

  /** The columns that may still be ids, if there is no proposal. */
  final PossibleIds possibleIds;

  /** Whether the rows that earlier runs have stored are compared too. */
  final boolean comparesAll;

  /** The folded names of its columns. */
  final Set<String> columns = new LinkedHashSet<>();

  private final LongPredicate compared;

  /** How many of the compared rows have each hash. */
  private final HashTable counts = new HashTable();

  /** The hash of each row, by the hash of its id, and by its {@link #number}. */
  private final HashTable ids = new HashTable();

  /** The hashes of the values in the columns that name a shop, a till or the like. */
  private final HashTable shops = new HashTable();

  private List<String> shopColumns = List.of();

  /** The row just before the first compared one, which an earlier run has stored. */
  private Map<?, ?> lastLoaded = Map.of();

  private long rows;
  private long size;
  private final boolean whole;

  /**
   * Reads the file.
   *
   * @param open selects, by their number from 1, the rows that have no entry of this file
   * @param sharesTime whether another file has rows in the time of those that have one
   */
  FileRows(Input input, LongPredicate open, boolean sharesTime, int maxTotals) throws IOException {
    super(input);
    this.comparesAll =
        sharesTime || options.hasIds() || options.has(Option.MISSING, Option.SUPERSEDE);
    this.compared = comparesAll ? row -> true : open;
    Totals.Finder sums = new Totals.Finder();
    IdColumns candidates = new IdColumns();
    whole =
        read(
            input,
            (line, row) -> {
              rows = row;
              sums.see(line.fields());
              if (compared.test(row) && !line.fields().isEmpty()) {
                candidates.see(line);
                add(line);
              } else if (size == 0) {
                lastLoaded = line.fields();
              }
            });
    // A file that has grown also covers the time between its old rows and its new ones.
    if (!time.isEmpty() && time.of(lastLoaded).orElse(Long.MAX_VALUE) < time.from()) {
      time.see(lastLoaded);
    }
    zero = sums.zero(maxTotals);
    String keyField = options.text(Option.KEY_FIELD);
    proposal = areIdsSettled() ? null : candidates.propose(keyField);
    possibleIds =
        new PossibleIds(
            areIdsSettled() || proposal != null ? List.of() : candidates.codes(keyField));
    if (!possibleIds.isEmpty()) {
      forEach((line, _) -> possibleIds.see(line.fields()));
    }
    if (proposal != null) {
      idColumns = proposal.columns();
      forEach(
          (line, row) ->
              ids.put(/* hash= */ number(line.fields()), /* number= */ hash(line.fields())));
    }
  }

  private void add(Line line) {
    Map<?, ?> row = line.fields();
    if (size++ == 0) {
      shopColumns =
          row.keySet().stream().map(Object::toString).filter(TimeCoverage::isShop).toList();
      findIdColumns(row);
    }
    if (columns.size() < MAX_COLUMNS && (size == 1 || !input.format().isTable())) {
      row.keySet().forEach(name -> columns.add(fold(name.toString())));
    }
    time.see(row);
    long hash = hash(row);
    counts.put(hash, counts.get(hash) + 1);
    shops.put(shop(row), 1);
    String id = line.id();
    if (id != null) {
      ids.put(HashTable.hash(id), hash);
      ids.put(number(row), hash);
    }
  }

  /** Gives the compared rows with their numbers. */
  void forEach(ObjLongConsumer<Line> rows) throws IOException {
    var _ =
        read(
            input,
            (line, row) -> {
              if (compared.test(row) && !line.fields().isEmpty()) {
                rows.accept(line, row);
              }
            });
  }

  /** Returns false if it has stopped at a fault, which the load itself will report. */
  static boolean read(Input input, ObjLongConsumer<Line> rows) throws IOException {
    long row = 0;
    input.rewind(Input.Listener.NONE, false);
    try {
      for (Line line = input.next(); line != null; line = input.next()) {
        rows.accept(line, ++row);
      }
      return true;
    } catch (LoadException e) {
      return false;
    }
  }

  /** The number of all its rows. */
  long rows() {
    return rows;
  }

  /** The number of the compared rows. */
  long size() {
    return size;
  }

  /** Whether the file was read to its end, without a fault or an unfinished last line. */
  boolean isWhole() {
    return whole && input.incomplete() == null;
  }

  long count(long hash) {
    return counts.get(hash);
  }

  /** The hash of the row with this {@link #number}, or this hash of an id; 0 if there is none. */
  long rowWith(long id) {
    return id == 0 ? 0 : ids.get(id);
  }

  /** Whether the row's time lies between those of the file's earliest and latest rows. */
  boolean covers(Map<?, ?> row) {
    long seconds = time.of(row).orElse(Long.MIN_VALUE);
    return seconds >= time.from() && seconds <= time.to();
  }

  /**
   * Whether a stored row may come from this file's producer, and not from another shop. It must
   * also name one of this file's shops, or none.
   */
  boolean isRelated(StoredRows.Event event, Map<?, ?> row) {
    return hasRelatedKey(event)
        && (shops.get(shop(row)) != 0 || shopColumns.stream().noneMatch(row::containsKey));
  }

  private long shop(Map<?, ?> row) {
    return shopColumns.stream().mapToLong(name -> cell(name, row.get(name))).sum();
  }

  /** The columns in which a stored row has a plain value, and that the file lacks. */
  List<String> lackedColumns(Map<?, ?> row) {
    return row.entrySet().stream()
        .filter(one -> !(one.getValue() instanceof Map || one.getValue() instanceof List))
        .filter(one -> !columns.contains(fold(one.getKey().toString())))
        .filter(one -> cell(one.getKey().toString(), one.getValue()) != 0)
        .map(one -> one.getKey().toString())
        .toList();
  }
}

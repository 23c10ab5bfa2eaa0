package io.parley.app.sink.service.sql;

import io.parley.app.sink.NoteCursors;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.CursorText;
import io.parley.replica.ErasureCell;
import io.parley.replica.internal.history.MovedRanges;
import java.nio.BufferUnderflowException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads and writes the records of one sink's table in the bookkeeping table {@code parley_sinks},
 * within the caller's transaction.
 *
 * <p>Each record has the key {@code (target, epoch)}, and is one of these:
 *
 * <ul>
 *   <li>The {@link Owner}, under epoch 0. It names the sink, and the erasures that the table has
 *       had. Updating it is the table's <b>lock</b>.
 *   <li>A {@link Cursor} for each <b>epoch</b>, which is the time when the sink was created or
 *       rewound. Nodes that disagree about a rewind therefore do not reset each other's cursor.
 *   <li>The records of an {@link Annex}, under a target with a suffix. They use the column {@code
 *       epoch} as a plain number, and mostly keep a text in the column {@code sink}.
 * </ul>
 */
record Positions(Session session, String table) {
  private static final String NAME = "parley_sinks";

  /** The epoch of the row that belongs to the whole table. */
  private static final long OWNER = 0;

  // These number the records of the annex MIRRORED. Its record 0 is the count of transactions.
  private static final long CHANGE_TIMES = 1;

  // The number 2 is skipped, because stored tables have an unused record under it.
  private static final long KNOWN_TO_SENDERS = 3;
  private static final long COMPARISON = 4;
  private static final long UNMATCHED_ERASURE = 5;
  private static final long UNFILLED_EPOCH = 6;

  /**
   * How far the table is filled in one epoch.
   *
   * @param refused covers the entries that were parked
   * @param times for each origin, a timestamp that no write up to {@code reached} exceeds. A stored
   *     cursor may lack it
   */
  record Cursor(VersionVector reached, VersionVector refused, VersionVector times) {
    /** Goes back to a version, up to which no write is later than {@code time}. */
    Cursor lowered(Origin origin, long version, long time) {
      return new Cursor(
          MovedRanges.lowered(reached, origin, version),
          MovedRanges.lowered(refused, origin, version),
          // The time is at least 1, because a vector cannot tell 0 from no recorded time.
          times.merge(VersionVector.EMPTY.with(origin, Math.max(1, time))));
    }
  }

  /**
   * Which sink fills the table, and which erasures the table has had.
   *
   * @param sink the sink's name and the kind of its rows
   * @param erased for each origin, the version up to which its erasures have been applied
   * @param times the timestamps of those erasures, because a restored node uses versions again
   * @param moves how many forks and restampings {@code erased} takes into account
   */
  record Owner(String sink, VersionVector erased, VersionVector times, int moves) {
    boolean hasHad(ErasureCell erasure) {
      return erasure.version() <= erased.get(erasure.origin())
          && erasure.timestamp() <= times.get(erasure.origin());
    }
  }

  /** The kinds of further records. Their names are stored. */
  enum Annex {
    VOIDS,
    VIEW,
    LEFT_OUT,
    STALE,
    MIRRORED,
    DOUBTS
  }

  record State(Owner owner, SortedMap<Long, Cursor> cursors) {

    /** Whether a node with these versions has all that any sender has delivered. */
    boolean isCoveredBy(VersionVector known) {
      return cursors.values().stream().allMatch(cursor -> known.covers(cursor.reached()));
    }
  }

  /**
   * A record as it is stored. An owner keeps its times in {@code refused}, and a cursor keeps its
   * times in {@code sink}.
   */
  private record Row(
      long epoch, String sink, VersionVector reached, VersionVector refused, int moves) {}

  /** Puts the bookkeeping table's name in the place of each {@code #}. */
  private String sql(String statement) {
    return statement.replace("#", session.qualified(NAME));
  }

  void createIfMissing() throws SQLException {
    if (Schema.read(session, NAME).isEmpty()) {
      session.update(
          sql(
              "CREATE TABLE IF NOT EXISTS # (target VARCHAR(128), epoch BIGINT, sink VARCHAR NOT NULL,"
                  + " reached VARCHAR NOT NULL, refused VARCHAR NOT NULL, moves INTEGER NOT NULL,"
                  + " PRIMARY KEY (target, epoch))"));
    }
  }

  /** As {@link #read}, also where no sink has ever written. */
  Optional<State> readIfCreated() throws SQLException {
    return Schema.read(session, NAME).isEmpty() ? Optional.empty() : read();
  }

  /** Empty if no sink has claimed the table. */
  Optional<State> read() throws SQLException {
    List<Row> rows = rows();
    SortedMap<Long, Cursor> cursors = cursorsIn(rows);
    return rows.stream()
        .filter(one -> one.epoch() == OWNER)
        .findFirst()
        .map(one -> new Owner(one.sink(), one.reached(), one.refused(), one.moves()))
        .map(owner -> new State(owner, cursors));
  }

  SortedMap<Long, Cursor> cursors() throws SQLException {
    return cursorsIn(rows());
  }

  private static SortedMap<Long, Cursor> cursorsIn(List<Row> rows) throws SQLException {
    SortedMap<Long, Cursor> cursors = new TreeMap<>();
    for (Row one : rows) {
      if (one.epoch() != OWNER) {
        VersionVector times = one.sink().isEmpty() ? VersionVector.EMPTY : decode(one.sink());
        cursors.put(one.epoch(), new Cursor(one.reached(), one.refused(), times));
      }
    }
    return cursors;
  }

  private List<Row> rows() throws SQLException {
    return session.query(
        sql("SELECT epoch, sink, reached, refused, moves FROM # WHERE target = ?"),
        row ->
            new Row(
                row.getLong(1),
                row.getString(2),
                decode(row.getString(3)),
                decode(row.getString(4)),
                row.getInt(5)),
        table);
  }

  /** The greatest epoch that has a record; 0 if there is no cursor. */
  long lastEpoch() throws SQLException {
    String query = "SELECT COALESCE(MAX(epoch), 0) FROM # WHERE target = ?";
    return session.query(sql(query), row -> row.getLong(1), table).get(0);
  }

  /** Further records of this table, under a name that no table can have. */
  Positions annex(Annex kind) {
    return new Positions(session, table + "\t" + kind.name());
  }

  /** The stored definition that the rows follow. Empty if that is the view's first. */
  Optional<String> view() throws SQLException {
    return annex(Annex.VIEW).rows().stream().map(Row::sink).findFirst();
  }

  void putView(String stored) throws SQLException {
    annex(Annex.VIEW).putText(OWNER, stored);
  }

  /** The times at which the rows change from one of the view's definitions to the next. */
  List<Long> changeTimes() throws SQLException {
    return Pattern.compile("-?[0-9]+")
        .matcher(text(CHANGE_TIMES).orElse(""))
        .results()
        .map(number -> Long.valueOf(number.group()))
        .toList();
  }

  void putChangeTimes(List<Long> times) throws SQLException {
    annex(Annex.MIRRORED).putText(CHANGE_TIMES, times.toString());
  }

  /** Empty until a sender has compared the table with its view. */
  Optional<Comparison> comparison() throws SQLException {
    return text(COMPARISON).map(Comparison::read);
  }

  void put(Comparison comparison) throws SQLException {
    annex(Annex.MIRRORED).putText(COMPARISON, comparison.text());
  }

  /** The time of the last erasure that could not be compared with the lost rows. */
  Optional<Long> unmatchedErasure() throws SQLException {
    return text(UNMATCHED_ERASURE).map(Long::valueOf);
  }

  void putUnmatchedErasure(long time) throws SQLException {
    annex(Annex.MIRRORED).putText(UNMATCHED_ERASURE, Long.toString(time));
  }

  void clearUnmatchedErasure() throws SQLException {
    annex(Annex.MIRRORED).putText(UNMATCHED_ERASURE, "");
  }

  /** The last epoch whose rows may have no values in {@link Rows#IDENTIFYING}; -1 if none. */
  long unfilledEpoch() throws SQLException {
    return text(UNFILLED_EPOCH).map(Long::valueOf).orElse(-1L);
  }

  void putUnfilledEpoch(long epoch) throws SQLException {
    annex(Annex.MIRRORED).putText(UNFILLED_EPOCH, Long.toString(epoch));
  }

  private Optional<String> text(long number) throws SQLException {
    return Optional.ofNullable(annex(Annex.MIRRORED).texts(List.of(number)).get(number));
  }

  /**
   * If nodes have written while they were behind the table, the position in the log that all of
   * them had reached. It is cleared once the corrections beyond it are marked as stale.
   */
  Optional<VersionVector> knownToSenders() throws SQLException {
    String text = text(KNOWN_TO_SENDERS).orElse(null);
    return text == null ? Optional.empty() : Optional.of(decode(text));
  }

  void lowerKnownToSenders(VersionVector known) throws SQLException {
    VersionVector least = knownToSenders().orElse(known).minimum(known);
    annex(Annex.MIRRORED).putText(KNOWN_TO_SENDERS, CursorText.encode(least));
  }

  void clearKnownToSenders() throws SQLException {
    annex(Annex.MIRRORED).putText(KNOWN_TO_SENDERS, "");
  }

  /** The number of transactions that have mirrored entries of a view. */
  long mirrored() throws SQLException {
    return Long.parseLong(text(OWNER).orElse("0"));
  }

  void putMirrored(long count) throws SQLException {
    annex(Annex.MIRRORED).putText(OWNER, Long.toString(count));
  }

  /** The texts of an annex that have these numbers. */
  Map<Long, String> texts(List<Long> numbers) throws SQLException {
    return numbers.isEmpty()
        ? Map.of()
        : textsWhere(
            numbers.stream()
                .map(String::valueOf)
                .collect(Collectors.joining(", ", "epoch IN (", ")")));
  }

  Map<Long, String> textsFrom(long number, int max) throws SQLException {
    return textsWhere("epoch >= %s ORDER BY epoch FETCH FIRST %s ROWS ONLY".formatted(number, max));
  }

  private Map<Long, String> textsWhere(String condition) throws SQLException {
    return session
        .query(
            sql("SELECT epoch, sink FROM # WHERE target = ? AND " + condition),
            row -> Map.entry(row.getLong(1), row.getString(2)),
            table)
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /** An empty text deletes the record. */
  void putText(long number, String text) throws SQLException {
    if (text.isEmpty()) {
      session.update(sql("DELETE FROM # WHERE target = ? AND epoch = ?"), table, number);
    } else {
      put(new Row(number, text, VersionVector.EMPTY, VersionVector.EMPTY, 0));
    }
  }

  /** Sets the cursors back, so that each origin's entries come again from a version on. */
  void rewind(Map<Origin, Long> again) throws SQLException {
    for (Map.Entry<Long, Cursor> one : cursors().entrySet()) {
      Cursor cursor = one.getValue();
      for (Map.Entry<Origin, Long> first : again.entrySet()) {
        if (cursor.reached().get(first.getKey()) >= first.getValue()) {
          // The time 0 keeps the cursor's recorded time, which is still an upper bound.
          cursor = cursor.lowered(first.getKey(), first.getValue() - 1, 0);
        }
      }
      put(one.getKey(), cursor);
    }
  }

  private static VersionVector decode(String text) throws SQLException {
    try {
      return NoteCursors.decode(text);
    } catch (IllegalArgumentException | BufferUnderflowException e) {
      throw new SQLException(
          NAME + " has an invalid cursor; delete the rows of this table there", e);
    }
  }

  /**
   * As {@link #read}, but first takes the table's lock by an update that changes nothing. No other
   * node changes the table or these records until the transaction ends.
   */
  Optional<State> lock() throws SQLException {
    session.limitIdleTime();
    return session.update(
                sql("UPDATE # SET moves = moves WHERE target = ? AND epoch = ?"), table, OWNER)
            == 0
        ? Optional.empty()
        : read();
  }

  /** Forgets all about the table, and gives it to a sink. */
  void claim(String sink) throws SQLException {
    session.update(sql("DELETE FROM # WHERE target = ?"), table);
    for (Annex kind : Annex.values()) {
      session.update(sql("DELETE FROM # WHERE target = ?"), annex(kind).table());
    }
    put(new Owner(sink, VersionVector.EMPTY, VersionVector.EMPTY, 0));
  }

  void put(Owner owner) throws SQLException {
    put(new Row(OWNER, owner.sink(), owner.erased(), owner.times(), owner.moves()));
  }

  void put(long epoch, Cursor cursor) throws SQLException {
    put(new Row(epoch, CursorText.encode(cursor.times()), cursor.reached(), cursor.refused(), 0));
  }

  private void put(Row row) throws SQLException {
    Object[] values = {
      row.sink(),
      CursorText.encode(row.reached()),
      CursorText.encode(row.refused()),
      row.moves(),
      table,
      row.epoch()
    };
    String update =
        "UPDATE # SET sink = ?, reached = ?, refused = ?, moves = ? WHERE target = ? AND epoch = ?";
    if (session.update(sql(update), values) == 0) {
      session.update(
          sql(
              "INSERT INTO # (sink, reached, refused, moves, target, epoch) VALUES (?, ?, ?, ?, ?, ?)"),
          values);
    }
  }

  void deleteBefore(long epoch) throws SQLException {
    session.update(
        sql("DELETE FROM # WHERE target = ? AND epoch > ? AND epoch < ?"), table, OWNER, epoch);
  }
}

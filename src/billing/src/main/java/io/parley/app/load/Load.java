package io.parley.app.load;

import io.parley.app.load.option.JsonText;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The record of one load: what a run has added to a source, together with the runs that resumed it
 * after a failure. It is saved in the source's {@link History}, and tells an {@link Undo} which
 * entries to void.
 */
final class Load {
  /** Counts the loads of one source, from 1. */
  final long number;

  final String file;
  final String time;

  /** The source's {@link Bookmark#position} before this load, to which an undo returns. */
  final JsonObject start;

  /**
   * The range of the source's sequence numbers that it has used for rows without ids. The range is
   * empty while {@link #last} is lower.
   */
  final long first;

  long last;

  /** The row of the file, counted from 1, that got the sequence number {@link #first}. */
  final long firstRow;

  /** The entries of rows with ids. */
  final EntrySet added;

  final SkippedRows skipped;

  /**
   * The paths of the files in which {@code --missing void} has voided rows that this file lacks.
   */
  final Set<String> voidedIn = new TreeSet<>();

  /** The entries that other sources had stored under the ids of this load's rows. */
  final EntrySet found;

  /** The entries that stayed when it was undone or superseded, because other files had them. */
  final EntrySet spared;

  /** Whether its record has the member {@code columns}, and so its cells are spelled as today. */
  boolean comparable = true;

  /**
   * The JSON members that name each row with an id whose place in the log is not known. A batch
   * saves them together with its entries, and only its response tells the places for {@link
   * #added}. If the run dies in between, an undo finds the entries by these ids.
   */
  final List<String> unconfirmed = new ArrayList<>();

  /** The {@link TimeCoverage#summary} of its file so far. It tells where an erased row may lie. */
  JsonObject coverage = JsonValue.EMPTY_JSON_OBJECT;

  /** How many of its rows are stored beside an old entry with their id. */
  long reused;

  /** How many existing entries its rows have replaced. An undo leaves those as they are. */
  long replaced;

  /** Whether the input was stored to its end. Otherwise the next run continues this load. */
  boolean finished;

  boolean undone;

  /** Whether a later load of the same source has taken its place. */
  boolean superseded;

  /** How many of its entries were erased or voided before it was undone. */
  long removed;

  Load(long number, String file, Bookmark start, long firstRow) {
    this.number = number;
    this.file = file;
    this.time = Instant.now().toString();
    this.start = start.position();
    this.first = start.entries() + 1;
    this.last = start.entries();
    this.firstRow = firstRow;
    this.added = new EntrySet();
    this.skipped = new SkippedRows();
    this.found = new EntrySet();
    this.spared = new EntrySet();
  }

  Load(JsonObject json) {
    this.number = JsonText.number(json, "number");
    this.file = json.getString("file", "");
    this.time = json.getString("time", Instant.EPOCH.toString());
    this.start = JsonText.member(json, "start");
    this.first = JsonText.number(json, "first");
    this.last = JsonText.number(json, "last");
    this.firstRow = JsonText.number(json, "firstRow");
    this.added = new EntrySet(json);
    this.skipped = new SkippedRows(JsonText.member(json, "skipped"));
    voidedIn.addAll(JsonText.texts(json, "voidedIn"));
    this.found = new EntrySet(JsonText.member(json, "found"));
    this.spared = new EntrySet(JsonText.member(json, "spared"));
    this.comparable = json.containsKey("columns");
    unconfirmed.addAll(JsonText.texts(json, "unconfirmed"));
    this.replaced = JsonText.number(json, "replaced");
    this.reused = JsonText.number(json, "reused");
    this.finished = json.getBoolean("finished", false);
    this.undone = json.getBoolean("undone", false);
    this.coverage = JsonText.member(json, "coverage");
    this.superseded = json.getBoolean("superseded", false);
    this.removed = JsonText.number(json, "removed");
  }

  JsonObject json() {
    return added.writeTo(
        JsonText.object(
            "number",
            number,
            "file",
            file,
            "time",
            time,
            "start",
            start,
            "first",
            first,
            "last",
            last,
            "firstRow",
            firstRow,
            "skipped",
            skipped.json(),
            "voidedIn",
            voidedIn.isEmpty() ? null : voidedIn,
            "unconfirmed",
            unconfirmed,
            "replaced",
            replaced,
            "reused",
            reused,
            "finished",
            finished,
            "undone",
            undone,
            "superseded",
            superseded,
            "removed",
            removed,
            "found",
            found.size() == 0 ? null : found.writeTo(JsonValue.EMPTY_JSON_OBJECT),
            "spared",
            spared.size() == 0 ? null : spared.writeTo(JsonValue.EMPTY_JSON_OBJECT),
            "columns",
            comparable ? List.of() : null,
            "coverage",
            coverage.isEmpty() ? null : coverage));
  }

  /** The name by which users refer to it, such as {@code sales:march.csv@2}. */
  String name(String source) {
    return source + "@" + number;
  }

  JsonObject summary(String source, @Nullable String successor) {
    String state = finished ? "finished" : "interrupted";
    return JsonText.object(
        "load",
        name(source),
        "file",
        file,
        "time",
        time,
        "entries",
        entries(),
        "replaced",
        replaced,
        "state",
        undone ? "undone" : state,
        "supersededBy",
        superseded ? source : successor);
  }

  long entries() {
    long numbered = last < first ? 0 : last - first + 1 - skipped.size();
    return numbered + unconfirmed.size() + added.size();
  }

  boolean isEmpty() {
    return entries() == 0
        && replaced == 0
        && found.size() == 0
        && skipped.size() == 0
        && voidedIn.isEmpty();
  }

  /**
   * Notes a row before it is stored. If the stream has its id, and the entry is not among those
   * that the source {@code held} already, it joins {@link #found}.
   */
  void note(Row row, EntrySet held) {
    if (!row.wasAppended()
        && row.line.id() != null
        && !row.needsAppending()
        && !held.contains(row.entry)) {
      found.add(row.entry);
    }
  }

  /**
   * Notes the node's response to a row's correction. If the row has replaced a version that
   * counted, it is only counted in {@link #replaced}. If it has brought back a voided or erased
   * event, the entry joins {@link #added}, so that an undo voids it again.
   */
  void corrected(Row row, JsonObject result) {
    if (row.standing == Standing.CHANGED || row.standing == Standing.CORRECTED) {
      replaced++;
    } else {
      added.add(result);
    }
  }

  /** The members that name each of its entries in a correction. */
  Stream<String> events(String source) {
    Stream<String> withIds = Stream.concat(added.events(), unconfirmed.stream());
    return Stream.concat(numbered(source, first, last, skipped::contains), withIds);
  }

  /** The members that name the source's entries from {@code first} to {@code last}, inclusive. */
  static Stream<String> numbered(String source, long first, long last, LongPredicate skipped) {
    String start =
        BatchSender.OWN + "\"source\":" + JsonText.quote(source) + ",\"sourceSequence\":";
    return LongStream.rangeClosed(first, last).filter(skipped.negate()).mapToObj(n -> start + n);
  }
}

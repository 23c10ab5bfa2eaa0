package io.parley.app.load;

import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.app.load.read.HashTable;
import io.parley.app.load.read.Input;
import io.parley.app.load.read.Line;
import io.parley.text.TextFile;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Stores an input's lines in atomic batches, one after the other, so that what is stored is always
 * a prefix of the input.
 *
 * <p>For each batch, it first asks the node how each {@link Row} relates to the stream. Then it
 * stores the rows that correct an entry, and appends the new rows together with the source's
 * bookmark. It stops before a changed row that may not replace its entry. A dry run only counts the
 * rows.
 */
final class BatchSender {
  /** A batch is sent once its rows have this many characters, even if it has few lines. */
  private static final int MAX_CHARS = 512 << 10;

  private static final int DEFAULT_LINES = 1000;

  /**
   * Limits a correction to this cluster's own events, since a site's event may have the same id.
   */
  static final String OWN = "\"site\":null,";

  private final Target target;
  private final @Nullable Resumption resumption;
  private final LoadOptions options;
  private final RowCorrections corrections;
  private final SharedIds sharedIds;
  private final Bookmarks bookmarks;
  private final StreamedRows streamed;
  private final BatchAppender appender;
  private final Report report;
  private final @Nullable Plan plan;
  private final boolean events;

  /** The content of each id that a dry run has found new; null in a real load. */
  private final @Nullable HashTable idsOfDryRun;

  /** How the line of a batch that appends an entry begins. */
  private final String appendPrefix;

  /** What precedes a line's number in the member that identifies it. */
  private final String numbering;

  /** The numbers of the rows that a dry run has found new. */
  final BitSet added = new BitSet();

  private final List<Row> pending = new ArrayList<>();

  /** The lines in a full batch. It shrinks for good whenever a rejected batch is halved. */
  private long maxLines;

  private int chars;

  /** Null once it has checked the first batch with new lines. */
  private @Nullable RenamedColumns renamed;

  /**
   * Whether known rows were skipped since the last write. Only a write can wait until other nodes
   * have their entries, so the end of the input then needs one.
   */
  private boolean skippedSinceWrite;

  /** Without {@code resumption} or ids of their own, entries get ids that only this run repeats. */
  BatchSender(
      Target target,
      String stream,
      Input input,
      @Nullable Resumption resumption,
      @Nullable HashTable idsOfDryRun,
      @Nullable Plan plan,
      Report report) {
    this.target = target;
    this.resumption = resumption;
    this.options = input.options();
    this.corrections = new RowCorrections(target, input);
    this.sharedIds = new SharedIds(corrections, options);
    this.bookmarks = new Bookmarks(target, stream);
    this.idsOfDryRun = idsOfDryRun;
    this.report = report;
    this.plan = plan;
    this.events = options.has(Option.CLOUDEVENTS);
    this.appender = new BatchAppender(target, resumption, events);
    this.maxLines = options.number(Option.BATCH, DEFAULT_LINES);
    this.appendPrefix = "{\"op\":\"append\",\"stream\":" + JsonText.quote(stream) + ",";
    String run = resumption == null ? UUID.randomUUID().toString() : resumption.source();
    this.numbering =
        resumption == null
            ? "\"id\":\"" + run + "#"
            : "\"source\":" + JsonText.quote(run) + ",\"sourceSequence\":";
    this.renamed = new RenamedColumns(target, bookmarks, input);
    this.streamed =
        new StreamedRows(
            target,
            bookmarks,
            input,
            run,
            plan != null,
            resumption != null && resumption.load().firstRow == 1,
            false);
    if (plan != null) {
      plan.begin();
    }
  }

  /** Takes a line beyond the source's bookmark. */
  void add(Line read, Bookmark end, boolean repeated) {
    Line line = plan == null ? read : plan.matched(read);
    String identity =
        options.hasIds() ? "" : numbering + end.entries() + (resumption == null ? "\"," : ",");
    String request =
        events ? TextFile.trim(line.text()) : appendPrefix + identity + line.members() + "}\n";
    Standing standing = options.hasIds() ? Standing.UNCERTAIN : Standing.NEW;
    Row row = new Row(line, event(line, 0), request, end, repeated ? Standing.REPEATED : standing);
    row.renumbered = !Objects.equals(line.id(), read.id());
    queue(row);
  }

  /**
   * Takes a line that an earlier run has appended, to find out whether its entry still counts.
   *
   * @param sequence the entry's number in the source; 0 if it is not known
   */
  void review(Line read, long sequence, Bookmark stored, boolean repeated) {
    Line line = plan == null ? read : plan.matched(read);
    // The entry of a skipped row is another file's, even if a withdrawn one has the row's id.
    boolean skipped = line.id() != null && resumption != null && resumption.hasSkipped(sequence);
    String event = skipped ? "" : event(line, sequence);
    queue(new Row(line, event, "", stored, repeated ? Standing.REPEATED : Standing.KNOWN));
  }

  /** The JSON members that name the line's entry in a correction; empty if it cannot be named. */
  private String event(Line line, long sequence) {
    String id = line.id();
    if (id == null) {
      return sequence == 0 ? "" : OWN + numbering + sequence;
    }
    return OWN
        + "\"id\":"
        + JsonText.quote(id)
        + (events && line.fields().get("source") instanceof String source
            ? ",\"source\":" + JsonText.quote(source)
            : "");
  }

  private void queue(Row row) {
    if (plan != null && row.standing != Standing.REPEATED) {
      plan.apply(row);
    }
    pending.add(row);
    chars += Math.max(row.request.length(), row.line.payload().length());
    if (isFull()) {
      flush();
    }
  }

  private boolean isFull() {
    return pending.size() >= maxLines || chars >= MAX_CHARS;
  }

  void flush() {
    flush(false);
  }

  /** Looks up and stores the pending rows. {@code last} says that the input has ended. */
  void flush(boolean last) {
    List<Row> batch = List.copyOf(pending);
    boolean full = isFull();
    pending.clear();
    chars = 0;
    if (renamed != null && !batch.stream().allMatch(Row::wasAppended)) {
      renamed.requireNone(batch);
      renamed = null;
    }
    if (!options.has(Option.UNCHECKED) || idsOfDryRun != null) {
      corrections.lookUp(
          batch.stream()
              .filter(row -> !row.event.isEmpty() && row.standing != Standing.REPEATED)
              .toList());
    }
    if (plan == null || plan.isSeparate()) {
      streamed.match(batch, full, corrections);
    }
    if (plan != null) {
      batch.forEach(plan::review);
    }
    if (options.numbersIds()) {
      sharedIds.check(batch);
    }
    for (Row row : batch) {
      // A till may number its receipts from 1 again each year. The look-up still finds last year's
      // receipt 7, but the node accepts a new one if it has forgotten that id. So if the user says
      // that the row is new, it is sent, and the node stores it or answers 409.
      if (row.differsFromOriginal
          && row.standing == Standing.CHANGED
          && !options.replaces()
          && "add".equals(options.text(Option.UNMATCHED_ROWS))) {
        row.standing = Standing.UNCERTAIN;
      }
    }
    if (idsOfDryRun != null) {
      batch.forEach(row -> pretend(row, idsOfDryRun));
      return;
    }
    int end = 0;
    while (end < batch.size() && !isRefusedChange(batch.get(end))) {
      end++;
    }
    if (end > 0) {
      send(batch.subList(0, end), last && end == batch.size());
    }
    if (end < batch.size()) {
      throw LoadException.refusal(batch.get(end).changed(options));
    }
    if (last && skippedSinceWrite && target.awaitsReplication()) {
      // The user waits for other nodes, but the last rows were known and needed no write. Rewriting
      // a register gives a write to wait for. With --unchecked, the load may write no register.
      if (options.has(Option.UNCHECKED) || !bookmarks.touch()) {
        target.endedWithoutWrite();
      }
      target.requireReplicated();
    }
  }

  /** Whether the row differs from the entry with its id, and may not or cannot replace it. */
  private boolean isRefusedChange(Row row) {
    return corrections.applies(row) ? !row.obstacle.isEmpty() : row.standing == Standing.CHANGED;
  }

  /** Reports in a dry run what would become of the row. */
  private void pretend(Row row, HashTable contentById) {
    if (resumption != null && options.supersedes()) {
      // The supersession must know which stored entries the new file has too, to keep them.
      resumption.hold(row);
      if (resumption.history().successor() != null
          && row.standing == Standing.KNOWN
          && row.entry.isEmpty()) {
        report.problem(
            Problem.at(
                row.line.place(), "its superseded entry has expired, and cannot be restored"));
      }
    }
    // The node knows nothing of this dry run. If jan.csv and feb.csv both bring order 7, it calls
    // both rows new, although a real load would find the second one known or changed.
    if (row.needsAppending() && !row.event.isEmpty()) {
      long id = HashTable.hash(row.event);
      // The lowest bit is set because a HashTable cannot store 0.
      long content = HashTable.hash(row.line.members()) | 1;
      if (contentById.get(id) != 0) {
        row.standing = contentById.get(id) == content ? Standing.KNOWN : Standing.CHANGED;
      }
      contentById.put(id, content);
    }
    if (row.standing == Standing.UNCERTAIN && !corrections.isAvailable()) {
      report.notCompared();
    } else if (isRefusedChange(row)) {
      report.problem(row.changed(options));
    } else if (!row.obstacle.isEmpty() && row.needsAppending()) {
      report.warning(Problem.at(row.line.place(), row.obstacle));
    }
    count(row);
  }

  private void count(Row row) {
    if (!row.settled) {
      row.settled = true;
      Standing counted = report.count(row, corrections.applies(row));
      if (plan != null) {
        plan.count(row, counted);
      }
      if (idsOfDryRun != null && counted == Standing.NEW && row.end.lines() < Integer.MAX_VALUE) {
        added.set((int) row.end.lines());
      }
    }
  }

  /** Halves a rejected batch, until it fits the node's limits or the bad line stands alone. */
  private void send(List<Row> batch, boolean last) {
    try {
      commit(batch, last);
    } catch (Target.Failure e) {
      if (resumption == null && !options.hasIds() && e.mayHaveTakenEffect()) {
        report.warning(
            Problem.of(
                "the node may have stored the input up to %s, and another run would append it again. Check with parley tail, and give a pipe --source NAME next time"
                    .formatted(batch.get(batch.size() - 1).line.place())));
      }
      if (!e.isCausedByALine()) {
        throw e.saying(e.reason());
      }
      // A conflict may not be the row's fault: another run may have taken this file's new source.
      if (e.status == 409 && resumption != null) {
        resumption.requireUnclaimed();
      }
      if (batch.size() == 1) {
        throw e.saying(batch.get(0).line.place() + ": " + e.reason() + advice(batch.get(0), e));
      }
      int half = batch.size() / 2;
      maxLines = Math.min(maxLines, half);
      send(batch.subList(0, half), false);
      send(batch.subList(half, batch.size()), last);
    }
  }

  private String advice(Row row, Target.Failure failure) {
    if (failure.status != 409 || row.line.id() == null || corrections.applies(row)) {
      return "";
    }
    return row.obstacle.isEmpty()
        ? ". If this row corrects that entry, add --replace"
        : ". That entry cannot be replaced: " + row.obstacle;
  }

  private void commit(List<Row> batch, boolean last) {
    if (resumption != null) {
      batch.forEach(resumption::hold);
      resumption.skip(batch);
    }
    // Corrections come first, because the bookmark must not pass a row that is not stored.
    correct(batch.stream().filter(row -> !row.settled && corrections.applies(row)).toList());
    List<Row> fresh = batch.stream().filter(Row::needsAppending).toList();
    Row end = batch.get(batch.size() - 1);
    // Rows of earlier runs come first. If even the last row is one, the whole batch lies before the
    // bookmark, and there is nothing to append or to move.
    if (!end.wasAppended()) {
      // A batch without new rows is still written if it must move a source's bookmark.
      skippedSinceWrite = fresh.isEmpty() && resumption == null;
      if (!skippedSinceWrite) {
        appender.append(fresh, end.end, last);
      }
      report.reached(end.line.place());
    }
    batch.forEach(this::count);
    target.requireReplicated();
  }

  private void correct(List<Row> rows) {
    for (int from = 0; from < rows.size(); from += RowCorrections.MAX_LINES) {
      List<Row> some = rows.subList(from, Math.min(rows.size(), from + RowCorrections.MAX_LINES));
      List<JsonObject> results = corrections.post(some, false);
      for (int i = 0; i < some.size(); i++) {
        Row row = some.get(i);
        if (resumption != null) {
          resumption.load().corrected(row, results.get(i));
        }
        count(row);
        report.reached(row.line.place());
      }
    }
  }
}

package io.parley.app.load;

import io.parley.app.load.Bookmarks.Stored;
import io.parley.app.load.StoredRows.Event;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.app.load.read.HashTable;
import io.parley.app.load.read.Input;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Compares a pipe or a growing file with the entries that no look-up by id finds. Such an input may
 * never end, so it has no {@link Plan} for that, and is compared batch by batch.
 *
 * <p>A row with an id stands for the entry with its values in the id's columns, or with its content
 * if the id is a hash of that. Any other row that equals an entry stops a pipe, because only a
 * whole file shows whether it is the same event.
 *
 * <p>The first load of a source or a growing file is compared in that way too, where an export
 * covers its time. An <b>export</b> is a file that was loaded without those two options.
 */
final class StreamedRows {
  /** An id that ends with a hash of its row, and with the row's number among equal ones. */
  private static final Pattern HASHED_ID =
      Pattern.compile("(?s)(?:.*/)?[0-9a-f]{24}(?:#([0-9]{1,9}))?(?:#1)?");

  /** The members that name an entry in a correction, and the hash of its row. */
  private record Partner(String event, long hash) {}

  private final Target target;
  private final Bookmarks bookmarks;
  private final LoadOptions options;
  private final RowHashes hashes;
  private final String run;
  private final boolean planned;

  /** Whether the input continues nothing, so that it may be an export. */
  private final boolean isPlainPipe;

  /** Whether it is the first load of a pipe with a source, or of a growing file. */
  private final boolean isNewLog;

  /** Whether it takes live lines without a time, which may equal each other, but no export's. */
  private final boolean isLive;

  private final CurrentFiles files;

  /** The entries by their {@link RowHashes#number}, or else by their hash. */
  private final Map<Long, List<Partner>> partners = new HashMap<>();

  /** How many entries have each hash, apart from those that a row of this input finds by its id. */
  private final HashTable counts = new HashTable();

  /** Is chosen by the first batch. */
  private @Nullable PossibleIds possibleIds;

  private @Nullable RecentFiles recent;
  private @Nullable ErasedRows erased;
  private @Nullable StoredRows stored;
  private @Nullable StreamedRows live;
  private long seen;

  /** How many entries of exports it has read that are not erased. */
  private long intact;

  /** Whether the input has come without a pause so far, as a file does that is sent by cat. */
  private boolean isAtOnce = true;

  /** {@code run} is the source, or else what the ids of this run's own entries begin with. */
  StreamedRows(
      Target target,
      Bookmarks bookmarks,
      Input input,
      String run,
      boolean planned,
      boolean isFirstLoad,
      boolean isLive) {
    this.target = target;
    this.bookmarks = bookmarks;
    this.options = input.options();
    this.hashes = new RowHashes(input);
    this.run = run;
    this.planned = planned;
    this.isPlainPipe = !input.isFile() && !options.has(Option.SOURCE, Option.GROWING);
    this.isNewLog =
        isFirstLoad
            && (!input.isFile() || options.has(Option.GROWING))
            && !options.has(Option.NEW_FILE)
            && !options.supersedes();
    this.isLive = isLive;
    this.files = new CurrentFiles(bookmarks);
  }

  /**
   * Gives the new rows of a batch their entries, and looks them up again. A batch is {@code full}
   * unless the input has paused or ended.
   */
  void match(List<Row> batch, boolean full, RowCorrections corrections) {
    boolean atOnce = isAtOnce;
    isAtOnce &= full || batch.isEmpty();
    List<Row> rows =
        batch.stream().filter(row -> row.needsAppending() && !row.line.fields().isEmpty()).toList();
    if (rows.isEmpty()
        || !(isPlainPipe || isNewLog || options.has(Option.ID_FIELD))
        || options.has(Option.UNCHECKED, Option.CLOUDEVENTS)
        || "separate".equals(options.text(Option.OVERLAP))) {
      return;
    }
    // A heartbeat repeats one line, and the later lines of a live producer follow a pause.
    boolean isBacklog =
        isPlainPipe
            && !isLive
            && atOnce
            && rows.stream().map(row -> hashes.hash(row.line.fields())).distinct().count() > 1;
    TimeCoverage time = new TimeCoverage();
    rows.forEach(row -> time.see(row.line.fields()));
    // Equal lines of JSON without a time are common, and are different events.
    boolean isRecord = hashes.input.format().isTable() || !time.isEmpty() || isBacklog;
    boolean meetsExport = (isPlainPipe ? !isRecord : isNewLog) && meetsExport(time);
    if (meetsExport && !isRecord && !isLive) {
      if (live == null) {
        live = new StreamedRows(target, bookmarks, hashes.input, run, planned, isNewLog, true);
        live.recent = recent;
      }
      live.match(batch, full, corrections);
      return;
    }
    boolean isStrict = isPlainPipe || meetsExport;
    if (!(isStrict || options.has(Option.ID_FIELD)) || !(isRecord || isLive || options.hasIds())) {
      return;
    }
    PossibleIds unnamed = possibleIds == null ? possibleIdsOf(rows) : possibleIds;
    possibleIds = unnamed;
    // The values of a pipe that never ends would fill their table.
    seen += rows.size();
    if (seen <= Plan.MAX_READ) {
      rows.forEach(row -> unnamed.see(row.line.fields()));
    }
    boolean mayRepeat = readStreamFor(rows, time, isRecord && isStrict, isBacklog, unnamed);
    Map<Row, Boolean> sameValues = new LinkedHashMap<>();
    for (Row row : rows) {
      Partner partner = partnerOf(row, isStrict);
      if (partner != null) {
        row.event = partner.event;
        row.standing = Standing.CHANGED;
        sameValues.put(row, partner.hash == hashes.hash(row.line.fields()));
      }
    }
    List<Row> fresh = rows.stream().filter(Row::needsAppending).toList();
    requireNoneChanged(fresh, unnamed);
    if ((isRecord || isLive) && !options.restores()) {
      requireNoneErased(fresh, time, mayRepeat);
    }
    corrections.lookUp(List.copyOf(sameValues.keySet()));
    sameValues.forEach(
        (row, same) -> row.compareCells(same, same && row.standing == Standing.CHANGED));
  }

  private RecentFiles recent() {
    if (recent == null) {
      // A pipe needs no right to registers.
      recent =
          new RecentFiles(
              Target.Failure.ignoring(Set.of(403), bookmarks::recent)
                  .orElse(JsonValue.EMPTY_JSON_OBJECT));
    }
    return recent;
  }

  private boolean meetsExport(TimeCoverage time) {
    return recent()
        .exportsOf(time, run, hashes.input)
        .anyMatch(
            source -> bookmarks.cached(Bookmarks.id(source)).filter(this::isExport).isPresent());
  }

  /** A source that the user has named has no marks. */
  private boolean isExport(Stored file) {
    return !file.bookmark().marks().isEmpty()
        && !file.source().equals(run)
        && !recent().isLog(file.source());
  }

  /**
   * An erased entry does not show whose it was, so only a count tells if an export has lost one.
   */
  private boolean areExportsIntact() {
    List<History> all = files.all().stream().filter(this::isExport).map(Stored::history).toList();
    return all.stream().noneMatch(History::hasForgottenLoads)
        && intact
            >= all.stream().flatMap(one -> one.loads().stream()).mapToLong(Load::entries).sum();
  }

  /** In lines of JSON, a code such as a host's name recurs with each run of a live producer. */
  private PossibleIds possibleIdsOf(List<Row> rows) {
    if (hashes.areIdsSettled()) {
      return new PossibleIds(List.of());
    }
    IdColumns columns = new IdColumns();
    rows.forEach(row -> columns.see(row.line));
    String keyField = options.text(Option.KEY_FIELD);
    IdColumns.Proposal proposal = columns.propose(keyField);
    List<IdColumns.Proposal> codes =
        hashes.input.format().isTable() ? columns.codes(keyField) : List.of();
    return new PossibleIds(proposal == null ? codes : List.of(proposal));
  }

  private void requireNoneChanged(List<Row> rows, PossibleIds unnamed) {
    RowSet changed = new RowSet();
    IdColumns.Proposal ids = null;
    for (Row row : rows) {
      IdColumns.Proposal shared = unnamed.sharedBy(row.line.fields());
      if (shared != null && counts.get(hashes.hash(row.line.fields())) == 0) {
        Event old = unnamed.eventLike(row.line.fields());
        changed.add(changed.size(), row.line, old == null ? Map.of() : old.asLoaded());
        ids = ids == null ? shared : ids;
      }
    }
    if (ids != null) {
      throw LoadException.refusal(Doubts.changed(ids, changed, " Those rows were not appended"));
    }
  }

  /**
   * Reads on until the time of the rows, unless they look like live events. Returns whether they
   * may repeat an export whose erased rows the node does not know by these ids.
   */
  private boolean readStreamFor(
      List<Row> rows, TimeCoverage time, boolean needsAll, boolean isBacklog, PossibleIds unnamed) {
    hashes.findIdColumns(rows.getFirst().line.fields());
    ErasedRows gone = erased == null ? new ErasedRows(hashes.input, files, recent(), run) : erased;
    erased = gone;
    boolean mayBeInFile = recent().mayHaveRowsOf(time, run, options);
    // A single line of JSON is mostly a live event, which must not wait for a read of the stream.
    boolean mayBeExport = isPlainPipe && (rows.size() > 1 || hashes.input.format().isTable());
    if (!mayBeInFile && !mayBeExport && rows.stream().noneMatch(this::hasPlaceholder)) {
      return false;
    }
    StoredRows events = stored == null ? new StoredRows(target) : stored;
    stored = events;
    boolean passed = false;
    for (Event event;
        !passed && events.count() <= Plan.MAX_READ && (event = events.next()) != null; ) {
      boolean isExported = isLive && files.of(event).filter(this::isExport).isPresent();
      intact += isExported && !event.isErased() ? 1 : 0;
      if (!isLive || isExported || options.hasIds()) {
        add(event, unnamed);
      }
      if ((isPlainPipe || isNewLog) && !event.entry().containsKey("from")) {
        Event next = event;
        ifPermitted(() -> gone.see(next));
      }
      passed = events.hasPassed(event, time);
    }
    boolean hasGap = !passed && (events.gap() != null || events.count() > Plan.MAX_READ);
    if (hasGap && mayBeInFile && needsAll) {
      throw question(
          "not-compared", rows.getFirst(), "it cannot be compared with all rows of earlier files");
    }
    if (isLive) {
      return !areExportsIntact();
    }
    // The recent files do not include those that are undone, superseded or old, nor any pipe.
    return mayBeInFile
        || ((hashes.input.format().isTable() || isBacklog)
            && (!options.has(Option.ID_FIELD) || gone.mayLackIds()));
  }

  /** A user who may not read the records of files cannot be told of their erased rows. */
  private static void ifPermitted(Runnable read) {
    var _ =
        Target.Failure.ignoring(
            Set.of(403),
            () -> {
              read.run();
              return read;
            });
  }

  /** Only a file can leave out the rows that may be erased ones, so a pipe stops. */
  private void requireNoneErased(List<Row> rows, TimeCoverage time, boolean mayRepeat) {
    ErasedRows gone = Objects.requireNonNull(erased);
    if (!rows.isEmpty()) {
      ifPermitted(() -> gone.seeCut(target, time));
    }
    for (Row row : rows) {
      long at = time.of(row.line.fields()).orElse(Long.MIN_VALUE);
      if (gone.mayBeCut(at) || (mayRepeat && gone.mayBeAt(at, at == Long.MIN_VALUE))) {
        throw LoadException.refusal(
            Problem.question(
                    "rows-erased",
                    row.line.place(),
                    "it lies in a time of which rows have expired or were erased, and may be one of them",
                    "To leave such rows out, %s. To store them, add --removed-rows restore"
                        .formatted(wayToCompare()))
                .or("Store them", Option.REMOVED_ROWS, "restore"));
      }
    }
  }

  private boolean hasPlaceholder(Row row) {
    return hashes.isIdentified() && hashes.number(row.line.fields()) == 0;
  }

  private void add(Event event, PossibleIds unnamed) {
    Map<?, ?> row = event.asLoaded();
    String id = event.id();
    if (row.isEmpty()
        || event.entry().containsKey("from")
        || !hashes.hasRelatedKey(event)
        || (id == null
            ? isNewLog && run.equals(event.entry().getString("source", null))
            : id.startsWith(run + "#"))) {
      return;
    }
    unnamed.seeStored(event);
    long hash = hashes.hash(row);
    long number = hashes.number(row);
    if (number != 0 && sharesIds() && id != null && !ErasedRows.PIPED_ID.matcher(id).matches()) {
      return;
    }
    counts.put(hash, counts.get(hash) + 1);
    if (options.hasIds() && (number != 0 || id == null || !HASHED_ID.matcher(id).matches())) {
      partners
          .computeIfAbsent(number == 0 ? hash : number, _ -> new ArrayList<>(1))
          .add(new Partner(EntrySet.event(event.entry()), hash));
    }
  }

  /** Whether several rows may have the same values in the id's columns. */
  private boolean sharesIds() {
    return options.has(Option.ROW_IDS, Option.LINES);
  }

  private @Nullable Partner partnerOf(Row row, boolean isStrict) {
    long hash = hashes.hash(row.line.fields());
    long number = hashes.number(row.line.fields());
    if (number != 0 && !sharesIds()) {
      List<Partner> all = planned ? List.of() : partners.getOrDefault(number, List.of());
      return all.stream()
          .filter(one -> one.hash == hash)
          .findFirst()
          .orElse(all.isEmpty() ? null : all.getFirst());
    }
    Matcher hashed = HASHED_ID.matcher(String.valueOf(row.line.id()));
    if (number == 0 && hashed.matches()) {
      List<Partner> equal = partners.getOrDefault(hash, List.of());
      long nth = hashed.group(1) == null ? 1 : Long.parseLong(hashed.group(1));
      return nth <= counts.get(hash) && !equal.isEmpty() ? equal.removeLast() : null;
    }
    if (isStrict && counts.get(hash) > 0) {
      throw question("overlap-unclear", row, "the stream already has an equal row");
    }
    return null;
  }

  private String wayToCompare() {
    if (hashes.input.isFile()) {
      return "add --overlap same";
    }
    return "save the input as a file, and load that" + (isPlainPipe ? "" : " without --source");
  }

  private LoadException question(String code, Row row, String fact) {
    return LoadException.refusal(
        Problem.question(
                code,
                row.line.place(),
                "%s, and a %s does not show whether this one is new"
                    .formatted(fact, hashes.input.isFile() ? "growing file" : "pipe"),
                "To skip the rows that the stream has, %s. If all its rows are new, add --overlap separate"
                    .formatted(wayToCompare()))
            .or("All its rows are new", Option.OVERLAP, "separate")
            .showing(List.of(RowSet.shown(row.line, Map.of()))));
  }
}

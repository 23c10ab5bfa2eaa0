package io.parley.app.load;

import io.parley.app.load.Bookmarks.Stored;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.app.load.read.Input;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Replaces earlier files with a new one, for {@code --supersede} and {@code --reload}.
 *
 * <p>A <b>source</b> is the stream's record of one file, or of all inputs that were given the same
 * {@code --source}. The sources to replace are the <b>predecessors</b>, and the new file's source
 * is their <b>successor</b>. A source is <b>current</b> until it is superseded or undone.
 *
 * <ol>
 *   <li>The constructor finds the {@link Predecessors}: by name for {@code --supersede}, and by
 *       content for {@code --reload}.
 *   <li>The caller makes a dry run of the new file, which finds the entries that have its ids.
 *   <li>{@link #plan} lists the predecessors' entries that neither the new file nor another current
 *       file has. It refuses if one of them cannot be voided, or if the new file looks like a
 *       {@link FailedDownload}. Nothing has been written so far.
 *   <li>The caller loads the new file.
 *   <li>{@link #complete} voids the listed entries, and records the successor. Voiding comes last,
 *       so that no data is lost if the node refuses a new row.
 * </ol>
 *
 * <p>For example, a.csv has orders 1, 2 and 3, b.csv has order 3 too, and new.csv supersedes a.csv
 * with only order 1. With ids, order 1 stays, order 2 is voided, and order 3 is spared for b.csv.
 * Without ids, all entries of a.csv are voided, and the rows of new.csv are appended.
 *
 * <p>After a crash in the last two steps, a predecessor's name may already mean the new file. Each
 * batch of the new file therefore records the predecessors, and a repeated run or the next file
 * takes them over. A superseded file keeps its bookmark, so loading it again adds nothing.
 */
final class Supersession {
  private final Target target;
  private final Bookmarks bookmarks;
  private final Input input;
  private final String reason;
  final Predecessors predecessors;

  /**
   * The entries to void, such as order 2. Each is the one that counts for its event, which may be a
   * correction.
   */
  private final EntrySet toVoid = new EntrySet();

  /**
   * The entries that the new file lacks, and that stay for other current files, such as order 3.
   */
  private final EntrySet spared = new EntrySet();

  /**
   * The original entries of all rows that the new file lacks, such as orders 2 and 3. Only a source
   * that replaces its own loads needs them: it stays current, so they must leave its record.
   */
  private final EntrySet notInNewFile = new EntrySet();

  Supersession(Target target, Bookmarks bookmarks, Input input) throws IOException {
    this.target = target;
    this.bookmarks = bookmarks;
    this.input = input;
    this.reason =
        RowCorrections.reason(
            RowCorrections.SUPERSEDED + input.fileName(), input.options().text(Option.REASON));
    if (!input.isFile()) {
      throw new LoadException("--supersede and --reload need a file, and cannot read a pipe");
    }
    this.predecessors = new Predecessors(bookmarks, input);
  }

  /** Finds the entries to void, after a dry run of the file that has met no problem. */
  void plan(Resumption rehearsed, Report report) throws IOException {
    boolean namesOwnSource = predecessors.contains(rehearsed.source());
    predecessors.requireCurrent(rehearsed);
    // requireCurrent has just added the new file's own source, which normally must go again: its
    // rows are those of the new file. The exception is "--source till --supersede till" with ids.
    // The file then replaces the earlier loads of that source, and ids tell which entries stay.
    if (!namesOwnSource || !input.options().has(Option.SOURCE) || !input.options().hasIds()) {
      predecessors.remove(rehearsed.source());
    }
    // A source with a successor was dealt with when it was superseded, so a repeated run skips it.
    predecessors.all().removeIf(file -> file.history().successor() != null);
    RecentFiles recent = new RecentFiles(bookmarks.recent());
    Set<String> withdrawn = new HashSet<>(predecessors.sources());
    withdrawn.add(rehearsed.source());
    OtherFiles others = new OtherFiles(target, bookmarks, withdrawn);
    for (Stored file : predecessors.all()) {
      classifyEntries(file, rehearsed.found, others, report);
      // A reloaded file has exactly the rows that it had, so it is no failed download.
      if (!input.options().has(Option.FORCE) && !predecessors.isReloaded(file)) {
        new FailedDownload(input, file).requireUnlikely();
      }
      if (toVoid.size() > 0
          && rehearsed.coverage.hasMovedOnFrom(recent.coverageOf(file.source()))) {
        requireForce(
            "rows-before",
            "the file begins later than %s, and would void the rows before its first day too. If those still count, load it as a file that overlaps, and supersede nothing"
                .formatted(file.history().path()));
      }
    }
    if (predecessors.all().isEmpty() && input.options().has(Option.SUPERSEDE)) {
      report.note("is the named load or has superseded it already, so nothing is voided");
    }
    warnOfSharedRows(others, report);
    report.superseded = toVoid.size();
  }

  private void requireForce(String code, String why) {
    if (!input.options().has(Option.FORCE)) {
      throw LoadException.refusal(
          Problem.question(
                  code, "", "nothing was changed, because " + why, "To void them, add --force")
              .or("Void them too", Option.FORCE, true));
    }
  }

  private void warnOfSharedRows(OtherFiles others, Report report) {
    // A reload needs no such note. The user reloads each file in turn, and an old entry is voided
    // with the last file that has it.
    if (spared.size() > 0 && !input.options().has(Option.RELOAD)) {
      report.note(
          "lacks %s that will still count, because of %s. A row is voided once all files that have it are superseded or undone"
              .formatted(Plural.rows(spared.size()), String.join(" and ", others.keeping)));
    }
    boolean anyHasIds =
        predecessors.all().stream().anyMatch(one -> !"".equals(one.history().ids()));
    if (toVoid.size() > 0 && anyHasIds && !others.uncertain.isEmpty()) {
      requireForce(
          "rows-shared",
          "it may void rows that %s has too, since the record of that file's rows is incomplete. Load that file again first"
              .formatted(String.join(" or ", others.uncertain)));
    }
  }

  /**
   * Asks the node, in a dry run, what voiding each entry of a predecessor would do. {@code
   * inNewFile} has the entries that rows of the new file have found by their ids.
   */
  private void classifyEntries(Stored file, EntrySet inNewFile, OtherFiles others, Report report) {
    History history = file.history();
    EntrySet entries = new EntrySet();
    entries.addAll(history.rows());
    history.loads().forEach(load -> entries.addAll(load.added));
    if (history.lacksSkippedRows(file.bookmark())) {
      report.note(
          "cannot void the rows of %s that were skipped as known, because its record does not list them. If it lacks any of those, void them with parley correct"
              .formatted(history.path()));
    }
    // Rows without ids are found by their numbers in the source, and others by their places.
    long numbers = "".equals(history.ids()) ? file.bookmark().entries() : 0;
    Stream<String> unplaced =
        Stream.concat(
            Load.numbered(file.source(), 1, numbers, history::hasSkipped),
            history.loads().stream().flatMap(load -> load.unconfirmed.stream()));
    Consumer<JsonObject> answers = answer -> classify(answer, history, inNewFile, others);
    RowCorrections.voidAll(
        target, Stream.concat(unplaced, entries.events()), reason, true, answers);
    if (entries.isLossy() || inNewFile.isLossy() || toVoid.isLossy()) {
      throw refusal(
          "the load of %s is too fragmented to supersede. Void its rows with parley correct"
              .formatted(history.path()));
    }
  }

  /**
   * Decides from the node's answer what becomes of one entry. The first case that fits applies:
   *
   * <ol>
   *   <li>The new file has its id, so the load itself deals with it.
   *   <li>A load has voided it already, perhaps an interrupted run of this one.
   *   <li>It is erased, or a person has voided it. It needs no void, but the new file may have its
   *       row again. Unless an id is sure to keep that out, the user must answer with {@code
   *       --removed-rows}.
   *   <li>Another current file has it, so it is spared.
   *   <li>It is listed for voiding. If the node would not void it, the whole supersession is
   *       refused.
   * </ol>
   */
  private void classify(JsonObject answer, History file, EntrySet inNewFile, OtherFiles others) {
    String was = answer.getString("was", "");
    boolean byLoad = RowCorrections.isByALoad(answer);
    boolean removed = was.equals("erased") || (was.equals("voided") && !byLoad);
    // Rows that share an id are numbered by position. If Alice's row was erased as r1 and the new
    // file has her after Bob, she would come back as r1#2. So this test precedes even case 1.
    if (removed && input.options().numbersIds()) {
      Recognition.requireAnswer("entries of " + file.path(), input);
    }
    JsonObject entry = JsonText.member(answer, "corrects");
    if (inNewFile.contains(entry)) {
      return;
    }
    notInNewFile.add(entry);
    if (was.equals("voided") && byLoad) {
      return;
    }
    // A hash of the row does not recognise it once a value has changed, or a member has moved.
    boolean known = file.sharesIds(input.options()) && !History.ROW_IDS.equals(file.ids());
    if (removed) {
      if (!known) {
        Recognition.requireAnswer("entries of " + file.path(), input);
      }
    } else if (others.keep(entry)) {
      spared.add(entry);
    } else if (answer.getString("outcome", "").equals("voided")) {
      toVoid.add(JsonText.member(answer, "replaces"));
      // With the same ids, the new file lacks the row. Otherwise it may have its wrong version.
      if (was.equals("replaced") && !byLoad && !known) {
        requireForce(
            "rows-corrected",
            "it would void entries of %s that somebody has corrected. To keep the corrections, load it as a file that overlaps, and supersede nothing"
                .formatted(file.path()));
      }
    } else {
      String why = answer.getString("detail", "It has expired, or is only in the archive.");
      throw refusal("an entry of %s cannot be voided: %s".formatted(file.path(), why));
    }
  }

  /** Whether this entry is the one that counts for an event that will be voided. */
  boolean voids(JsonObject place) {
    return toVoid.contains(place);
  }

  static LoadException refusal(String why) {
    return LoadException.refusal(Problem.of("nothing was changed, because " + why));
  }

  /**
   * Fails early if the user may not void entries. A dry run needs no role, so this sends an invalid
   * correction: the node checks the role first, and then answers 400.
   */
  static void requireCorrector(Target target) {
    try {
      var _ = target.retrying(() -> target.corrections("{}\n", false));
    } catch (Target.Failure e) {
      if (e.status != 400) {
        throw e.saying("nothing was changed: " + e.reason());
      }
    }
  }

  /**
   * Voids the listed entries, and records in each predecessor that it is superseded. The new file
   * must be stored by now.
   */
  void complete(String successor) {
    RowCorrections.voidAll(target, toVoid.events(), reason, false, _ -> {});
    boolean replacesOwnLoads = predecessors.contains(successor);
    // The new file's own record is rewritten too, to clear its list of pending predecessors.
    predecessors.refresh(successor);
    StringBuilder lines = new StringBuilder();
    for (Stored file : predecessors.all()) {
      History old = file.history();
      String next = file.source().equals(successor) ? null : successor;
      if (replacesOwnLoads && next == null) {
        // The file has replaced the earlier loads of its own --source. The last load is the new
        // one.
        old.loads().stream()
            .limit(Math.max(0, old.loads().size() - 1))
            .forEach(load -> load.superseded = true);
      }
      // Undoing the last file that has a spared entry must void it. OtherFiles collects these
      // entries from all loads of all sources, so it does not matter which load has them.
      old.latest().ifPresent(load -> load.spared.addAll(spared));
      EntrySet rows = next == null ? old.rows().without(notInNewFile) : old.rows();
      History now = new History(old.ids(), old.path(), old.loads(), rows, List.of(), next);
      lines.append(bookmarks.save(file, file.bookmark(), now));
    }
    var _ = target.retrying(() -> target.write(lines.toString()));
    target.requireReplicated();
  }
}

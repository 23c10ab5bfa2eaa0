package io.parley.app.load;

import io.parley.app.load.Bookmarks.Stored;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.app.load.read.Input;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Replaces earlier files with a new one, for {@code --supersede} and {@code --reload}.
 *
 * <p>A <b>source</b> is the stream's record of one file, or of all inputs that were given the same
 * {@code --source}. The sources to replace are the <b>predecessors</b>, and the new file's source
 * is their <b>successor</b>. A source is <b>current</b> until it is superseded or undone.
 *
 * <ol>
 *   <li>The constructor finds the predecessors: by name for {@code --supersede}, and by content for
 *       {@code --reload}.
 *   <li>The caller makes a dry run of the new file, which finds the entries that have its ids.
 *   <li>{@link #plan} lists the predecessors' entries that neither the new file nor another current
 *       file has. It refuses if one of them cannot be voided, or if the new file looks like a
 *       {@link FailedDownload}. Nothing has been written so far.
 *   <li>The caller loads the new file.
 *   <li>{@link #complete} voids the listed entries, and marks the predecessors as superseded.
 *       Voiding comes last, so that no data is lost if the node refuses a new row.
 * </ol>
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
  private final Map<String, Stored> predecessors = new LinkedHashMap<>();

  /** The current versions of the entries to void. */
  private final EntrySet lacking = new EntrySet();

  /** The entries that the new file lacks, and that stay because other current files have them. */
  private final EntrySet spared = new EntrySet();

  /** All entries of the predecessors that the new file lacks. */
  private final EntrySet dropped = new EntrySet();

  /** The sources that {@code --reload} has found to be this very file. */
  private final Set<String> reloaded = new HashSet<>();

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
    String given = input.options().text(Option.SUPERSEDE);
    if (given != null) {
      includeNamed(given);
    }
    if (input.options().has(Option.RELOAD)) {
      includeOwn();
    }
  }

  private void includeNamed(String given) {
    String name = given.replaceFirst("@[0-9]+$", "");
    List<Stored> named = nearest(one -> one.isCalled(name, one.history().path()));
    if (named.isEmpty()) {
      // An interrupted run of this file may have continued the named one, and taken over its path.
      named =
          nearest(
              one ->
                  one.history().path().equals(input.path())
                      && one.history().live().anyMatch(load -> one.isCalled(name, load.file)));
    }
    if (named.isEmpty()) {
      throw refusal("the stream remembers no load of %s; --loads lists them".formatted(given));
    }
    Stored last = named.get(named.size() - 1);
    Stored current = current(last);
    Stored file = current.isCalled(name, current.history().path()) ? current : last;
    if (!name.equals(given)) {
      requireOnly(file, load -> given.endsWith("@" + load.number));
    } else if (file.bookmark().marks().isEmpty() && !name.equals(file.source())) {
      requireOnlyLatest(file, name);
    }
    include(file);
  }

  private void includeOwn() throws IOException {
    reloaded.addAll(new EarlierReadings(target, bookmarks, input).sourcesWithSameRows());
    nearest(one -> reloaded.contains(one.source())).forEach(this::include);
    Optional<Stored> named =
        Optional.ofNullable(input.options().text(Option.SOURCE)).flatMap(this::read);
    if (predecessors.isEmpty() && named.isPresent()) {
      requireOnlyLatest(named.get(), input.fileName());
      include(named.get());
    } else if (predecessors.isEmpty()) {
      throw refusal(
          "--reload finds no load with this file's rows. If it was loaded in another form, name that load with --supersede. If it is new, leave out --reload");
    }
  }

  /** Inputs that share a {@code --source} may be different files, so a name means only the last. */
  private static void requireOnlyLatest(Stored file, String name) {
    long latest = file.history().live().mapToLong(load -> load.number).max().orElse(0);
    requireOnly(file, load -> load.number == latest && file.isCalled(name, load.file));
  }

  /**
   * Refuses to void loads that the user did not mean, because a source is superseded as a whole.
   * The check is skipped when an interrupted supersession is resumed.
   */
  private static void requireOnly(Stored file, Predicate<Load> meant) {
    Load other = file.history().live().filter(meant.negate()).findFirst().orElse(null);
    if (other != null && !file.history().superseding().contains(file.source())) {
      throw LoadException.refusal(
          Problem.of(
                  "nothing was changed, because the load %s of %s would be voided too. To replace one load, take it back with --undo, and then load this file. To replace all loads of that source, give --supersede %s"
                      .formatted(
                          other.name(file.source()), other.file, JsonText.quote(file.source())))
              .or("It replaces all loads of that source", Option.SUPERSEDE, file.source()));
    }
  }

  /**
   * The matching sources, oldest first. It prefers those with the input's path, then its folder.
   */
  private List<Stored> nearest(Predicate<Stored> fits) {
    List<Stored> all =
        bookmarks
            .all()
            .filter(one -> one.history().ids() != null && fits.test(one))
            .sorted(
                Comparator.comparingInt((Stored one) -> one.alias().length())
                    .thenComparing(Stored::alias))
            .toList();
    List<Stored> near =
        preferring(
            preferring(all, input.path()::equals),
            path -> folder(path).equals(folder(input.path())));
    List<String> paths = near.stream().map(one -> one.history().path()).distinct().toList();
    if (paths.size() > 1
        && near.stream().map(one -> current(one).source()).distinct().count() > 1) {
      throw refusal(
          "it may replace %s. Give --supersede with the whole path"
              .formatted(String.join(" or ", paths)));
    }
    return near;
  }

  private static List<Stored> preferring(List<Stored> all, Predicate<String> path) {
    List<Stored> some = all.stream().filter(one -> path.test(one.history().path())).toList();
    return some.isEmpty() ? all : some;
  }

  private static String folder(String path) {
    return path.substring(0, Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
  }

  private void include(Stored file) {
    if (predecessors.putIfAbsent(file.source(), file) == null) {
      file.history().superseding().forEach(source -> read(source).ifPresent(this::include));
    }
  }

  private Optional<Stored> read(String source) {
    return bookmarks.read(Bookmarks.id(source));
  }

  /** The end of a file's chain of successors. Two runs that raced may have made it a ring. */
  private Stored current(Stored file) {
    Set<String> seen = new HashSet<>();
    while (seen.add(file.source())) {
      file = Optional.ofNullable(file.history().successor()).flatMap(this::read).orElse(file);
    }
    return file;
  }

  List<String> sources() {
    return List.copyOf(predecessors.keySet());
  }

  /** Refuses a predecessor that a third file has superseded, and otherwise adds its successor. */
  void requireCurrent(Resumption tried) {
    read(tried.source()).ifPresent(this::include);
    for (Stored file : List.copyOf(predecessors.values())) {
      Stored current = current(file);
      if (current.bookmark().lines() > 0 && !predecessors.containsKey(current.source())) {
        throw refusal(
            "%s has been superseded by %s. To replace that, give --supersede %s"
                .formatted(
                    file.history().path(),
                    current.history().path(),
                    JsonText.quote(current.alias())));
      }
      include(current);
    }
  }

  /** Finds the entries to void, after a dry run of the file that has met no problem. */
  void plan(Resumption tried, Report report) throws IOException {
    boolean meant = predecessors.containsKey(tried.source());
    requireCurrent(tried);
    // A file does not supersede its own source, unless --source has given that other rows before.
    if (!meant || !input.options().has(Option.SOURCE) || !input.options().hasIds()) {
      predecessors.remove(tried.source());
    }
    predecessors.values().removeIf(file -> file.history().successor() != null);
    RecentFiles recent = new RecentFiles(bookmarks.recent());
    Set<String> withdrawn = new HashSet<>(predecessors.keySet());
    withdrawn.add(tried.source());
    OtherFiles others = new OtherFiles(target, bookmarks, withdrawn);
    for (Stored file : predecessors.values()) {
      survey(file, tried.found, others, report);
      if (!input.options().has(Option.FORCE) && !reloaded.contains(file.source())) {
        new FailedDownload(input, file, bookmarks).requireUnlikely(report);
      }
      if (lacking.size() > 0 && tried.coverage.hasMovedOnFrom(recent.coverageOf(file.source()))) {
        report.note(
            "begins later than %s, and voids the rows before its first day too. If those still count, load a file of only those rows with --removed-rows restore, and give a rolling export ids and --replace instead of --supersede"
                .formatted(file.history().path()));
      }
    }
    if (predecessors.isEmpty() && input.options().has(Option.SUPERSEDE)) {
      report.note("is the named load or has superseded it already, so nothing is voided");
    }
    warnOfSharedRows(others, report);
    report.superseded = lacking.size();
  }

  private void warnOfSharedRows(OtherFiles others, Report report) {
    // A reload goes through all files, and the last one that has an old entry voids it.
    if (spared.size() > 0 && !input.options().has(Option.RELOAD)) {
      report.note(
          "lacks %s that will still count, because of %s. A row is voided once all files that have it are superseded or undone"
              .formatted(Plural.rows(spared.size()), String.join(" and ", others.keeping())));
    }
    boolean sharable =
        predecessors.values().stream().anyMatch(one -> !"".equals(one.history().ids()));
    if (lacking.size() > 0 && sharable && !others.uncertain().isEmpty()) {
      report.note(
          "may void rows that %s has too, because the record of that file's rows is incomplete. To keep them, load that file again with --removed-rows restore"
              .formatted(String.join(" or ", others.uncertain())));
    }
  }

  private void survey(Stored file, EntrySet kept, OtherFiles others, Report report) {
    History history = file.history();
    Voids voids =
        new Voids(target, reason, true, answer -> note(answer, history, kept, others, report));
    EntrySet entries = new EntrySet();
    entries.addAll(history.rows());
    if ("".equals(history.ids())) {
      Load.forEachNumber(
          file.source(), 1, file.bookmark().entries(), history::hasSkipped, voids::add);
    }
    for (Load load : history.loads()) {
      entries.addAll(load.added);
      load.unconfirmed.forEach(voids::add);
    }
    if (history.lacksSkippedRows(file.bookmark())) {
      report.note(
          "cannot void the rows of %s that version 1.0.0 skipped as known. If it lacks any of those, void them with parley correct"
              .formatted(history.path()));
    }
    entries.forEachEvent(voids::add);
    voids.flush();
    if (entries.isLossy() || kept.isLossy() || lacking.isLossy()) {
      throw refusal(
          "the load of %s is too fragmented to supersede. Void its rows with parley correct"
              .formatted(history.path()));
    }
  }

  private void note(
      JsonObject answer, History file, EntrySet kept, OtherFiles others, Report report) {
    String was = answer.getString("was", "");
    boolean byLoad = RowCorrections.isByALoad(answer);
    boolean removed = was.equals("erased") || (was.equals("voided") && !byLoad);
    // Rows that share an id are numbered by position, so a removed one may now have another's id.
    if (removed && input.options().numbersIds() && !input.options().restores()) {
      throw Recognition.mayComeBack("entries of " + file.path());
    }
    JsonObject entry = JsonText.member(answer, "corrects");
    if (kept.contains(entry)) {
      return;
    }
    dropped.add(entry);
    if (was.equals("voided") && byLoad) {
      return;
    }
    if (removed) {
      // A hash of the row does not recognise it once a value has changed.
      boolean known = file.sharesIds(input.options()) && !History.ROW_IDS.equals(file.ids());
      if (!known && !input.options().restores()) {
        throw Recognition.mayComeBack("entries of " + file.path());
      }
    } else if (others.keep(entry)) {
      spared.add(entry);
    } else if (answer.getString("outcome", "").equals("voided")) {
      lacking.add(JsonText.member(answer, "replaces"));
      if (was.equals("replaced") && !byLoad) {
        report.note("voids entries of %s that somebody had corrected".formatted(file.path()));
      }
    } else {
      String why = answer.getString("detail", "It has expired, or is only in the archive.");
      throw refusal("an entry of %s cannot be voided: %s".formatted(file.path(), why));
    }
  }

  /** Whether it will void the event for which this entry counts. */
  boolean voids(JsonObject place) {
    return lacking.contains(place);
  }

  static LoadException refusal(String why) {
    return LoadException.refusal(Problem.of("nothing was changed, because " + why));
  }

  /** A dry run needs no role, so this sends an invalid correction: the role is checked first. */
  void requireCorrector() {
    try {
      var unused = target.retrying(() -> target.corrections("{}\n", false));
    } catch (Target.Failure e) {
      if (e.status != 400) {
        throw e.saying("nothing was changed: " + e.reason());
      }
    }
  }

  /** Voids the listed entries, and marks the predecessors. The new file must be stored by now. */
  void complete(String successor) {
    Voids voids = new Voids(target, reason, false, answer -> {});
    lacking.forEachEvent(voids::add);
    voids.flush();
    boolean itself = predecessors.containsKey(successor);
    read(successor).ifPresent(own -> predecessors.put(successor, own));
    StringBuilder lines = new StringBuilder();
    for (Stored file : predecessors.values()) {
      History old = file.history();
      String next = file.source().equals(successor) ? null : successor;
      if (itself && next == null) {
        old.loads().stream()
            .limit(Math.max(0, old.loads().size() - 1))
            .forEach(load -> load.superseded = true);
      }
      old.latest().ifPresent(load -> load.spared.addAll(spared));
      EntrySet rows = next == null ? old.rows().without(dropped) : old.rows();
      History now = new History(old.ids(), old.path(), old.loads(), rows, List.of(), next);
      Stored marked = new Stored(file.source(), file.alias(), file.bookmark(), now);
      lines.append(bookmarks.save(marked, !file.bookmark().marks().isEmpty()));
    }
    var unused = target.retrying(() -> target.write(lines.toString()));
    target.requireReplicated();
  }
}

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
 * Puts a file in the place of earlier ones, its <b>predecessors</b>, and voids the rows that it
 * lacks.
 *
 * <p>A dry run of the file finds the entries that it shares with them by id. {@link #plan} checks
 * that all their other entries can be voided. Only then is the file loaded, and {@link #complete}
 * voids last, so that a row which the node refuses costs no data.
 *
 * <p>After a crash, a predecessor's name may already mean the new file. That file's batches
 * therefore record its predecessors, which a repeated run or the next file takes over. A superseded
 * file keeps its bookmark, so that loading it again adds nothing.
 */
final class Supersession {
  private final Target target;
  private final Bookmarks bookmarks;
  private final Input input;
  private final String reason;
  private final Map<String, Stored> predecessors = new LinkedHashMap<>();
  private final EntrySet lacking = new EntrySet();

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
    Comparison comparison = new Comparison(input, bookmarks.all().toList());
    nearest(one -> comparison.changeOf(one.bookmark()).orElse("").equals(Comparison.OPTION_DIFFERS))
        .forEach(this::include);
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

  /** Each load of a source that the user named may have been another file, even under one name. */
  private static void requireOnlyLatest(Stored file, String name) {
    long latest = file.history().live().mapToLong(load -> load.number).max().orElse(0);
    requireOnly(file, load -> load.number == latest && file.isCalled(name, load.file));
  }

  /** A source is superseded as a whole. One that has begun to supersede itself has passed this. */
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

  /** The versions of one file, oldest first. The input's path, then its folder, settles a doubt. */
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

  /** Finds the entries to void, after a dry run of the file that has met no problem. */
  void plan(Resumption tried, Report report) {
    boolean meant = predecessors.containsKey(tried.source());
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
    // Only a source that the user names can have had other rows than the file has now.
    if (!meant || !input.options().has(Option.SOURCE) || !input.options().hasIds()) {
      predecessors.remove(tried.source());
    }
    predecessors.values().removeIf(file -> file.history().successor() != null);
    RecentFiles recent = new RecentFiles(bookmarks.recent());
    for (Stored file : predecessors.values()) {
      survey(file, tried.found, report);
      if (lacking.size() > 0 && tried.coverage.hasMovedOnFrom(recent.coverageOf(file.source()))) {
        report.note(
            "begins later than %s, and voids the rows before its first day too. If those still count, load a file of only those rows with --removed-rows restore, and give a rolling export ids and --replace instead of --supersede"
                .formatted(file.history().path()));
      }
    }
    if (predecessors.isEmpty() && input.options().has(Option.SUPERSEDE)) {
      report.note("is the named load or has superseded it already, so nothing is voided");
    }
    report.superseded = lacking.size();
  }

  private void survey(Stored file, EntrySet kept, Report report) {
    History history = file.history();
    Voids voids = new Voids(target, reason, true, answer -> note(answer, history, kept, report));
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
    // Release 1.0.0 recorded only the entries that a load had added.
    if (!"".equals(history.ids())
        && history.rows().size() == 0
        && entries.size() < file.bookmark().lines()
        && history.loads().stream().allMatch(load -> load.unconfirmed.isEmpty())) {
      report.note(
          "cannot void the rows of %s that version 1.0.0 skipped as known. If it lacks any of those, void them with parley correct"
              .formatted(history.path()));
    }
    entries.forEachEvent(voids::add);
    voids.flush();
    if (entries.isLossy() || kept.isLossy() || lacking.isLossy()) {
      throw refusal("the entries of %s lie between too many others".formatted(history.path()));
    }
  }

  private void note(JsonObject answer, History file, EntrySet kept, Report report) {
    String was = answer.getString("was", "");
    boolean byLoad = RowCorrections.isByALoad(answer);
    boolean removed = was.equals("erased") || (was.equals("voided") && !byLoad);
    // Rows that share an id are numbered by position, so a removed one may now have another's id.
    if (removed && input.options().numbersIds() && !input.options().restores()) {
      throw Recognition.mayComeBack("entries of " + file.path());
    }
    if (kept.contains(JsonText.member(answer, "corrects")) || (was.equals("voided") && byLoad)) {
      return;
    }
    if (removed) {
      // A hash of the row does not recognise it once a value has changed.
      boolean known = file.sharesIds(input.options()) && !History.ROW_IDS.equals(file.ids());
      if (!known && !input.options().restores()) {
        throw Recognition.mayComeBack("entries of " + file.path());
      }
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

  /** Runs once the file is stored as this source. */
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
      History now = new History(old.ids(), old.path(), old.loads(), old.rows(), List.of(), next);
      Stored marked = new Stored(file.source(), file.alias(), file.bookmark(), now);
      lines.append(bookmarks.save(marked, !file.bookmark().marks().isEmpty()));
    }
    var unused = target.retrying(() -> target.write(lines.toString()));
    target.requireReplicated();
  }
}

package io.parley.app.load;

import io.parley.app.load.Attempt.End;
import io.parley.app.load.Books.Entry;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** One seed of {@link LoadSimulationTest}: a user who loads a shop's exports. */
@NullMarked
final class LoadRun {
  private static final int STEPS = 10;
  private static final int MAX_ATTEMPTS = 8;

  private final List<String> steps = new ArrayList<>();

  private final List<Entry> erased = new ArrayList<>();

  /** The rows that a load has voided as missing, which the records of their files then forget. */
  private final Set<Sale> forgotten = new HashSet<>();

  private final SimulatedNode node = new SimulatedNode();
  private final Random random;
  private final Path folder;
  private final Consumer<String> events;
  private final Exporter exporter;
  private final LoadOptions usualIds;
  private final boolean expert;
  private Books books = new Books();
  private LoadOptions lastOptions = LoadOptions.NONE;
  private int files;

  /** The time of the latest row that was ever loaded. */
  private String loadedUntil = "";

  /** {@code events} is told what has happened, so that a test can see what its seeds reach. */
  LoadRun(long seed, Path folder, Consumer<String> events) {
    // Neighbouring seeds would give a Random the same first draws.
    this.random = new Random(new SplittableRandom(seed).nextLong());
    this.folder = folder;
    this.events = events;
    this.exporter = new Exporter(random, steps::add);
    this.expert = random.nextBoolean();
    if (random.nextInt(3) == 0) {
      usualIds = LoadOptions.NONE;
    } else if (exporter.hasIds) {
      usualIds = LoadOptions.NONE.with(Option.ID_FIELD, "Order ID");
    } else {
      usualIds = LoadOptions.NONE.with(Option.ROW_IDS, random.nextBoolean());
    }
  }

  void run() {
    try {
      exporter.sell();
      for (int step = 0; step < STEPS; step++) {
        switch (books.files.isEmpty() ? 0 : random.nextInt(13)) {
          case 1, 2 -> repeat();
          case 3, 4 -> correct();
          case 5 -> undo();
          case 6 -> loadBroken();
          case 7 -> loseLoad();
          case 8 -> erase();
          default -> loadNext();
        }
        if (!erased.isEmpty() && step % 3 == 0) {
          pipeErased();
        }
        requireErased();
      }
    } catch (RuntimeException | AssertionError e) {
      throw new AssertionError("\n" + String.join("\n", steps) + "\n" + e.getMessage(), e);
    }
  }

  private Export nextExport() {
    if (random.nextInt(4) > 0) {
      exporter.sell();
    }
    while (random.nextInt(3) == 0) {
      exporter.restate();
    }
    return exporter.export();
  }

  /** An expert uses the options rightly. Anybody else sometimes forgets or declines the ids. */
  private LoadOptions optionsFor(Export export) {
    if (!expert) {
      return switch (random.nextInt(20)) {
        case 0 -> LoadOptions.NONE.with(Option.ID_FIELD, exporter.hasIds ? null : "");
        case 1, 2 -> LoadOptions.NONE;
        default -> usualIds;
      };
    }
    for (Books.File file : books.files) {
      if (file.load() != null
          && books.named(file.export().name()).equals(Optional.of(file))
          && export.from().compareTo(file.export().from()) <= 0
          && books.isReplacedBy(file, export)
          && random.nextBoolean()) {
        return usualIds.with(Option.SUPERSEDE, file.export().name());
      }
    }
    return usualIds.with(Option.REPLACE, usualIds.has(Option.ID_FIELD));
  }

  private void loadNext() {
    Export export = nextExport();
    LoadOptions options = optionsFor(export);
    if (random.nextInt(4) == 0) {
      node.crashAfter(random.nextInt(4), random.nextBoolean());
      options = options.with(Option.BATCH, 1 + random.nextInt(4) + export.rows().size() / 6);
    }
    load(export, options, false);
    node.cancelCrash();
  }

  /** Loads an earlier file again, perhaps under another name. */
  private void repeat() {
    Books.File file = random.nextBoolean() ? lastFile() : pick(books.files);
    Export export = file.export();
    boolean renamed = random.nextInt(3) == 0;
    steps.add("The user finds %s again.".formatted(export.name()));
    events.accept("repeat");
    load(renamed ? export.named("copy-" + export.name()) : export, usualIds, true);
  }

  /** A restore loses a load, and the user repeats it. Headquarters has kept the lost entries. */
  private void loseLoad() {
    Export export = nextExport();
    LoadOptions options = optionsFor(export);
    Books saved = books.copy();
    int backup = node.backup();
    load(export, options, false);
    LoadOptions answers = lastOptions;
    Set<String> lost = node.appendedSince(backup);
    steps.add("A restore loses that load.");
    events.accept("restore");
    node.restore(backup);
    books = saved;
    if (random.nextInt(4) > 0) {
      boolean renamed = !options.hasIds() && random.nextInt(3) == 0;
      load(renamed ? export.named("again-" + export.name()) : export, options, false);
      Set<String> again = node.appendedSince(backup);
      Broken.unless(
          !answers.equals(lastOptions) || lost.isEmpty() || again.isEmpty() || lost.equals(again),
          "the same answers after a restore give the lost identities",
          lost,
          again);
    }
  }

  /** Runs the command, again after a crash, and again with each true answer. */
  private void load(Export export, LoadOptions first, boolean repeated) {
    Answers answers = new Answers(books, export, repeated);
    boolean plain = isPlain(export, complete(first), repeated);
    Path path = write(export);
    LoadOptions options = first;
    JsonObject choice = null;
    JsonObject report = JsonValue.EMPTY_JSON_OBJECT;
    boolean stored = false;
    boolean crashed = false;
    for (int attempts = 1; !stored; attempts++) {
      Broken.unless(attempts <= MAX_ATTEMPTS, "the questions end");
      lastOptions = options;
      Attempt attempt = Attempt.of(node, path, options, steps::add);
      if (attempt.end() == End.CRASHED) {
        events.accept("crash");
        crashed = true;
        continue;
      }
      Broken.unless(
          !plain || attempt.messages().isEmpty(), "a plain load neither stops nor warns", attempt);
      stored = attempt.end() == End.FINISHED;
      if (stored) {
        report = attempt.report();
        if (choice != null) {
          Attempt.requireTotal(choice, "after", node.counted(), "a choice tells its total");
        }
        continue;
      }
      List<JsonObject> chosen = answers.to(attempt.messages(), options);
      if (chosen.isEmpty()) {
        events.accept("stop without a true answer, at " + kind(attempt));
        break;
      }
      events.accept("answer");
      events.accept("answer to " + kind(attempt));
      choice = chosen.getFirst();
      options = options.with(JsonText.member(choice, "options"));
    }
    options = complete(options);
    List<Sale> counted = node.counted();
    if (!stored) {
      Broken.unless(
          Books.same(books.counted(), counted),
          crashed ? "a repeat finishes a crashed load" : "a load that stops has changed nothing");
      return;
    }
    events.accept(plain ? "plain load" : "other load");
    String name = report.getString("load", null);
    String source = report.getString("source");
    Books expected = expected(export, options, source, repeated);
    Broken.unless(
        Books.same(expected.counted(), counted),
        repeated ? "a repeat changes nothing" : "the total is the model's",
        "too many:",
        Books.minus(counted, expected.counted()),
        "too few:",
        Books.minus(expected.counted(), counted));
    if (!repeated
        && !options.supersedes()
        && !options.has(Option.NEW_FILE)
        && !"separate".equals(options.text(Option.OVERLAP))) {
      List<Sale> twice = books.moved(export).stream().filter(counted::contains).toList();
      twice.forEach(_ -> events.accept("a moved row that nothing tells from a new sale"));
      Broken.unless(
          twice.stream().noneMatch(books::isLate),
          "a row that moves into a loaded time counts once",
          twice);
    }
    if (repeated && name == null) {
      return;
    }
    boolean onlyAdded =
        !options.supersedes()
            && Books.minus(books.counted(), counted).isEmpty()
            && books.where(one -> one.counted() != null && !expected.has(one)).isEmpty();
    boolean own = books.files.stream().noneMatch(file -> Objects.equals(file.load(), name));
    expected.files.add(
        new Books.File(files, export, own ? name : null, source, ids(options), onlyAdded));
    if ("void".equals(options.text(Option.MISSING)) && options.hasIds()) {
      forgotten.addAll(Books.minus(books.counted(), counted));
    }
    books = expected;
    loadedUntil = Collections.max(List.of(loadedUntil, export.to()));
    steps.add("The total is %s.".formatted(Sale.total(counted)));
  }

  /** The books after a load that has finished. */
  private Books expected(Export export, LoadOptions options, String source, boolean repeated) {
    files++;
    // A file that equals a loaded one, or its beginning, may be a repeat or a short download. Its
    // load may store nothing, unless the user has said that it is complete.
    boolean copy =
        books.files.stream().anyMatch(file -> file.export().text().startsWith(export.text()))
            && !"void".equals(options.text(Option.MISSING));
    Set<Integer> superseded = superseded(options, source);
    Books next;
    if (repeated || (copy && Books.same(books.counted(), node.counted()))) {
      events.accept("a copy of a loaded file, which stores nothing");
      next = books.holding(export, files);
    } else {
      next = new Verdict(books, export, options, superseded, events).expected(files);
    }
    next.superseded.addAll(superseded);
    return next;
  }

  /** A source is superseded with all its files, but not by a file that continues it. */
  private Set<Integer> superseded(LoadOptions options, String source) {
    Set<Integer> all = new HashSet<>(books.superseded);
    Optional.ofNullable(options.text(Option.SUPERSEDE))
        .flatMap(books::named)
        .map(Books.File::source)
        .filter(named -> !named.equals(source))
        .ifPresent(
            named ->
                books.files.stream()
                    .filter(file -> file.source().equals(named))
                    .forEach(file -> all.add(file.number())));
    return all;
  }

  /** The code of the problem at which a run has stopped, or else the beginning of its message. */
  private static String kind(Attempt attempt) {
    JsonObject problem = attempt.messages().getFirst();
    String words = problem.getString("message").replaceAll("\\S*[0-9.]\\w\\S*|\\S*[0-9]\\S*", "…");
    return problem.getString("code", words.substring(0, Math.min(words.length(), 70)));
  }

  private LoadOptions complete(LoadOptions options) {
    return new Loader(node, SimulatedNode.STREAM).columns().complete(options);
  }

  private static String ids(LoadOptions options) {
    return options.has(Option.ID_FIELD) ? "idField" : options.hasIds() ? "rowIds" : "";
  }

  /** Whether anybody could see that the file is fine. */
  private boolean isPlain(Export export, LoadOptions options, boolean repeated) {
    // A row that was voided before its load was undone keeps files of that name from coming back.
    if (options.supersedes()
        || books.entries.stream().anyMatch(entry -> entry.files().isEmpty())
        || books.files.stream().anyMatch(file -> !file.ids().equals(ids(options)))) {
      return false;
    }
    boolean later =
        books.entries.stream().allMatch(one -> one.exported().time().compareTo(export.from()) < 0)
            && books.where(one -> export.rows().containsKey(one.sale())).isEmpty();
    if (later || books.files.isEmpty()) {
      // An erased entry does not tell its file, so it may be of one that no longer counts. If no
      // file's record has it, it may even be of a pipe, whose time is unknown.
      return later
          && (erased.isEmpty()
              || options.has(Option.ID_FIELD)
              || (loadedUntil.compareTo(export.from()) < 0
                  && erased.stream().map(Entry::exported).noneMatch(forgotten::contains)));
    }
    Export last = lastFile().export();
    boolean grown = export.name().equals(last.name()) && export.text().startsWith(last.text());
    boolean untouched =
        books
            .where(
                one ->
                    export.rows().containsKey(one.sale()) && (one.isTouched() || !one.isIn(export)))
            .isEmpty();
    if (repeated) {
      return grown && untouched && export.text().equals(last.text()) && lastFile().load() != null;
    }
    // The beginning of an earlier file may be a download that was cut short.
    return untouched
        && books.files.stream()
            .map(file -> file.export().text())
            .noneMatch(text -> text.startsWith(export.text()) && !text.equals(export.text()))
        && books.lacking(export).isEmpty()
        && books.lookalikes(export).isEmpty()
        && (options.has(Option.ID_FIELD) || (grown && books.files.size() == 1));
  }

  /** A nightly job does not look at the file, and nobody answers its questions. */
  private void loadBroken() {
    Export whole = nextExport();
    LoadOptions options = optionsFor(whole);
    var _ = Attempt.of(node, write(exporter.broken(whole)), options, steps::add);
    events.accept("broken file");
    Broken.unless(Books.same(books.counted(), node.counted()), "a broken file changes nothing");
    if (random.nextBoolean()) {
      steps.add("The download is repeated.");
      load(whole, options, false);
    }
  }

  /** A person corrects or voids an entry that no other one equals. */
  private void correct() {
    List<Entry> candidates = unmistakable();
    if (candidates.isEmpty()) {
      return;
    }
    Entry entry = pick(candidates);
    Sale right = random.nextBoolean() ? null : entry.exported().costing(20_000 + steps.size());
    steps.add(
        right == null
            ? "A person voids %s.".formatted(entry.exported())
            : "A person corrects %s to %s.".formatted(entry.exported(), right));
    events.accept("correction");
    node.correct(entry.exported(), right);
    books.entries.set(books.entries.indexOf(entry), entry.counting(right));
    Broken.unless(Books.same(books.counted(), node.counted()), "a correction counts");
  }

  /** For the totals, an erasure is a void. But the loader can no longer read the row. */
  private void erase() {
    List<Entry> candidates = unmistakable();
    if (candidates.isEmpty()) {
      return;
    }
    Entry entry = pick(candidates);
    steps.add("A person erases %s.".formatted(entry.exported()));
    events.accept("erasure");
    node.erase(entry.exported());
    erased.add(entry);
    books.entries.set(books.entries.indexOf(entry), entry.counting(null));
    Broken.unless(Books.same(books.counted(), node.counted()), "an erasure counts");
  }

  /** A job sends the row that was erased last through a pipe. */
  private void pipeErased() {
    Sale row = erased.getLast().exported();
    String text =
        (exporter.hasIds ? "Order ID," : "")
            + "Date,Item,Total\n"
            + row.toString().replace(' ', ',')
            + "\n";
    LoadOptions options = complete(usualIds).with(Option.CSV, true);
    Attempt attempt = Attempt.piped(node, text, options);
    steps.add("A job pipes %s with %s. %s".formatted(row, options, attempt));
    events.accept("pipe");
    Broken.unless(Books.same(books.counted(), node.counted()), "a pipe brings no erased row back");
  }

  /** No payload has an erased row, unless that is the row of another sale too. */
  private void requireErased() {
    for (Entry entry : erased) {
      Broken.unless(
          exporter.hadAnotherLike(entry.sale(), entry.exported())
              || node.holding(entry.exported()).isEmpty(),
          "no erased entry is left",
          entry.exported());
    }
  }

  /** The entries that count as they were loaded, and that no other one equals. */
  private List<Entry> unmistakable() {
    List<Sale> exported = books.entries.stream().map(Entry::exported).toList();
    return books.where(
        one ->
            !one.isTouched()
                && Collections.frequency(exported, one.exported()) == 1
                && books.where(other -> other.sale() == one.sale()).size() == 1);
  }

  /** Undoes a load that has only added rows, as have all later ones. */
  private void undo() {
    Books.File file = random.nextBoolean() ? lastFile() : pick(books.files);
    List<Books.File> since = books.files.subList(books.files.indexOf(file), books.files.size());
    String load = file.load();
    if (load == null || !since.stream().allMatch(one -> one.onlyAdded() && one.load() != null)) {
      return;
    }
    steps.add("The user undoes %s, the load of %s.".formatted(load, file.export().name()));
    JsonObject result;
    try {
      result = new Loader(node, SimulatedNode.STREAM).undo(load, null, false);
    } catch (LoadException e) {
      steps.add("It stops: " + e.getMessage());
      events.accept("refused undo");
      Broken.unless(since.size() > 1, "the latest load can be undone");
      Broken.unless(Books.same(books.counted(), node.counted()), "a refused undo changes nothing");
      return;
    }
    events.accept("undo");
    boolean latest = since.size() == 1;
    books = books.without(file);
    List<Sale> surplus = Books.minus(node.counted(), books.counted());
    List<Sale> deficit = Books.minus(books.counted(), node.counted());
    Broken.unless(surplus.isEmpty(), "an undo voids the rows that no other file has", surplus);
    Broken.unless(deficit.isEmpty(), "an undo keeps the rows of other files", deficit, result);
    if (latest && random.nextBoolean()) {
      load(file.export(), usualIds, false);
    }
  }

  private Books.File lastFile() {
    return books.files.get(books.files.size() - 1);
  }

  private Path write(Export export) {
    try {
      return Files.writeString(folder.resolve(export.name()), export.text());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private <T> T pick(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}

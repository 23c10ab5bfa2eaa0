package io.parley.app.load;

import io.parley.app.load.Bookmarks.Stored;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.app.load.read.Input;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Finds the source of a file by its content, so that renaming, copying or truncating the file
 * neither doubles nor loses a line. A <b>source</b> is the stream's record of one file, with a
 * {@link Bookmark} of the lines that were appended.
 *
 * <p>The file is compared with the <b>candidates</b>: its <b>namesake</b>, which is the latest file
 * with the same name, and all files that begin with the same lines. The first case that fits
 * applies:
 *
 * <ol>
 *   <li>A candidate begins with the whole file, and is longer. The file is only a <b>prefix</b> of
 *       it, and adds nothing.
 *   <li>The file begins with all lines of a candidate, and continues that source.
 *   <li>The file looks like a candidate that was edited. It is refused, unless ids or options keep
 *       its rows from counting twice.
 *   <li>The file is new. Its alias is {@code STREAM:NAME}, or {@code STREAM:NAME#2} and so on for
 *       later <b>generations</b> of that name. The alias is also its source if its rows have ids;
 *       otherwise see {@link SourceNames}.
 * </ol>
 *
 * <p>For example, sales.csv is loaded with 100 rows on Monday. On Tuesday it has 120, and continues
 * its source with row 101, even if it was renamed. A backup with Monday's 100 rows is then a
 * prefix. If row 80 is edited, the file is refused. Next month's sales.csv has other rows, and
 * becomes generation 2. {@link SimilarFiles} words the refusal.
 */
final class Recognition {

  /** So many first lines of two files may be equal by chance. */
  private static final int FEW_LINES = 3;

  private final Target target;
  private final Input input;
  private final LoadOptions options;
  private final Bookmarks bookmarks;
  private final SourceNames names;
  private final SimilarFiles similar;
  private final String stream;
  private final String name;
  private final boolean newFile;

  /** The id of each source of the stream, with its {@link Bookmark#fingerprint} if it has one. */
  private final Map<String, Optional<String>> fingerprints;

  /**
   * With {@code --new-file}, or if it supersedes another, a file is new unless it continues an
   * appended one.
   */
  Recognition(Target target, Bookmarks bookmarks, String stream, Input input) {
    this.target = target;
    this.bookmarks = bookmarks;
    this.names = new SourceNames(target, bookmarks, stream, input);
    this.stream = stream;
    this.input = input;
    this.options = input.options();
    this.name = input.fileName();
    this.newFile = options.supersedes() || options.has(Option.NEW_FILE);
    this.similar = new SimilarFiles(target, input, options, newFile);
    this.fingerprints = bookmarks.list();
  }

  static String source(String stream, String name, int generation) {
    return stream + ":" + name + (generation == 1 ? "" : "#" + generation);
  }

  /**
   * Returns the source of the file, or refuses the file, by the four cases in the class comment.
   */
  Resumption recognise(Report report) throws IOException {
    int generation = freeGeneration();
    Set<Stored> candidates = new LinkedHashSet<>();
    Optional<Stored> namesake = Optional.empty();
    // The namesake is the latest generation with lines. A later one whose loads are all undone has
    // none, and becomes a candidate only for the check of its removed rows below.
    for (int earlier = generation - 1; earlier > 0; earlier--) {
      Optional<Stored> stored = bookmarks.cached(id(earlier));
      stored.ifPresent(candidates::add);
      if (stored.filter(one -> one.bookmark().lines() == 0).isEmpty()) {
        namesake = stored;
        break;
      }
    }
    Comparison comparison = compare(candidates);
    // A source that the file must not continue is dropped, and the others are tried.
    while (isNewExportOfSuperseded(comparison)
        || (options.has(Option.NEW_FILE)
            && comparison.continued().filter(this::mayBeChance).isPresent())) {
      Stored outgrown = comparison.continued().orElseThrow();
      candidates.remove(outgrown);
      namesake = namesake.filter(one -> !one.source().equals(outgrown.source()));
      comparison = new Comparison(input, candidates);
    }
    Optional<Stored> continued = comparison.continued();
    Optional<Stored> including = newFile ? Optional.empty() : comparison.including();
    // Case 1. If the file also equals a whole candidate, it is that one, and case 2 applies.
    if (including.isPresent() && !comparison.isUnchanged()) {
      similar.notePrefix(including.get(), comparison.lines(), report);
      Resumption prefix = resumption(including.get().source(), including.get().alias());
      prefix.copied = comparison.lines();
      return prefix;
    }
    // A few equal lines may be chance. Unless HEAD lines show which source the file continues, it
    // must not be a prefix of a longer one that could not be confirmed. That happens if a bad line
    // has stopped the comparison, or if the file ends at a line without a stored hash, such as
    // line 90 of 120. Loading it as new would count those lines twice.
    if (continued.filter(stored -> stored.bookmark().lines() >= Bookmark.HEAD).isEmpty()) {
      comparison.requireComplete();
      comparison
          .possiblyIncluding()
          .ifPresent(stored -> similar.refuseChanged(stored, "it is shorter"));
    }
    if (continued.isPresent()) {
      return continueSource(continued.get(), comparison.isUnchanged(), report.listener.notes());
    }
    // The file may be that of an undone load, whose erased or voided rows must stay out.
    for (Stored undone : candidates) {
      if (undone.bookmark().lines() == 0 && !options.has(Option.NEW_FILE)) {
        requireNoneComesBack(undone.history(), input);
      }
    }
    return beginSource(generation, namesake, comparison, report.listener.notes());
  }

  private Resumption continueSource(Stored continued, boolean unchanged, Consumer<String> notes) {
    String alias = continued.alias();
    String answer = options.text(Option.OVERLAP);
    boolean answered = "same".equals(answer) || options.has(Option.MISSING, Option.SUPERSEDE);
    if (mayBeChance(continued) && !answered && (!unchanged || answer != null)) {
      throw LoadException.refusal(
          Problem.question(
                  "overlap-unclear",
                  "",
                  "the file begins with the %s of %s. Are these the same events? Nothing was appended"
                      .formatted(
                          Plural.rows(continued.bookmark().lines()), continued.history().path()),
                  "If they are, add --overlap same. If they only look the same, add --new-file")
              .or("They are the same events, and count once", Option.OVERLAP, "same")
              .or("They are other events, and count too", Option.NEW_FILE, true));
    }
    if (!alias.replaceFirst("#[0-9]+$", "").equals(source(stream, name, 1))) {
      notes.accept("begins with the lines of source \"%s\", and continues it".formatted(alias));
    }
    requireNoneComesBack(continued.history(), input);
    return resumption(continued.source(), alias);
  }

  /**
   * Whether the file may begin with this one's rows although it is another till's. It is not if it
   * has that file's path, to which the rotation of a log may have added something.
   */
  private boolean mayBeChance(Stored earlier) {
    return !options.hasIds()
        && !options.has(Option.TEXT, Option.GROWING)
        && !input.path().startsWith(earlier.history().path())
        && (earlier.bookmark().lines() <= FEW_LINES
            || options.has(Option.NEW_FILE)
            || "separate".equals(options.text(Option.OVERLAP)));
  }

  /** Gives a new file its source, unless it looks like its namesake after an edit. */
  private Resumption beginSource(
      int generation, Optional<Stored> namesake, Comparison comparison, Consumer<String> notes)
      throws IOException {
    String alias = source(stream, name, generation);
    if (namesake.isPresent() && comparison.lines() > 0) {
      Stored earlier = namesake.get();
      comparison
          .changeOf(earlier.bookmark())
          .ifPresent(change -> similar.refuseChanged(earlier, change));
      if (!similar.sharesIds(earlier) && !options.supersedes()) {
        // This is no warning, because the plan reports the rows that the two files share.
        notes.accept(
            "differs from the earlier file with this name, so it is loaded as source \"%s\""
                .formatted(alias));
      }
    }
    // Rows with ids need no source to identify them, so the alias will do. For other rows, the
    // source is named after the content. But if the alias has entries without a bookmark (see
    // freeGeneration), it stays the source, so that Resumption meets them and refuses the file.
    String source =
        options.hasIds() || hasEntries(generation) ? alias : names.unused(fingerprints.keySet());
    if (!options.hasIds()
        && !options.has(Option.FORCE)
        && names.dependsOnFileName()
        && target.hasLostEntries()) {
      throw LoadException.refusal(
          Problem.question(
                  "name-after-restore",
                  "",
                  "headquarters has entries that this site has lost in a restore, and knows this file by its name. If it had another name before the restore, give it that name, or its rows count twice there. Nothing was appended",
                  "If it has its old name, or is new, add --force")
              .or("It has its old name, or is new", Option.FORCE, true));
    }
    return resumption(source, alias);
  }

  /**
   * Whether the file begins with all rows of a superseded source and has more, but is another file,
   * which must not continue that source.
   *
   * <p>For example, a.csv had row 1, and was superseded by b.csv with rows 2 and 1. Now c.csv has
   * rows 1, 2 and 3. If it continued a.csv, its row 1 would be traced to the voided entry of a.csv,
   * and not to that of b.csv, which counts. Rows with ids are traced by those, so they have no such
   * problem. Text and {@code --growing} files are logs, which are expected to continue.
   *
   * <p>The superseded file itself may still grow and continue its source. It is known by its path,
   * unless its successor has overwritten that path.
   */
  private boolean isNewExportOfSuperseded(Comparison comparison) throws IOException {
    Stored old = comparison.continued().orElse(null);
    String successor = old == null ? null : old.history().successor();
    if (old == null
        || successor == null
        || options.hasIds()
        || options.has(Option.TEXT, Option.GROWING)) {
      return false;
    }
    String path = old.history().path();
    boolean overwritten =
        bookmarks
            .cached(Bookmarks.id(successor))
            .filter(one -> one.history().path().equals(path))
            .isPresent();
    long lines = old.bookmark().lines();
    return (overwritten || !path.equals(input.path()))
        && Bookmark.readWhile(input, read -> read.lines() <= lines).lines() > lines;
  }

  /** Without the same ids, nothing tells which rows of a file were erased or voided before. */
  static void requireNoneComesBack(History history, Input input) {
    if (history.removed() > 0 && !history.sharesIds(input.options())) {
      requireAnswer(
          Plural.entries(history.removed()) + " of the undone load of " + history.path(), input);
    }
  }

  /** Only a {@link Plan} can leave out the rows that these entries may have been. */
  static void requireAnswer(String entries, Input input) {
    boolean maySkip = Planner.canCompare(input) && input.format().isTable();
    if (input.options().restores() || (maySkip && input.options().has(Option.REMOVED_ROWS))) {
      return;
    }
    Problem question =
        Problem.question(
            "rows-erased",
            "",
            entries
                + " had been erased or voided, and this file may bring them back. Nothing was appended",
            (maySkip ? "To leave them out, add --removed-rows skip. " : "")
                + "If the file has no row that must stay out, add --removed-rows restore");
    throw LoadException.refusal(
        (maySkip ? question.or("Leave such rows out", Option.REMOVED_ROWS, "skip") : question)
            .or("Store all rows of this file", Option.REMOVED_ROWS, "restore"));
  }

  /**
   * Adds the files that begin with the same lines to the candidates, and compares the file with
   * all.
   */
  private Comparison compare(Set<Stored> candidates) throws IOException {
    String own = Bookmark.fingerprintOf(input);
    addFiles(candidates, other -> other.filter(text -> Bookmark.areRelated(text, own)).isPresent());
    Comparison listed = new Comparison(input, candidates);
    // The search can end if the file equals a source, or continues one of HEAD lines or more. If
    // that source's bookmark is bare, a longer bare one may fit too.
    boolean identified =
        listed.isUnchanged()
            || listed
                .continued()
                .filter(stored -> !stored.bookmark().isBare())
                .filter(stored -> stored.bookmark().lines() >= Bookmark.HEAD)
                .isPresent();
    // Otherwise the sources without a fingerprint, such as the bare ones, are tried too.
    // They come last because each must be read, at the cost of a request.
    return !identified && addFiles(candidates, Optional::isEmpty)
        ? new Comparison(input, candidates)
        : listed;
  }

  /**
   * Adds the sources whose fingerprint passes the test, and returns whether any was new. Sources
   * that the user named with {@code --source} are never recognised by content.
   */
  private boolean addFiles(Set<Stored> candidates, Predicate<Optional<String>> fingerprint) {
    return candidates.addAll(
        fingerprints.entrySet().stream()
            .filter(source -> fingerprint.test(source.getValue()))
            .flatMap(source -> bookmarks.cached(source.getKey()).stream())
            .filter(stored -> stored.source().startsWith(stream + ":"))
            .toList());
  }

  /** Returns the first generation of the file's name that no earlier file has taken. */
  private int freeGeneration() {
    for (int generation = 1; ; generation++) {
      if (fingerprints.containsKey(id(generation))) {
        continue;
      }
      boolean used = hasEntries(generation);
      // The constructor's list lacked this register, so another run has just written it.
      if (bookmarks.read(id(generation)).isPresent()) {
        throw Resumption.raced();
      }
      // Only --unchecked, or a deleted register, leaves entries without a bookmark. Such a
      // generation is passed over, with one exception. If it is the first, no second has entries,
      // and the user has not said that the file is new, the entries are probably those of this very
      // file. It then gets that generation, so that Resumption refuses to double them.
      if (!used || (generation == 1 && !newFile && !hasEntries(2))) {
        return generation;
      }
    }
  }

  private boolean hasEntries(int generation) {
    return names.hasEntries(source(stream, name, generation));
  }

  private String id(int generation) {
    return Bookmarks.id(source(stream, name, generation));
  }

  private Resumption resumption(String source, String alias) {
    boolean listed = fingerprints.getOrDefault(Bookmarks.id(source), Optional.empty()).isPresent();
    return new Resumption(
        target,
        bookmarks,
        source,
        alias,
        listed ? Resumption.Kind.FILE : Resumption.Kind.UNLISTED_FILE,
        input);
  }
}

package io.parley.app.load;

import io.parley.app.load.Bookmarks.Stored;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.app.load.read.Input;
import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The sources that a new file replaces in a {@link Supersession}.
 *
 * <p>{@code --supersede} names one by a load, a source, an alias or the end of a path. {@code
 * --reload} finds those that have the same rows as the file. If a source was itself superseding
 * others when its load was interrupted, those are included too, because their rows may still count.
 */
final class Predecessors {
  private final Bookmarks bookmarks;
  private final Input input;
  private final Map<String, Stored> bySource = new LinkedHashMap<>();

  /** The sources that {@code --reload} has found to be this very file. */
  private final Set<String> reloaded = new HashSet<>();

  Predecessors(Bookmarks bookmarks, Input input) throws IOException {
    this.bookmarks = bookmarks;
    this.input = input;
    String given = input.options().text(Option.SUPERSEDE);
    if (given != null) {
      includeNamed(given);
    }
    if (input.options().has(Option.RELOAD)) {
      includeReloaded();
    }
  }

  /**
   * Includes the source that {@code --supersede} names. A suffix such as {@code @2} names a load.
   */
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
      throw Supersession.refusal(
          "the stream remembers no load of %s; --loads lists them".formatted(given));
    }
    Stored last = named.stream().reduce(Predecessors::loadedLast).orElseThrow();
    Stored current = current(last);
    // A file that was superseded under the same name stands for its current version.
    Stored file = current.isCalled(name, current.history().path()) ? current : last;
    // If the user has named a load, the source must have no other. If a file's name leads to a
    // --source, whose bookmark has no marks, the source must hold only that file's load.
    if (!name.equals(given)) {
      requireOnly(file, load -> given.endsWith("@" + load.number));
    } else if (file.bookmark().marks().isEmpty() && !name.equals(file.source())) {
      requireOnlyLatest(file, name);
    }
    include(file);
  }

  /** An earlier generation of a name may have grown after a later one was loaded. */
  private static Stored loadedLast(Stored earlier, Stored later) {
    Instant since =
        later.history().latest().map(one -> Instant.parse(one.time)).orElse(Instant.MAX);
    return earlier.history().live().anyMatch(one -> Instant.parse(one.time).isAfter(since))
        ? earlier
        : later;
  }

  /** Includes the earlier loads of this very file, for {@code --reload}. */
  private void includeReloaded() throws IOException {
    reloaded.addAll(new EarlierReadings(bookmarks, input).sourcesWithSameRows());
    nearest(one -> reloaded.contains(one.source())).forEach(this::include);
    Optional<Stored> named =
        Optional.ofNullable(input.options().text(Option.SOURCE)).flatMap(this::read);
    if (bySource.isEmpty() && named.isPresent()) {
      requireOnlyLatest(named.get(), input.fileName());
      include(named.get());
    } else if (bySource.isEmpty()) {
      throw Supersession.refusal(
          "--reload finds no load with this file's rows. If it was loaded in another form, name that load with --supersede. If it is new, leave out --reload");
    }
  }

  /**
   * Refuses unless the source's only load that counts is that of the named file. The inputs that
   * share a {@code --source} may be different files.
   */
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
   * Returns the matching sources, oldest first: aliases are sorted by length and then by text, so
   * that generation #9 comes before #10. If some have the input's path, or else its folder, only
   * those count. It refuses if unrelated files remain.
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
      throw Supersession.refusal(
          "it may replace %s. Give --supersede with the whole path"
              .formatted(String.join(" or ", paths)));
    }
    return near;
  }

  /** Returns the sources whose path passes the test, or all if none does. */
  private static List<Stored> preferring(List<Stored> all, Predicate<String> path) {
    List<Stored> some = all.stream().filter(one -> path.test(one.history().path())).toList();
    return some.isEmpty() ? all : some;
  }

  private static String folder(String path) {
    return path.substring(0, Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
  }

  private void include(Stored file) {
    if (bySource.putIfAbsent(file.source(), file) == null) {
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
    return List.copyOf(bySource.keySet());
  }

  /**
   * Includes the new file's own source, and refuses if a file that is not included has superseded a
   * predecessor. A successor whose loads are all undone is included instead.
   */
  void requireCurrent(Resumption rehearsed) {
    read(rehearsed.source()).ifPresent(this::include);
    for (Stored file : List.copyOf(bySource.values())) {
      Stored current = current(file);
      if (current.bookmark().lines() > 0 && !bySource.containsKey(current.source())) {
        throw Supersession.refusal(
            "%s has been superseded by %s. To replace that, give --supersede %s"
                .formatted(
                    file.history().path(),
                    current.history().path(),
                    JsonText.quote(current.alias())));
      }
      include(current);
    }
  }

  /** The predecessors. Removing one from this collection takes it out of the supersession. */
  Collection<Stored> all() {
    return bySource.values();
  }

  boolean contains(String source) {
    return bySource.containsKey(source);
  }

  void remove(String source) {
    bySource.remove(source);
  }

  /** Whether {@code --reload} has found that this source has exactly the file's rows. */
  boolean isReloaded(Stored file) {
    return reloaded.contains(file.source());
  }

  /** Includes a source with what its register holds now, in place of any older record of it. */
  void refresh(String source) {
    read(source).ifPresent(now -> bySource.put(source, now));
  }
}

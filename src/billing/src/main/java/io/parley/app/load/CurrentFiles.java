package io.parley.app.load;

import io.parley.app.load.Bookmarks.Stored;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.Problem;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tells which loaded file a stream's entry belongs to, and which files rely on the entries of
 * others. A load <b>relies</b> on another file, its <b>provider</b>, if it skipped rows because
 * that file had equal ones. Registers are read only on demand.
 */
final class CurrentFiles {
  private final Bookmarks bookmarks;

  /** The sources that the running load is about to supersede. */
  private final List<String> leaving;

  /** The current files whose rows may have ids, with the leaving ones last; null until needed. */
  private @Nullable List<Stored> withIds;

  private final boolean byColumns;
  private @Nullable Stored lastOwner;
  private @Nullable List<Stored> all;

  CurrentFiles(Bookmarks bookmarks) {
    this(bookmarks, List.of(), false);
  }

  /**
   * Takes the sources that are about to be superseded. If one of them shares an entry with a file
   * that stays, {@link #of} names the file that stays.
   *
   * @param byColumns whether files with ids may also hold entries that have none
   */
  CurrentFiles(Bookmarks bookmarks, List<String> leaving, boolean byColumns) {
    this.bookmarks = bookmarks;
    this.leaving = leaving;
    this.byColumns = byColumns;
  }

  /** The file that has loaded the event; empty if a pipe or a program has appended it. */
  Optional<Stored> of(StoredRows.Event event) {
    String source = event.id() == null ? event.entry().getString("source", null) : null;
    return (source == null || byColumns ? listing(event) : Optional.<Stored>empty())
        .or(() -> source == null ? Optional.empty() : bookmarks.cached(Bookmarks.id(source)));
  }

  /** All files of the stream, also those that are undone or superseded. */
  List<Stored> all() {
    if (all == null) {
      all = bookmarks.all().toList();
    }
    return all;
  }

  private Optional<Stored> listing(StoredRows.Event event) {
    if (withIds == null) {
      withIds =
          all().stream()
              .filter(one -> one.history().successor() == null)
              // An undo rewinds the bookmark of a file with ids, whose other loads still count.
              .filter(one -> one.bookmark().lines() > 0 || one.history().isCurrent())
              // An empty rule means no ids. Null means that the rule was not recorded, so it may
              // have some.
              .filter(one -> !"".equals(one.history().ids()))
              .sorted(Comparator.comparing(one -> leaving.contains(one.source())))
              .toList();
    }
    // A file's entries mostly lie together, so the previous event's file is tried first. A leaving
    // file gets no such shortcut, because a file that stays may have this entry too.
    if (lastOwner == null || leaving.contains(lastOwner.source()) || !has(lastOwner, event)) {
      lastOwner = withIds.stream().filter(one -> has(one, event)).findFirst().orElse(null);
    }
    return Optional.ofNullable(lastOwner);
  }

  private static boolean has(Stored file, StoredRows.Event event) {
    History history = file.history();
    return history.rows().contains(event.entry())
        || history.live().anyMatch(load -> load.added.contains(event.entry()));
  }

  /**
   * Refuses to take back files whose entries stand for rows that another file has skipped.
   *
   * @param sources those of the files that are to be superseded
   */
  void requireNoneReliesOn(Collection<String> sources) {
    requireNoneReliesOn(sources, 0);
  }

  /**
   * Refuses to undo a load whose entries may stand for rows that another file has skipped.
   *
   * <p>Suppose that b.csv has skipped rows of a.csv, which has then grown and skipped rows of
   * b.csv. Each file relies on the other, so one of them can go first only because b.csv is known
   * not to need the second load of a.csv.
   */
  void requireNoneReliesOn(Stored file, Load load) {
    // If no earlier load counts, this one may have taken their place, and have their rows.
    boolean onlyAdds = file.history().live().anyMatch(earlier -> earlier.number < load.number);
    requireNoneReliesOn(List.of(file.source()), onlyAdds ? load.number : 0);
  }

  /** The loads of these sources with a number below {@code firstLoad} stay. */
  private void requireNoneReliesOn(Collection<String> sources, long firstLoad) {
    Predicate<Map.Entry<String, Long>> leaves =
        provider ->
            sources.contains(provider.getKey())
                ? provider.getValue() >= firstLoad
                : leadsTo(provider.getKey(), sources);
    for (Stored file : bookmarks.all().toList()) {
      if (sources.contains(file.source()) || file.history().successor() != null) {
        continue;
      }
      for (Load load : file.history().live().toList()) {
        if (load.skipped.providers.entrySet().stream().anyMatch(leaves)) {
          String cause =
              "nothing was changed, because %s skipped %s that the stream already had, and would lose them. Undo that load first, and load its file again afterwards"
                  .formatted(load.file, Plural.rows(load.skipped.size()));
          throw LoadException.refusal(
              Problem.of(cause + ". To undo it, give --undo " + load.name(file.source()))
                  .coded("rows-shared", cause));
        }
      }
    }
  }

  /** Whether another file has skipped rows of this source. */
  boolean isReliedOn(String source) {
    return bookmarks
        .all()
        .flatMap(file -> file.history().live())
        .anyMatch(load -> load.skipped.providers.containsKey(source));
  }

  /** Whether the provider, or a file that has since taken its place, is one of these sources. */
  private boolean leadsTo(String provider, Collection<String> sources) {
    Set<String> seen = new HashSet<>();
    String source = provider;
    while (source != null && !sources.contains(source) && seen.add(source)) {
      source =
          bookmarks.cached(Bookmarks.id(source)).map(one -> one.history().successor()).orElse(null);
    }
    return source != null && sources.contains(source);
  }
}

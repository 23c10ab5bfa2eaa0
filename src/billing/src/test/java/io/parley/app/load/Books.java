package io.parley.app.load;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The model of a stream: which sales must count, given the files that were loaded and what people
 * did. It knows each row's sale, which no loader does.
 */
@NullMarked
final class Books {
  /**
   * One version of a sale.
   *
   * @param exported its row in the files
   * @param counted the same, or a person's correction, or null after a person's void
   * @param files the numbers of the current files that have it
   */
  record Entry(int sale, Sale exported, @Nullable Sale counted, Set<Integer> files) {
    boolean isTouched() {
      return !exported.equals(counted);
    }

    boolean isIn(Export export) {
      return exported.equals(export.rows().get(sale));
    }

    /** Whether the sale is cancelled, has moved, or is in the file with other values. */
    boolean isOutdatedBy(Export export) {
      Sale now = export.truth().get(sale);
      return now == null
          || !now.time().equals(exported.time())
          || (export.rows().containsKey(sale) && !isIn(export));
    }

    Entry counting(@Nullable Sale other) {
      return new Entry(sale, exported, other, files);
    }

    Entry inFile(int file, boolean has) {
      Set<Integer> now = new HashSet<>(files);
      var _ = has ? now.add(file) : now.remove(file);
      return new Entry(sale, exported, counted, now);
    }
  }

  /**
   * A file that was loaded, and is not undone.
   *
   * @param load the name by which it can be undone; null if it has no load of its own
   * @param source the stream's record of it, which it shares with the files that continue it
   * @param ids the options that gave its rows ids
   * @param onlyAdded whether everything that counted before it still counted after it
   */
  record File(
      int number,
      Export export,
      @Nullable String load,
      String source,
      String ids,
      boolean onlyAdded) {}

  final List<Entry> entries = new ArrayList<>();
  final List<File> files = new ArrayList<>();

  /** The numbers of the files that the user has superseded. */
  final Set<Integer> superseded = new HashSet<>();

  Books copy() {
    Books copy = new Books();
    copy.superseded.addAll(superseded);
    copy.entries.addAll(entries);
    copy.files.addAll(files);
    return copy;
  }

  List<Sale> counted() {
    return entries.stream().map(Entry::counted).filter(Objects::nonNull).toList();
  }

  /** Whether it has this version of this very sale, and not only an equal row. */
  boolean has(Entry entry) {
    return !where(one -> one.sale == entry.sale && one.exported.equals(entry.exported)).isEmpty();
  }

  List<Entry> where(Predicate<Entry> test) {
    return entries.stream().filter(test).toList();
  }

  /**
   * The books after a perfect load of the file. A person's void outlasts any change of its sale.
   *
   * @param shown selects the outdated entries of which the load learns
   */
  Books with(Export export, int file, Predicate<Entry> shown) {
    Books next = holding(export, file);
    next.entries.removeIf(
        entry -> entry.counted != null && entry.isOutdatedBy(export) && shown.test(entry));
    export
        .rows()
        .forEach(
            (sale, row) -> {
              List<Entry> known = next.where(entry -> entry.sale == sale);
              if (known.stream().noneMatch(entry -> entry.isIn(export))) {
                next.entries.add(new Entry(sale, row, known.isEmpty() ? row : null, Set.of(file)));
              }
            });
    return next;
  }

  /** The books after a load that has stored nothing, and has recorded the file. */
  Books holding(Export export, int file) {
    Books next = copy();
    next.entries.replaceAll(entry -> entry.isIn(export) ? entry.inFile(file, true) : entry);
    return next;
  }

  /** The books after an undo. A row counts while any current file has it. */
  Books without(File file) {
    Books next = copy();
    next.files.remove(file);
    next.entries.replaceAll(entry -> entry.inFile(file.number, false));
    next.entries.removeIf(entry -> entry.files.isEmpty() && entry.counted != null);
    return next;
  }

  /** The entries in the file's time whose values it lacks. Of equal ones, outdated ones lack. */
  List<Entry> lacking(Export export) {
    List<Sale> rows = new ArrayList<>(export.rows().values());
    List<Entry> rest = new ArrayList<>(where(entry -> export.covers(entry.exported)));
    rest.removeIf(entry -> entry.isIn(export) && rows.remove(entry.exported));
    rest.removeIf(entry -> entry.isOutdatedBy(export) && rows.remove(entry.exported));
    rest.removeIf(entry -> entry.counted == null);
    return rest;
  }

  /** The file's rows that are equal by chance to the entry of a sale that the file lacks. */
  List<Sale> lookalikes(Export export) {
    List<Sale> others = new ArrayList<>();
    where(entry -> !entry.isIn(export) && (entry.counted == null || !entry.isOutdatedBy(export)))
        .forEach(entry -> others.add(entry.exported));
    List<Sale> rows = new ArrayList<>(export.rows().values());
    where(entry -> entry.isIn(export)).forEach(entry -> rows.remove(entry.exported));
    rows.removeIf(row -> !others.remove(row));
    return rows;
  }

  /** The file's new rows whose sales count with another time, which the file does not cover. */
  List<Sale> moved(Export export) {
    List<Sale> rows = new ArrayList<>();
    for (Entry old : where(one -> one.counted != null && !export.covers(one.exported))) {
      export
          .rows()
          .forEach(
              (sale, row) -> {
                if (export.movedFrom().getOrDefault(sale, 0) == old.sale
                    && row.cents() == old.exported.cents()
                    && where(one -> one.exported.equals(row)).isEmpty()) {
                  rows.add(row);
                }
              });
    }
    return rows;
  }

  /** Whether a current file has covered the row's time, and the files go on after it. */
  boolean isLate(Sale row) {
    List<Export> current =
        files.stream().filter(one -> !superseded.contains(one.number)).map(File::export).toList();
    return current.stream().anyMatch(one -> one.covers(row))
        && current.stream().anyMatch(one -> one.to().compareTo(row.time()) > 0);
  }

  /** The latest file with that name, or with that load or source. */
  Optional<File> named(String name) {
    String bare = name.replaceFirst("^s:(.*?)(#[0-9]+)?$", "$1");
    return files.stream()
        .filter(
            file ->
                file.export().name().equals(bare)
                    || String.valueOf(file.load()).startsWith(name + "@"))
        .reduce((earlier, later) -> later);
  }

  /** Whether the export has all that is still true of an earlier file. */
  boolean isReplacedBy(File file, Export export) {
    return where(entry -> entry.files.contains(file.number)).stream()
        .allMatch(entry -> entry.isIn(export) || entry.isOutdatedBy(export));
  }

  /** What is in the first list more often than in the second. */
  static List<Sale> minus(List<Sale> first, List<Sale> second) {
    List<Sale> rest = new ArrayList<>(first);
    second.forEach(rest::remove);
    return rest;
  }

  static boolean same(List<Sale> first, List<Sale> second) {
    return first.size() == second.size() && minus(first, second).isEmpty();
  }
}

package io.parley.app.load;

import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.app.load.read.HashTable;
import io.parley.app.load.read.Input;
import io.parley.app.load.read.Line;
import io.parley.app.load.table.ColumnNames;
import jakarta.json.JsonObject;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The columns of a stream's files, and a sample of the rows of the latest ones, as hashes. They lie
 * in one register. If two loads race to write it, the only loss is a warning.
 */
final class RecentFiles {
  private static final int MAX_FILES = 20;
  private static final int MAX_COLUMNS = 500;

  /** A sample has the first row, the last one, and so many with the lowest hashes. */
  private static final int SAMPLED = 64;

  private static final int HASH_CHARS = 12;

  /** {@code met} is when it last met entries of another load, in microseconds since 1970; or 0. */
  private record File(String source, String path, String ids, String rows, long met) {}

  private final Set<String> columns = new LinkedHashSet<>();
  private final List<File> files = new ArrayList<>();

  /** The columns that the latest load left out. */
  List<String> leftOut;

  RecentFiles(JsonObject value) {
    leftOut = JsonText.texts(value, "leftOut");
    columns.addAll(JsonText.texts(value, "columns"));
    for (JsonObject file : JsonText.objects(value, "files")) {
      files.add(
          new File(
              file.getString("source", ""),
              file.getString("path", ""),
              file.getString("ids", ""),
              file.getString("rows", ""),
              JsonText.number(file, "met")));
    }
  }

  JsonObject json() {
    return JsonText.object(
        "leftOut",
        leftOut.isEmpty() ? null : leftOut,
        "columns",
        columns,
        "files",
        files.stream()
            .map(
                file ->
                    JsonText.object(
                        "source",
                        file.source,
                        "path",
                        file.path,
                        "ids",
                        file.ids,
                        "rows",
                        file.rows,
                        "met",
                        file.met))
            .toList());
  }

  Set<String> columns() {
    return columns;
  }

  /** The files that have skipped or replaced entries which may be those of this load. */
  List<String> relyingOn(Bookmarks.Stored stored, Load load) {
    return files.stream()
        .filter(
            file -> !file.source.equals(stored.source()) && file.ids.equals(stored.history().ids()))
        .filter(file -> file.met >= micros(Instant.parse(load.time)))
        .map(File::path)
        .distinct()
        .toList();
  }

  private static long micros(Instant time) {
    return ChronoUnit.MICROS.between(Instant.EPOCH, time);
  }

  /** Returns whether it knew the source. */
  boolean forget(String source) {
    return files.removeIf(file -> file.source.equals(source));
  }

  /** Compares one input with the others, and samples it. */
  final class Scan {
    private final Input input;
    private final String source;
    private final String ids;
    private final Map<Long, File> others = new HashMap<>();
    private final TreeSet<Long> lowest = new TreeSet<>();
    private final List<String> header = new ArrayList<>();
    private long first = -1;
    private long last;
    private @Nullable File overlapped;
    private String place = "";
    private long shared;

    Scan(Input input, String source) {
      this.input = input;
      this.source = source;
      this.ids = History.idRule(input.options());
      for (File file : files) {
        if (!file.source.equals(source) && (ids.isEmpty() || !ids.equals(file.ids))) {
          for (int at = 0; at + HASH_CHARS <= file.rows.length(); at += HASH_CHARS) {
            others.put(Long.parseLong(file.rows, at, at + HASH_CHARS, 16), file);
          }
        }
      }
    }

    /** Lines of text and bare values are often equal by chance, so only objects are compared. */
    void see(Line line, boolean isNew) {
      if (line.fields().isEmpty()) {
        return;
      }
      last = hash(line);
      if (first < 0) {
        first = last;
        if (input.format().isTable()) {
          line.fields().keySet().forEach(name -> header.add(name.toString()));
        }
      }
      if (lowest.add(last) && lowest.size() > SAMPLED) {
        lowest.pollLast();
      }
      File other = isNew ? others.get(last) : null;
      if (other != null && shared++ == 0) {
        overlapped = other;
        place = line.place();
      }
    }

    /** A table's hash depends only on its values, in any order. */
    private long hash(Line line) {
      Collection<?> parts =
          input.format().isTable() ? line.fields().values() : List.of(line.payload());
      String text =
          parts.stream()
              .map(Object::toString)
              .filter(part -> !part.isBlank())
              .sorted()
              .collect(Collectors.joining("\n"));
      return HashTable.hash(text) >>> (Long.SIZE - 4 * HASH_CHARS);
    }

    /** Warns of rows that count twice, and remembers the input. */
    void finish(Report report) {
      if (overlapped != null) {
        report.warning(overlap(overlapped));
      }
      List<String> added =
          header.stream().filter(name -> ColumnNames.find(name, columns) == null).toList();
      if (ids.equals(History.ROW_IDS) && !columns.isEmpty() && !added.isEmpty()) {
        report.warning(
            Problem.of(
                    "the stream's earlier files lack the column %s, so a row with a value in it gets another id than it had there. If the files overlap, name the columns that they share with --id-field, beside --row-ids, from the first file on"
                        .formatted(JsonText.shown(added.get(0))))
                .in(added.get(0)));
      }
      added.stream().limit(Math.max(0, MAX_COLUMNS - columns.size())).forEach(columns::add);
      if (first >= 0) {
        lowest.addAll(List.of(first, last));
        long met =
            report.hasMetOthers()
                ? micros(Instant.now())
                : files.stream()
                    .filter(file -> file.source.equals(source))
                    .mapToLong(File::met)
                    .max()
                    .orElse(0);
        forget(source);
        files.add(
            new File(
                source,
                input.path(),
                ids,
                lowest.stream()
                    .map(hash -> HexFormat.of().toHexDigits(hash, HASH_CHARS))
                    .collect(Collectors.joining()),
                met));
        files.subList(0, Math.max(0, files.size() - MAX_FILES)).clear();
      }
    }

    private Problem overlap(File other) {
      String start =
          "%s has this row too, so the files overlap in at least %s, which will count twice. "
              .formatted(other.path, Plural.rows(shared));
      if (other.ids.equals(ids)) {
        return Problem.at(
                place,
                start
                    + "To count each row once, take back what is loaded with --undo, and load all files with --row-ids")
            .settledBy(Option.ROW_IDS);
      }
      return Problem.at(
          place,
          start
              + "That file got its ids in another way. Take back what is loaded with --undo, and give all files the same --id-field or --row-ids");
    }
  }
}

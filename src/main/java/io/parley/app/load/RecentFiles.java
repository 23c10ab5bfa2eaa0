package io.parley.app.load;

import io.parley.app.load.IdColumns.Proposal;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.app.load.read.HashTable;
import io.parley.app.load.read.Input;
import io.parley.app.load.read.Line;
import io.parley.app.load.table.ColumnNames;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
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
import java.util.stream.Stream;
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

  /** A member that an older command did not write is empty. */
  private record File(JsonObject json) {
    String source() {
      return json.getString("source", "");
    }

    String path() {
      return json.getString("path", "");
    }

    String ids() {
      return json.getString("ids", "");
    }

    /** When it last met entries of another load, in microseconds since 1970; or 0. */
    long met() {
      return JsonText.number(json, "met");
    }

    JsonObject coverage() {
      return JsonText.member(json, "coverage");
    }
  }

  private final Set<String> columns = new LinkedHashSet<>();
  private final List<File> files = new ArrayList<>();

  /** Each list of columns that a load left out. That of a whole file is empty. */
  final Set<List<String>> leftOut = new LinkedHashSet<>();

  RecentFiles(JsonObject value) {
    JsonText.objects(value, "readings").forEach(one -> leftOut.add(JsonText.texts(one, "leftOut")));
    if (leftOut.isEmpty() && !value.isEmpty()) {
      leftOut.add(List.of());
    }
    columns.addAll(JsonText.texts(value, "columns"));
    JsonText.objects(value, "files").forEach(file -> files.add(new File(file)));
  }

  JsonObject json() {
    return JsonText.object(
        "readings",
        leftOut.stream().map(names -> JsonText.object("leftOut", names)).toList(),
        "columns",
        columns,
        "files",
        files.stream().map(File::json).toList());
  }

  Set<String> columns() {
    return columns;
  }

  /** The files that have skipped or replaced entries which may be those of this load. */
  List<String> relyingOn(Bookmarks.Stored stored, Load load) {
    return files.stream()
        .filter(
            file ->
                !file.source().equals(stored.source()) && file.ids().equals(stored.history().ids()))
        .filter(file -> file.met() >= micros(Instant.parse(load.time)))
        .map(File::path)
        .distinct()
        .toList();
  }

  private static long micros(Instant time) {
    return ChronoUnit.MICROS.between(Instant.EPOCH, time);
  }

  /** The {@link TimeCoverage#summary} of a source; empty unless it is a recent one. */
  JsonObject coverageOf(String source) {
    return files.stream()
        .filter(file -> file.source().equals(source))
        .map(File::coverage)
        .findFirst()
        .orElse(JsonValue.EMPTY_JSON_OBJECT);
  }

  /** Returns whether it knew the source. */
  boolean forget(String source) {
    return files.removeIf(file -> file.source().equals(source));
  }

  /** Compares one input with the others, and samples it. */
  final class Scan {
    final TimeCoverage coverage = new TimeCoverage();
    private final IdColumns idColumns = new IdColumns();

    /** A short hash of the key that the user gave all rows; 0 if there is none. */
    private final int producer;

    /** The other files that may have the same producer, newest first. */
    private final List<File> related = new ArrayList<>();

    private final RewrittenRows rewritten;
    private boolean hasNewLines;

    /** The columns of new rows that another load left out. */
    private final Set<String> exposed = new TreeSet<>();

    private final List<String> watched;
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

      this.watched =
          leftOut.stream()
              .flatMap(List::stream)
              .flatMap(names -> Stream.of(names.split(",")))
              .toList();
      this.ids = History.idRule(input.options());
      String key = input.options().text(Option.KEY);
      this.producer = key == null ? 0 : (key.hashCode() & 0xffff) + 1;
      files.stream()
          .filter(file -> !file.source().equals(source) && !hasOtherKey(file))
          .forEach(file -> related.add(0, file));
      for (File file : related) {
        String rows = sharesIds(file) ? "" : file.json.getString("rows", "");
        for (int at = 0; at + HASH_CHARS <= rows.length(); at += HASH_CHARS) {
          others.putIfAbsent(Long.parseLong(rows, at, at + HASH_CHARS, 16), file);
        }
      }
      boolean settled =
          related.isEmpty() || (sharesIds(related.get(0)) && !ids.equals(History.ROW_IDS));
      this.rewritten =
          new RewrittenRows(
              settled
                  ? JsonValue.EMPTY_JSON_OBJECT
                  : JsonText.member(related.get(0).json, "cells"));
    }

    private boolean hasOtherKey(File file) {
      int other = file.json.getInt("producer", 0);
      return producer != 0 && other != 0 && other != producer;
    }

    private boolean sharesIds(File file) {
      return !ids.isEmpty() && ids.equals(file.ids());
    }

    /** Lines of text and bare values are often equal by chance, so only objects are compared. */
    void see(Line line, boolean isNew) {
      if (line.fields().isEmpty()) {
        return;
      }
      hasNewLines |= isNew;
      for (String name : watched) {
        if (isNew && input.format().find(line.fields(), name) != null) {
          exposed.add(name);
        }
      }
      coverage.see(line);
      idColumns.see(line);
      rewritten.see(line.fields());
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
      warnOfOptions(report);
      Proposal found =
          idColumns.propose(rewritten.columns(), input.options().text(Option.KEY_FIELD));
      // An id from columns lacks the key, so the rows of two shops would replace each other.
      boolean proposes =
          !input.options().has(Option.ID_FIELD, Option.CLOUDEVENTS)
              && found != null
              && !found.vague()
              && (producer == 0 || found.columns().stream().anyMatch(TimeCoverage::isShop));
      Proposal proposal = proposes ? found : null;
      report.proposedIds = proposal == null ? null : proposal.options();
      related.stream()
          .flatMap(file -> Stream.ofNullable(overlap(file, proposal, report)))
          .findFirst()
          .ifPresent(report::warning);
      List<String> added =
          header.stream().filter(name -> ColumnNames.find(name, columns) == null).toList();
      if (ids.equals(History.ROW_IDS) && !columns.isEmpty() && !added.isEmpty()) {
        report.warning(
            Problem.of(
                    "the stream's earlier files lack the column %s, so a row with a value in it gets another id than it had there. If the files overlap, %s"
                        .formatted(JsonText.shown(added.get(0)), reload(proposal)))
                .in(added.get(0)));
      }
      added.stream().limit(Math.max(0, MAX_COLUMNS - columns.size())).forEach(columns::add);
      if (first >= 0) {
        lowest.addAll(List.of(first, last));
        long met =
            report.hasMetOthers()
                ? micros(Instant.now())
                : files.stream()
                    .filter(file -> file.source().equals(source))
                    .mapToLong(File::met)
                    .max()
                    .orElse(0);
        forget(source);
        JsonObjectBuilder file = JsonText.builder().add("source", source).add("path", input.path());
        var rows = lowest.stream().map(hash -> HexFormat.of().toHexDigits(hash, HASH_CHARS));
        file.add("ids", ids).add("rows", rows.collect(Collectors.joining())).add("met", met);
        file.add("producer", producer).add("coverage", coverage.summary());
        if (found != null) {
          file.add("cells", RewrittenRows.summary(idColumns.sample, found.columns()));
        }
        files.add(new File(file.build()));
        files.subList(0, Math.max(0, files.size() - MAX_FILES)).clear();
      }
    }

    private void warnOfOptions(Report report) {
      if (!exposed.isEmpty()) {
        report.warning(
            Problem.of(
                    "an earlier load left out %s, and this one does not. If that must not be stored, add --leave-out, and erase the entries that have it"
                        .formatted(String.join(", ", exposed)))
                .or("Leave it out", Option.LEAVE_OUT, List.copyOf(exposed)));
      }
      if (report.count(Standing.CHANGED) > 0
          && related.stream().noneMatch(this::sharesIds)
          && files.stream().anyMatch(file -> hasOtherKey(file) && sharesIds(file))) {
        report.warning(
            Problem.of(
                "its rows replace entries of another --key, which is no part of an id. If both are to count, give each key its own stream, and load the other file again with --replace"));
      }
    }

    /** Null unless rows of the two files may count twice. */
    private @Nullable Problem overlap(File other, @Nullable Proposal proposal, Report report) {
      // A reload goes through the files oldest first, so the later ones are still to come.
      if (input.options().has(Option.RELOAD) && coverage.endsBefore(other.coverage())) {
        return null;
      }
      // A growing file is compared by its time only once.
      boolean compared =
          hasNewLines
              && coverage.sharesOwners(other.coverage())
              && files.stream().noneMatch(file -> file.source().equals(source));
      boolean restated =
          report.hasMetOthers() && (input.options().replaces() || ids.equals(History.ROW_IDS));
      TimeCoverage.Overlap time = compared ? coverage.overlap(other.coverage(), restated) : null;
      List<String> facts = new ArrayList<>();
      if (other.equals(overlapped)) {
        facts.add(
            "%s: %s has this row too, so the files overlap in at least %s, which will count twice"
                .formatted(place, other.path(), Plural.rows(shared)));
      } else if (time != null && (!sharesIds(other) || time.lacking() > 0)) {
        String effect =
            sharesIds(other)
                ? "This file lacks or changes %s of that time, which will still count"
                    .formatted(Plural.rows(time.lacking()))
                : "The rows of both files will count";
        facts.add(
            "the time from %s to %s is already loaded from %s. %s"
                .formatted(time.from(), time.to(), other.path(), effect));
      }
      // Where consecutive files touch, two different rows may be that similar by chance.
      boolean telling =
          !facts.isEmpty() || report.hasMetOthers() || (proposal != null && !proposal.numbered());
      if (compared && telling && other.equals(related.get(0)) && !rewritten.columns().isEmpty()) {
        facts.add(
            "%s has rows that differ from this file's only in %s, and both versions will count"
                .formatted(other.path(), String.join(" or ", rewritten.columns())));
      }
      if (facts.isEmpty()) {
        return null;
      }
      if (!other.ids().equals(ids)) {
        facts.add("That file got its ids in another way");
      }
      if (!sharesIds(other) || ids.equals(History.ROW_IDS)) {
        facts.add("To count each row once, " + reload(proposal));
      }
      // Superseding the previous export of a rolling window would void the rows that have left it.
      boolean whole = time != null && time.whole();
      // A source that the user named may hold other files too.
      String name = other.source().contains(":") ? other.source() : other.path();
      String option = "--supersede " + JsonText.quote(name);
      facts.add(
          whole
              ? "If this file replaces that one, load it with " + option
              : "To void all rows of that file that this one lacks, also those of other times, use "
                  + option);
      Problem problem =
          Problem.of(
              other.equals(overlapped) ? Problem.numberOf(place) : 0, String.join(". ", facts));

      return whole ? problem.or("It replaces " + other.path(), Option.SUPERSEDE, name) : problem;
    }

    private String reload(@Nullable Proposal proposal) {
      String advice =
          "load all files again, oldest first, with %s --reload, and later ones with --replace in place of --reload";
      if (proposal == null) {
        return advice.formatted("--id-field COLUMNS")
            + ". Name columns that the exporter never rewrites, and that tell a row from all others, also of other shops. If there are none, use --row-ids, and --leave-out for each column that may be rewritten";
      }
      return advice.formatted(proposal.flags())
          + (proposal.coarse() ? ". These ids need exports of whole days" : "");
    }
  }
}

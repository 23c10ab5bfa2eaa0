package io.parley.cli.statement;

import io.parley.app.statement.Heading;
import io.parley.app.statement.IdentityBlock;
import io.parley.app.statement.Line;
import io.parley.app.statement.Records;
import io.parley.app.statement.Statement;
import io.parley.app.statement.Summary;
import io.parley.app.statement.Tally;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.rows.Key;
import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import jakarta.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The entries of one statement, as far as they still exist. */
final class StoredStatement {
  /** An entry without a body may also be one that a user has appended in between. */
  private enum Kind {
    PRESENT,
    GONE_AMONG_IDENTITIES,
    GONE_AMONG_LINES
  }

  private record Part(Kind kind, Hash digest) {}

  final Statement statement;
  final List<IdentityBlock> identities = new ArrayList<>();

  /** By {@link Tally#keyOf key}. */
  final SortedMap<String, Line> lines = new TreeMap<>();

  private final Summary summary;
  private final List<Part> parts = new ArrayList<>();
  private final List<String> faults = new ArrayList<>();

  StoredStatement(Statement statement) {
    this.statement = statement;

    this.summary = statement.summary();
  }

  /** False if its opening or some of its identities are gone. */
  boolean read(LoggedStatements source) {
    return source.forEachEntry(statement, item -> add(item.entry()))
        && (count(Kind.GONE_AMONG_IDENTITIES) == 0
            || hasHash(kind -> kind != Kind.GONE_AMONG_IDENTITIES));
  }

  private void add(Entry entry) {
    if (!entry.hasBody()) {
      boolean early = entry.version() <= summary.place().linesAfter();
      parts.add(
          new Part(early ? Kind.GONE_AMONG_IDENTITIES : Kind.GONE_AMONG_LINES, entry.digest()));
    } else if (LoggedStatements.isOwn(entry)
        && LoggedStatements.read(entry, json -> add(entry, json))) {
      parts.add(new Part(Kind.PRESENT, entry.digest()));
    }
  }

  /** Returns whether the summary's hash covers the entry. */
  private boolean add(Entry entry, JsonObject json) {
    Heading heading = summary.heading();
    if (EntryRef.of(entry).equals(summary.place().opening())) {
      if (!Heading.parse(json).opening().build().equals(heading.opening().build())) {
        faults.add("its opening and its summary differ in the view, period, number or definition");
      }
      return false;
    }
    if (Records.is(json, Records.IDENTITIES, summary.id())) {
      IdentityBlock block = IdentityBlock.parse(json);
      // What corrections have done is recomputed from the log.
      if (block.kind() == IdentityBlock.Kind.BILLED) {
        identities.add(block);
      }
      return true;
    }
    if (!Records.is(json, Records.LINE, summary.id())) {
      return false;
    }
    Line line = Line.parse(heading.definition(), json);
    if (lines.put(Objects.requireNonNullElse(line.key(), Tally.NO_KEY), line) != null) {
      faults.add("key %s has more than one line".formatted(Values.quoted(line.key())));
    }
    if (!json.entrySet().containsAll(heading.title().build().entrySet())) {
      faults.add(
          "the line of key %s names another view, period or number"
              .formatted(Values.quoted(line.key())));
    }
    return true;
  }

  /** How many entries with an identity it lists. */
  long listed() {
    return identities.stream().mapToLong(block -> block.hashes().length).sum();
  }

  /** How many events with this identity it lists. */
  int listed(Key identity) {
    return IdentityBlock.find(identities, identity).size();
  }

  /** Whether it lists a row that has an identity and a body, or an equal copy of it. */
  boolean lists(ViewRow row) {
    return IdentityBlock.find(identities, Objects.requireNonNull(row.identity())).stream()
        .map(IdentityBlock.Listed::sighting)
        .anyMatch(one -> one == null || one.isSameAppend(row.sighting()));
  }

  private long count(Kind kind) {
    return parts.stream().filter(part -> part.kind() == kind).count();
  }

  private boolean hasHash(Predicate<Kind> covered) {
    ByteArrayOutputStream digests = new ByteArrayOutputStream();
    parts.stream()
        .filter(part -> covered.test(part.kind()))
        .forEach(part -> digests.writeBytes(part.digest().bytes()));
    return Hash.sha256(digests.toByteArray()).equals(summary.place().hash());
  }

  /** How many of its lines were erased or have expired. */
  long goneLines() {
    return Math.max(
        0, Math.min(count(Kind.GONE_AMONG_LINES), summary.figures().keys() - lines.size()));
  }

  /** Compares the entries with what the summary says of them. */
  void check(Findings findings) {
    faults.forEach(findings::differs);
    long gone = goneLines();
    if (lines.size() + gone != summary.figures().keys()) {
      findings.differs(
          "the summary says %s keys, but the statement has %s lines"
              .formatted(summary.figures().keys(), lines.size() + gone));
    }
    if (gone > 0) {
      findings.unchecked("%s of its lines are gone and could not be checked".formatted(gone));
    }
    if (gone > 0 && gone < count(Kind.GONE_AMONG_LINES)) {
      findings.unchecked(
          "its hash could not be checked, because other entries among its lines are gone too");
    } else if (!hasHash(
        kind -> kind == Kind.PRESENT || (gone > 0 && kind == Kind.GONE_AMONG_LINES))) {
      findings.differs("the summary's hash does not match the statement's entries");
    }
  }
}

package io.parley.cli.statement;

import io.parley.app.statement.Heading;
import io.parley.app.statement.Line;
import io.parley.app.statement.Records;
import io.parley.app.statement.Tally;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.rows.Bytes;
import io.parley.replica.Entry;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Sorts a statement's signed lines and its recomputed rows by key, so that they can be compared
 * with only one key at a time in memory.
 */
final class KeyedRows {
  /**
   * A signed line, or a row that this statement bills or credits, or that an earlier one has
   * billed.
   */
  enum Kind {
    LINE,
    BILLED,
    CREDITED,
    EARLIER
  }

  private final Heading heading;

  /**
   * A short record for each line, which {@link #countKeys} reads. It must run before {@link
   * #forEach}, because sections are read in the order of their creation.
   */
  private final ExternalSort.Section titles;

  /** The whole lines and the rows, which {@link #forEach} reads. */
  private final ExternalSort.Section contents;

  private long keys;

  KeyedRows(Heading heading, ExternalSort sort) {
    this.heading = heading;
    this.titles = sort.new Section();
    this.contents = sort.new Section();
  }

  /**
   * Adds a signed line.
   *
   * @param hasTitle whether the line names the view, period and number of its statement
   */
  void addLine(Line line, Entry entry, boolean hasTitle) {
    byte[] group = ExternalSort.groupOf(Objects.requireNonNullElse(line.key(), Tally.NO_KEY));
    long rank = entry.sequence();
    titles.add(group, rank, new Bytes.Writer().text(line.key()).natural(hasTitle ? 1 : 0));
    contents.add(group, rank, new Bytes.Writer().text(Kind.LINE.name()).bytes(entry.payload()));
  }

  void add(Kind kind, ViewRow row) {
    Bytes.Writer value = row.write(new Bytes.Writer(256).text(kind.name()));
    // The rank puts the rows of earlier statements last, as Tally.addEarlier requires.
    contents.add(ExternalSort.groupOf(Tally.keyOf(row)), kind == Kind.EARLIER ? 1 : 0, value);
  }

  /** Counts the keys that have a line, and reports repeated and foreign lines. */
  long countKeys(Findings.Differences faults) {
    titles.forEachGroup(
        "",
        lines -> {
          keys++;
          int seen = 0;
          for (Bytes.Reader in : lines) {
            String key = Values.quoted(in.text());
            if (seen++ > 0) {
              faults.add("key %s has more than one line".formatted(key));
            }
            if (in.count() == 0) {
              faults.add("the line of key %s names another view, period or number".formatted(key));
            }
          }
        });
    return keys;
  }

  /** Gives each key's signed line, if it has one, and what its rows add up to. */
  void forEach(BiConsumer<@Nullable Line, Tally> action) {
    ViewDefinition view = heading.definition();
    contents.forEachGroup(
        "adding up " + heading.period().name(),
        records -> {
          Line signed = null;
          // A group has one key, so the tally needs room for only one.
          Tally tally = new Tally(view, null, 1);
          for (Bytes.Reader in : records) {
            switch (Kind.valueOf(in.name())) {
              case LINE -> signed = Records.read(in.key().bytes(), json -> Line.parse(view, json));
              case BILLED -> tally.add(ViewRow.read(in));
              case CREDITED -> tally.credit(ViewRow.read(in));
              case EARLIER -> tally.addEarlier(ViewRow.read(in));
            }
          }
          action.accept(signed, tally);
        });
  }
}

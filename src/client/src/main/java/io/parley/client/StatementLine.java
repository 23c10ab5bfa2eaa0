package io.parley.client;

import io.parley.client.internal.Arguments;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.json.JsonObject;
import io.parley.client.internal.view.ViewValues;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The totals of one key in a statement, or of a part of them if the lines are split further. Two
 * are equal if their periods, groups and figures are. Immutable.
 *
 * @since 1.0.0
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know the Javadoc tag for hiding.
public final class StatementLine {
  private final JsonObject line;

  StatementLine(JsonObject line) {
    this.line = line;
  }

  /** Asks for lines that are split further, if there are any names. */
  static String splitBy(String path, String[] by) {
    if (by.length == 0) {
      return path;
    }
    return Nodes.withParameter(
        path,
        "by",
        Stream.concat(Stream.of("key"), Stream.of(by).map(name -> Arguments.name("by", name)))
            .distinct()
            .collect(Collectors.joining(",")));
  }

  /** Empty for the entries that have no key. */
  public Optional<String> key() {
    return line.findText("key");
  }

  /** Empty unless the lines are split by stream. */
  public Optional<String> stream() {
    return line.findText("stream");
  }

  /** Empty unless the lines are split by site and this one's entries came from one. */
  public Optional<String> site() {
    return line.findText("site");
  }

  /** The fields that the lines are split by, except those that this one's entries lack. */
  public Map<String, String> fields() {
    return ViewValues.present(line.object("fields"));
  }

  /** The number of its entries. */
  public long entries() {
    return line.number("entries");
  }

  /**
   * The number of entries of earlier statements that it takes back. Their counts and sums are
   * subtracted from its {@link #values}, which may then be negative.
   */
  public long credited() {
    return line.findNumber("credited").orElse(0);
  }

  /**
   * The values as text. It lacks an optional value that none of its entries has. It also lacks a
   * {@code unique} one if the lines are split, or in a supplement whose earlier entries are gone.
   */
  public Map<String, String> values() {
    return ViewValues.present(line.object("values"));
  }

  /**
   * A value as an exact number; empty if {@link #values} lacks it.
   *
   * @throws IllegalArgumentException as {@link ViewTotal#number} does
   */
  public Optional<BigDecimal> number(String value) {
    return ViewValues.number(line.object("values"), value);
  }

  private List<Object> content() {
    return List.of(
        line.text("start"),
        line.text("end"),
        key(),
        stream(),
        site(),
        fields(),
        entries(),
        credited(),
        values());
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof StatementLine that && content().equals(that.content());
  }

  @Override
  public int hashCode() {
    return content().hashCode();
  }

  @Override
  public String toString() {
    StringJoiner text = new StringJoiner(", ", "StatementLine[", "]");
    key().ifPresent(key -> text.add("key=" + key));
    stream().ifPresent(stream -> text.add("stream=" + stream));
    site().ifPresent(site -> text.add("site=" + site));
    return text.add("fields=" + fields())
        .add("entries=" + entries() + (credited() == 0 ? "" : ", credited=" + credited()))
        .add("values=" + values())
        .toString();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public Optional<String> getKey() {
    return key();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public Optional<String> getStream() {
    return stream();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public Optional<String> getSite() {
    return site();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public Map<String, String> getFields() {
    return fields();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public long getEntries() {
    return entries();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public long getCredited() {
    return credited();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public Map<String, String> getValues() {
    return values();
  }
}

package io.parley.client;

import io.parley.client.internal.json.JsonObject;
import io.parley.client.internal.view.ViewSelection;
import io.parley.client.internal.view.ViewValues;
import java.math.BigDecimal;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The values of one group of a view's entries, in one window. Two are equal if their windows,
 * groups and values are, whichever nodes computed them. Immutable.
 *
 * @since 1.0.0
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know the Javadoc tag for hiding.
public final class ViewTotal {
  /** What a page says about all its totals. */
  record Notes(ViewOmissions omissions, List<String> warnings, List<String> warningCodes) {
    static Notes of(JsonObject page) {
      return new Notes(new ViewOmissions(page), page.texts("warnings"), page.texts("warningCodes"));
    }
  }

  private final JsonObject total;
  private final ViewQuery query;
  private final Notes notes;

  ViewTotal(JsonObject total, ViewQuery query, Notes notes) {
    this.total = total;
    this.query = query;
    this.notes = notes;
  }

  /** The start of its window, even if the query begins later; empty without a window. */
  public Optional<OffsetDateTime> start() {
    return total.findText("start").map(OffsetDateTime::parse);
  }

  /** The start of the next window; empty without a window. */
  public Optional<OffsetDateTime> end() {
    return total.findText("end").map(OffsetDateTime::parse);
  }

  /** Empty unless the totals are by key and this group's entries have one. */
  public Optional<String> key() {
    return total.findText("key");
  }

  /** Empty unless the totals are by stream. */
  public Optional<String> stream() {
    return total.findText("stream");
  }

  /** Empty unless the totals are by site and this group's entries came from one. */
  public Optional<String> site() {
    return total.findText("site");
  }

  /** The fields that the totals are by, except those that this group's entries lack. */
  public Map<String, String> fields() {
    return ViewValues.present(total.object("fields"));
  }

  /** The values as text, except optional ones that none of its entries has. */
  public Map<String, String> values() {
    return ViewValues.present(total.object("values"));
  }

  /**
   * A value as an exact number; empty if it is optional and none of the entries has it.
   *
   * @throws IllegalArgumentException if the total has no such value, or it is a {@code latest} one
   *     that is not a number
   */
  public Optional<BigDecimal> number(String value) {
    return ViewValues.number(total.object("values"), value);
  }

  /** What the whole result that it belongs to lacks. */
  public ViewOmissions omissions() {
    return notes.omissions();
  }

  /**
   * Sentences for people about why the totals of its query may not be what was meant.
   *
   * @since 1.2.0
   */
  public List<String> warnings() {
    return notes.warnings();
  }

  /**
   * The stable codes of the {@link #warnings}, in the same order.
   *
   * @since 1.2.0
   */
  public List<String> warningCodes() {
    return notes.warningCodes();
  }

  /** The entries behind it, newest first, as the view has them now. */
  public Stream<ViewEntry> entries() {
    ViewSelection selection = query.selection;
    if (total.has("start")) {
      selection = selection.within(start().orElseThrow(), end().orElseThrow(), query::dayStarts);
    }
    for (String name : List.of("key", "stream", "site")) {
      if (total.has(name)) {
        selection = narrowed(selection, name, name, total.texts(name));
      }
    }
    JsonObject fields = total.object("fields");
    for (String name : fields.names()) {
      selection = narrowed(selection, name, "field." + name, fields.texts(name));
    }
    return query.entriesOf(selection);
  }

  /**
   * Selects the group's value of a field. If the group has none, it selects the entries without
   * one.
   */
  private static ViewSelection narrowed(
      ViewSelection selection, String name, String parameter, List<String> value) {
    return value.isEmpty() ? selection.missing(name) : selection.with(parameter, value);
  }

  private List<Object> content() {
    return List.of(start(), end(), key(), stream(), site(), fields(), values());
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ViewTotal that && content().equals(that.content());
  }

  @Override
  public int hashCode() {
    return content().hashCode();
  }

  @Override
  public String toString() {
    StringJoiner text = new StringJoiner(", ", "ViewTotal[", "]");
    for (String name : List.of("start", "key", "stream", "site")) {
      total.findText(name).ifPresent(value -> text.add(name + "=" + value));
    }
    return text.add("fields=" + fields()).add("values=" + values()).toString();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public Optional<OffsetDateTime> getStart() {
    return start();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public Optional<OffsetDateTime> getEnd() {
    return end();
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
  public Map<String, String> getValues() {
    return values();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public ViewOmissions getOmissions() {
    return omissions();
  }
}

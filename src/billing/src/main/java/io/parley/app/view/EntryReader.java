package io.parley.app.view;

import io.parley.app.view.ViewDefinition.Field;
import io.parley.app.view.aggregate.NumberAggregate;
import io.parley.app.view.formula.Formula;
import io.parley.app.view.payload.Decimals;
import io.parley.app.view.payload.Payload;
import io.parley.entry.FirstWrite;
import io.parley.json.Numeral;
import io.parley.json.Pointer;
import io.parley.json.Selection;
import io.parley.json.UnreadableException;
import io.parley.replica.Entry;
import io.parley.replica.internal.stream.StatementStreams;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Applies a {@link ViewDefinition} to entries. An entry is <b>skipped</b> if it fails the view's
 * conditions, and <b>rejected</b> if its time, key, fields or values cannot be read. Otherwise its
 * {@link Reading} has those. The result depends only on the definition and the entry, so all nodes
 * agree.
 */
public final class EntryReader {
  /** The media type of an entry that stands for a missing event, and that every view rejects. */
  public static final String PLACEHOLDER = "text/vnd.parley.placeholder";

  /** What a dry run shows of a computed value: a value of a JSON tree, or why there is none. */
  public record Preview(@Nullable Object value, @Nullable String error) {}

  interface Parser<T> {
    T parse(@Nullable Object value) throws UnreadableException;
  }

  private final ViewDefinition view;
  private final Selection selection;

  /** The readers of the view's {@link Versions}. It is empty if the view has only one. */
  private final List<EntryReader> versions = new ArrayList<>();

  private final boolean needsJson;
  private final boolean readsStatements;
  private final boolean readsNotices;

  public EntryReader(ViewDefinition view) {
    this.view = view;
    this.selection =
        Selection.of(
            view.paths().values().stream()
                .flatMap(List::stream)
                .filter(path -> path.root() == Pointer.PAYLOAD)
                .toList());
    this.needsJson = view.needsJson();
    for (int i = 0; !view.earlier().isEmpty() && i <= view.earlier().size(); i++) {
      versions.add(new EntryReader(Versions.get(view, i).with(view.closed().withoutVersions())));
    }
    this.readsStatements =
        view.streams().stream()
            .anyMatch(pattern -> StatementStreams.holdsStatements(pattern.text()));
    // A view with periods never reads notices. A stored log may have entries of users in these
    // streams,
    // and statements that have billed such entries must keep their figures.
    this.readsNotices =
        view.period() == null
            && view.streams().stream()
                .anyMatch(pattern -> StatementStreams.holdsNotices(pattern.text()));
  }

  /**
   * Reads an entry of the view's streams that has a body. Of a correction, it reads the
   * replacement.
   *
   * @return empty if it is a void, does not meet the view's conditions, or is part of a statement
   *     that only a wildcard has selected
   */
  public Optional<Reading> read(Entry entry) {
    return read(entry, new Remarks());
  }

  /** As {@link #read(Entry)}, and fills in the remarks. */
  public Optional<Reading> read(Entry entry, Remarks remarks) {
    return event(entry)
        .flatMap(one -> versions.isEmpty() ? readEvent(one, remarks) : readByVersion(one, remarks));
  }

  /**
   * Reads an entry by the version of the definition that applies to its period. All versions agree
   * on the period, so the latest is used to find it, and the entry is read again only if an earlier
   * version applies. That reading is padded to the latest version's fields and values.
   */
  private Optional<Reading> readByVersion(Entry entry, Remarks remarks) {
    int latest = versions.size() - 1;
    Optional<Reading> reading = versions.get(latest).readEvent(entry, remarks);
    long time =
        reading.map(Reading::time).orElseGet(() -> remarks.skipped.orElse(FirstWrite.time(entry)));
    int version = Versions.indexAt(view, view.periodAt(time).name());
    return version == latest
        ? reading
        : versions
            .get(version)
            .readEvent(entry, remarks)
            .map(
                one ->
                    one.rejection() == null
                        ? one.padded(view.fields().size(), view.values().size())
                        : one);
  }

  /** The entry itself, or the replacement if it is a correction. It is empty for a void. */
  public static Optional<Entry> event(Entry entry) {
    Optional<Correction> correction = Correction.in(entry);
    return correction.isEmpty() ? Optional.of(entry) : correction.get().replacement(entry);
  }

  private Optional<Reading> readEvent(Entry entry, Remarks remarks) {
    remarks.lack = null;
    remarks.skipped = OptionalLong.empty();
    // Parley's own statements and notices count only if the view names their streams, and not
    // through a wildcard. A view that names them skips manifests, and what users wrote there.
    boolean ofStatement = StatementStreams.WRITER.equals(entry.attributes().writer());
    boolean named = StatementStreams.holdsNotices(entry.stream()) ? readsNotices : readsStatements;
    if (named
        ? StatementStreams.isHidden(entry.stream(), true, entry.attributes().writer())
        : ofStatement) {
      return Optional.empty();
    }
    long time = FirstWrite.time(entry);
    try {
      EntryValues values = valuesOf(entry);
      if (!Conditions.areMet(view, values)) {
        return skip(entry, values, remarks);
      }
      UnreadableException undecided = null;
      try {
        Formula filter = view.formulas().filter();
        if (filter != null && !filter.holds(values)) {
          return skip(entry, values, remarks);
        }
      } catch (UnreadableException e) {
        undecided = e;
      }
      Pointer timePath = view.time();
      if (timePath != null) {
        time = at("time", "", timePath, values, view::readTime);
      }
      // A failed filter is reported after the time is read, so that the right period counts it.
      if (undecided != null) {
        throw new UnreadableException("filter: " + undecided.getMessage());
      }
      return Optional.of(read(entry, values, time));
    } catch (UnreadableException e) {
      return Optional.of(new Reading(time, null, List.of(), List.of(), e.getMessage()));
    }
  }

  /** Returns no reading. For a view with periods, it notes when and why the entry was skipped. */
  private Optional<Reading> skip(Entry entry, EntryValues values, Remarks remarks) {
    if (view.period() != null) {
      Pointer member = Conditions.lacking(view, values);
      Pointer path = view.time();
      OptionalLong time;
      try {
        time =
            OptionalLong.of(path == null ? FirstWrite.time(entry) : view.readTime(values.at(path)));
      } catch (UnreadableException e) {
        time = OptionalLong.empty();
      }
      remarks.skipped = OptionalLong.of(time.orElse(FirstWrite.time(entry)));
      remarks.lack = member == null ? null : new Remarks.Lack(member.text(), time);
    }
    return Optional.empty();
  }

  /**
   * The computed values of an entry with a body, by name. There are none unless its payload is
   * JSON.
   */
  public Map<String, Preview> preview(Entry entry) {
    Map<String, Preview> all = new LinkedHashMap<>();
    try {
      EntryValues values = valuesOf(entry);
      for (Formulas.Computed one : view.formulas().computed()) {
        try {
          all.put(
              one.name(), new Preview(values.payload.withNulls(values.result(all.size())), null));
        } catch (UnreadableException e) {
          all.put(one.name(), new Preview(null, e.getMessage()));
        }
      }
    } catch (UnreadableException e) {
      // The entry's rejection says so.
    }
    return all;
  }

  /**
   * Whether an entry was rejected before its own time was read. Rows store only the text of the
   * rejection, so this depends on the wording in {@link #at} and {@link EntryValues#of}.
   */
  public static boolean isUndated(ViewDefinition view, Reading reading) {
    String rejection = reading.rejection();
    return view.time() != null
        && rejection != null
        && (rejection.startsWith("time at ")
            || rejection.startsWith("where at ")
            || rejection.startsWith("payload:"));
  }

  private EntryValues valuesOf(Entry entry) throws UnreadableException {
    if (entry.mediaType().equals(PLACEHOLDER)) {
      throw new UnreadableException("payload: it stands for a record that could not be delivered");
    }
    return needsJson
        ? EntryValues.of(view, entry.payload(), selection)
        : new EntryValues(Payload.empty(false), view);
  }

  private Reading read(Entry entry, EntryValues found, long time) throws UnreadableException {
    Payload payload = found.payload;
    Pointer keyPath = view.key();
    String key =
        keyPath == null
            ? entry.attributes().key()
            : at("key", "", keyPath, found, value -> Texts.single(payload, value)).stream()
                .findFirst()
                .orElse(null);
    List<List<String>> fields = new ArrayList<>();
    for (Field field : view.fields()) {
      fields.add(
          at("fields.", field.name(), field.path(), found, value -> Texts.several(payload, value)));
    }
    List<List<String>> values = new ArrayList<>();
    for (Measure measure : view.values()) {
      Pointer path = measure.path();
      values.add(
          path == null
              ? List.of()
              : at(
                  "values.",
                  measure.name(),
                  path,
                  found,
                  value -> measured(measure, path, found, value)));
    }
    requireSmall(payload, fields, values);
    return new Reading(time, key, fields, values, null, searchable(entry, found));
  }

  /** Parses the value at a path. An error names the place in the definition and the path. */
  static <T> T at(String section, String name, Pointer path, EntryValues values, Parser<T> parser)
      throws UnreadableException {
    try {
      return parser.parse(values.at(path));
    } catch (UnreadableException e) {
      throw new UnreadableException(section + name + " at " + path + ": " + e.getMessage());
    }
  }

  private static List<String> measured(
      Measure measure, Pointer path, EntryValues found, @Nullable Object written)
      throws UnreadableException {
    Payload payload = found.payload;
    Measure.Kind kind = measure.kind();
    // By lenient rules, an array of numbers counts as its sum, minimum or maximum.
    Object value =
        written instanceof List<?> items
                && kind.readsNumbers()
                && kind != Measure.Kind.AVG
                && payload.isLenient()
            ? combined(kind, payload, items)
            : written;
    if (payload.isAbsent(value)) {
      if (measure.optional()) {
        return List.of();
      }
      Pointer lacking = found.lacking(path);
      throw UnreadableException.of(
          value,
          (lacking == null ? "a value" : "a value in " + lacking)
              + ", or \"optional\":true in the definition");
    }
    if (kind.readsNumbers()) {
      return List.of(Decimals.parse(value).toPlainString());
    }
    return kind == Measure.Kind.UNIQUE
        ? Texts.several(payload, value)
        : Texts.single(payload, Numeral.asWritten(value));
  }

  private static @Nullable String combined(Measure.Kind kind, Payload payload, List<?> items)
      throws UnreadableException {
    NumberAggregate all = (NumberAggregate) kind.aggregate();
    for (Object item : items) {
      if (!payload.isAbsent(item)) {
        all.add(Decimals.parse(item), 1);
      }
    }
    return all.result(1);
  }

  /** The texts to search by words. This never fails, which would take the entry out of totals. */
  private List<String> searchable(Entry entry, EntryValues found) {
    if (view.texts().isEmpty()) {
      return !needsJson && entry.mediaType().startsWith("text/") ? plainText(entry) : List.of();
    }
    EntryValues values = found;
    try {
      if (!needsJson) {
        values = EntryValues.of(view, entry.payload(), selection);
      }
    } catch (UnreadableException e) {
      return plainText(entry);
    }
    List<String> texts = new ArrayList<>();
    for (Pointer path : view.texts()) {
      try {
        Texts.collect(values.at(path), texts);
      } catch (UnreadableException e) {
        // A formula that fails gives no text.
      }
    }
    return texts;
  }

  private static List<String> plainText(Entry entry) {
    return List.of(new String(entry.payload(), StandardCharsets.UTF_8));
  }

  /**
   * Rejects an entry whose row would be too large. Totals count a row once for each combination of
   * its fields' texts, so that product is limited too. It is a double so that it cannot overflow.
   */
  private static void requireSmall(
      Payload payload, List<List<String>> fields, List<List<String>> values)
      throws UnreadableException {
    double combinations = 1;
    for (List<String> field : fields) {
      combinations *= Math.max(1, field.size());
    }
    if (combinations > ViewLimits.COMBINATIONS) {
      throw new UnreadableException(
          "fields: got arrays with more than %s combinations, want fewer"
              .formatted(ViewLimits.COMBINATIONS));
    }
    int chars = chars(fields, 1) + chars(values, 1);
    // The lenient rules limit only arrays, which are the lists with at least two texts.
    if (chars > ViewLimits.ROW_CHARS && payload.isLenient()) {
      chars = chars(fields, 2) + chars(values, 2);
    }
    if (chars > ViewLimits.ROW_CHARS) {
      throw new UnreadableException(
          "fields and values: got %s characters, want at most %s"
              .formatted(chars, ViewLimits.ROW_CHARS));
    }
  }

  /** The number of characters in those lists that have at least {@code size} texts. */
  private static int chars(List<List<String>> all, int size) {
    int chars = 0;
    for (List<String> texts : all) {
      for (String text : texts) {
        chars += texts.size() < size ? 0 : text.length();
      }
    }
    return chars;
  }
}

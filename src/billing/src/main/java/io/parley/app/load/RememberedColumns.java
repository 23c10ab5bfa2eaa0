package io.parley.app.load;

import static io.parley.app.load.option.Option.ID_FIELD;
import static io.parley.app.load.option.Option.KEY_FIELD;
import static io.parley.app.load.option.Option.LEAVE_OUT;
import static io.parley.app.load.option.Option.MISSING_KEY;
import static io.parley.app.load.option.Option.PLAIN_KEYS;
import static io.parley.app.load.option.Option.ROW_IDS;

import io.parley.app.columns.StreamColumns;
import io.parley.app.load.Target.Failure;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.table.ColumnNames;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Reads and writes a stream's {@link StreamColumns}, and adds them to the options of a load. */
public record RememberedColumns(Target target, String stream) {
  /** The options of a group are given, remembered and replaced together. */
  private static final List<Option> ID = List.of(ID_FIELD, ROW_IDS);

  private static final List<Option> CUSTOMER = List.of(KEY_FIELD, MISSING_KEY, PLAIN_KEYS);

  /** A stream without the register still knows which columns its recent files have left out. */
  public JsonObject read() {
    return target
        .register(StreamColumns.register(stream))
        .orElseGet(
            () -> {
              RecentFiles recent = new RecentFiles(new Bookmarks(target, stream).recent());
              List<String> leftOut =
                  recent.leftOut.stream().flatMap(List::stream).distinct().toList();
              return LoadOptions.NONE.with(LEAVE_OUT, leftOut).json();
            });
  }

  /**
   * Sets what the options name, and returns all. An empty name says that there is no such column.
   * Columns to leave out join the earlier ones, unless one of the names is empty.
   */
  public JsonObject set(LoadOptions given) {
    LoadOptions before = LoadOptions.NONE.with(read());
    List<String> names = new ArrayList<>(given.list(LEAVE_OUT));
    Stream.of(ID_FIELD, KEY_FIELD).map(given::text).filter(Objects::nonNull).forEach(names::add);
    names.removeAll(before.list(LEAVE_OUT));
    names.removeAll(Arrays.asList("", before.text(ID_FIELD), before.text(KEY_FIELD)));
    requireStored(names);
    return write(given, before);
  }

  /** A misspelt name would go unnoticed, and let an erasure or a load miss its column. */
  private void requireStored(List<String> names) {
    Set<String> known = new LinkedHashSet<>();
    new StoredRows(target)
        .forNewest(
            10_000, event -> event.fields().keySet().forEach(name -> known.add(name.toString())));
    for (String given : known.isEmpty() ? List.<String>of() : names) {
      for (String name : ColumnNames.split(given, known)) {
        if (ColumnNames.alike(name, known).isEmpty()
            && !known.contains(name.replaceFirst("\\..*", ""))) {
          throw new LoadException(
              "got the column %s, want one of the stream's: %s"
                  .formatted(
                      JsonText.shown(name), String.join(", ", known.stream().limit(50).toList())));
        }
      }
    }
  }

  private JsonObject write(LoadOptions given, LoadOptions before) {
    List<String> named = given.list(LEAVE_OUT);
    List<String> leftOut =
        named.contains("") ? named : before.with(LEAVE_OUT, named).list(LEAVE_OUT);
    LoadOptions after =
        group(given.has(ID_FIELD, ROW_IDS) ? given : before, ID)
            .with(group(given.has(KEY_FIELD) ? given : before, CUSTOMER).json())
            .with(LEAVE_OUT, leftOut.stream().filter(name -> !name.isEmpty()).distinct().toList());
    if (!after.equals(before)) {
      var _ = target.put(StreamColumns.register(stream), after.json());
    }
    return after.json();
  }

  /**
   * Returns the options with which to open a file: the user's, and the stream's for what the user
   * has not said. An empty name keeps the stream's column from this one input.
   */
  public LoadOptions complete(LoadOptions given) {
    return complete(given, true);
  }

  /** The same for a file or a pipe. */
  public LoadOptions complete(LoadOptions given, boolean isFile) {
    LoadOptions stored = given.has(Option.TEXT, Option.CLOUDEVENTS) ? LoadOptions.NONE : readable();
    LoadOptions added = group(stored, List.of(LEAVE_OUT));
    // Running numbers begin again in each input, so they would take a new event for an old one.
    boolean whole = isFile && !given.has(Option.GROWING, Option.SOURCE);
    if (!given.has(ID_FIELD, ROW_IDS)
        && !given.inherits(ID_FIELD)
        && (whole || !stored.has(ROW_IDS))) {
      added = added.with(group(stored, ID).json());
    }
    if (!given.has(KEY_FIELD, Option.KEY) && !given.inherits(KEY_FIELD)) {
      added = added.with(group(stored, CUSTOMER).with(group(given, CUSTOMER).json()).json());
    }
    LoadOptions all = given.inheriting(added.json());
    for (Option option : List.of(ID_FIELD, KEY_FIELD)) {
      if ("".equals(all.text(option))) {
        all = all.inheriting(JsonText.object(option.member(), "")).with(option, null);
      }
    }
    List<String> leftOut = all.list(LEAVE_OUT).stream().distinct().toList();
    return all.with(LEAVE_OUT, null).with(LEAVE_OUT, leftOut).requireColumns();
  }

  /** Remembers the columns of a load that has succeeded. */
  void learn(LoadOptions options) {
    boolean saysNoId = options.inherits(ID_FIELD) && !options.has(ID_FIELD);
    if ((saysNoId || options.has(ID_FIELD, ROW_IDS, KEY_FIELD, LEAVE_OUT))
        && !options.has(Option.TEXT)) {
      // A pipe needs no right to registers (403), and a full node (507) has still stored the load.
      var _ = Failure.ignoring(Set.of(403, 507), () -> learn(options, saysNoId));
    }
  }

  private JsonObject learn(LoadOptions options, boolean saysNoId) {
    LoadOptions before = LoadOptions.NONE.with(read());
    // One file without ids does not make the stream forget the columns of the others.
    boolean none = saysNoId && (options.has(ROW_IDS) || !before.has(ID_FIELD, ROW_IDS));
    return write(none ? options.with(ID_FIELD, "") : options, before);
  }

  private LoadOptions readable() {
    return Failure.ignoring(Set.of(403), this::read)
        .map(LoadOptions.NONE::with)
        .orElse(LoadOptions.NONE);
  }

  private static LoadOptions group(LoadOptions options, List<Option> group) {
    JsonObject json = options.json();
    return LoadOptions.NONE.with(
        JsonText.object(
            group.stream()
                .flatMap(option -> Stream.of(option.member(), json.get(option.member())))
                .toArray()));
  }
}

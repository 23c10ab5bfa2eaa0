package io.parley.cli.view;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import io.parley.cli.remote.EntryName;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.Payloads;
import io.parley.cli.support.Table;
import io.parley.cli.support.Units;
import io.parley.cli.view.column.ValueColumn;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The columns that show what a view has read from an entry. */
final class EntryColumns {
  private final List<String> fields;
  private final List<ValueColumn> values;

  EntryColumns(Fields definition) {
    fields = List.copyOf(definition.object("fields").json().keySet());
    values = ValueColumn.ofEntries(definition);
  }

  static String heading(String name) {
    return name.toUpperCase(Locale.ROOT);
  }

  /** A table with these columns, followed by the caller's own. */
  Table table(String... last) {
    List<String> all = new ArrayList<>(List.of("TIME", "ENTRY", "STREAM", "KEY"));
    fields.forEach(name -> all.add(heading(name)));
    values.forEach(value -> all.add(value.heading()));
    all.addAll(List.of(last));
    return new Table(all.toArray(String[]::new));
  }

  String[] cells(Fields entry, String... last) {
    List<String> all = new ArrayList<>();
    all.add(Units.time(entry.text("eventTime")));
    all.add(EntryName.textOf(entry));
    all.add(entry.text("stream"));
    all.add(entry.text("viewKey"));
    fields.forEach(name -> all.add(cell(entry.object("fields"), name)));
    values.forEach(value -> all.add(value.cell(cell(entry.object("values"), value.name()))));
    all.addAll(List.of(last));
    return all.toArray(String[]::new);
  }

  static String cell(Fields read, String name) {
    JsonElement value = read.json().get(name);
    return value instanceof JsonArray items
        ? String.join(", ", items.asList().stream().map(EntryColumns::text).toList())
        : read.has(name) ? text(value) : "";
  }

  /** A computed value may be any JSON. */
  private static String text(JsonElement value) {
    return value.isJsonPrimitive() ? value.getAsString() : value.toString();
  }

  /** The beginning of the payload, after the site that sent it and any correction. */
  static String payload(Fields entry) {
    return Payloads.withSite(
        entry, Payloads.withCorrection(entry, Payloads.shortened(Payloads.text(entry).orElse(""))));
  }
}

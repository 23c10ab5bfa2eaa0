package io.parley.cli.view;

import com.google.gson.JsonArray;
import io.parley.cli.remote.EntryName;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.Payloads;
import io.parley.cli.support.Units;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The columns that show what a view has read from an entry. */
final class EntryColumns {
  private final List<String> fields;
  private final List<String> values;

  EntryColumns(Fields definition) {
    Fields measures = definition.object("values");
    fields = List.copyOf(definition.object("fields").json().keySet());
    values =
        measures.json().keySet().stream()
            .filter(name -> !measures.object(name).has("count"))
            .toList();
  }

  static String heading(String name) {
    return name.toUpperCase(Locale.ROOT);
  }

  /** Followed by the caller's own. */
  String[] headings(String... last) {
    List<String> all = new ArrayList<>(List.of("TIME", "ENTRY", "STREAM", "KEY"));
    fields.forEach(name -> all.add(heading(name)));
    values.forEach(name -> all.add(">" + heading(name)));
    all.addAll(List.of(last));
    return all.toArray(String[]::new);
  }

  String[] cells(Fields entry, String... last) {
    List<String> all = new ArrayList<>();
    all.add(Units.time(entry.text("eventTime")));
    all.add(EntryName.textOf(entry));
    all.add(entry.text("stream"));
    all.add(entry.text("viewKey"));
    fields.forEach(name -> all.add(cell(entry.object("fields"), name)));
    values.forEach(name -> all.add(cell(entry.object("values"), name)));
    all.addAll(List.of(last));
    return all.toArray(String[]::new);
  }

  private static String cell(Fields read, String name) {
    return read.json().get(name) instanceof JsonArray
        ? String.join(", ", read.texts(name))
        : read.text(name);
  }

  /** The beginning of the payload, after the site that sent it. */
  static String payload(Fields entry) {
    return Payloads.withSite(entry, Payloads.shortened(Payloads.text(entry).orElse("")));
  }
}

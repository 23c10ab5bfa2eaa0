package io.parley.sink.sql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.ErasureCell;
import io.parley.replica.Identity;
import io.parley.sink.Message;
import io.parley.view.DefinitionJson;
import io.parley.view.EntryReader;
import io.parley.view.EventTime;
import io.parley.view.Measure;
import io.parley.view.Reading;
import io.parley.view.ViewDefinition;
import java.math.BigDecimal;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The columns of a sink's table, and their values for an entry. */
final class Rows {
  // No field of a view can begin with an underscore.
  static final String ID = "_id";
  static final String VERSION = "_version";
  static final String APPENDED = "_appended";
  static final String DIGEST = "_digest";
  static final String KEY_HASH = "_key_hash";
  static final String ORIGIN = "origin";
  static final String STREAM = "stream";

  /**
   * What a row is made from.
   *
   * @param text the payload, if the row has it and it is text
   */
  record Source(String id, Entry entry, Reading reading, @Nullable String text) {}

  final List<Column> columns = new ArrayList<>();
  private final @Nullable ViewDefinition view;
  private final @Nullable EntryReader reader;

  /**
   * @param view null: whole entries
   */
  Rows(@Nullable ViewDefinition view) {
    this.view = view;
    this.reader = view == null ? null : new EntryReader(view);
    add(
        "time",
        Column.Type.TIME,
        row -> EventTime.instant(row.reading().time()).atOffset(ZoneOffset.UTC));
    add(STREAM, Column.Type.NAME, row -> row.entry().stream());
    add("site", Column.Type.TEXT, row -> EntryReader.site(row.entry()));
    add("key", Column.Type.TEXT, row -> row.reading().key());
    if (view == null) {
      addEntry();
    } else {
      addView(view);
    }
    add(ORIGIN, Column.Type.NAME, row -> row.entry().origin().toString());
    add("sequence", Column.Type.INTEGER, row -> row.entry().sequence());
    add(ID, Column.Type.NAME, Source::id);
    add(VERSION, Column.Type.INTEGER, row -> row.entry().version());
    add(APPENDED, Column.Type.INTEGER, row -> row.entry().timestamp());
    add(DIGEST, Column.Type.NAME, row -> row.entry().digest().hex());
    add(KEY_HASH, Column.Type.NAME, row -> hashOf(row.entry().attributes().key()));
  }

  private void add(String name, Column.Type type, Function<Source, @Nullable Object> value) {
    columns.add(new Column(name, type, value));
  }

  private static @Nullable String hashOf(@Nullable String key) {
    return key == null ? null : ErasureCell.hashOf(key).hex();
  }

  private void addEntry() {
    add("id", Column.Type.TEXT, row -> identity(row).map(Identity::id).orElse(null));
    add("source", Column.Type.TEXT, row -> identity(row).map(Identity::source).orElse(null));
    add(
        "source_sequence",
        Column.Type.INTEGER,
        row -> identity(row).map(Identity::sequence).filter(number -> number > 0).orElse(null));
    add("writer", Column.Type.TEXT, row -> row.entry().attributes().writer());
    add("media_type", Column.Type.TEXT, row -> row.entry().mediaType());
    add("payload", Column.Type.TEXT, Source::text);
    add(
        "payload_bytes",
        Column.Type.BYTES,
        row -> row.text() == null ? row.entry().payload() : null);
  }

  private static Optional<Identity> identity(Source row) {
    return Optional.ofNullable(row.entry().attributes().identity());
  }

  private void addView(ViewDefinition view) {
    for (int i = 0; i < view.fields().size(); i++) {
      int field = i;
      add(
          view.fields().get(i).name(),
          Column.Type.TEXT,
          row -> text(row.reading().fields().get(field)));
    }
    for (int i = 0; i < view.values().size(); i++) {
      int value = i;
      Measure measure = view.values().get(i);
      if (measure.kind() == Measure.Kind.COUNT) {
        add(measure.name(), Column.Type.INTEGER, row -> 1L);
      } else if (measure.kind().readsNumbers()) {
        add(measure.name(), Column.Type.DECIMAL, row -> decimal(row.reading().values().get(value)));
      } else {
        add(measure.name(), Column.Type.TEXT, row -> text(row.reading().values().get(value)));
      }
    }
  }

  private static @Nullable BigDecimal decimal(List<String> texts) {
    return texts.isEmpty() ? null : new BigDecimal(texts.get(0));
  }

  private static @Nullable String text(List<String> texts) {
    if (texts.size() > 1) {
      return DefinitionJson.strings(texts).build().toString();
    }
    return texts.isEmpty() ? null : texts.get(0);
  }

  /** Empty for an entry that the view does not count, because of its conditions or a rejection. */
  Optional<Source> of(Message message) {
    Entry entry = message.entry();
    if (reader != null) {
      return reader
          .read(entry)
          .filter(reading -> reading.rejection() == null)
          .map(reading -> new Source(message.idInView(), entry, reading, null));
    }
    Reading reading =
        new Reading(
            EntryReader.appended(entry), entry.attributes().key(), List.of(), List.of(), null);
    return Optional.of(new Source(message.id(), entry, reading, asText(entry.payload())));
  }

  /** A row for a test, whatever the view would make of the message. */
  Source sample(Message message) {
    if (view == null) {
      return of(message).orElseThrow();
    }
    Reading reading =
        new Reading(
            message.entry().timestamp(),
            message.entry().attributes().key(),
            Collections.nCopies(view.fields().size(), List.of("sample")),
            Collections.nCopies(view.values().size(), List.of("1")),
            null);
    return new Source(message.id(), message.entry(), reading, null);
  }

  /** PostgreSQL's text cannot hold a NUL. */
  private static @Nullable String asText(byte[] payload) {
    String text = new String(payload, UTF_8);
    boolean intact = text.indexOf('\uFFFD') < 0 || Arrays.equals(payload, text.getBytes(UTF_8));
    return intact && text.indexOf('\0') < 0 ? text : null;
  }

  List<String> names() {
    return columns.stream().map(Column::name).toList();
  }

  /** Differs between sinks whose rows must not share a table. */
  String fingerprint() {
    return view == null ? "entries" : Hash.sha256(view.json().toString().getBytes(UTF_8)).hex();
  }
}

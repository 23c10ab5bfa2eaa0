package io.parley.app.sink.service.sql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.sink.Message;
import io.parley.app.sink.SinkDefinition;
import io.parley.app.view.Correction;
import io.parley.app.view.EntryReader;
import io.parley.app.view.EventTime;
import io.parley.app.view.Measure;
import io.parley.app.view.Reading;
import io.parley.app.view.Sighting;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.ViewRow;
import io.parley.entry.FirstWrite;
import io.parley.json.DefinitionJson;
import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.Identity;
import io.parley.replica.Stamp;
import io.parley.replica.internal.IdWindow;
import io.parley.replica.internal.Provenance;
import io.parley.replica.internal.history.MovedRanges;
import io.parley.retention.Erasures;
import io.parley.retention.internal.Originals;
import java.math.BigDecimal;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Defines the columns of a sink's table, their values for an entry, and the forms of the primary
 * key. The columns whose names begin with an underscore are the sink's bookkeeping: they tie a row
 * to its entry, and let erasures find the row after the entry has expired.
 */
final class Rows {
  // No field of a view can begin with an underscore.
  static final String ID = "_id";
  static final String VERSION = "_version";
  static final String APPENDED = "_appended";
  static final String DIGEST = "_digest";
  static final String KEY_HASH = "_key_hash";
  static final String CONTENT = "_content";
  static final String ORIGINAL = "_original";
  static final String WRITTEN = "_written";

  /** The {@link Sighting#content} by which a correction names its event. */
  static final String CHECKSUM = "_checksum";

  static final String ORIGIN = "origin";
  static final String STREAM = "stream";
  static final String TIME = "time";
  static final String SITE = "site";
  static final String KEY = "key";
  static final String SEQUENCE = "sequence";

  /** The columns that identify an entry whose body is gone. */
  static final Set<String> IDENTIFYING = Set.of(CONTENT, ORIGINAL, WRITTEN);

  static final Comparator<Stamp> LOG_ORDER =
      Comparator.comparingLong(Stamp::timestamp).thenComparing(Stamp::origin);

  /** The length of a {@link Message#id}, with which the other kinds of id begin. */
  static final int ID_CHARS = 32;

  /** Matches a {@link #furtherId}. Its group is the id of the identity. */
  private static final Pattern FURTHER_ID = Pattern.compile("([0-9a-f]{32})[0-9a-f]{16}");

  private static final Pattern REPLACEMENT_ID = Pattern.compile("[0-9a-f]{32}c[0-9a-f]{8}");

  /**
   * What a row is made from.
   *
   * @param event the entry itself, or the replacement that it has as a correction
   * @param identity the event's
   * @param text the payload, if the row has it and it is text
   */
  record Source(
      String id,
      Entry entry,
      Entry event,
      @Nullable Identity identity,
      Reading reading,
      @Nullable String text) {

    static Source ofView(String id, Entry entry, Reading reading) {
      return new Source(id, entry, entry, null, reading, null);
    }

    Source withIdentity(@Nullable Identity other) {
      return new Source(id, entry, event, other, reading, text);
    }
  }

  final List<Column> columns = new ArrayList<>();

  /** The columns whose values depend only on what the view reads. */
  private final Map<String, Function<Reading, @Nullable Object>> read = new LinkedHashMap<>();

  final @Nullable ViewDefinition view;

  /**
   * @param view the view that fills the table; null for a table of whole entries
   */
  Rows(@Nullable ViewDefinition view) {
    this.view = view;

    addRead(
        TIME,
        Column.Type.TIME,
        reading -> EventTime.instant(reading.time()).atOffset(ZoneOffset.UTC));
    add(STREAM, Column.Type.NAME, row -> row.entry().stream());
    add(SITE, Column.Type.TEXT, row -> FirstWrite.site(row.entry()));
    addRead(KEY, Column.Type.TEXT, Reading::key);
    if (view == null) {
      addEntry();
    } else {
      addView(view);
    }
    add(ORIGIN, Column.Type.NAME, row -> row.entry().origin().toString());
    add(SEQUENCE, Column.Type.INTEGER, row -> row.entry().sequence());
    add(ID, Column.Type.NAME, Source::id);
    add(VERSION, Column.Type.INTEGER, row -> row.entry().version());
    add(APPENDED, Column.Type.INTEGER, row -> row.entry().timestamp());
    add(DIGEST, Column.Type.NAME, row -> row.entry().digest().hex());
    add(KEY_HASH, Column.Type.NAME, row -> hashOf(row.entry().attributes().key()));
    add(
        CONTENT,
        Column.Type.NAME,
        row -> Erasures.contentOf(row.entry()).map(Hash::hex).orElse(null));
    add(
        ORIGINAL,
        Column.Type.NAME,
        row -> Originals.of(row.entry()).map(one -> one.digest().hex()).orElse(null));
    add(WRITTEN, Column.Type.INTEGER, row -> Originals.firstWritten(row.entry()).orElse(null));
    if (view != null) {
      // The cast keeps the low 32 bits, because a correction names its content with an int.
      add(CHECKSUM, Column.Type.INTEGER, row -> (long) (int) Sighting.contentOf(row.entry()));
    }
  }

  private void add(String name, Column.Type type, Function<Source, @Nullable Object> value) {
    columns.add(new Column(name, type, value));
  }

  private void addRead(String name, Column.Type type, Function<Reading, @Nullable Object> value) {
    read.put(name, value);
    add(name, type, row -> value.apply(row.reading()));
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
    add("media_type", Column.Type.TEXT, row -> row.event().mediaType());
    add("payload", Column.Type.TEXT, Source::text);
    add(
        "payload_bytes",
        Column.Type.BYTES,
        row -> row.text() == null ? row.event().payload() : null);
  }

  private static Optional<Identity> identity(Source row) {
    return Optional.ofNullable(row.identity());
  }

  private void addView(ViewDefinition view) {
    for (int i = 0; i < view.fields().size(); i++) {
      int field = i;
      addRead(
          view.fields().get(i).name(),
          Column.Type.TEXT,
          reading -> text(reading.fields().get(field)));
    }
    for (int i = 0; i < view.values().size(); i++) {
      int value = i;
      Measure measure = view.values().get(i);
      if (measure.kind() == Measure.Kind.COUNT) {
        addRead(measure.name(), Column.Type.INTEGER, reading -> 1L);
      } else if (measure.kind().readsNumbers()) {
        addRead(
            measure.name(), Column.Type.DECIMAL, reading -> decimal(reading.values().get(value)));
      } else {
        addRead(measure.name(), Column.Type.TEXT, reading -> text(reading.values().get(value)));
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

  /** The row of a whole entry; empty for a void. */
  static Optional<Source> of(Message message) {
    Entry entry = message.entry();
    Entry event = message.voidsOnly() ? null : EntryReader.event(entry).orElse(null);
    if (event == null) {
      return Optional.empty();
    }
    String id =
        Correction.in(entry)
            .map(correction -> replacementId(message.idInView(), correction))
            .orElseGet(message::id);
    Identity identity = event.attributes().identity();

    Reading reading =
        new Reading(FirstWrite.time(event), entry.attributes().key(), List.of(), List.of(), null);
    return Optional.of(new Source(id, entry, event, identity, reading, asText(event.payload())));
  }

  /**
   * The primary key that all replacements of one event share, so that a later one updates the row
   * of an earlier one. Existing tables have these keys, so the format must never change.
   *
   * @param idInView the id of the correction's identity, by which erasures look for its row
   */
  static String replacementId(String idInView, Correction event) {
    // Events that have reused an id differ in their content, or in their time if that is gone.
    int telling = event.content() == 0 ? Long.hashCode(event.appended()) : event.content();
    return idInView + "c" + HexFormat.of().toHexDigits(telling);
  }

  /**
   * The identities that the corrections of an entry's event can have. Each cluster that the event
   * has passed gives its corrections another.
   */
  static List<Hash> correctionIdentities(Entry entry) {
    String stream = entry.stream();
    Correction correction = Correction.in(entry).orElse(null);
    Identity own =
        Correction.identityOf(correction == null ? Originals.subject(entry) : correction.subject());
    List<Hash> all = new ArrayList<>(List.of(own.hash(stream)));
    Provenance from = entry.attributes().from();
    if (correction != null) {
      Stream.ofNullable(entry.header().identity()).forEach(all::add);
    } else if (from != null) {
      Originals.of(entry).stream()
          .flatMap(original -> correctionIdentities(original).stream())
          .forEach(sent -> all.add(Originals.identity(from.site(), sent).hash(stream)));
    }
    return all;
  }

  /** The ids under which a table may have the replacement of an entry's event. */
  static List<String> replacementIds(Entry entry) {
    Correction event = Correction.in(entry).orElseGet(() -> Correction.of(entry, IdWindow.EMPTY));
    return correctionIdentities(entry).stream()
        .map(identity -> replacementId(Message.idInView(identity, entry.stream()), event))
        .distinct()
        .toList();
  }

  /** The place of a correction's event, unless a fork may have given that to another entry. */
  static Optional<EntryRef> originalOf(Correction correction, MovedRanges moved) {
    return Optional.ofNullable(correction.original())
        .filter(
            place ->
                moved.all().stream()
                    .map(MovedRanges.Recorded::range)
                    .noneMatch(
                        range ->
                            range.origin().equals(place.origin())
                                && range.includes(place.version())));
  }

  static boolean isReplacement(Stored row) {
    return REPLACEMENT_ID.matcher(row.id()).matches();
  }

  boolean areOfView() {
    return view != null;
  }

  /** Whether their view was changed from a period on. */
  boolean haveVersions() {
    return view != null && !view.earlier().isEmpty();
  }

  /** The id of an event whose identity's own id is taken by another event. It must never change. */
  static String furtherId(String idInView, ViewRow event) {
    return idInView + HexFormat.of().toHexDigits(event.sighting().event());
  }

  /** Whether a row has a further id that was made from another reading of its entry. */
  static boolean hasOtherFurtherId(Stored row, ViewRow event) {
    Matcher further = FURTHER_ID.matcher(row.id());
    return further.matches() && !row.id().equals(furtherId(further.group(1), event));
  }

  /**
   * Whether a row and a reading describe the same event, as {@link Sighting#eventOf} decides it. If
   * the view reads a time from its entries, only that time is compared. Otherwise all the other
   * columns that it reads are.
   */
  boolean isSameEvent(Stored row, Reading reading) {
    boolean timed = Objects.requireNonNull(view).time() != null;
    List<String> telling =
        read.keySet().stream().filter(name -> name.equals(TIME) == timed).toList();
    return row.differences(new Stored(valuesOf(reading)), telling).isEmpty();
  }

  private Map<String, @Nullable Object> valuesOf(Reading reading) {
    Map<String, @Nullable Object> values = new LinkedHashMap<>();
    read.forEach((name, value) -> values.put(name, value.apply(reading)));
    return values;
  }

  /** The columns in which a row is not what the view has for its entry. */
  List<String> differences(Stored row, ViewRow counted) {
    Map<String, @Nullable Object> values = valuesOf(counted.reading());
    values.put(STREAM, counted.stream());
    values.put(SITE, counted.site());
    values.put(SEQUENCE, counted.sequence());
    values.put(APPENDED, counted.stamp().timestamp());
    values.put(DIGEST, counted.digest().hex());
    values.put(KEY_HASH, hashOf(counted.entryKey()));
    return row.differences(new Stored(values), List.copyOf(values.keySet()));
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
    return Source.ofView(message.id(), message.entry(), reading);
  }

  /**
   * The payload as text; null if it is not valid UTF-8 or has a NUL, which PostgreSQL's text cannot
   * hold. Decoding turns invalid bytes into U+FFFD, so only a text with that character needs the
   * round trip.
   */
  private static @Nullable String asText(byte[] payload) {
    String text = new String(payload, UTF_8);
    boolean intact = text.indexOf('\uFFFD') < 0 || Arrays.equals(payload, text.getBytes(UTF_8));
    return intact && text.indexOf('\0') < 0 ? text : null;
  }

  /** Differs between sinks whose rows must not share a table. */
  String fingerprint() {
    return view == null
        ? "entries"
        : Hash.sha256(SinkDefinition.first(view).stored().getBytes(UTF_8)).hex();
  }
}

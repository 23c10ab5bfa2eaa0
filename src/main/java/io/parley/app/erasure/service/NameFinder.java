package io.parley.app.erasure.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.columns.StreamColumns;
import io.parley.app.erasure.service.Impact.Holder;
import io.parley.app.erasure.service.Impact.Place;
import io.parley.app.erasure.service.Name.Match;
import io.parley.app.statement.Line;
import io.parley.app.statement.Records;
import io.parley.app.view.Correction;
import io.parley.app.view.EntryReader;
import io.parley.app.view.Measure;
import io.parley.app.view.Reading;
import io.parley.app.view.RejectedNames;
import io.parley.app.view.Texts;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.service.View;
import io.parley.entry.CorrectionBody;
import io.parley.entry.FirstWrite;
import io.parley.json.JsonTree;
import io.parley.json.Pointer;
import io.parley.json.UnreadableException;
import io.parley.node.retention.ErasureTargets;
import io.parley.node.state.RegisterService;
import io.parley.replica.Entry;
import io.parley.replica.EntryHeader;
import io.parley.replica.Identity;
import io.parley.replica.internal.Policies;
import io.parley.replica.internal.StatementStreams;
import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says how one entry holds the name that is being erased. It reads the entry itself, so it makes no
 * difference whether a view counts, skips or rejects it. For one request.
 */
final class NameFinder {
  /**
   * @param own whether the entry is the customer's own, although the key's erasure does not cover
   *     it. Its stream's customer column says so, or else a view's key if it has no key itself
   */
  record Finding(boolean own, Set<Place> places) {
    static final Finding NONE = new Finding(false, Set.of());
  }

  /**
   * What says whom a stream's entries are about.
   *
   * @param computes whether a view may make the name of texts that do not contain it
   */
  record Readers(StreamColumns columns, List<View> views, boolean computes) {}

  private final KeyRequest request;
  private final Name name;
  private final Policies<?, ?> policies;
  private final RegisterService registers;
  private final List<View> views;
  private final Map<String, Readers> readers = new HashMap<>();

  NameFinder(
      KeyRequest request, Policies<?, ?> policies, RegisterService registers, List<View> views) {
    this.request = request;
    this.name = new Name(request.key());
    this.policies = policies;
    this.registers = registers;
    this.views = views.stream().filter(View::isServed).toList();
  }

  boolean isErasedByKey(Entry entry) {
    return request.key().equals(entry.attributes().key())
        && request.reaches(entry.stream(), policies);
  }

  /** Everything on which the findings in a stream depend, besides the entries and the request. */
  List<?> basis(String stream) {
    Readers its = readersOf(stream);
    return List.of(
        its.columns(), its.views().stream().map(View::stored).toList(), isErasable(stream));
  }

  private boolean isErasable(String stream) {
    return policies.lock(stream) == null;
  }

  private Readers readersOf(String stream) {
    return readers.computeIfAbsent(
        stream,
        first -> {
          JsonValue columns =
              registers
                  .read(StreamColumns.register(stream))
                  .map(cell -> parse(new String(cell.value(), UTF_8)))
                  .orElse(JsonValue.NULL);
          List<View> its = views.stream().filter(one -> one.definition().reads(stream)).toList();
          return new Readers(
              new StreamColumns(
                  columns instanceof JsonObject json ? json : JsonValue.EMPTY_JSON_OBJECT),
              its,
              Texts.isShortened(request.key())
                  || its.stream().map(View::definition).anyMatch(NameFinder::computesNames));
        });
  }

  private static boolean computesNames(ViewDefinition view) {
    return Stream.concat(
            Stream.ofNullable(view.key()), view.fields().stream().map(ViewDefinition.Field::path))
        .anyMatch(path -> path.root() != Pointer.PAYLOAD);
  }

  /** A text that is no JSON counts as one string. */
  private static JsonValue parse(String text) {
    try {
      // This is stricter than the reader, which ignores what follows a value.
      JsonTree.parse(text);
    } catch (UnreadableException e) {
      return JsonTree.PROVIDER.createValue(text);
    }
    try (JsonReader reader = JsonTree.PROVIDER.createReader(new StringReader(text))) {
      return reader.readValue();
    } catch (RuntimeException e) {
      // Each server's reader has its own limits for numbers, and its own exception.
      return JsonTree.PROVIDER.createValue(text);
    }
  }

  /**
   * Examines an entry that has a body, and that is not {@linkplain #isErasedByKey erased anyway}.
   */
  Finding in(Entry entry) {
    String stream = entry.stream();
    if (!StatementStreams.includes(stream)) {
      Finding finding = inEvent(entry);
      return finding.places().isEmpty() ? besidePayload(entry) : finding;
    }
    String key = Objects.toString(entry.attributes().key(), "");
    if (!key.equals(request.key()) && !name.mayBeIn(new String(entry.payload(), UTF_8))) {
      return Finding.NONE;
    }
    boolean own =
        key.equals(request.key()) || request.key().equals(ErasureTargets.keyInPayload(entry));
    if (StatementStreams.holdsNotices(stream)) {
      return own
          ? new Finding(true, Set.of(new Place(stream, Holder.VALUES, null, isErasable(stream))))
          : Finding.NONE;
    }
    if (own) {
      return new Finding(stream.equals(request.stream()), Set.of(ofLine(entry, null)));
    }
    Set<Place> places = new LinkedHashSet<>();
    if (name.in(key) == Match.SPELLING) {
      places.add(new Place(stream, Holder.SPELLINGS, null, true));
    }
    line(entry).ifPresent(line -> inGroups(entry, line, places));
    return new Finding(false, places);
  }

  /** Searches an entry's id and a correction's reason. A number there is no name. */
  private Finding besidePayload(Entry entry) {
    if (name.isNumber()) {
      return Finding.NONE;
    }
    Identity identity = entry.attributes().identity();
    boolean isId = identity != null && request.key().equals(identity.id());
    boolean inReason =
        Correction.in(entry)
            .flatMap(correction -> CorrectionBody.in(entry))
            .map(CorrectionBody::reason)
            .filter(reason -> name.in(reason) != Match.NONE)
            .isPresent();
    if (!isId && !inReason) {
      return Finding.NONE;
    }
    Holder holder = inReason ? Holder.REASONS : Holder.VALUES;
    return new Finding(
        false, Set.of(new Place(entry.stream(), holder, null, isErasable(entry.stream()))));
  }

  private Finding inEvent(Entry entry) {
    String stream = entry.stream();
    Readers its = readersOf(stream);
    // A void has no payload to search.
    Optional<Entry> event = EntryReader.event(entry);
    String text = event.map(one -> new String(one.payload(), UTF_8)).orElse("");
    String key = entry.attributes().key();
    if (!its.computes() && !name.mayBeIn(text) && (key == null || !name.mayBeIn(key))) {
      return Finding.NONE;
    }
    boolean erasable = isErasable(stream);
    JsonValue payload = parse(text);
    Optional<String> customer = its.columns().customerOf(payload);
    boolean own = customer.filter(one -> name.in(one) == Match.SAME).isPresent();
    List<String> subjects = new ArrayList<>(Stream.ofNullable(key).toList());
    customer.ifPresent(subjects::add);
    boolean unnamed = subjects.isEmpty();
    Set<Place> places = new LinkedHashSet<>();
    for (View view : event.isEmpty() ? List.<View>of() : its.views()) {
      ViewDefinition definition = view.definition();
      RejectedNames names = new RejectedNames(definition, entry, timeOf(entry, definition));
      subjects.addAll(names.keys());
      if (names.hasKey(request.key())) {
        own |= unnamed && !names.keys().isEmpty();
        places.add(new Place(view.name(), Holder.ENTRIES, null, erasable));
      }
      for (String field : names.fieldsWith(request.key())) {
        places.add(new Place(view.name(), Holder.ENTRIES, field, erasable));
      }
    }
    if (places.isEmpty()) {
      Payload search =
          new Payload(stream, subjects, its.columns().customerColumn() != null, places);
      // A protected stream may keep a pseudonymous key, which is what it is there for.
      subjects.stream()
          .skip(!erasable && request.key().equals(key) ? 1 : 0)
          .map(name::in)
          .filter(match -> match != Match.WITHIN)
          .forEach(match -> search.add(null, match));
      search.walk(null, payload);
      if (places.stream().anyMatch(place -> place.field() != null)) {
        // The column says more than the key that was taken from it.
        places.removeIf(place -> place.field() == null);
      }
    }
    return new Finding(own, places);
  }

  /** The time that selects among a view's definitions, if it has several. */
  private static long timeOf(Entry entry, ViewDefinition view) {
    return view.earlier().isEmpty()
        ? 0
        : new EntryReader(view).read(entry).map(Reading::time).orElse(FirstWrite.time(entry));
  }

  /** Searches the values that no view reads as a name. */
  private final class Payload {
    private final String stream;

    /** Whom the entry is about, by its key, its customer column and its views. */
    private final List<String> subjects;

    private final boolean clear;
    private final Set<Place> places;

    Payload(String stream, List<String> subjects, boolean declared, Set<Place> places) {
      this.stream = stream;
      this.subjects = subjects;
      this.clear = declared || !subjects.isEmpty();
      this.places = places;
    }

    void walk(@Nullable String column, JsonValue value) {
      switch (value) {
        case JsonObject members ->
            members.forEach(
                (member, inner) -> {
                  boolean named = name.in(member) == Match.SAME && !name.isNumber();
                  if (named && column != null) {
                    add(column, Match.SAME);
                  }
                  // A response outlives the erasure, so it must not quote the name as a column.
                  walk(column != null || named ? column : member, inner);
                });
        case JsonArray items -> items.forEach(item -> walk(column, item));
        case JsonString text -> inValue(column, text.getString());
        case JsonNumber number -> inValue(column, number.toString());
        default -> {}
      }
    }

    private void inValue(@Nullable String column, String value) {
      Match match = name.in(value);
      // Mary Ann Lee, the customer of this row, is not Ann Lee.
      if (match == Match.WITHIN && subjects.contains(value)) {
        return;
      }
      if (!name.isNumber()) {
        add(column, match);
      } else if (!clear && match != Match.NONE && (match != Match.WITHIN || column == null)) {
        // Among a known customer's values, a number is taken for an amount.
        places.add(new Place(stream, Holder.UNCLEAR, column, isErasable(stream)));
      }
    }

    void add(@Nullable String column, Match match) {
      Holder holder =
          switch (match) {
            case NONE -> null;
            case SAME -> Holder.VALUES;
            case SPELLING -> Holder.SPELLINGS;
            case WITHIN -> clear || column == null ? Holder.TEXTS : Holder.UNCLEAR;
          };
      if (holder != null) {
        places.add(new Place(stream, holder, column, isErasable(stream)));
      }
    }
  }

  /**
   * Empty for any other entry in a stream of statements. It needs no view, which may be deleted.
   */
  private static Optional<JsonObject> line(Entry entry) {
    return Optional.of(entry)
        .filter(one -> one.hasBody() && StatementStreams.WRITER.equals(one.attributes().writer()))
        .map(one -> Records.read(one.payload(), json -> json))
        .filter(json -> Records.LINE.equals(json.getString("type", "")));
  }

  /** Searches the fields and the {@code latest} values of another key's line. */
  private void inGroups(Entry entry, JsonObject line, Set<Place> places) {
    for (String list : List.of("groups", "credits")) {
      for (JsonValue item : line.getOrDefault(list, JsonValue.EMPTY_JSON_ARRAY).asJsonArray()) {
        JsonObject group = item.asJsonObject();
        Map<String, JsonValue> texts = new HashMap<>(group.getJsonObject("fields"));
        group
            .getOrDefault(Measure.Kind.LATEST.partsMember(), JsonValue.EMPTY_JSON_OBJECT)
            .asJsonObject()
            .keySet()
            .forEach(latest -> texts.put(latest, group.getJsonObject("values").get(latest)));
        texts.forEach((field, value) -> inField(entry, field, value, places));
      }
    }
  }

  private void inField(Entry line, String field, @Nullable JsonValue value, Set<Place> places) {
    if (value instanceof JsonArray items) {
      items.forEach(item -> inField(line, field, item, places));
    } else if (value instanceof JsonString text) {
      Match match = name.in(text.getString());
      if (match == Match.SAME) {
        places.add(ofLine(line, field));
      } else if (match != Match.NONE
          && !name.isNumber()
          && !text.getString().equals(line.attributes().key())) {
        Holder holder = match == Match.WITHIN ? Holder.TEXTS : Holder.SPELLINGS;
        places.add(new Place(line.stream(), holder, field, ofLine(line, field).erasable()));
      }
    }
  }

  /** Whether a line may bill such a stream. A line without groups may bill any. */
  static boolean mayBill(Entry entry, Predicate<String> stream) {
    return line(entry)
        .map(Line::streams)
        .filter(streams -> streams.isEmpty() || streams.stream().anyMatch(stream))
        .isPresent();
  }

  /** The place of a line that has the name in a field or value, or as its key if that is null. */
  Place ofLine(Entry line, @Nullable String field) {
    // A line without a key cannot be told from the entries that a statement must keep.
    boolean allowed =
        isErasable(line.stream())
            && (line.header().partition() != EntryHeader.NO_PARTITION
                || ErasureTargets.keyInPayload(line) != null)
            && (policies.locks().stream().allMatch(StatementStreams::includes)
                || !mayBill(line, stream -> !isErasable(stream)));
    return new Place(
        line.stream().substring(StatementStreams.PREFIX.length()),
        Holder.STATEMENTS,
        field,
        allowed);
  }
}

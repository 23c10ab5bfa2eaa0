package io.parley.app.erasure.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.correction.service.Payloads;
import io.parley.app.erasure.service.Impact.Holder;
import io.parley.app.erasure.service.Impact.Place;
import io.parley.app.erasure.service.Name.Match;
import io.parley.app.statement.Line;
import io.parley.app.statement.Records;
import io.parley.app.view.Correction;
import io.parley.app.view.EntryReader;
import io.parley.app.view.Measure;
import io.parley.app.view.RejectedNames;
import io.parley.app.view.Texts;
import io.parley.entry.CorrectionBody;
import io.parley.node.retention.ErasureTargets;
import io.parley.replica.Entry;
import io.parley.replica.EntryHeader;
import io.parley.replica.Identity;
import io.parley.replica.internal.stream.StatementStreams;
import io.parley.retention.internal.Originals;
import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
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
   * @param own whether the entry is {@linkplain Customers#of the customer's own}, although the
   *     key's erasure does not cover it
   */
  record Finding(boolean own, Set<Place> places) {
    static final Finding NONE = new Finding(false, Set.of());
  }

  final Customers customers;

  private final KeyRequest request;
  private final Name name;

  NameFinder(KeyRequest request, Customers customers) {
    this.request = request;
    this.name = new Name(request.key());
    this.customers = customers;
  }

  boolean isErasedByKey(Entry entry) {
    return request.key().equals(entry.attributes().key()) && isReached(entry.stream());
  }

  /** Whether the erasure of the key itself covers the entries of a stream. */
  boolean isReached(String stream) {
    return request.stream() == null
        ? customers.isErasable(stream) && !StatementStreams.holdsStatements(stream)
        : stream.equals(request.stream());
  }

  private Place place(String stream, Holder holder, @Nullable String column) {
    return new Place(stream, holder, column, customers.isErasable(stream));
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
      return own ? new Finding(true, Set.of(place(stream, Holder.VALUES, null))) : Finding.NONE;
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

  /** Searches a correction's reason, and an entry's id and source. A number there is no name. */
  private Finding besidePayload(Entry entry) {
    if (name.isNumber()) {
      return Finding.NONE;
    }
    Set<Place> places = new LinkedHashSet<>();
    // A copy from a site holds its original's identity, and a correction's is Parley's own.
    Identity identity = Originals.of(entry).orElse(entry).attributes().identity();
    if (Correction.in(entry).isPresent()) {
      CorrectionBody.in(entry)
          .filter(body -> name.in(body.reason()) != Match.NONE)
          .ifPresent(body -> places.add(place(entry.stream(), Holder.REASONS, null)));
    } else if (identity != null) {
      Stream.of(identity.id(), identity.source())
          .filter(text -> text != null && name.mayBeIn(text))
          .map(name::in)
          // The id "Mary Ann Lee/7" names its own customer, who is not Ann Lee.
          .filter(match -> match != Match.NONE && (match != Match.WITHIN || !isOfNamesake(entry)))
          .forEach(match -> places.add(place(entry.stream(), holder(match), Place.IDENTITY)));
    }
    return new Finding(false, places);
  }

  private boolean isOfNamesake(Entry entry) {
    return Stream.concat(Stream.ofNullable(entry.attributes().key()), customers.of(entry).stream())
        .anyMatch(customer -> name.in(customer) != Match.NONE);
  }

  private static Holder holder(Match match) {
    return match == Match.SAME
        ? Holder.VALUES
        : match == Match.SPELLING ? Holder.SPELLINGS : Holder.TEXTS;
  }

  private Finding inEvent(Entry entry) {
    String stream = entry.stream();
    Customers.Readers its = customers.readers(stream);
    // A void has no payload to search.
    Optional<Entry> event = EntryReader.event(entry);
    byte[] bytes = event.map(Entry::payload).orElse(new byte[0]);
    String key = entry.attributes().key();
    if (!its.computes()
        && !Texts.isShortened(request.key())
        && !name.mayBeIn(new String(bytes, UTF_8))
        && (key == null || !name.mayBeIn(key))) {
      return Finding.NONE;
    }
    JsonValue payload = Payloads.parse(bytes);
    List<String> subjects = new ArrayList<>(Stream.ofNullable(key).toList());
    its.columns().customerOf(payload).ifPresent(subjects::add);
    Set<Place> places = new LinkedHashSet<>();
    if (event.isPresent()) {
      its.views()
          .forEach(
              (view, definition) -> {
                RejectedNames names = Customers.names(definition, entry);
                subjects.addAll(names.keys());
                if (names.hasKey(request.key())) {
                  places.add(new Place(view, Holder.ENTRIES, null, its.erasable()));
                }
                for (String field : names.fieldsWith(request.key())) {
                  places.add(new Place(view, Holder.ENTRIES, field, its.erasable()));
                }
              });
    }
    if (places.isEmpty()) {
      Payload search =
          new Payload(stream, subjects, its.columns().customerColumn() != null, places);
      // A protected stream may keep a pseudonymous key, which is what it is there for.
      subjects.stream()
          .skip(!its.erasable() && request.key().equals(key) ? 1 : 0)
          .map(name::in)
          .filter(match -> match != Match.WITHIN)
          .forEach(match -> search.add(null, match));
      search.walk(null, payload);
      if (places.stream().anyMatch(place -> place.field() != null)) {
        // The column says more than the key that was taken from it.
        places.removeIf(place -> place.field() == null);
      }
    }
    return new Finding(!places.isEmpty() && customers.of(entry).contains(request.key()), places);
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
        places.add(place(stream, Holder.UNCLEAR, column));
      }
    }

    void add(@Nullable String column, Match match) {
      if (match != Match.NONE) {
        boolean unclear = match == Match.WITHIN && !clear && column != null;
        places.add(place(stream, unclear ? Holder.UNCLEAR : holder(match), column));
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
        places.add(new Place(line.stream(), holder(match), field, ofLine(line, field).erasable()));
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
        customers.isErasable(line.stream())
            && (line.header().partition() != EntryHeader.NO_PARTITION
                || ErasureTargets.keyInPayload(line) != null)
            && (customers.policies.locks().stream().allMatch(StatementStreams::includes)
                || !mayBill(line, stream -> !customers.isErasable(stream)));
    return new Place(
        line.stream().substring(StatementStreams.PREFIX.length()),
        Holder.STATEMENTS,
        field,
        allowed);
  }
}

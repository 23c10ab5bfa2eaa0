package io.parley.app.correction.service;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.parley.app.columns.StreamColumns;
import io.parley.app.view.EntryReader;
import io.parley.app.view.Reading;
import io.parley.app.view.Rejections;
import io.parley.app.view.payload.Decimals;
import io.parley.app.view.service.View;
import io.parley.crdt.InvalidInputException;
import io.parley.merkle.Hash;
import io.parley.node.error.MergeConflictException;
import io.parley.node.state.Value;
import io.parley.node.state.WholeLog;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.NewEntry;
import io.parley.replica.Stamp;
import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the replacements of one request with what their events hold, so that none takes an event
 * out of the totals by mistake, or leaves it with the wrong customer. It reads payloads, so it runs
 * before the writer's turn.
 */
final class Review {
  private static final Pattern EMPTY =
      Pattern.compile("\\s*+(null|\"\"|\\{\\s*+}|\\[\\s*+])?\\s*+");

  /**
   * A change, which has a new key if its customer is another.
   *
   * @param objection why it must not be made
   */
  record Reviewed(Change change, @Nullable RuntimeException objection) {}

  private final String stream;
  private final WholeLog log;
  private final Map<String, EntryReader> views = new TreeMap<>();
  private final StreamColumns columns;
  private final long now;

  /** What the earlier changes of the request make of their events, by each event's first entry. */
  private final Map<EntryRef, Entry> replaced = new HashMap<>();

  Review(String stream, WholeLog log, List<View> all, StreamColumns columns, long now) {
    this.stream = stream;
    this.log = log;
    this.now = now;
    this.columns = columns;
    all.stream()
        .filter(view -> view.isServed() && view.definition().reads(stream))
        .forEach(view -> views.put(view.name(), new EntryReader(view.definition())));
  }

  /** Call it for each change in turn, with the events that fit its name. */
  Reviewed of(Change change, List<Event> found) {
    if (change.replacement() == null || found.size() != 1) {
      return new Reviewed(change, null);
    }
    Event event = found.getFirst();
    EntryRef name = EntryRef.of(event.first().header());
    Value value = change.replacement().apply(event.mediaType());
    Hash content = Hash.sha256(value.bytes());
    // A load looks up many rows that have not changed.
    if (content.equals(event.current().content()) && !replaced.containsKey(name)) {
      return new Reviewed(change, null);
    }
    try {
      if (EMPTY.matcher(new String(value.bytes(), ISO_8859_1)).matches()
          && event.all().noneMatch(one -> content.equals(one.content()))) {
        throw new InvalidInputException(
            "The new payload is null or empty, so the event would lose its values. Send the whole payload, or void the event");
      }
      Entry earlier = replaced.get(name);
      String key = earlier == null ? event.current().key() : earlier.attributes().key();
      Change keyed =
          change.keepsKey() ? withKey(change, key, payloadOf(event, earlier), value) : change;
      var attributes = new EntryAttributes(keyed.keepsKey() ? key : keyed.key(), null, null);
      Entry after = unwritten(stream, value, attributes, 0, now);
      requireReadable(after, event, earlier);
      replaced.put(name, after);
      return new Reviewed(keyed, null);
    } catch (InvalidInputException | MergeConflictException | UnreadableReplacementException e) {
      return new Reviewed(change, e);
    }
  }

  /** An entry as it would be if it were appended at this time. */
  static Entry unwritten(
      String stream, Value value, EntryAttributes attributes, int sequence, long now) {
    // The salt is a dummy. Versions begin at 1, whereas sequences begin at 0.
    return new NewEntry(stream, value.mediaType(), value.bytes(), attributes)
        .at(new Stamp(Plan.NOWHERE, sequence + 1L, now), sequence, new byte[Entry.SALT_BYTES]);
  }

  /** The event's latest content, even if it is voided now; empty if that is gone. */
  private Optional<Entry> latest(Event event, @Nullable Entry earlier) {
    if (earlier != null) {
      return Optional.of(earlier);
    }
    Version last =
        event.corrections().reversed().stream()
            .filter(one -> one.state() != Outcome.State.VOIDED)
            .findFirst()
            .orElseGet(event::first);
    return log.entry(EntryRef.of(last.header()), EntryFilter.ALL)
        .map(log::resolve)
        .filter(Entry::hasBody)
        .flatMap(EntryReader::event);
  }

  private JsonValue payloadOf(Event event, @Nullable Entry earlier) {
    return latest(event, earlier)
        .map(entry -> Payloads.parse(entry.payload()))
        .orElse(JsonValue.NULL);
  }

  /**
   * Lets the key follow the stream's customer column. Where it is unclear whether the customer has
   * changed, the caller must say.
   */
  private Change withKey(Change change, @Nullable String key, JsonValue before, Value value) {
    JsonValue after = Payloads.parse(value.bytes());
    String was = columns.customerOf(before).orElse("");
    String customer = columns.customerOf(after).orElse(null);
    boolean differs = customer != null && !customer.equals(was);
    if (customer != null && !customer.isBlank() && (key == null ? differs : key.equals(was))) {
      EntryAttributes.check("key", customer);
      return new Change(change.event(), change.reason(), false, customer, change.replacement());
    }
    if (key != null && !key.equals(customer)) {
      Optional<String> member =
          differs
              ? Optional.ofNullable(columns.customerColumn())
              : changedHolder(key, "", before, after);
      if (member.isPresent()) {
        throw new MergeConflictException(
            "The correction changes %s, from which the event's key may come, and the key says who is billed. Give a key (in the command, --key): the new customer's to move the event, or the present one to keep it."
                .formatted(member.get()));
      }
    }
    return change;
  }

  /** The path of a member that had the key, and now has something else. */
  private static Optional<String> changedHolder(
      String key, String path, @Nullable JsonValue before, @Nullable JsonValue after) {
    if (before instanceof JsonObject old && after instanceof JsonObject next) {
      return old.keySet().stream()
          .flatMap(
              name -> changedHolder(key, path + "/" + name, old.get(name), next.get(name)).stream())
          .findFirst();
    }
    if (before instanceof JsonArray old && after instanceof JsonArray next) {
      return IntStream.range(0, Math.min(old.size(), next.size()))
          .mapToObj(i -> changedHolder(key, path + "/" + i, old.get(i), next.get(i)))
          .flatMap(Optional::stream)
          .findFirst();
    }
    return Optional.of(path)
        .filter(any -> !path.isEmpty() && after != null && has(before, key) && !has(after, key));
  }

  private static boolean has(@Nullable JsonValue value, String key) {
    return switch (value) {
      case JsonString text -> text.getString().equals(key);
      case JsonNumber number ->
          number.toString().equals(key) || Decimals.canonical(number.toString()).equals(key);
      case null, default -> false;
    };
  }

  /**
   * Refuses content that a view rejects, unless it rejects the event for the same reason already. A
   * view that is not meant for the event would otherwise prevent all its corrections.
   */
  private void requireReadable(Entry after, Event event, @Nullable Entry earlier) {
    views.forEach(
        (name, view) -> {
          Optional<String> reason = view.read(after).map(Reading::rejection);
          if (reason.isPresent()
              && !reason.equals(
                  latest(event, earlier).flatMap(view::read).map(Reading::rejection))) {
            throw new UnreadableReplacementException(name, Rejections.plain(reason.get()));
          }
        });
  }
}

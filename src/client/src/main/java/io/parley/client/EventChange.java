package io.parley.client;

import io.parley.client.internal.json.JsonObject;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * What an entry changes for one key. A new event has only a value {@link #after}, a void only one
 * {@link #before}, and a replacement has both. A replacement that moves its event to another key
 * makes one change for each key.
 *
 * <p>The value before is the one that this consumer has had last, even if corrections were
 * concurrent. So subtract it and add the value after, and your sums follow a view's. Immutable.
 *
 * @since 1.1.0
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know the Javadoc tag for hiding.
public final class EventChange {
  private final JsonObject item;
  private final @Nullable JsonObject before;
  private final @Nullable JsonObject after;

  private EventChange(JsonObject item, @Nullable JsonObject before, @Nullable JsonObject after) {
    this.item = item;
    this.before = before;
    this.after = after;
  }

  /**
   * The changes in an item of a feed or a poll.
   *
   * @param unhandled tests the ref of an entry whose value the consumer has never taken
   */
  static List<EventChange> in(JsonObject item, Predicate<String> unhandled, Consumer<String> warn) {
    if (!item.has("changes")) {
      return List.of(new EventChange(item, null, item));
    }
    if (item.isTrue("incomplete")) {
      warn.accept(
          "cannot take back the value that entry %s/%s of stream %s replaces, because that was erased or has expired. If it was counted, sums are now too high"
              .formatted(item.text("origin"), item.number("sequence"), item.text("stream")));
    }
    List<EventChange> changes = new ArrayList<>();
    for (JsonObject change : item.objects("changes", Function.identity())) {
      JsonObject before = change.has("before") ? change.object("before") : null;
      // The consumer has never counted that value, so it must not subtract it.
      if (before != null && before.find("ref").filter(unhandled).isPresent()) {
        before = null;
      }
      if (before != null || change.has("after")) {
        changes.add(
            new EventChange(item, before, change.has("after") ? change.object("after") : null));
      }
    }
    return Collections.unmodifiableList(changes);
  }

  /** The key of both values. */
  public Optional<String> key() {
    return Objects.requireNonNullElse(after, before).find("key");
  }

  /** The value that no longer counts. */
  public Optional<Entry> before() {
    return Optional.ofNullable(before).map(Entry::from);
  }

  /**
   * The value that counts now. A replacement has its event's identity and timestamp, and its
   * correction's origin and sequence.
   */
  public Optional<Entry> after() {
    return Optional.ofNullable(after).map(Entry::from);
  }

  /**
   * Empty for a new event, and for an entry that wins a {@linkplain Entry#conflict conflict} with
   * one that came before.
   */
  public Optional<Correction> correction() {
    return item.has("correction") ? Optional.of(new Correction(item)) : Optional.empty();
  }

  /** What to add to a sum of this amount. */
  public <T> long difference(Codec<T> codec, ToLongFunction<? super T> amount) {
    return decimalDifference(codec, value -> BigDecimal.valueOf(amount.applyAsLong(value)))
        .longValueExact();
  }

  /** As {@link #difference}, for amounts with decimal places. */
  public <T> BigDecimal decimalDifference(Codec<T> codec, Function<? super T, BigDecimal> amount) {
    Function<Entry, BigDecimal> read =
        entry -> Objects.requireNonNull(amount.apply(entry.as(codec)), "amount");
    return after()
        .map(read)
        .orElse(BigDecimal.ZERO)
        .subtract(before().map(read).orElse(BigDecimal.ZERO));
  }

  @Override
  public String toString() {
    return "EventChange[before=%s, after=%s]"
        .formatted(before().map(Entry::id), after().map(Entry::id));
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
  public Optional<Entry> getBefore() {
    return before();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public Optional<Entry> getAfter() {
    return after();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public Optional<Correction> getCorrection() {
    return correction();
  }
}

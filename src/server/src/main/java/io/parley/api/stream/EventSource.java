package io.parley.api.stream;

import io.parley.crdt.VersionVector;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What a stream sends, page by page. For one thread at a time. */
public interface EventSource {
  /** The next events. Called once the previous page has been sent. */
  EventPage next();

  /** Releases what it holds. Any thread may call this, also during {@link #next}. */
  default void close() {}

  /**
   * A page of events.
   *
   * @param more whether more events are ready now
   * @param last whether the stream ends after it
   */
  record EventPage(List<Event> events, boolean more, boolean last) {
    public EventPage(List<Event> events, boolean more) {
      this(events, more, false);
    }
  }

  /**
   * One event.
   *
   * @param id where the client resumes after this event, at any node; null keeps the previous
   *     position
   * @param data JSON without line breaks; empty for none
   * @param marker the name of an event that carries no item; listeners for items do not get it
   */
  record Event(@Nullable VersionVector id, Supplier<String> data, @Nullable String marker) {
    public Event(@Nullable VersionVector id, Supplier<String> data) {
      this(id, data, null);
    }

    /**
     * An event that carries no item.
     *
     * @param withData whether it has data, without which a browser reports no event
     */
    public static Event ofMarker(String name, VersionVector id, boolean withData) {
      return new Event(id, () -> withData ? "{\"" + name + "\":true}" : "", name);
    }
  }
}

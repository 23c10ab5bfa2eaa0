package io.parley.api.log;

import io.parley.api.stream.EventSource;
import io.parley.crdt.VersionVector;
import io.parley.node.state.EventLog;
import io.parley.replica.Entry;
import io.parley.replica.Feed;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** The feed as events, one for each entry. */
public final class LogEvents implements EventSource {
  /** Entries per page. At most this many wait in memory for a slow client. */
  private static final int PAGE = 50;

  private final EventLog log;
  private VersionVector position;

  public LogEvents(EventLog log, VersionVector after) {
    this.log = log;
    this.position = after;
  }

  @Override
  public EventPage next() {
    Feed feed = log.feed(position, PAGE);
    List<Event> events = new ArrayList<>();
    VersionVector at = position;
    for (Entry entry : feed.entries()) {
      at = at.with(entry.origin(), entry.version());
      events.add(new Event(at, () -> new String(EntryJson.of(entry), StandardCharsets.UTF_8)));
    }
    position = feed.next();
    return new EventPage(events, feed.more());
  }
}

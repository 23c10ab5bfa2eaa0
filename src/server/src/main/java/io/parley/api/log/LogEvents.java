package io.parley.api.log;

import io.parley.api.problem.Problems;
import io.parley.api.stream.EventSource;
import io.parley.api.stream.FeedPosition;
import io.parley.api.text.Json;
import io.parley.archive.ArchiveException;
import io.parley.crdt.VersionVector;
import io.parley.node.state.ConsumerChoices;
import io.parley.node.state.CursorExpiredException;
import io.parley.node.state.FeedService;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.Feed;
import jakarta.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** The feed as events, one for each entry. */
public final class LogEvents implements EventSource {
  /** Entries per page. At most this many wait in memory for a slow client. */
  private static final int PAGE = 50;

  /**
   * After this many writes that gave the client no event, it gets a {@code skipped} event. Its id
   * moves the client's cursor past them, so that a reconnect need not search them again. An event
   * for each write would undo the filter's savings.
   */
  static final int MAX_SKIPPED = 256;

  private final FeedService feed;
  private final EntryFilter filter;
  private final ConsumerChoices choices;

  /** See {@link FeedPosition#began}. */
  private long began;

  /** How far the feed has been read, including what the filter left out. */
  private VersionVector position;

  /** The id of the last event, from which the client would resume. */
  private VersionVector lastId;

  /** Whether the {@code lost} event was sent, which happens at most once. */
  private boolean toldOfLoss;

  public LogEvents(FeedService feed, VersionVector after, EntryFilter filter) {
    this(feed, FeedPosition.of(after), filter, ConsumerChoices.GOES_ON);
  }

  LogEvents(FeedService feed, FeedPosition after, EntryFilter filter, ConsumerChoices choices) {
    this.feed = feed;
    this.filter = filter;
    this.choices = choices;
    this.began = after.began();
    this.position = after.cursor();
    this.lastId = position;
  }

  @Override
  public EventPage next() {
    try {
      return read();
    } catch (CursorExpiredException e) {
      // The event has no id, so that a client which ignores it gets 410 when it reconnects.
      String name = e.isForked() ? "cursor-forked" : "cursor-expired";
      return new EventPage(
          List.of(new Event(null, FeedPages.first(e)::toString, name)), false, true);
    } catch (ConsumerChoices.Stopped e) {
      // This event has no id either, so a client that reconnects gets it again.
      JsonObject data =
          e.isGap()
              ? FeedPages.skipping(position)
              : Json.object().add("detail", FeedPages.unhandledCorrection(e).getMessage()).build();
      String name = e.isGap() ? "cursor-expired" : "unhandled-correction";
      return new EventPage(List.of(new Event(null, data::toString, name)), false, true);
    } catch (ArchiveException e) {
      // The status has been sent. A client reconnects by itself, from its last id.
      String problem = Json.object().add("detail", Problems.of(e).detail()).build().toString();
      return new EventPage(
          List.of(new Event(null, () -> problem, "archive-unavailable")), false, true);
    }
  }

  private EventPage read() {
    // An event's id is a cursor. Begin it at the cut of every origin or later, or it would count as
    // expired when the client resumes from it.
    VersionVector at = feed.corrected(position).merge(feed.first(filter));
    FeedPages.Page read =
        FeedPages.upToStop(
            max -> feed.read(position, filter, max),
            feed,
            new FeedPosition(position, began),
            filter,
            choices,
            PAGE);
    Feed page = read.feed();
    began = read.next().began();
    List<Event> events = new ArrayList<>();
    for (Entry entry : page.entries()) {
      at = at.with(entry.origin(), entry.version());
      events.add(
          new Event(at, () -> new String(EntryJson.of(entry, page), StandardCharsets.UTF_8)));
      lastId = at;
    }
    position = page.next();
    // Without a filter, report skipped writes only if a whole page was duplicates. Writes that are
    // not entries get no event.
    boolean skips = !filter.equals(EntryFilter.ALL) || (events.isEmpty() && page.more());
    if (skips && lastId.lacks(position) >= MAX_SKIPPED) {
      events.add(Event.ofMarker("skipped", position, false));
      lastId = position;
    }
    if (!toldOfLoss) {
      FeedPages.loss(feed, position)
          .ifPresent(
              lost -> {
                events.add(new Event(null, lost::toString, "lost"));
                toldOfLoss = true;
              });
    }
    // A node that is behind tries again after the next commit or keep-alive.
    return new EventPage(events, page.more() && !page.behind());
  }
}

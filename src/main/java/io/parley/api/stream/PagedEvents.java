package io.parley.api.stream;

import io.parley.crdt.VersionVector;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * A watch whose items come in events named {@code page}, so that many of them take one write to the
 * connection. A page also says whether the client now has a consistent state, and whether this node
 * is cut off. The first consistent page takes the place of {@code synced}.
 */
public final class PagedEvents implements EventSource {
  private final CellEvents source;
  private final BooleanSupplier cutOff;

  /** Whether the client waits for a consistent page. */
  private boolean waiting = true;

  private boolean saidCutOff;

  /**
   * @param source must have the format {@link WatchFormat#PAGES}
   */
  public PagedEvents(CellEvents source, BooleanSupplier cutOff) {
    this.source = source;
    this.cutOff = cutOff;
  }

  @Override
  public EventPage next() {
    EventPage page = source.next();
    List<Event> events = new ArrayList<>();
    List<String> items = new ArrayList<>();
    VersionVector id = null;
    for (Event event : page.events()) {
      if (event.marker() == null) {
        items.add(event.data().get());
      } else if (event.marker().equals(CellEvents.RESET)) {
        events.add(event);
      }
      id = event.id() == null ? id : event.id();
      waiting = true;
    }
    boolean consistent = source.isConsistent();
    boolean alone = cutOff.getAsBoolean();
    if (!items.isEmpty() || (waiting && consistent) || alone != saidCutOff) {
      String json =
          "{\"items\":["
              + String.join(",", items)
              + ("],\"consistent\":" + consistent + ",\"cutOff\":" + alone + "}");
      events.add(new Event(id, () -> json, "page"));
      waiting = !consistent;
      saidCutOff = alone;
    }
    return new EventPage(events, page.more(), page.last());
  }

  @Override
  public void close() {
    source.close();
  }
}

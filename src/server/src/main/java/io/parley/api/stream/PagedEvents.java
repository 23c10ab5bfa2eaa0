package io.parley.api.stream;

import io.parley.crdt.VersionVector;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * A watch whose items come in events named {@code page}, so that many of them take one write to the
 * connection. A page also says whether the client now has a consistent state, and whether this node
 * is cut off from its peers. The first consistent page takes the place of {@code synced}.
 */
public final class PagedEvents implements EventSource {
  private final CellEvents source;
  private final BooleanSupplier cutOff;

  /**
   * Whether the client has yet to be told of a consistent state since its last event. It is then
   * told even by a page without items.
   */
  private boolean awaitsConsistency = true;

  private boolean reportedCutOff;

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
    // Collect the items into one event with the last id. Pass "reset" on, and drop "synced".
    for (Event event : page.events()) {
      if (event.marker() == null) {
        items.add(event.data().get());
      } else if (event.marker().equals(CellEvents.RESET)) {
        events.add(event);
      }
      id = event.id() == null ? id : event.id();
      awaitsConsistency = true;
    }
    boolean consistent = source.isConsistent();
    boolean isCutOff = cutOff.getAsBoolean();
    if (!items.isEmpty() || (awaitsConsistency && consistent) || isCutOff != reportedCutOff) {
      String json =
          "{\"items\":["
              + String.join(",", items)
              + ("],\"consistent\":" + consistent + ",\"cutOff\":" + isCutOff + "}");
      events.add(new Event(id, () -> json, "page"));
      awaitsConsistency = !consistent;
      reportedCutOff = isCutOff;
    }
    return new EventPage(events, page.more(), page.last());
  }

  @Override
  public void close() {
    source.close();
  }
}

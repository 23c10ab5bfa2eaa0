package io.parley.app.correction.service;

import io.parley.crdt.Origin;
import io.parley.node.state.Value;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.NewEntry;
import io.parley.replica.Stamp;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;

/**
 * Finds out what appending a dry run's payloads would do, if the log no longer has their events.
 */
public final class GoneEvents {
  /**
   * Port: why views would not count some entries, by their sequences. It supplies the time of their
   * append.
   */
  @FunctionalInterface
  public interface Check {
    Map<Long, String> warnings(String stream, LongFunction<List<Entry>> entriesAt);
  }

  private GoneEvents() {}

  /** Each has the position of its change as its sequence. */
  static List<Entry> entries(
      String stream, List<Change> changes, List<Outcome> outcomes, long now) {

    List<Entry> entries = new ArrayList<>();
    for (int i = 0; i < changes.size(); i++) {
      Change change = changes.get(i);
      boolean gone =
          outcomes.get(i).kind() == Outcome.Kind.UNKNOWN
              || outcomes.get(i).was() == Outcome.State.EXPIRED;
      if (gone
          && change.replacement() != null
          && change.event() instanceof EventName.ByIdentity name
          && name.site() == null) {
        entries.add(
            unwritten(
                stream,
                change.replacement().apply(""),
                new EntryAttributes(change.key(), name.identity(), null),
                i,
                now));
      }
    }
    return entries;
  }

  static Entry unwritten(
      String stream, Value value, EntryAttributes attributes, int sequence, long now) {
    Stamp stamp = new Stamp(new Origin("dry-run", 0), sequence + 1L, now);
    return new NewEntry(stream, value.mediaType(), value.bytes(), attributes)
        .at(stamp, sequence, new byte[Entry.SALT_BYTES]);
  }
}

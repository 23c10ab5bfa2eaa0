package io.parley.app.load;

import io.parley.app.load.StoredRows.Event;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.app.load.read.HashTable;
import io.parley.app.load.read.Line;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the entry of each row that shares its id, before a load replaces any.
 *
 * <p>{@code --row-ids} numbers the rows with one id in the file's order, and the stream keeps each
 * in the <b>slot</b> with that number. A filtered or sorted export numbers the same rows otherwise.
 * If receipt 7 has tea in slot 1 and cake in slot 2, a file may have:
 *
 * <ul>
 *   <li>Cake, tea and pie. A row that equals an entry gets its slot, and the pie a free one.
 *   <li>Tea and pie. No row has moved, and one is there for each other entry, so the pie replaces
 *       the cake.
 *   <li>Pie alone. It may be new or changed, and {@code --unmatched-rows} must say which. A
 *       superseding file needs no answer if those entries go either way.
 * </ul>
 */
final class RowMatching {
  /** The entries and rows with one id that are not equal in the same slot. */
  private static final class Group {
    final TreeMap<Long, Event> entries = new TreeMap<>();
    final List<Line> rows = new ArrayList<>();
    long lastSlot;
  }

  /** The question about the first row that may be new or changed; or null. */
  @Nullable Problem question;

  private final FileRows file;
  private final LoadOptions options;
  private final Partners partners;
  private final Map<String, Group> groups = new LinkedHashMap<>();

  /** The slot of each row that does not get that of its number, by its id. */
  private final Map<String, Long> moved = new HashMap<>();

  RowMatching(FileRows file, LoadOptions options, Partners partners) {
    this.file = file;
    this.options = options;
    this.partners = partners;
  }

  /** Takes an event that shares its id with some rows, unless it equals the row in its slot. */
  boolean take(Event event) {
    String own = event.id();
    if (own == null
        || !options.matchesByContent()
        || isEqual(event, file.rowWith(HashTable.hash(own)))) {
      return false;
    }
    NumberedId id = NumberedId.of(own);
    if (file.rowWith(HashTable.hash(id.with(1).text())) == 0) {
      return false;
    }
    groups.computeIfAbsent(id.shared(), _ -> new Group()).entries.putIfAbsent(id.number(), event);
    return true;
  }

  private boolean isEqual(Event event, long row) {
    return file.hash(event.asLoaded()) == row || file.hash(event.fields()) == row;
  }

  /** Gives the rows their slots, after the last event. {@code leaves} tells a superseded event. */
  void match(Predicate<Event> leaves) throws IOException {
    if (groups.isEmpty()) {
      return;
    }
    file.forEach(
        (line, _) -> {
          NumberedId id = NumberedId.of(line);
          Group group = groups.get(id.shared());
          if (group != null) {
            group.lastSlot = Math.max(id.number(), group.entries.lastKey());
            if (!partners.has(line)) {
              group.rows.add(line);
            }
          }
        });
    groups.values().forEach(group -> settle(group, leaves));
  }

  private void settle(Group group, Predicate<Event> leaves) {
    TreeMap<Long, Event> leftover = group.entries;
    Set<Long> used = Set.copyOf(leftover.keySet());
    Map<Long, Deque<Long>> slotsByRow = new HashMap<>();
    leftover.forEach(
        (slot, event) ->
            slotsByRow
                .computeIfAbsent(file.hash(event.asLoaded()), _ -> new ArrayDeque<>())
                .add(slot));
    List<Line> unmatched = new ArrayList<>();
    for (Line line : group.rows) {
      Long slot = slotsByRow.getOrDefault(file.hash(line.fields()), new ArrayDeque<>()).poll();
      if (slot == null) {
        unmatched.add(line);
      } else {
        move(line, slot, Objects.requireNonNull(leftover.remove(slot)));
      }
    }
    boolean inPlace = unmatched.size() == group.rows.size() && unmatched.size() >= leftover.size();
    String answer = options.text(Option.UNMATCHED_ROWS);
    boolean replaces =
        (inPlace && options.replaces())
            || (answer == null
                ? leftover.values().stream().allMatch(leaves)
                : answer.equals("replace"));
    if (!replaces && answer == null && question == null && !unmatched.isEmpty()) {
      question = unclear(unmatched.getFirst(), leftover.firstEntry().getValue());
    }
    for (Line line : unmatched) {
      Map.Entry<Long, Event> old = replaces ? leftover.pollFirstEntry() : null;
      if (old != null) {
        move(line, old.getKey(), old.getValue());
      } else if (used.contains(NumberedId.of(line).number())) {
        moved.put(String.valueOf(line.id()), ++group.lastSlot);
      }
    }
    partners.surplus.addAll(leftover.values());
  }

  private void move(Line line, long slot, Event entry) {
    moved.put(String.valueOf(line.id()), slot);
    partners.add(entry, file.hash(line.fields()));
  }

  private static Problem unclear(Line line, Event entry) {
    return Problem.question(
            "rows-unmatched",
            line.place(),
            "several rows have the id %s, and this one equals none of their entries. It may be a new row or a changed one, so nothing was stored"
                .formatted(JsonText.shown(NumberedId.of(line).shared())),
            "If such rows are new, add --unmatched-rows add. If they replace the entries that the file lacks, in order, add --unmatched-rows replace")
        .or("Such rows are new", Option.UNMATCHED_ROWS, "add")
        .or("They replace the entries that the file lacks", Option.UNMATCHED_ROWS, "replace")
        .showing(List.of(RowSet.shown(line, entry.fields())));
  }

  /** The line with the id of its slot. */
  Line matched(Line line) {
    Long slot = moved.get(line.id());
    return slot == null ? line : NumberedId.of(line).with(slot).on(line);
  }
}

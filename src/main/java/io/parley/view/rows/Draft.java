package io.parley.view.rows;

import io.parley.view.rows.SortedRows.Row;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The changes of one commit, while they are made. Its reads see them. */
public final class Draft {
  private static final class Slot {
    boolean stored;
    boolean changed;
    byte @Nullable [] content;
  }

  private final SortedRows rows;
  private final Map<Key, Slot> slots = new HashMap<>();
  private boolean erases;

  public Draft(SortedRows rows) {
    this.rows = rows;
  }

  /** Reads rows with one query, so that {@link #get} needs none. */
  public void load(Collection<Key> keys) {
    List<Key> unknown = new ArrayList<>();
    for (Key key : keys) {
      if (slots.putIfAbsent(key, new Slot()) == null) {
        unknown.add(key);
      }
    }
    if (!unknown.isEmpty()) {
      for (Row row : rows.get(unknown)) {
        Slot slot = Objects.requireNonNull(slots.get(row.key()));
        slot.stored = true;
        slot.content = row.content();
      }
    }
  }

  public byte @Nullable [] get(Key key) {
    load(List.of(key));
    return Objects.requireNonNull(slots.get(key)).content;
  }

  /** Writes a row that may exist; null deletes it. */
  public void put(Key key, byte @Nullable [] content) {
    load(List.of(key));
    change(key, content, false);
  }

  /** Writes a row that does not exist, without a query. */
  public void insert(Key key, byte[] content) {
    change(key, content, false);
  }

  /** Deletes a row that exists, without a query. */
  public void delete(Key key) {
    change(key, null, true);
  }

  /** See {@link RowChanges#erases}. */
  public void erases() {
    erases = true;
  }

  private void change(Key key, byte @Nullable [] content, boolean storedIfUnknown) {
    Slot slot = slots.get(key);
    if (slot == null) {
      slot = new Slot();
      slot.stored = storedIfUnknown;
      slots.put(key, slot);
    }
    slot.changed = true;
    slot.content = content;
  }

  /** In the order of the keys, so that a database visits each page once. */
  public RowChanges changes() {
    RowChanges changes =
        new RowChanges(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), erases);
    new TreeMap<>(slots)
        .forEach(
            (key, slot) -> {
              if (slot.changed && slot.content != null) {
                (slot.stored ? changes.updated() : changes.inserted())
                    .add(new Row(key, slot.content));
              } else if (slot.changed && slot.stored) {
                changes.deleted().add(key);
              }
            });
    return changes;
  }
}

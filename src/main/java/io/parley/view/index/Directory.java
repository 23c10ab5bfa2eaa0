package io.parley.view.index;

import io.parley.view.rows.Bytes;
import io.parley.view.rows.Draft;
import io.parley.view.rows.Key;
import io.parley.view.rows.RowChanges;
import io.parley.view.rows.SortedRows;
import io.parley.view.rows.SortedRows.Row;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Knows the current <b>build</b> of each view, and deletes the rows of earlier ones. Every change
 * of rows goes through it, so none reaches a build that has been given up. Thread-safe.
 */
public final class Directory {
  /** Port: commits through the node's writer, and waits for that. */
  @FunctionalInterface
  public interface Committer {
    /** Returns false, and writes nothing, unless the store still has this generation. */
    boolean commit(RowChanges changes, long generation);
  }

  private static final Key LAST_BUILD = key('B').toKey();
  private static final Key GARBAGE = key('G').toKey();
  private static final Key VIEWS = key('V').toKey();
  private static final int DELETED_AT_ONCE = 4096;

  private final SortedRows rows;
  private final LongSupplier generation;
  private final Committer committer;

  /** The builds that may be written, and the generation in which they were opened. */
  private final Set<Keys> opened = ConcurrentHashMap.newKeySet();

  private long openedIn = -1;

  /**
   * @param generation see {@link io.parley.replica.LogIndex#generation}
   */
  public Directory(SortedRows rows, LongSupplier generation, Committer committer) {
    this.rows = rows;
    this.generation = generation;
    this.committer = committer;
  }

  private static Bytes.Writer key(char letter) {
    return new Bytes.Writer().natural(0).natural(letter);
  }

  /**
   * A view's build, which is a new one unless the stored one has this fingerprint.
   *
   * @param fresh whether to begin a new one in any case
   * @param retired asked under the lock, so that a view cannot take its successor's place
   * @return null if the view is retired, or the store was reloaded meanwhile
   */
  synchronized @Nullable Keys open(
      String name, Key fingerprint, boolean fresh, long readIn, BooleanSupplier retired) {
    if (retired.getAsBoolean()) {
      return null;
    }
    Key key = key('V').text(name).toKey();
    Draft draft = new Draft(rows);
    Keys keys = null;
    byte[] stored = draft.get(key);
    if (stored != null) {
      Bytes.Reader in = new Bytes.Reader(stored);
      keys = new Keys(in.natural());
      if (fresh || !in.key().equals(fingerprint)) {
        giveUp(keys, draft);
        keys = null;
      }
    }
    if (keys == null) {
      byte[] last = draft.get(LAST_BUILD);
      keys = new Keys(last == null ? 1 : new Bytes.Reader(last).natural() + 1);
      draft.put(LAST_BUILD, keys.all().bytes());
      draft.put(key, new Bytes.Writer().natural(keys.build()).bytes(fingerprint.bytes()).toBytes());
      if (!committer.commit(draft.changes(), readIn)) {
        return null;
      }
    }
    if (readIn > openedIn) {
      opened.clear();
      openedIn = readIn;
    }
    if (readIn == openedIn) {
      opened.add(keys);
    }
    return keys;
  }

  private void giveUp(Keys keys, Draft draft) {
    opened.remove(keys);
    draft.insert(GARBAGE.plus(keys.all()), new byte[0]);
  }

  /** Whether a build's rows are still whole. It does not wait for a commit. */
  boolean isOpen(Keys keys) {
    return opened.contains(keys);
  }

  /** Returns false, and writes nothing, if the build was given up or the store reloaded. */
  synchronized boolean commit(Keys keys, RowChanges changes, long readIn) {
    return opened.contains(keys) && committer.commit(changes, readIn);
  }

  /** Gives up the builds of all views but these. No view is opened after they are asked for. */
  public synchronized void retain(Supplier<Set<String>> views) {
    Set<String> names = views.get();
    change(
        draft -> {
          for (Row row : rows.range(VIEWS, VIEWS.end(), Integer.MAX_VALUE)) {
            if (!names.contains(new Bytes.Reader(row.key().without(VIEWS).bytes()).name())) {
              giveUp(new Keys(new Bytes.Reader(row.content()).natural()), draft);
              draft.delete(row.key());
            }
          }
        });
  }

  /** Deletes some rows of the builds that were given up, and returns whether there were any. */
  public synchronized boolean sweep() {
    return change(
        draft -> {
          for (Row garbage : rows.range(GARBAGE, GARBAGE.end(), 1)) {
            Key all = garbage.key().without(GARBAGE);
            List<Row> some = rows.range(all, all.end(), DELETED_AT_ONCE);
            some.forEach(row -> draft.delete(row.key()));
            if (some.size() < DELETED_AT_ONCE) {
              draft.delete(garbage.key());
            }
          }
        });
  }

  /** Returns whether there was anything to change. */
  private boolean change(Consumer<Draft> work) {
    while (true) {
      long readIn = generation.getAsLong();
      Draft draft = new Draft(rows);
      work.accept(draft);
      RowChanges changes = draft.changes();
      if (changes.isEmpty() || committer.commit(changes, readIn)) {
        return !changes.isEmpty();
      }
    }
  }
}

package io.parley.node.retention;

import io.parley.node.error.MergeConflictException;
import io.parley.replica.CanonicalReader;
import io.parley.replica.CanonicalWriter;
import io.parley.replica.CellKind;
import io.parley.replica.CellKinds;
import io.parley.replica.NamedCell;
import io.parley.replica.Stamp;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.Patterns;
import io.parley.replica.internal.RecordKind;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The streams and patterns that forbid corrections. They are in one record, which nodes of the
 * release before pass on unread. Of concurrent changes to a name, the later one wins.
 */
public final class CorrectionLocks {
  private static final RecordKind<CellKind<?>, NamedCell, Stamp> RECORDS = CellKinds.records();
  private static final String NAME = "correction-locks";
  private static final int TAG = 1;

  /** A lifted lock stays listed, because a concurrent value may still have the lock. */
  private record Setting(long time, boolean locked) {
    Setting later(Setting other) {
      return time > other.time || (time == other.time && locked) ? this : other;
    }
  }

  private final SortedMap<String, Setting> settings = new TreeMap<>();

  private CorrectionLocks() {}

  /** Reads them through {@code store::named} or {@code batch::named}. */
  public static CorrectionLocks read(
      BiFunction<CellKind<?>, String, List<? extends NamedCell>> cells) {
    CorrectionLocks locks = new CorrectionLocks();
    for (NamedCell cell : cells.apply(RECORDS.kind(), NAME)) {
      CanonicalReader in = new CanonicalReader(RECORDS.value(cell));
      if (in.number() != TAG) {
        throw new IllegalArgumentException("correction locks: got another tag, want " + TAG);
      }
      for (long left = in.natural(); left > 0; left--) {
        locks.settings.merge(
            in.name(), new Setting(in.natural(), in.natural() == 1), Setting::later);
      }
    }
    return locks;
  }

  /** The streams and patterns that have a lock of their own. */
  public List<String> names() {
    return settings.entrySet().stream()
        .filter(one -> one.getValue().locked())
        .map(Map.Entry::getKey)
        .toList();
  }

  /** The name itself or a pattern that forbids its corrections; null if they are allowed. */
  public @Nullable String lock(String name) {
    List<String> names = names();
    return names.contains(name)
        ? name
        : names.stream().filter(one -> Patterns.covers(one, name)).findFirst().orElse(null);
  }

  /** Sets or lifts a name's own lock. Call it within {@link WriteBatch#together}. */
  static void stage(WriteBatch batch, String name, boolean locked) {
    CorrectionLocks locks = read(batch::named);
    boolean changes = locks.names().contains(name) != locked;
    locks.settings.put(name, new Setting(batch.nextTimestamp(), locked));
    if (!locked && locks.lock(name) != null) {
      throw new MergeConflictException(
          "Pattern \"%s\" forbids corrections of \"%s\". Allow them for that pattern first."
              .formatted(locks.lock(name), name));
    }
    if (changes) {
      CanonicalWriter out = new CanonicalWriter(TAG).number(locks.settings.size());
      locks.settings.forEach(
          (one, setting) -> out.text(one).number(setting.time()).number(setting.locked() ? 1 : 0));
      List<? extends NamedCell> present = batch.named(RECORDS.kind(), NAME);
      batch.write(stamp -> RECORDS.cell(stamp, NAME, present, out.toByteArray()));
    }
  }
}

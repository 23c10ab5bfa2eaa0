package io.parley.node.retention;

import io.parley.node.error.MergeConflictException;
import io.parley.replica.CanonicalReader;
import io.parley.replica.CanonicalWriter;
import io.parley.replica.CellKind;
import io.parley.replica.CellKinds;
import io.parley.replica.NamedCell;
import io.parley.replica.Stamp;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.kind.RecordKind;
import io.parley.replica.internal.stream.Patterns;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The streams and patterns that forbid corrections, in one replicated record. Of concurrent changes
 * to a name, the later one wins.
 */
public final class CorrectionLocks {
  private static final RecordKind<CellKind<?>, NamedCell, Stamp> RECORDS = CellKinds.records();
  private static final int TAG = 1;
  private static final String NAME = "correction-locks";

  /** A lifted lock stays listed, because a concurrent value may still have the lock. */
  private record Setting(long time, boolean locked) {
    Setting later(Setting other) {
      return time > other.time || (time == other.time && locked) ? this : other;
    }
  }

  private final SortedMap<String, Setting> all;

  private CorrectionLocks(SortedMap<String, Setting> all) {
    this.all = all;
  }

  /** Reads them through {@code store::named} or {@code batch::named}. */
  public static CorrectionLocks read(
      BiFunction<CellKind<?>, String, List<? extends NamedCell>> cells) {
    return new CorrectionLocks(merged(cells.apply(RECORDS.kind(), NAME)));
  }

  /**
   * Merges a record's concurrent values. Each is the tag, a count, and then each name with its time
   * and a 1 for a lock. If two times are equal, the lock wins.
   */
  private static SortedMap<String, Setting> merged(List<? extends NamedCell> cells) {
    SortedMap<String, Setting> settings = new TreeMap<>();
    for (NamedCell cell : cells) {
      CanonicalReader in = new CanonicalReader(RECORDS.value(cell));
      if (in.number() != TAG) {
        throw new IllegalArgumentException("correction locks: got another tag, want " + TAG);
      }
      for (long left = in.natural(); left > 0; left--) {
        settings.merge(in.name(), new Setting(in.natural(), in.natural() == 1), Setting::later);
      }
    }
    return settings;
  }

  /** The streams and patterns that forbid corrections themselves. */
  public List<String> names() {
    return locked(all);
  }

  /** The name itself or a pattern that forbids its corrections; null if they are allowed. */
  public @Nullable String lock(String name) {
    return covering(all, name);
  }

  private static List<String> locked(Map<String, Setting> settings) {
    return settings.entrySet().stream()
        .filter(one -> one.getValue().locked())
        .map(Map.Entry::getKey)
        .toList();
  }

  private static @Nullable String covering(Map<String, Setting> settings, String name) {
    List<String> names = locked(settings);
    return names.contains(name)
        ? name
        : names.stream().filter(one -> Patterns.covers(one, name)).findFirst().orElse(null);
  }

  /** Sets or lifts a name's own lock. Call it within {@link WriteBatch#together}. */
  static void stage(WriteBatch batch, String name, boolean locked) {
    List<? extends NamedCell> present = batch.named(RECORDS.kind(), NAME);
    SortedMap<String, Setting> settings = merged(present);
    boolean changes = locked(settings).contains(name) != locked;
    settings.put(name, new Setting(batch.nextTimestamp(), locked));
    if (!locked && covering(settings, name) != null) {
      throw new MergeConflictException(
          "Pattern \"%s\" forbids corrections of \"%s\". Allow them for that pattern first."
              .formatted(covering(settings, name), name));
    }
    if (changes) {
      CanonicalWriter out = new CanonicalWriter(TAG).number(settings.size());
      settings.forEach(
          (one, setting) -> out.text(one).number(setting.time()).number(setting.locked() ? 1 : 0));
      batch.write(stamp -> RECORDS.cell(stamp, NAME, present, out.toByteArray()));
    }
  }
}

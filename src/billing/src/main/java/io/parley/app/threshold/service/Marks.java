package io.parley.app.threshold.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.replica.CellKind;
import io.parley.replica.CellKinds;
import io.parley.replica.NamedCell;
import io.parley.replica.Stamp;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.kind.RecordKind;
import java.util.List;
import java.util.NavigableMap;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * The replicated records of which notices were written. The log cannot tell, because entries expire
 * and ids are forgotten.
 *
 * <p>One record serves a threshold and a key, and has a line for each period. The line also has the
 * time of the key's last erasure that the writing node knew, or 0. If n1 erases a key while n2 is
 * cut off and writes a notice for it, that time shows afterwards that n2 had not heard of the
 * erasure. Such a notice is <b>late</b>.
 */
final class Marks {
  private static final RecordKind<CellKind<?>, NamedCell, Stamp> CELLS = CellKinds.records();

  /** The periods that a record keeps, which are far more than a {@link Watch} looks back. */
  private static final int MAX_PERIODS = 100;

  private Marks() {}

  static boolean has(Store store, Notice.Id id) {
    return periods(store.named(CELLS.kind(), name(id))).containsKey(id.period());
  }

  /**
   * The time of the key's last erasure that every writer of this notice knew; 0 if there is none.
   */
  static long knownErasure(Store store, Notice.Id id) {
    return periods(store.named(CELLS.kind(), name(id))).getOrDefault(id.period(), 0L);
  }

  /** Marks a notice as written. Returns false if it has its mark already. */
  static boolean add(WriteBatch batch, Notice.Id id, long knownErasure) {
    List<? extends NamedCell> present = batch.named(CELLS.kind(), name(id));
    NavigableMap<String, Long> periods = periods(present);
    if (periods.putIfAbsent(id.period(), knownErasure) != null) {
      return false;
    }
    while (periods.size() > MAX_PERIODS) {
      periods.pollFirstEntry();
    }
    StringJoiner lines = new StringJoiner("\n");
    periods.forEach((period, time) -> lines.add(period + " " + time));
    batch.write(stamp -> CELLS.cell(stamp, name(id), present, lines.toString().getBytes(UTF_8)));
    return true;
  }

  private static String name(Notice.Id id) {
    return "notice/" + id.subject();
  }

  /**
   * Merges a record's concurrent values. For each period it keeps the earliest known erasure, so
   * that a notice counts as late if any of its writers had not heard of a later one.
   */
  private static NavigableMap<String, Long> periods(List<? extends NamedCell> cells) {
    NavigableMap<String, Long> periods = new TreeMap<>();
    cells.stream()
        .flatMap(cell -> new String(CELLS.value(cell), UTF_8).lines())
        .map(line -> line.split(" ", -1))
        .forEach(line -> periods.merge(line[0], Long.parseLong(line[1]), Math::min));
    return periods;
  }
}

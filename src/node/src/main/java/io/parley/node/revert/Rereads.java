package io.parley.node.revert;

import io.parley.node.state.CellService;
import io.parley.replica.CellKey;
import io.parley.replica.NamedCell;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Reads the present cells of items again before they are reported as different, because the scan
 * that found them may have missed a concurrent write. It batches the reads. For one thread.
 */
final class Rereads {
  private static final int ITEMS_AT_ONCE = 256;
  private static final int BYTES_AT_ONCE = 1 << 20;

  private final CellService cells;
  private final BiConsumer<SortedCells.Group, List<NamedCell>> action;
  private final List<SortedCells.Group> waiting = new ArrayList<>();
  private long bytes;

  Rereads(CellService cells, BiConsumer<SortedCells.Group, List<NamedCell>> action) {
    this.cells = cells;
    this.action = action;
  }

  void add(SortedCells.Group group) {
    waiting.add(group);
    bytes +=
        Stream.concat(group.before().stream(), group.after().stream())
            .mapToLong(NamedCell::weight)
            .sum();
    if (waiting.size() >= ITEMS_AT_ONCE || bytes >= BYTES_AT_ONCE) {
      flush();
    }
  }

  void flush() {
    cells.prefetch(waiting.stream().map(group -> group.item().cellKey()).toList());
    for (SortedCells.Group group : waiting) {
      CellKey key = group.item().cellKey();
      action.accept(group, List.copyOf(cells.read(key.kind(), key.name())));
    }
    waiting.clear();
    bytes = 0;
  }
}

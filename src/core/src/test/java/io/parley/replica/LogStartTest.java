package io.parley.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.merkle.Frontier;
import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LogStartTest {

  private static final Origin ORIGIN = new Origin("a", 1);

  private static List<EntrySummary> entries(long from, long to) {
    return LongStream.range(from, to)
        .mapToObj(
            at ->
                EntrySummary.of(
                    new Entry(new Stamp(ORIGIN, at + 1, at), at, "a/b", new byte[0], new byte[0])))
        .toList();
  }

  @Test
  void eachCutHasTheTreeOfAllEntriesBeforeIt() {
    Frontier log = Frontier.EMPTY;
    LogStart start = null;
    for (long size : new long[] {256, 768, 65_280, 65_536, 66_816}) {
      List<EntrySummary> next = entries(log.size(), size);
      List<Hash> leaves = next.stream().map(one -> one.entry().leaf()).toList();
      log = log.appendAll(leaves);
      start = LogStart.after(start, next);

      assertEquals(log, start.frontier());
      assertEquals(start, LogStart.decode(start.encode()));
      assertTrue(start.encode().length <= LogStart.weight(size));
      assertEquals(
          size == 65_536
              ? Optional.empty()
              : Optional.of(MerkleTree.root(leaves.subList(leaves.size() - 256, leaves.size()))),
          start.hash(1, size / 256 - 1));
    }
  }

  @Test
  void onlyWholeBlocksFromTheStartAreCut() {
    assertThrows(IllegalArgumentException.class, () -> LogStart.after(null, entries(0, 255)));
    assertThrows(IllegalArgumentException.class, () -> LogStart.after(null, entries(256, 512)));
    assertThrows(
        IllegalArgumentException.class,
        () -> new LogStart(ORIGIN, 512, 512, 1, List.of(Hash.sha256()), List.of()));
  }
}

package io.parley.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.parley.archive.ArchiveException;
import io.parley.archive.MemoryObjects;
import io.parley.crdt.VersionVector;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.Feed;
import io.parley.replica.LogStart;
import io.parley.replica.LostWrites;
import io.parley.replica.NewEntry;
import io.parley.replica.RetentionLimits;
import io.parley.retention.Erasures;
import io.parley.retention.StreamPolicy;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The only node is restored from a backup, so the archive is ahead of all that is left. */
class ArchiveRestoreTest {
  private static final String STREAM = "sales";
  private static final int BACKED_UP = 1000;

  private final ArchiveMachine node = new ArchiveMachine("n0", new MemoryObjects());

  private void backUp(long retention, boolean withLastingStream) {
    node.start(1, 0);
    Server.join(List.of(node.server));
    if (withLastingStream) {
      keep("lasting", 0);
      append("lasting", 2);
    }
    keep(STREAM, retention);
    append(STREAM, BACKED_UP);
    node.backup = node.disk.copy();
  }

  private void keep(String stream, long entries) {
    node.turn(
        new StreamPolicy(
                stream,
                new RetentionLimits(0, entries, 0),
                RetentionLimits.NONE,
                true,
                new RetentionLimits(1, 0, 0))
            ::write);
  }

  private void restore() {
    node.replaceDisk(node.backup);
    node.start(2, node.server.elapsed);
    node.turn(batch -> batch.startIncarnation(3));
    run();
  }

  /** Long enough that lag counts as a problem. */
  private void run() {
    for (int i = 0; i < 40; i++) {
      node.server.elapsed += 3_000_000;
      node.server.round();
      node.heads.tick();
      node.work(List.of());
      node.archiver.run();
    }
  }

  private void append(String stream, int count) {
    node.turn(
        batch ->
            IntStream.range(0, count)
                .forEach(
                    i ->
                        batch.append(
                            new NewEntry(
                                stream,
                                "a/b",
                                new byte[1],
                                new EntryAttributes("key" + i, null, null)))));
    run();
  }

  private void erase() {
    node.turn(batch -> Erasures.key(batch, node.disk.store, "key7", null, "request", null));
    run();
  }

  private long bodies() {
    Feed all =
        Feed.read(
            node.disk.store,
            node.reader.index(),
            node.state(),
            VersionVector.EMPTY,
            EntryFilter.ALL,
            LostWrites.NONE,
            10_000,
            1 << 30);
    assertFalse(all.more());
    return all.entries().stream()
        .filter(one -> one.hasBody() && one.stream().equals(STREAM))
        .count();
  }

  @Test
  void itReadsWhatItHadAndGoesOnArchiving() {
    backUp(0, false);
    append(STREAM, 1000);
    restore();
    assertEquals(BACKED_UP, bodies());
    append(STREAM, 600);
    assertEquals(BACKED_UP + 600, bodies());
    assertEquals(2 * LogStart.BLOCK, node.disk.store.firstSequence(node.state().current()));
    assertNull(node.archiver.status().problem());
  }

  @Test
  void aLaterErasureMustBeRequestedAgain() {
    backUp(0, false);
    erase();
    restore();
    assertEquals(
        ArchiveException.Kind.BEHIND, assertThrows(ArchiveException.class, this::bodies).kind());
    erase();
    assertEquals(BACKED_UP - 1, bodies());
    assertNull(node.archiver.status().problem());
  }

  /** The backup itself has the last 232 bodies. */
  @ParameterizedTest
  @CsvSource({"512, 488", "2000, 232"})
  void whatHasExpiredSinceStaysExpired(int later, int left) {
    backUp(BACKED_UP, false);
    append(STREAM, later);
    restore();
    assertEquals(left, bodies());
    assertNull(node.archiver.status().problem());
  }

  @ParameterizedTest
  @CsvSource({"100, false", "600, false", "600, true"})
  void bodiesThatExpiredWithoutTheirHeadersFailUntilTheyExpireAgain(
      int later, boolean withLastingStream) {
    backUp(BACKED_UP, withLastingStream);
    append(STREAM, later);
    restore();
    assertThrows(ArchiveException.class, this::bodies);
    append(STREAM, later);
    assertEquals(BACKED_UP, bodies());
    assertNull(node.archiver.status().problem());
  }
}

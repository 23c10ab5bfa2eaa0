package io.parley.export;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import io.parley.crdt.VersionVector;
import io.parley.head.HeadsState;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.Store;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** A full backup and its increments, of a node without states that the test drives. */
public final class MemoryBackup {
  private final List<byte[]> parts = new ArrayList<>();
  private ReplicaState end;

  /** Adds an increment, or begins anew if the node has another incarnation or has gone back. */
  public void add(ExportHost host) {
    ReplicaState now = host.replica().state();
    boolean continues =
        end != null && end.current().equals(now.current()) && now.version().covers(end.version());
    var out = new ByteArrayOutputStream();
    try {
      Exporter.backUp(
          host,
          continues ? end.version() : VersionVector.EMPTY,
          out,
          () -> end = host.replica().state());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (!continues) {
      parts.clear();
    }
    parts.add(out.toByteArray());
  }

  /** Fails unless the store then has the digest that the node had. */
  public HeadsState restore(Store store, Random random) {
    Replica replica =
        Replica.open(end.current().node(), store, random.nextLong(), Duration.ZERO, random);
    HeadsState heads = null;
    for (byte[] part : parts) {
      heads =
          assertDoesNotThrow(
              () ->
                  Importer.restore(
                      new ByteArrayInputStream(part), replica, (state, chunks) -> fail()));
    }
    assertEquals(end.digest().stateDigest(), replica.digest().stateDigest());
    return heads;
  }
}

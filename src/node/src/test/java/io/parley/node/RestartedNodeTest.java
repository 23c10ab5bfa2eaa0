package io.parley.node;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.it.Tier;
import io.parley.persistence.admin.StoredPeers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which origin a whole node writes under after a restart. */
@NullMarked
@Tag(Tier.FULL)
class RestartedNodeTest {
  private static Origin write(EmbeddedNode node) {
    return node.node.writer.submit(batch -> batch.delete("r").origin(), 0).join();
  }

  private static Origin startAndWrite(Path folder) throws IOException {
    try (EmbeddedNode node = new EmbeddedNode(folder)) {
      return write(node);
    }
  }

  @Test
  void aNodeWithoutPeersContinuesOnlyInTheSameFiles(@TempDir Path folder, @TempDir Path copy)
      throws IOException {
    Origin origin = startAndWrite(folder);
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Files.copy(file, copy.resolve(file.getFileName()), COPY_ATTRIBUTES, REPLACE_EXISTING);
      }
    }
    assertEquals(origin, startAndWrite(folder));

    // A start without a write must not make the node forget that it runs on a copy.
    new EmbeddedNode(copy).close();
    assertNotEquals(origin, startAndWrite(copy));
  }

  @Test
  void aNodeWhosePeerIsAwayGetsReadyAndWritesNothingUnasked(@TempDir Path folder)
      throws IOException {
    Origin origin;
    try (EmbeddedNode node = new EmbeddedNode(folder)) {
      origin = write(node);
      node.node.writer.tell(gossip -> gossip.remember("n2"));
      StoredPeers peers = new StoredPeers(node.node.database.factory(), node.node.database.notes());
      node.await("the peer is stored", () -> !peers.all().isEmpty());
    }
    try (EmbeddedNode node = new EmbeddedNode(folder)) {
      for (int i = 0; i < 12; i++) {
        node.skip(Duration.ofSeconds(20));
        node.beat();
      }
      assertTrue(node.node.writer.status().awaitsPeers());
      assertEquals(origin, node.node.writer.state().current());
      assertNotEquals(origin, write(node));
    }
  }
}

package io.parley.node.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.archive.store.SeaweedFs;
import io.parley.head.HeadsState;
import io.parley.identity.PrivateFile;
import io.parley.it.Tier;
import io.parley.it.support.Eventually;
import io.parley.local.LocalNetwork;
import io.parley.local.LocalNode;
import io.parley.local.MemoryStore;
import io.parley.local.MemoryTiles;
import io.parley.node.archive.ArchiveView.State;
import io.parley.node.config.Settings;
import io.parley.replica.LostWrites;
import io.parley.replica.Replica;
import io.parley.replica.RetentionLimits;
import io.parley.retention.Archiving;
import io.parley.retention.StreamPolicy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeArchiveTest {
  private final LocalNetwork network = new LocalNetwork(1_800_000_000_000_000L, 1);
  private final MemoryStore store = new MemoryStore();
  private final LocalNode node = network.join("a", store);
  private final List<Archiving> archivers = new ArrayList<>();
  @TempDir private Path folder;
  private NodeArchive archive;

  private void start(Map<String, String> given) {
    archive =
        new NodeArchive(
            Settings.read(
                name -> Optional.ofNullable(given.get(name.replace("parley.archive.", ""))), "a"),
            new NodeArchive.Parts(
                Replica.open("a", store, 1, Duration.ofMinutes(1), new Random(1)),
                store.index(),
                new MemoryTiles(store),
                key -> Optional.empty(),
                node::state,
                () -> LostWrites.NONE,
                () -> HeadsState.EMPTY,
                network::time),
            archivers::add,
            () -> {},
            Runnable::run,
            Thread::new);
  }

  private void startOnS3(String url, String endpoint, String secret) {
    Path file = folder.resolve("secret");
    new PrivateFile("secret", file, 100).create(secret);
    start(
        Map.of(
            "url",
            url,
            "s3.endpoint",
            endpoint,
            "s3.access-key",
            SeaweedFs.ACCESS_KEY,
            "s3.secret-key-file",
            file.toString()));
  }

  private void await(State state, String... warning) {
    Eventually.eventually(
        "the state " + state,
        () -> {
          archive.tick();
          return archive.view();
        },
        view -> view.state() == state && state.isFailure() == (view.failingSince() != 0));
    List<String> warnings = archive.warnings();
    assertEquals(warning.length == 0, warnings.isEmpty(), warnings::toString);
    for (String part : warning) {
      assertTrue(warnings.get(0).contains(part), warnings::toString);
    }
  }

  @AfterEach
  void stop() {
    if (archive != null) {
      archive.stop(Eventually.DEADLINE);
    }
  }

  @Test
  void aMissingFolderIsNamedUntilItExists() throws IOException {
    Path cold = folder.resolve("cold");
    start(Map.of("url", cold.toString()));
    assertEquals(State.CHECKING, archive.view().state());
    assertEquals(1, archivers.size());
    await(State.UNAVAILABLE, cold.toString(), "does not exist");
    Files.createDirectory(cold);
    await(State.OK);
  }

  @Test
  void aNodeWithoutAnArchiveWarnsOnceAStreamNeedsIt() {
    start(Map.of());
    await(State.OK);
    assertEquals(List.of(), archivers);
    node.write(
        batch -> {
          new StreamPolicy(
                  "orders",
                  RetentionLimits.NONE,
                  RetentionLimits.NONE,
                  true,
                  new RetentionLimits(0, 10, 0))
              .write(batch);
          return true;
        });
    await(State.UNAVAILABLE, "parley.archive.url is not set");
  }

  @Test
  void aServerThatNeverRespondsDelaysNeitherStartNorStop() throws IOException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      server.setSoTimeout((int) Eventually.DEADLINE.toMillis());
      startOnS3("s3://cold", "http://127.0.0.1:" + server.getLocalPort(), "secret");
      archive.tick();
      try (Socket request = server.accept()) {
        assertEquals('G', request.getInputStream().read());
        archive.stop(Eventually.DEADLINE);
        assertEquals("Archive s3://cold: this node is stopping", archive.view().problem());
      }
    }
  }

  @Test
  void aSecretFileWithTwoLinesIsRefusedAndNotQuoted() {
    Path file = folder.resolve("secret");
    new PrivateFile("secret", file, 100).create("key\nhunter2");
    assertEquals(
        "parley.archive.s3.secret-key-file: " + file + " has 2 lines, want only the secret key",
        assertThrows(IllegalArgumentException.class, () -> ConfiguredStore.secret(file))
            .getMessage());
  }

  @Test
  @Tag(Tier.FULL)
  void wrongCredentialsAndAMissingBucketAreNamed() throws Exception {
    try (SeaweedFs s3 = SeaweedFs.create(folder.resolve("s3"))) {
      startOnS3("s3://" + SeaweedFs.BUCKET, s3.endpoint().toString(), "wrong");
      await(State.UNAVAILABLE, "secret key");
      stop();
      Files.delete(folder.resolve("secret"));
      startOnS3("s3://missing", s3.endpoint().toString(), SeaweedFs.SECRET_KEY);
      await(State.UNAVAILABLE, "s3://missing", "bucket");
    }
  }
}

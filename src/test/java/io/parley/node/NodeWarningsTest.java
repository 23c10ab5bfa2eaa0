package io.parley.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.node.admin.GossipChange;
import io.parley.run.Secrets;
import io.parley.text.internal.Warning;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeWarningsTest {
  @TempDir Path folder;

  private static List<String> codes(List<Warning> warnings) {
    return warnings.stream().map(Warning::code).toList();
  }

  @ParameterizedTest
  @CsvSource({
    "parley.backup.continuous=true, true, true",
    "parley.backup.continuous=true parley.backup.passphrase-file=PHRASE, false, false",
    "parley.backup.continuous=true parley.backup.unencrypted=true, false, false",
    "parley.backup.interval=1d, false, false",
    "parley.backup.interval=1d parley.tlog.key-file=, true, true",
    "parley.tlog.key-file=, false, true"
  })
  void aBackupWithUnprotectedKeysWarns(String given, boolean inStatus, boolean inList)
      throws IOException {
    Map<String, String> settings = new HashMap<>();
    settings.put("parley.backup.folder", Files.createDirectory(folder.resolve("usb")).toString());
    for (String one : given.split(" ", -1)) {
      String[] pair = one.split("=", -1);
      settings.put(
          pair[0], pair[1].replace("PHRASE", Secrets.file(folder.resolve("phrase")).toString()));
    }
    try (EmbeddedNode at = new EmbeddedNode(folder, settings)) {
      assertEquals(inStatus, codes(at.node.monitor.warnings()).contains("backup-unencrypted"));
      assertEquals(inList, codes(at.node.backups.warningsOfFiles()).contains("backup-unencrypted"));
    }
  }

  @Test
  void aPausedNodeSaysSoAndStaysReady() throws IOException {
    try (EmbeddedNode at = new EmbeddedNode(folder)) {
      pause(at, true);
      assertTrue(codes(at.node.monitor.warnings()).contains("gossip-paused"));
      at.await(
          "it reports the pause",
          () -> at.node.monitor.nodes().get(0).report().orElseThrow().paused());
      assertTrue(at.node.monitor.ready());
      pause(at, false);
      assertFalse(codes(at.node.monitor.warnings()).contains("gossip-paused"));
    }
  }

  private static void pause(EmbeddedNode at, boolean paused) {
    at.node
        .administration
        .change(new GossipChange(null, null, null, paused, null))
        .toCompletableFuture()
        .join();
  }
}

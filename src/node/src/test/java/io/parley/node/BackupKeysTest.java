package io.parley.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.TestFiles;
import io.parley.node.admin.Backups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No backup has a node's keys in the clear, unless somebody has chosen that. */
@NullMarked
class BackupKeysTest {
  @TempDir Path folder;

  /** Starts a node, takes the step before a start that it leaves out, and lists its backups. */
  private Backups.Listing start(String given) throws IOException {
    Map<String, String> settings = new HashMap<>();
    settings.put("parley.backup.folder", Files.createDirectory(folder.resolve("usb")).toString());
    String phrase = TestFiles.secret(folder.resolve("phrase")).toString();
    for (String one : given.split(" ", -1)) {
      String[] pair = one.split("=", -1);
      settings.put("parley." + pair[0], pair[1].replace("PHRASE", phrase));
    }
    try (EmbeddedNode at = new EmbeddedNode(folder, settings)) {
      NodeBackups.restore(at.node.settings, at.node.database, at, at.node.clock);
      return at.node.backups.full().list();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"backup.continuous=true", "backup.interval=1d tlog.key-file=", "tlog.key-file="})
  void theNodeRefusesToStartAndNamesBothWays(String given) {
    String message = assertThrows(IllegalArgumentException.class, () -> start(given)).toString();
    assertTrue(message.matches(".*passphrase-file.*unencrypted=true.*"), message);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "backup.continuous=true backup.passphrase-file=PHRASE",
        "backup.interval=1d",
        "tlog.key-file= backup.unencrypted=true"
      })
  void aProtectedOrChosenBackupIsAvailable(String given) throws IOException {
    assertEquals(Optional.empty(), start(given).obstacle());
  }
}

package io.parley.it.api;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.PayaraShortSuite;
import io.parley.it.Tier;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tier.DEFAULT)
@Tag(PayaraShortSuite.TAG)
class ApiBackupIT extends ApiTest {
  /** The tests of roles start backups too. */
  @BeforeEach
  void noneIsRunning() {
    eventually(
        "no running backup",
        () -> api.get("/backups").is(200).text(),
        text -> !text.contains("\"running\""));
  }

  private Path folder() {
    return Path.of(api.get("/backups").is(200).json().getString("folder"));
  }

  @Test
  void aBackupStartsAndIsPolledUntilItsFileIsThere() throws IOException {
    var started = api.call("POST", "/backups", null).is(202);
    String name = started.json().getString("name");
    assertEquals(api.uri("/backups/" + name).toString(), started.header("Location"));
    JsonObject ended =
        eventually(
            "the end of the backup",
            () -> api.get("/backups/" + name).is(200).json(),
            backup -> !backup.getString("state").equals("running"));
    assertEquals("complete", ended.getString("state"), ended.toString());
    assertEquals(Files.size(folder().resolve(name)), Long.parseLong(ended.getString("bytes")));
    assertEquals(ended, api.get("/backups").json().getJsonArray("items").get(0));
    assertTrue(
        api.get("/metrics")
            .text()
            .lines()
            .anyMatch(line -> line.matches("parley_backup_newest_timestamp_seconds\\S* [1-9].*")));
  }

  @Test
  void aDeletedBackupIsMissedUntilItsLossIsConfirmed() throws IOException {
    String name = api.call("POST", "/backups", null).is(202).json().getString("name");
    noneIsRunning();
    Files.delete(folder().resolve(name));
    eventually("the loss", () -> api.get("/status").text(), text -> text.contains("are gone from"));
    assertNull(fault(api.call("POST", "/backups/loss/accept", null), 409, "confirmation-required"));
    api.call("POST", "/backups/loss/accept?confirm=true", null).is(204);
    assertFalse(api.get("/backups").text().contains("are gone from"));
    api.call("POST", "/backups/loss/accept", null).is(204);
  }

  @Test
  void aMissingFolderAndAnUnknownNameAreRefused() throws IOException {
    assertNull(fault(api.get("/backups/none"), 404, "unknown-name"));
    Path folder = folder();
    Path away = Files.move(folder, folder.resolveSibling(RUN));
    try {
      assertNull(fault(api.call("POST", "/backups", null), 409, "backup-unavailable"));
      assertFalse(api.get("/backups").is(200).json().getBoolean("available"));
    } finally {
      Files.move(away, folder);
    }
  }
}

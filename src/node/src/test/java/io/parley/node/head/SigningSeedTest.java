package io.parley.node.head;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.head.NodeKeys;
import io.parley.head.PublicKeys;
import io.parley.persistence.Database;
import io.parley.persistence.transaction.DatabaseHealth;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SigningSeedTest {
  private static final String HEX = "0123456789abcdef".repeat(4);

  @TempDir Path folder;
  private final DatabaseHealth health = new DatabaseHealth();
  private Database database;
  private Path file;

  @BeforeEach
  void create() {
    database = Database.h2(folder);
    file = folder.resolve("signing.key");
  }

  @AfterEach
  void close() {
    database.close();
  }

  private PublicKeys open(String node, Path path) {
    return SigningSeed.open(node, Optional.ofNullable(path), database.heads(health)).publicKeys();
  }

  private void write(byte[] content) throws IOException {
    Files.setPosixFilePermissions(
        Files.write(file, content), PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void theDatabaseKeepsTheKeyThroughACrashButNotForAnotherNodeOrOnceDamaged() {
    PublicKeys first = open("n1", null);
    database.crash();
    assertEquals(first, open("n1", null));
    byte[] seed = database.heads(health).seed("n1").orElseThrow();
    PublicKeys second = open("n2", null);
    assertNotEquals(new NodeKeys("n2", seed).publicKeys(), second);
    assertEquals(List.of(), health.warnings());
    database.execute("update parley_signing set content = checksum");
    assertNotEquals(second, open("n2", null));
    assertTrue(health.warnings().get(0).contains("signing key in it is lost"));
  }

  @Test
  void theKeyMovesIntoAMissingFileAndALostFileGivesANewOne() throws IOException {
    PublicKeys first = open("n1", null);
    assertEquals(first, open("n1", file));
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    assertTrue(database.heads(health).seed("n1").isEmpty());
    assertEquals(first, open("n1", file));
    Files.delete(file);
    assertNotEquals(first, open("n1", file));
  }

  @Test
  void aFileReplacesTheDatabasesKeyHoweverItWasSaved() throws IOException {
    open("n1", null);
    for (String text :
        List.of(HEX, "\uFEFF" + HEX + "\r\n", "\n " + HEX.toUpperCase(Locale.ROOT) + "\t\n\n")) {
      write(text.getBytes(UTF_8));
      assertEquals(new NodeKeys("n1", HexFormat.of().parseHex(HEX)).publicKeys(), open("n1", file));
    }
    assertTrue(database.heads(health).seed("n1").isEmpty());
  }

  @Test
  void aBadFileIsRefusedWithItsCauseAndNothingIsLost() throws IOException {
    PublicKeys first = open("n1", null);
    for (var bad :
        Map.of(
                "",
                "0 lines",
                HEX + "\n" + HEX,
                "2 lines",
                HEX + "0",
                "65 digits",
                "0x" + HEX,
                "other than 0-9")
            .entrySet()) {
      write(bad.getKey().getBytes(UTF_8));
      assertRefused(file, bad.getValue());
      assertEquals(bad.getKey(), Files.readString(file));
    }
    write(HEX.getBytes(UTF_16));
    assertRefused(file, "UTF-16");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
    assertRefused(file, "want mode 0600");
    assertRefused(folder, "is a folder");
    assertRefused(folder.resolve("none/key"), "want its folder to exist");
    assertRefused(
        Files.createSymbolicLink(folder.resolve("link"), folder.resolve("none")), "cannot be read");
    assertEquals(first, open("n1", null));
  }

  private void assertRefused(Path path, String cause) {
    String message =
        assertThrows(IllegalArgumentException.class, () -> open("n1", path)).getMessage();
    assertTrue(
        message.startsWith("parley.tlog.key-file: ")
            && message.contains(path.toString())
            && message.contains(cause),
        message);
    assertFalse(message.contains(HEX), message);
  }
}

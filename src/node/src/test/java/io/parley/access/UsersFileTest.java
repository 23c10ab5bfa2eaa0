package io.parley.access;

import static io.parley.text.Utf8.BOM;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UsersFileTest {
  private static final String PASSWORD = "correct horse";

  /** Made by Python's hashlib, with the fewest iterations. */
  private static final String HASH =
      "pbkdf2-sha256$100000$MDEyMzQ1Njc4OWFiY2RlZg==$WYEVV1ul0qBt7iGnOFpq5RmH0aOFvmOKTlUAgn9mWYM=";

  private static final String ANN = "ann parley-reader " + HASH;
  private static final String BOB = "bob parley-writer,parley-monitor,parley-auditor " + HASH;

  private final AtomicLong nanos = new AtomicLong();

  @TempDir private Path folder;
  private Path file;

  @BeforeEach
  void create() throws IOException {
    file = Files.createFile(folder.resolve("users"));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
  }

  private void write(String... lines) throws IOException {
    Files.write(file, List.of(lines));
    nanos.addAndGet(Duration.ofSeconds(3).toNanos());
  }

  private static List<String> names(Users users) {
    return users.all().stream().map(User::name).toList();
  }

  @Test
  void whoIsRemovedOrChangedInItIsOutAndTheOthersStay() throws Exception {
    write(ANN, BOB, "carl parley-admin " + HASH);
    UsersFile users = new UsersFile(file, nanos::get);
    Authenticator authenticator =
        new Authenticator(users, Optional.empty(), InstantSource.system(), nanos::get);
    Caller ann = accepted(login(authenticator, "ann"));
    Caller bob = accepted(login(authenticator, "bob"));
    Caller carl = accepted(login(authenticator, "carl"));
    assertEquals(Set.of(Role.WRITER, Role.MONITOR, Role.AUDITOR), bob.roles());

    write("bob parley-reader " + HASH, "carl parley-admin " + HASH, "dora parley-reader " + HASH);
    assertFalse(ann.isCurrent());
    assertInstanceOf(Login.Refused.class, login(authenticator, "ann"));
    assertFalse(bob.isCurrent());
    assertEquals(Set.of(Role.READER), accepted(login(authenticator, "bob")).roles());
    assertTrue(carl.isCurrent());
    accepted(login(authenticator, "dora"));
  }

  private static Login login(Authenticator authenticator, String name) {
    byte[] both = (name + ":" + PASSWORD).getBytes(StandardCharsets.UTF_8);
    return authenticator.login(List.of("Basic " + Base64.getEncoder().encodeToString(both)), "a");
  }

  private static Caller accepted(Login login) {
    return assertInstanceOf(Login.Accepted.class, login).caller();
  }

  @Test
  void aFileSavedOnWindowsIsReadOrItsEncodingIsNamed() throws IOException {
    String text = ANN + " \r\n\r\n# José\r\n" + BOB.replace(",", ", ") + "\r\n";
    Files.writeString(file, BOM + text);
    assertEquals(List.of("ann", "bob"), names(new UsersFile(file, nanos::get)));
    Files.writeString(file, BOM + text, StandardCharsets.UTF_16LE);
    assertRejected("line 1, column 1: got bytes that are not UTF-8");
    Files.writeString(file, text, StandardCharsets.ISO_8859_1);
    assertRejected("line 3, column 6: got bytes that are not UTF-8");
  }

  @Test
  void anEmptyFileGetsAWarning() throws Exception {
    try (Logged log = new Logged()) {
      assertEquals(List.of(), names(new UsersFile(file, nanos::get)));
      assertTrue(log.lines().contains("WARNING " + file + " has no users, so no password logs in"));
    }
  }

  private void assertRejected(String reason) {
    String message =
        assertThrows(IllegalArgumentException.class, () -> new UsersFile(file, nanos::get))
            .getMessage();
    assertTrue(message.startsWith("users: " + file + " " + reason), message);
  }

  @Test
  void aBadLineIsNamedAndNothingChangesUntilItIsMended() throws Exception {
    write(ANN);
    UsersFile users = new UsersFile(file, nanos::get);
    for (String bad :
        List.of(
            "bob " + HASH,
            "bob root " + HASH,
            "bob parley-reader, " + HASH,
            "b:ob parley-reader " + HASH,
            "bob parley-reader " + PASSWORD.replace(' ', '-'),
            "bob parley-reader " + HASH.replace("$100000$", "$1$"))) {
      try (Logged log = new Logged()) {
        write("# people", "", "carl parley-admin " + HASH, bad);
        assertEquals(List.of("ann"), names(users), bad);
        String start =
            assertThrows(IllegalArgumentException.class, () -> new UsersFile(file, nanos::get))
                .getMessage();
        assertTrue(start.startsWith("users: " + file + " line 4: "), start);
        assertFalse(start.contains("bob") || start.contains("horse"), start);
        assertEquals(
            List.of("ERROR The users stay as they were: " + start),
            log.lines().stream().filter(line -> line.contains("The users")).toList());
      }
      write(ANN);
      assertEquals(List.of("ann"), names(users));
    }
    write(ANN, BOB, ANN);
    assertEquals(List.of("ann"), names(users), "one name twice");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
    write(BOB);
    assertEquals(List.of("ann"), names(users), "others may read it");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    write(BOB);
    assertEquals(List.of("bob"), names(users));
  }

  @Test
  void changedRightsEndLoginsAndBadOnesNameTheirLine() throws Exception {
    write(ANN + "\treadStreams=a.*, b  readNames=x/ \r");
    Authenticator authenticator =
        new Authenticator(
            new UsersFile(file, nanos::get), Optional.empty(), InstantSource.system(), nanos::get);
    Caller ann = accepted(login(authenticator, "ann"));
    assertEquals(RightsFormat.parse("readStreams=a.*,b readNames=x/"), ann.rights());

    write(ANN + " readStreams=a..b");
    assertRejected("line 1: readStreams: stream: got \"a..b\"");
    write("ann parley-admin " + HASH + " readStreams=a");
    assertRejected("line 1: rights: parley-admin cannot be restricted");
    assertTrue(ann.isCurrent());

    write(ANN + " readStreams=b");
    assertFalse(ann.isCurrent());
    assertFalse(accepted(login(authenticator, "ann")).rights().mayReadStream("a.x"));
  }
}

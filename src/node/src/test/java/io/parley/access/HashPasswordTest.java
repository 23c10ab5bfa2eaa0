package io.parley.access;

import static io.parley.text.Utf8.BOM;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.parley.it.Tier;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.security.SecureRandom;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class HashPasswordTest {
  private static final String PASSWORD = "correct horsé";

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  private boolean run(byte[] input, String... arguments) {
    return HashPassword.run(
        new ByteArrayInputStream(input),
        new PrintStream(out, true, UTF_8),
        new PrintStream(err, true, UTF_8),
        arguments);
  }

  @Test
  @Tag(Tier.FULL)
  void aPasswordSavedOnWindowsMatchesAsTypedAndAsReadFromItsFile() {
    assertTrue(run((BOM + PASSWORD + " \r\n").getBytes(UTF_8)));
    PasswordHash hash = PasswordHash.parse(out.toString(UTF_8).strip());
    assertTrue(hash.matches(PASSWORD));
    assertTrue(hash.matches(BOM + PASSWORD));
    assertFalse(hash.matches(BOM + PASSWORD + "x"));
    assertTrue(err.toString(UTF_8).contains("blanks"));
  }

  @Test
  void aPasswordThatIncludesAByteOrderMarkStaysValid() {
    String password = BOM + "eleven char";
    assertEquals(password, PasswordHash.passwordIn(password));
    assertTrue(PasswordHash.of(password, new SecureRandom()).matches(password));
  }

  @Test
  void otherEncodingsAreNamedAndNotHashed() {
    assertFalse(run((BOM + PASSWORD + "\r\n").getBytes(UTF_16LE)));
    assertTrue(err.toString(UTF_8).contains("UTF-16"));
    assertFalse(run(PASSWORD.getBytes(ISO_8859_1)));
    assertTrue(err.toString(UTF_8).contains("Windows-1252"));
    assertEquals(0, out.size());
  }

  @Test
  @Tag(Tier.FULL)
  void printsAUsersLineOnlyIfItIsValid() {
    byte[] input = PASSWORD.getBytes(UTF_8);
    assertFalse(run(input, "--user", "ann"));
    assertFalse(run(input, "--user", "ann", "parley-reader", "readNames=a*"));
    assertTrue(run(input, "--user", "ann", "parley-reader", "readNames=a"));

    User ann = UsersFile.user(out.toString(UTF_8).strip());
    assertTrue(ann.password().matches(PASSWORD));
    assertEquals(List.of("a"), ann.rights().readNames());
  }
}

package io.parley.it.support;

import io.parley.TestFiles;
import io.parley.it.server.Nodes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/** The administrator of all servers of these tests. */
public final class Admin {
  public static final String HEADER = "Authorization";
  public static final String NAME = "admin";

  /** A user of {@link #users} with the same password, who may only read. */
  public static final String READER = "reader";

  private static final class Credentials {
    static final String BASIC = basic(NAME, password());
  }

  /** The minimum that Parley accepts. */
  private static final int ITERATIONS = 100_000;

  private Admin() {}

  /** Returns the administrator's {@code Authorization} header. */
  public static String authorization() {
    return Credentials.BASIC;
  }

  /** Returns the {@code Authorization} header for any user. */
  public static String basic(String name, String password) {
    byte[] both = (name + ":" + password).getBytes(StandardCharsets.UTF_8);
    return "Basic " + Base64.getEncoder().encodeToString(both);
  }

  public static String password() {
    try {
      return Files.readString(file()).strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns a users file in which the administrator's password hashes quickly. */
  public static synchronized Path users() {
    Path users = Nodes.folder().resolve("users").toAbsolutePath();
    if (Files.exists(users)) {
      return users;
    }
    byte[] salt = "salt of the tests".getBytes(StandardCharsets.US_ASCII);
    PBEKeySpec key = new PBEKeySpec(password().toCharArray(), salt, ITERATIONS, 256);
    try {
      byte[] hash =
          SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256").generateSecret(key).getEncoded();
      Base64.Encoder base64 = Base64.getEncoder();
      String hashed =
          "pbkdf2-sha256$%d$%s$%s"
              .formatted(ITERATIONS, base64.encodeToString(salt), base64.encodeToString(hash));
      Files.write(
          users, List.of(NAME + " parley-admin " + hashed, READER + " parley-reader " + hashed));
      // The node refuses a file that others can read.
      users.toFile().setReadable(false, false);
      users.toFile().setReadable(true, true);
      return users;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  public static Path file() {
    try {
      return TestFiles.secret(Nodes.folder().resolve("admin-password"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

package io.parley.run;

import io.parley.text.TextFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Map;
import java.util.Properties;

/** Files with secrets, which nobody but this user may read. */
public final class Secrets {
  private static final int BYTES = 32;

  private Secrets() {}

  /** Returns the file's absolute path. Creates the file with 256 random bits if it is missing. */
  public static Path file(Path path) throws IOException {
    return file(path, "");
  }

  private static Path file(Path path, String prefix) throws IOException {
    if (Files.notExists(path)) {
      byte[] random = new byte[BYTES];
      new SecureRandom().nextBytes(random);
      Files.createFile(path, closed());
      Files.writeString(
          path,
          prefix + Base64.getEncoder().encodeToString(random) + "\n",
          StandardCharsets.US_ASCII,
          StandardOpenOption.SYNC);
    }
    return path.toAbsolutePath();
  }

  /** As {@link #file(Path)}, for a signing secret in the form of Standard Webhooks. */
  public static Path webhook(Path path) throws IOException {
    return file(path, "whsec_");
  }

  /** Makes curl log in at this machine only, when {@code CURL_HOME} names the directory. */
  static void curl(Path directory, String user, Path password) throws IOException {
    String secret = TextFile.read(password);
    // Before version 7.84, curl takes quotes in this file for a part of the password.
    String login =
        " login %s password %s"
            .formatted(user, secret.matches("[!$-~]+") ? secret : quotedForCurl(secret));
    Path logins = directory.resolve("curl-logins").toAbsolutePath();
    Files.deleteIfExists(logins);
    Files.createFile(logins, closed());
    Files.writeString(logins, "machine 127.0.0.1" + login + "\nmachine localhost" + login + "\n");
    Files.writeString(
        directory.resolve(".curlrc"),
        "netrc-optional\nnetrc-file = " + quotedForCurl(logins.toString()) + "\n");
  }

  private static String quotedForCurl(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  /** Writes settings in {@link Properties} format. They may include a password. */
  static void properties(Path path, Map<String, String> settings) throws IOException {
    Files.deleteIfExists(path);
    Files.createFile(path, closed());
    Properties properties = new Properties();
    properties.putAll(settings);
    try (OutputStream out = Files.newOutputStream(path)) {
      properties.store(out, null);
    }
  }

  /** Restricts a file to its owner. Call it before writing a secret to the file. */
  static void close(Path path) throws IOException {
    if (isPosix()) {
      Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-------"));
    }
  }

  private static boolean isPosix() {
    return FileSystems.getDefault().supportedFileAttributeViews().contains("posix");
  }

  private static FileAttribute<?>[] closed() {
    return isPosix()
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
        }
        : new FileAttribute<?>[0];
  }
}

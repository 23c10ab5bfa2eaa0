package io.parley.access;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;

/**
 * Prints the hash of a password for a users file. Reads the password as one line from standard
 * input, which keeps it off the command line.
 */
public final class HashPassword {
  private HashPassword() {}

  /** Prints the reason and exits with status 1 if the password is invalid. */
  public static void main(String[] arguments) throws IOException {
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    String line = in.readLine();
    try {
      System.out.println(PasswordHash.of(line == null ? "" : line, new SecureRandom()).encoded());
    } catch (IllegalArgumentException e) {
      System.err.println(e.getMessage());
      System.exit(1);
    }
  }
}

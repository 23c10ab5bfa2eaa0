package io.parley.access;

import io.parley.text.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.security.SecureRandom;

/**
 * Prints the hash of a password for a users file. Reads the password as one line from standard
 * input, which keeps it off the command line.
 */
public final class HashPassword {
  private HashPassword() {}

  /** Prints the reason and exits with status 1 if the password is invalid. */
  public static void main(String[] arguments) {
    if (!run(System.in, System.out, System.err)) {
      System.exit(1);
    }
  }

  /** Returns whether a hash was printed. */
  static boolean run(InputStream in, PrintStream out, PrintStream err) {
    try {
      String line = TextFile.firstLine(in);
      String password = PasswordHash.passwordIn(line);
      if (!password.equals(line)) {
        err.println("The blanks around the password are not part of it.");
      }
      out.println(PasswordHash.of(password, new SecureRandom()).encoded());
      return true;
    } catch (IOException | IllegalArgumentException e) {
      err.println(e.getMessage());
      return false;
    }
  }
}

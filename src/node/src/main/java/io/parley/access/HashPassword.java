package io.parley.access;

import io.parley.text.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;

/**
 * Prints the hash of a password for a users file. Reads the password as one line from standard
 * input, which keeps it off the command line. With {@code --user NAME ROLES [RIGHTS...]}, it prints
 * the user's whole line.
 */
public final class HashPassword {
  private HashPassword() {}

  /** Prints the reason and exits with status 1 if the password is invalid. */
  public static void main(String[] arguments) {
    if (!run(System.in, System.out, System.err, arguments)) {
      System.exit(1);
    }
  }

  /** Returns whether a hash was printed. */
  static boolean run(InputStream in, PrintStream out, PrintStream err, String... arguments) {
    try {
      String line = TextFile.firstLine(in);
      String password = PasswordHash.passwordIn(line);
      if (!password.equals(line)) {
        err.println("The blanks around the password are not part of it.");
      }
      String hash = PasswordHash.of(password, new SecureRandom()).encoded();
      out.println(
          arguments.length > 0 && arguments[0].equals("--user") ? userLine(arguments, hash) : hash);
      return true;
    } catch (IOException | IllegalArgumentException e) {
      err.println(e.getMessage());
      return false;
    }
  }

  private static String userLine(String[] arguments, String hash) {
    List<String> words = new ArrayList<>(List.of(arguments).subList(1, arguments.length));
    if (words.size() < 2) {
      throw new IllegalArgumentException("Usage: HashPassword [--user NAME ROLES [RIGHTS...]]");
    }
    words.add(2, hash);
    String line = String.join(" ", words);
    // Refuse now what a node would refuse later.
    UsersFile.user(line);
    return line;
  }
}

package io.parley.cli.support;

import java.io.Console;
import java.io.PrintStream;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The surroundings of a command.
 *
 * @param interactive whether a person is watching
 */
public record Terminal(
    PrintStream out, PrintStream err, Map<String, String> environment, boolean interactive) {
  private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

  public static Terminal system() {
    boolean interactive = console().isPresent() && !"dumb".equals(System.getenv("TERM"));
    return new Terminal(System.out, System.err, System.getenv(), interactive);
  }

  public static Optional<Console> console() {
    // Otherwise Java 22 to 24 have a console even if the output is redirected.
    System.setProperty("jdk.console", "java.base");
    return Optional.ofNullable(System.console());
  }

  public void print(String line) {
    out.println(escaped(line));
  }

  public void error(String line) {
    err.println(escaped(line));
  }

  /** Text from a receipt or a server must not move the cursor or pass for another line. */
  private static String escaped(String line) {
    return INVISIBLE
        .matcher(line)
        .replaceAll(found -> "<U+%04X>".formatted(found.group().codePointAt(0)));
  }
}

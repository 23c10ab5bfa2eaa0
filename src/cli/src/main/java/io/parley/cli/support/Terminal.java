package io.parley.cli.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A command's standard streams and environment, which tests replace. Printed text has its control
 * characters escaped, unless a method says otherwise.
 *
 * @param interactive whether a person is watching
 */
public record Terminal(
    InputStream in,
    PrintStream out,
    PrintStream err,
    Map<String, String> environment,
    boolean interactive) {
  private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

  /** The top command, where the others find their terminal. */
  public interface Owner {
    Terminal terminal();
  }

  public static Terminal system() {
    boolean interactive =
        (console().isPresent() || printsToTerminal()) && !"dumb".equals(System.getenv("TERM"));
    return new Terminal(System.in, System.out, System.err, System.getenv(), interactive);
  }

  /** Java has no console if only the input is redirected. */
  private static boolean printsToTerminal() {
    try {
      return Path.of("/dev/stdout").toRealPath().toString().matches("/dev/(pts/|tty).*");
    } catch (IOException e) {
      return false;
    }
  }

  /** An environment variable, unless it is empty. */
  public Optional<String> variable(String name) {
    return Optional.ofNullable(environment.get(name)).filter(value -> !value.isEmpty());
  }

  /** Empty if there is no one to ask. */
  public Optional<String> askPassword(String prompt) {
    return console()
        .filter(console -> interactive)
        .map(console -> console.readPassword("%s: ", prompt))
        .map(String::new);
  }

  public void warn(String warning) {
    error("warning: " + warning);
  }

  /** False if there is no one to ask. */
  public boolean confirm(String question) {
    if (!interactive) {
      return false;
    }
    err.print(escaped(question) + " [y/N] ");
    err.flush();
    try {
      String reply = new BufferedReader(new InputStreamReader(in, UTF_8)).readLine();
      return reply != null && reply.strip().matches("(?i)y(es)?");
    } catch (IOException e) {
      return false;
    }
  }

  /** Prints a line as it is, in UTF-8 whatever the locale. */
  public void data(String line) {
    out.writeBytes((line + "\n").getBytes(UTF_8));
  }

  /** Prints compact JSON, with JSON's own escapes for what a terminal would interpret. */
  public void json(String json) {
    data(
        INVISIBLE
            .matcher(json)
            .replaceAll(
                found ->
                    found
                        .group()
                        .chars()
                        .mapToObj(unit -> "\\\\u%04x".formatted(unit))
                        .collect(Collectors.joining())));
  }

  public static Optional<Console> console() {
    return Optional.ofNullable(System.console()).filter(Console::isTerminal);
  }

  public void print(String line) {
    out.println(escaped(line));
  }

  /** Prints users' text, which a file or a pipe gets in UTF-8 whatever the locale. */
  public void text(String line) {
    if (interactive) {
      print(line);
    } else {
      data(escaped(line));
    }
  }

  /** Fails if something that was printed could not be written. */
  public void requireOutput() {
    if (out.checkError()) {
      throw CommandException.usage("the output is closed or full");
    }
  }

  public void error(String line) {
    err.println(escaped(line));
  }

  /** Text from a receipt or a server must not move the cursor or pass for another line. */
  public static String escaped(String line) {
    return INVISIBLE
        .matcher(line)
        .replaceAll(found -> "<U+%04X>".formatted(found.group().codePointAt(0)));
  }
}

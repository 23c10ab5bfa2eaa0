package io.parley.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.cli.support.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The result of running the command line in this process. */
@NullMarked
public record Run(int code, String out, String err) {
  /** An argument that is an array stands for its elements. */
  public static Run of(Object... arguments) {
    return in(Map.of(), false, arguments);
  }

  public static Run in(Map<String, String> environment, boolean interactive, Object... arguments) {
    return reading(InputStream.nullInputStream(), environment, interactive, arguments);
  }

  public static Run reading(
      InputStream in, Map<String, String> environment, boolean interactive, Object... arguments) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    Terminal terminal =
        new Terminal(
            in,
            new PrintStream(out, true, UTF_8),
            new PrintStream(err, true, UTF_8),
            environment,
            interactive);
    int code = Main.run(terminal, flat(arguments).toArray(String[]::new));
    return new Run(code, out.toString(UTF_8), err.toString(UTF_8));
  }

  private static Stream<String> flat(Object argument) {
    return argument instanceof Object[] several
        ? Stream.of(several).flatMap(Run::flat)
        : Stream.of(argument.toString());
  }

  /** Asserts the exit code, and that each text was printed. */
  public Run expect(int wanted, String... texts) {
    assertEquals(wanted, code, out + err);
    for (String text : texts) {
      assertTrue((out + err).contains(text), () -> text + " is not in: " + out + err);
    }
    return this;
  }
}

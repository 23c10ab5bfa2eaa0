package io.parley.cli.remote;

import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Terminal;
import io.parley.cli.support.UserFiles;
import java.io.EOFException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the definition of a view, a sink or a site from a file or standard input. */
public final class DefinitionFile {
  public static final Path STANDARD_INPUT = Path.of("-");

  private static final Pattern LINE = Pattern.compile(" at (line [0-9]+) ");

  private DefinitionFile() {}

  /**
   * The text as it is, once it is known to be one JSON object.
   *
   * @param options those that the user could give instead, if the command has any
   */
  public static String read(Path file, Terminal terminal, String... options) {
    if (!file.equals(STANDARD_INPUT)) {
      return UserFiles.parse(file, DefinitionFile::requireObject);
    }
    if (terminal.interactive() && Terminal.console().isPresent()) {
      terminal.error("Type the definition in JSON. Ctrl+D ends.");
    }
    String instead =
        options.length == 0 ? "" : ", or options such as " + String.join(", ", options);
    return UserFiles.parseInput(
        terminal, "the definition as a JSON file" + instead, DefinitionFile::requireObject);
  }

  private static String requireObject(String text) {
    if (Fields.parse(text).isPresent()) {
      return text;
    }
    try (JsonReader reader = new JsonReader(new StringReader(text))) {
      reader.setStrictness(Strictness.STRICT);
      reader.skipValue();
      // This fails if anything follows the value.
      var _ = reader.peek();
    } catch (EOFException e) {
      throw new IllegalArgumentException("the JSON ends early; a } or ] is missing", e);
    } catch (IOException e) {
      Matcher line = LINE.matcher(CommandException.reason(e));
      throw new IllegalArgumentException(
          (line.find() ? line.group(1) + ": " : "")
              + "not valid JSON; look for a missing or extra comma, a comment, or quotes other than \"",
          e);
    }
    throw new IllegalArgumentException("want a JSON object, such as {\"streams\":[\"sales\"]}");
  }
}

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Gathers the server's string literals, from which a bundle for support tells Parley's words from
 * the user's. Each line of code gives one line, with several blanks where a value goes.
 */
final class GatherMessages {
  private static final Pattern CODE_WITH_LITERAL = Pattern.compile("^\\s*+(?![*/]).*\"");
  private static final Pattern ESCAPE_OR_VALUE = Pattern.compile("\\\\.|'\"'|%[-,.$\\d]*[a-z]");
  private static final Pattern UP_TO_LITERAL = Pattern.compile("[^\"]*(?:\"([^\"]*)\"?)?");

  private GatherMessages() {}

  /** Takes the file to write, and the folders of the sources. */
  public static void main(String[] arguments) throws IOException {
    Set<String> messages = new TreeSet<>();
    for (int i = 1; i < arguments.length; i++) {
      try (Stream<Path> files = Files.walk(Path.of(arguments[i]))) {
        for (Path file : files.filter(one -> one.toString().endsWith(".java")).toList()) {
          Files.readAllLines(file).stream()
              .filter(CODE_WITH_LITERAL.asPredicate())
              .map(line -> ESCAPE_OR_VALUE.matcher(line).replaceAll(" "))
              .map(line -> UP_TO_LITERAL.matcher(line).replaceAll("$1 "))
              .forEach(messages::add);
        }
      }
    }
    Path output = Path.of(arguments[0]);
    Files.createDirectories(output.getParent());
    Files.write(output, messages);
  }
}

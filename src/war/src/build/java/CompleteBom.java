import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Adds the libraries inside other jars, of which Maven does not know, to the bill of materials. */
final class CompleteBom {
  private static final String LIST = "\n  \"components\" : [";
  private static final String COMPONENT =
      """

          { "type" : "library", "group" : "$1", "name" : "$2", "version" : "$3", \
      "purl" : "pkg:maven/$1/$2@$3" },\
      """;

  private CompleteBom() {}

  /** Takes Maven's bill, the list of the other libraries, and the folder for the result. */
  public static void main(String[] arguments) throws IOException {
    Path bom = Path.of(arguments[0]);
    Path folder = Files.createDirectories(Path.of(arguments[2]));
    // The plugin that writes the bill needs a network. Without one, the WAR has no bill.
    if (Files.exists(bom)) {
      String shaded =
          Files.readAllLines(Path.of(arguments[1])).stream()
              .filter(line -> !line.isBlank() && !line.startsWith("#"))
              .map(line -> line.replaceFirst("(.+):(.+):(.+)", COMPONENT))
              .collect(joining());
      Files.writeString(
          folder.resolve("bom.json"), Files.readString(bom).replace(LIST, LIST + shaded));
    }
  }
}

package io.parley.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The Javadoc of each public type of the client names the release that added the type. */
class SinceTagsTest {
  private static final Pattern SINCE = Pattern.compile("\\* @since \\d+\\.\\d+\\.\\d+\\R");

  @Test
  void eachPromisedTypeHasASinceTag() throws IOException {
    List<String> types =
        Files.readAllLines(Path.of("src/public-types.txt")).stream()
            .filter(
                line -> line.startsWith("io.parley.client.") || line.startsWith("io.parley.text."))
            .toList();
    assertFalse(types.isEmpty());

    List<String> lacking = new ArrayList<>();
    for (String type : types) {
      if (!SINCE.matcher(javadocOf(type)).find()) {
        lacking.add(type);
      }
    }
    assertEquals(List.of(), lacking, "Add @since with the next release's version to these types");
  }

  /** Returns the comment right before the declaration of a type, or an empty text. */
  private static String javadocOf(String binaryName) throws IOException {
    String outermost = binaryName.replaceFirst("\\$.*", "");
    // The name of the innermost of these packages is also its module's.
    String module = binaryName.replaceFirst(".*\\.(text|client|testing)\\..*", "$1");
    String source =
        Files.readString(
            Path.of("src", module, "src/main/java", outermost.replace('.', '/') + ".java"));
    String simpleName = binaryName.replaceFirst(".*[.$]", "");
    Matcher declaration =
        Pattern.compile(
                "\\*/\\R(?: *@.*\\R)*[a-z ]*(?:class|@?interface|enum|record) "
                    + simpleName
                    + "\\b")
            .matcher(source);
    return declaration.find()
        ? source.substring(source.lastIndexOf("/**", declaration.start()), declaration.start())
        : "";
  }
}

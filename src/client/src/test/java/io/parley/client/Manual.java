package io.parley.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;

/**
 * The Java examples of the documentation. A block is a whole class, or statements that belong at
 * the marked place of its page's program.
 */
public final class Manual {
  public static final String CLIENT = "src/docs/guides/client.md";

  public static final String APPLICATIONS = "src/docs/guides/applications.md";
  private static final String MARK = "// Paste further examples here.";
  private static final Pattern BLOCK = Pattern.compile("(?s)```java\\R(.*?)```");
  private static final Pattern CLASS = Pattern.compile("(?m)^(?:public )?class (\\w+)");

  private Manual() {}

  /** The source of each class on this page, by its simple name. */
  public static Map<String, String> sources(String page) throws IOException {
    Map<String, String> sources = new LinkedHashMap<>();
    String text = Files.readString(Path.of(page));
    for (String block : BLOCK.matcher(text).results().map(found -> found.group(1)).toList()) {
      Matcher name = CLASS.matcher(block);
      if (name.find()) {
        sources.put(name.group(1), block);
      } else {
        assertTrue(text.contains(MARK), page + " has no program for " + block);
        sources.replaceAll((_, source) -> source.replace(MARK, block + MARK));
      }
    }
    return sources;
  }

  /** Compiles the sources, and returns the folder of their classes. */
  public static Path compile(Map<String, String> sources, Path folder) throws IOException {
    Path classes = Files.createDirectories(folder.resolve("classes"));
    List<String> arguments =
        new ArrayList<>(List.of("-proc:none", "-encoding", "UTF-8", "-d", classes.toString()));
    for (Map.Entry<String, String> source : sources.entrySet()) {
      arguments.add(
          Files.writeString(folder.resolve(source.getKey() + ".java"), source.getValue())
              .toString());
    }
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(null, errors, errors, arguments.toArray(String[]::new));
    assertEquals(0, status, errors.toString(StandardCharsets.UTF_8));
    return classes;
  }
}

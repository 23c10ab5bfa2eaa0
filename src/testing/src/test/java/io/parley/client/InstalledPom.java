package io.parley.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The POM that the users of a library get. The build writes it from the module's own. */
public record InstalledPom(String artifact) {
  private static final Pattern LIBRARY =
      Pattern.compile(
          ">(?!parley)([\\w.-]+)</artifactId>\\s*<version>([^<]+)</version>"
              + "\\s*<scope>(compile|runtime)<");

  public Path file() {
    return Path.of("target/modules", artifact, "pom.xml");
  }

  /** The file names of the other libraries that it brings. */
  public List<String> jars() throws IOException {
    return LIBRARY
        .matcher(Files.readString(file()))
        .results()
        .map(found -> found.group(1) + "-" + found.group(2) + ".jar")
        .toList();
  }
}

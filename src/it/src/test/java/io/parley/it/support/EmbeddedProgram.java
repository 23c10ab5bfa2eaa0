package io.parley.it.support;

import io.parley.it.server.Deployments;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Starts a test's main class with only the jars that a user of an embedded node has. */
public final class EmbeddedProgram {
  private EmbeddedProgram() {}

  /** The arguments of {@code java}. */
  public static List<String> arguments(Class<?> main, Object... arguments) {
    String classPath =
        String.join(
            File.pathSeparator,
            Path.of(URI.create(main.getProtectionDomain().getCodeSource().getLocation().toString()))
                .toString(),
            Deployments.WAR.resolveSibling("parley-embedded.jar").toString(),
            Deployments.WAR.resolveSibling("parley-client.jar").toString());
    List<String> all = new ArrayList<>(List.of("-cp", classPath, main.getName()));
    for (Object argument : arguments) {
      all.add(argument.toString());
    }
    return all;
  }

  public static Program start(Path output, Class<?> main, Object... arguments) throws IOException {
    return new Program(output, arguments(main, arguments).toArray(String[]::new));
  }
}

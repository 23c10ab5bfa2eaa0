package io.parley.run.dist;

import io.parley.run.Database;
import io.parley.run.Directories;
import io.parley.run.Installation;
import io.parley.run.ServerProduct;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Builds every configuration of the distribution's WildFly, so that no start has to write there.
 */
public final class Preconfigure {
  private Preconfigure() {}

  /** Takes the unpacked server, the folder of its scripts, and the list of its modules. */
  public static void main(String[] arguments) throws Exception {
    Path scripts = Path.of(arguments[1]);
    removeExtensions(Path.of(arguments[0]), scripts.resolve("dedicated/05-extensions.cli"));
    for (Database database : Database.values()) {
      for (boolean https : new boolean[] {false, true}) {
        Installation plain = Installation.of(Path.of(arguments[0])).on(database).withHttps(https);
        ServerProduct.of("wildfly", plain).configure(scripts);
        ServerProduct.of("wildfly", plain.withSinks(scripts.resolve("sinks"))).configure(scripts);
      }
    }
    UnusedModules.delete(Path.of(arguments[0]), Path.of(arguments[2]));
  }

  /** The installer begins with standalone.xml, so that file must not name a deleted module. */
  private static void removeExtensions(Path server, Path removals)
      throws IOException, InterruptedException {
    Path script = server.resolveSibling("extensions.cli");
    Files.writeString(script, "embed-server\n" + Files.readString(removals));
    ProcessBuilder cli =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-jar",
            server.resolve("jboss-modules.jar").toString(),
            "-mp",
            server.resolve("modules").toString(),
            "org.jboss.as.cli",
            "--file=" + script);
    cli.environment().put("JBOSS_HOME", server.toString());
    if (cli.inheritIO().start().waitFor() != 0) {
      throw new IOException("WildFly has refused " + removals);
    }
    // The earlier versions name the removed modules, which would then count as used.
    Directories.delete(server.resolve("standalone/configuration/standalone_xml_history"));
  }
}

package io.parley.run.dist;

import io.parley.run.Database;
import io.parley.run.Installation;
import io.parley.run.ServerProduct;
import java.nio.file.Path;

/**
 * Builds every configuration of the distribution's WildFly, so that no start has to write there.
 */
public final class Preconfigure {
  private Preconfigure() {}

  /** Takes the unpacked server, the folder of its scripts, and the list of its modules. */
  public static void main(String[] arguments) throws Exception {
    Path scripts = Path.of(arguments[1]);
    for (Database database : Database.values()) {
      for (boolean https : new boolean[] {false, true}) {
        Installation plain = Installation.of(Path.of(arguments[0])).on(database).withHttps(https);
        ServerProduct.of("wildfly", plain).configure(scripts);
        ServerProduct.of("wildfly", plain.withSinks(scripts.resolve("sinks"))).configure(scripts);
      }
    }
    UnusedModules.delete(Path.of(arguments[0]), Path.of(arguments[2]));
  }
}

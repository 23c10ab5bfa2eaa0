package io.parley.it.server;

import io.parley.run.ServerProduct;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/**
 * The scripts that give a test server its data sources for sinks: {@code jdbc/dwh} on H2, and the
 * production script's PostgreSQL under the name {@code jdbc/pg}.
 */
@NullMarked
final class SinkScripts {
  private SinkScripts() {}

  /** Returns a folder that has them for every product. */
  static synchronized Path folder() {
    Path folder = Nodes.folder("test-sinks");
    try {
      for (String product : ServerProduct.NAMES) {
        String end = product.equals("payara") ? ".asadmin" : ".cli";
        String production =
            Files.readString(Path.of("server-config", product, "sinks", "85-datasource" + end));
        Files.writeString(folder.resolve("85-postgresql" + end), production.replace("dwh", "pg"));
        Files.writeString(
            folder.resolve("90-h2" + end),
            Files.readString(Path.of("src/it/src/test/resources/sinks/90-h2" + end)));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return folder;
  }
}

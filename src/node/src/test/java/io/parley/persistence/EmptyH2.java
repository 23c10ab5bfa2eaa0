package io.parley.persistence;

import com.zaxxer.hikari.HikariDataSource;
import io.parley.persistence.schema.Migration;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** An empty H2 database, migrated once for each JVM. Copying its file is faster than migrating. */
final class EmptyH2 {
  private static final String FILE = "parley.mv.db";
  private static final byte[] MIGRATED = migrate();

  private EmptyH2() {}

  /** Puts a copy into the folder, unless that has a database. */
  static void provide(Path folder) {
    try {
      if (!Files.exists(folder.resolve(FILE))) {
        Files.write(Files.createDirectories(folder).resolve(FILE), MIGRATED);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static byte[] migrate() {
    try {
      Path folder = Files.createTempDirectory("parley-empty");
      try (HikariDataSource pool = Database.pool(Address.h2(folder))) {
        Migration.run(pool);
      }
      byte[] file = Files.readAllBytes(folder.resolve(FILE));
      Files.delete(folder.resolve(FILE));
      Files.delete(folder);
      return file;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

package io.parley.released;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** The files in a release's {@code sites.zip}, once it is unpacked. */
@NullMarked
public record SavedSites(Path folder) {
  public static final String ZIP = "sites.zip";

  public static SavedSites unpack(Released release, Path folder) throws IOException {
    Folders.unpack(release.file(ZIP), folder);
    return new SavedSites(folder);
  }

  /** Its database is PostgreSQL. */
  public SavedFiles headquarters() {
    return new SavedFiles(folder.resolve("headquarters"));
  }

  /** Its database is H2. */
  public SavedFiles shop() {
    return new SavedFiles(folder.resolve("shop"));
  }

  public Path token() {
    return folder.resolve("berlin.token");
  }

  public Path tablesInH2() {
    return folder.resolve("sinks-h2.sql");
  }

  public Path tablesInPostgres() {
    return folder.resolve("sinks-postgresql.sql");
  }

  public Path webhookIds() {
    return folder.resolve("webhook-ids.txt");
  }
}

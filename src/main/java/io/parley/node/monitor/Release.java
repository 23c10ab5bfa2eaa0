package io.parley.node.monitor;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/** Which release of Parley this is. */
final class Release {
  private static final String FILE = "release.properties";

  private Release() {}

  /** The release name from the build. */
  static String name() {
    try (InputStream in = Release.class.getResourceAsStream(FILE)) {
      Properties properties = new Properties();
      properties.load(in);
      return properties.getProperty("release");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

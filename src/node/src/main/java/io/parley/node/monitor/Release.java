package io.parley.node.monitor;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/** Which release of Parley this is. */
public final class Release {
  private static final String FILE = "release.properties";
  private static final String NAME = read();

  private Release() {}

  /** The release name from the build. */
  public static String name() {
    return NAME;
  }

  private static String read() {
    try (InputStream in = Release.class.getResourceAsStream(FILE)) {
      Properties properties = new Properties();
      properties.load(in);
      return properties.getProperty("release");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

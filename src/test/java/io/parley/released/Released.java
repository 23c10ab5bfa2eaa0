package io.parley.released;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** The commits that count as released. Their files are in {@code src/test/resources/released}. */
public enum Released {
  FORMAT_1("c6806ba"),
  FORMAT_2("71668e5"),
  FORMAT_3("1f7b2f73");

  /** The release whose API must still work, and whose nodes upgrade one by one. */
  public static final Released LATEST = FORMAT_2;

  private final String commit;

  Released(String commit) {
    this.commit = commit;
  }

  /** The releases whose API must still work, and whose nodes upgrade one by one. */
  public static List<Released> withApi() {
    return since(FORMAT_2);
  }

  /** The releases whose command line must still work. */
  public static List<Released> withCommandLine() {
    return since(FORMAT_3);
  }

  private static List<Released> since(Released first) {
    return Arrays.stream(values()).filter(release -> release.compareTo(first) >= 0).toList();
  }

  public String commit() {
    return commit;
  }

  /** A file that was taken from this release, or written by it. */
  public Path file(String name) {
    return Path.of("src/test/resources/released", commit, name);
  }

  @Override
  public String toString() {
    return commit;
  }
}

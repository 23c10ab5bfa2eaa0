package io.parley.released;

import io.parley.replica.CellKind;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * The commits that count as released, oldest first, each with its highest protocol version. Their
 * files are in {@code src/test/resources/released}.
 */
public enum Released {
  FORMAT_1("c6806ba", 1),
  FORMAT_2("71668e5", 7),
  FORMAT_3("1f7b2f73", 14);

  private final String commit;
  private final int protocol;

  Released(String commit, int protocol) {
    this.commit = commit;
    this.protocol = protocol;
  }

  /** The releases whose API must still work, and whose nodes upgrade one by one. */
  public static List<Released> withApi() {
    return since(FORMAT_2);
  }

  /** The releases whose command line must still work. */
  public static List<Released> withCommandLine() {
    return since(FORMAT_3);
  }

  public static Released newest() {
    return values()[values().length - 1];
  }

  private static List<Released> since(Released first) {
    return Arrays.stream(values()).filter(release -> release.compareTo(first) >= 0).toList();
  }

  public String commit() {
    return commit;
  }

  public int protocol() {
    return protocol;
  }

  /** Whether its nodes have what came with this protocol version. */
  public boolean speaks(int version) {
    return protocol >= version;
  }

  public boolean has(CellKind<?> kind) {
    return speaks(kind.since());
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

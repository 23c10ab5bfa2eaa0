package io.parley.identity;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/**
 * A file with the cluster's secret on one line. During rotation it has two lines. The first secret
 * signs this node's certificate, and both are trusted.
 */
public final class SecretFile implements Supplier<List<ClusterSecret>> {
  /** While a secret is changed: the new one and the old one. */
  private static final int MAX = 2;

  private final PrivateFile file;

  /** Does not read the file yet. */
  public SecretFile(Path path) {
    this.file = new PrivateFile("cluster secret", path, 2L * MAX * ClusterSecret.MAX);
  }

  /**
   * Reads the current secrets.
   *
   * @throws IllegalArgumentException naming the file and what is wrong; no secret is shown
   */
  @Override
  public List<ClusterSecret> get() {
    try {
      return secrets(file.credentials());
    } catch (IllegalArgumentException e) {
      // A file in UTF-16 without a byte order mark is also well-formed UTF-8, and so may fail above
      // with a misleading message. This stricter read throws a better one if that is the cause.
      file.lines();
      throw e;
    }
  }

  private List<ClusterSecret> secrets(List<String> lines) {
    if (lines.isEmpty() || lines.size() > MAX) {
      throw file.refused(
          "has "
              + lines.size()
              + " lines, want one secret, or two lines while you replace it: the secret that signs, then the other");
    }
    return lines.stream().map(ClusterSecret::of).toList();
  }
}

package io.parley.client;

import io.parley.text.TextFile;
import io.parley.tlog.Policy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The keys that a verifier trusts, and the witnesses that it requires: a C2SP tlog-policy.
 * Immutable.
 *
 * @since 1.0.0
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know the Javadoc tag for hiding.
public final class TrustPolicy {
  private final String text;
  private final Policy policy;

  private TrustPolicy(String text) {
    this.text = text;
    this.policy = Policy.parse(text);
  }

  /** Reads a policy, or throws an {@link IllegalArgumentException} that names the line. */
  public static TrustPolicy parse(String text) {
    return new TrustPolicy(text);
  }

  /** As {@link #parse}, from a UTF-8 file. */
  public static TrustPolicy read(Path file) throws IOException {
    try {
      return parse(String.join("\n", TextFile.lines(file)) + "\n");
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
    }
  }

  /** Creates or replaces the file. */
  public void save(Path file) throws IOException {
    Files.writeString(file, text);
  }

  Policy policy() {
    return policy;
  }

  /** Its text, with the comments. */
  @Override
  public String toString() {
    return text;
  }

  /**
   * As {@link #toString}, for JSON-B.
   *
   * @hidden
   */
  public String getText() {
    return toString();
  }
}

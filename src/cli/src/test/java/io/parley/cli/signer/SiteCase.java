package io.parley.cli.signer;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A statement of a headquarters, on which all three verifiers must agree.
 *
 * @param folder has the customer's file, the policy and the archive
 * @param texts what the verifiers of the file say
 * @param recomputed what the verifier of the archive says
 */
@NullMarked
public record SiteCase(
    Path folder,
    String view,
    String period,
    Outcome outcome,
    List<String> texts,
    List<String> recomputed) {
  /** What the verifiers make of a statement. */
  public enum Outcome {
    SIGNED,
    /** It passes, unless the sites' signatures are required. */
    NOT_ALL_SIGNED,
    /** The same, but no verifier calls it fully proved. */
    PARTLY_CHECKED,
    FALSE;

    public boolean passes(boolean required) {
      return required ? this == SIGNED : this != FALSE;
    }
  }

  public Path file() {
    return folder.resolve("acme.json");
  }

  public Path policy() {
    return folder.resolve("policy");
  }

  public Path archive() {
    return folder.resolve("archive");
  }

  @Override
  public String toString() {
    return folder.getFileName().toString();
  }
}

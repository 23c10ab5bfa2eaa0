package io.parley.tlog;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The keys that a verifier trusts, and the witnesses that it demands. A key named {@code p/n1} is
 * trusted for all logs {@code p/n1~…}, for which the witness {@code p/witness/n1} does not count.
 */
public final class Policy {
  /** A valid cosignature: its key's name, and its time in seconds since 1970. */
  public record Witnessed(String name, long seconds) {}

  /** A head that meets a policy, and the policy's key that signed it. */
  public record Verified(TreeHead head, VerifierKey key, List<Witnessed> witnesses) {}

  private final List<VerifierKey> logs;
  private final List<VerifierKey> witnesses;
  private final Quorum quorum;

  Policy(List<VerifierKey> logs, List<VerifierKey> witnesses, Quorum quorum) {
    this.logs = List.copyOf(logs);
    this.witnesses = List.copyOf(witnesses);
    this.quorum = quorum;
  }

  /** Reads a policy file. An error names its line. */
  public static Policy parse(String text) {
    return new PolicyReader().read(text);
  }

  /** Trusts one key, and demands no witness. */
  public static Policy of(VerifierKey log) {
    return new Policy(List.of(require(log, VerifierKey.Type.SIGNATURE)), List.of(), Quorum.NONE);
  }

  static VerifierKey require(VerifierKey key, VerifierKey.Type type) {
    if (key.type() != type) {
      throw Syntax.invalid(
          "key",
          key.name(),
          type == VerifierKey.Type.SIGNATURE
              ? "a log's key, not a witness's"
              : "a witness's key, not a log's");
    }
    return key;
  }

  /** The same keys, without demanding any witness. */
  public Policy withoutQuorum() {
    return new Policy(logs, witnesses, Quorum.NONE);
  }

  /** Checks a signed head. Signatures by unknown keys are ignored. */
  public Verified verify(SignedNote note) {
    TreeHead head = TreeHead.parse(note.text());
    String node = head.name().replaceFirst("~[0-9a-f]{16}$", "");
    List<VerifierKey> signers =
        logs.stream()
            .filter(key -> key.name().equals(head.name()) || key.name().equals(node))
            .filter(key -> signature(note, key.withName(head.name())).isPresent())
            .toList();
    if (signers.isEmpty()) {
      throw new VerificationException(
          "unknown key: no trusted key has signed the head of " + head.name());
    }
    String itself = node.replaceFirst("/([^/]*)$", "/witness/$1");
    Map<VerifierKey, Witnessed> cosigned = new LinkedHashMap<>();
    for (VerifierKey key : witnesses) {
      if (!key.name().equals(itself)) {
        signature(note, key)
            .ifPresent(
                line ->
                    cosigned.put(
                        key,
                        new Witnessed(key.name(), ByteBuffer.wrap(line.signature()).getLong())));
      }
    }
    if (!quorum.isMetBy(cosigned.keySet())) {
      throw new VerificationException(
          "too few witnesses: got %s, want %s"
              .formatted(
                  cosigned.isEmpty()
                      ? "none"
                      : cosigned.keySet().stream()
                          .map(VerifierKey::name)
                          .collect(Collectors.joining(", ")),
                  quorum));
    }
    return new Verified(head, signers.get(0), List.copyOf(cosigned.values()));
  }

  private static Optional<NoteSignature> signature(SignedNote note, VerifierKey key) {
    List<NoteSignature> lines = note.signatures().stream().filter(line -> line.isBy(key)).toList();
    if (!lines.stream().allMatch(line -> key.verifies(note.text(), line.signature()))) {
      throw new VerificationException(
          "invalid signature by "
              + key.name()
              + ": the signature, or the head's size or root, was changed");
    }
    return lines.stream().findFirst();
  }
}

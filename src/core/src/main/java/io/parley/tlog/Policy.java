package io.parley.tlog;

import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The keys that a verifier of receipts trusts, and the witnesses whose cosignatures it demands
 * (C2SP tlog-policy).
 *
 * <p>A node has one log for each of its incarnations. So a key named {@code p/n1} is trusted for
 * all logs named {@code p/n1~…}. A node cannot witness itself, so for those logs the witness {@code
 * p/witness/n1} does not count.
 */
public final class Policy {
  /** A valid cosignature: its key's name, and its time in seconds since 1970. */
  public record Witnessed(String name, long seconds) {}

  /**
   * A head that meets a policy, with the trusted key that signed it. If several did, that is the
   * node's own key.
   */
  public record Verified(TreeHead head, VerifierKey key, List<Witnessed> witnesses) {}

  private static final Pattern NODE_LOG =
      Pattern.compile("(?<prefix>.*/|)(?<node>[^/]+)~[0-9a-f]{16}");

  private final List<VerifierKey> logs;
  private final List<VerifierKey> witnesses;
  private final Quorum quorum;
  private final Map<String, Policy> sites;

  Policy(
      List<VerifierKey> logs,
      List<VerifierKey> witnesses,
      Quorum quorum,
      Map<String, Policy> sites) {
    this.logs = List.copyOf(logs);
    this.witnesses = List.copyOf(witnesses);
    this.quorum = quorum;
    this.sites = Map.copyOf(sites);
  }

  /** Reads a policy file. An error names its line. */
  public static Policy parse(String text) {
    return new PolicyReader().read(text);
  }

  /** Trusts one key, and demands no witness. */
  public static Policy of(VerifierKey log) {
    return new Policy(
        List.of(require(log, VerifierKey.Type.SIGNATURE)), List.of(), Quorum.NONE, Map.of());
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
    return new Policy(logs, witnesses, Quorum.NONE, sites);
  }

  /** The keys that may sign a log. */
  public List<VerifierKey> logs() {
    return List.copyOf(logs);
  }

  /** The policy for the logs of each site, by its name. {@link #verify} trusts no site's key. */
  public Map<String, Policy> sites() {
    return sites;
  }

  /** Checks a signed head. Signatures by unknown keys are ignored. */
  public Verified verify(SignedNote note) {
    TreeHead head = TreeHead.parse(note.text());
    Matcher parts = NODE_LOG.matcher(head.name());
    boolean ofNode = parts.matches();
    VerifierKey signer =
        signer(
            note, head.name(), ofNode ? parts.group("prefix") + parts.group("node") : head.name());
    String itself = ofNode ? parts.group("prefix") + "witness/" + parts.group("node") : "";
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
    // A witness that has changed its key may have cosigned with both.
    Map<String, Witnessed> byName = new LinkedHashMap<>();
    cosigned.values().forEach(one -> byName.putIfAbsent(one.name(), one));
    if (!quorum.isMetBy(cosigned.keySet())) {
      throw new VerificationException(
          "too few witnesses: got %s, want %s"
              .formatted(cosigned.isEmpty() ? "none" : String.join(", ", byName.keySet()), quorum));
    }
    return new Verified(head, signer, List.copyOf(byName.values()));
  }

  /**
   * The trusted key that has signed the head. A signature line is in the log's name, so each key is
   * checked under that name. The node's own key is preferred to one that is trusted only for this
   * log.
   */
  private VerifierKey signer(SignedNote note, String log, String node) {
    return logs.stream()
        .filter(key -> key.name().equals(log) || key.name().equals(node))
        .filter(key -> signature(note, key.withName(log)).isPresent())
        .max(Comparator.comparing(key -> key.name().equals(node)))
        .orElseThrow(() -> unknownKey(note, log));
  }

  private static VerificationException unknownKey(SignedNote note, String log) {
    String ids =
        note.signatures().stream()
            .filter(line -> line.name().equals(log))
            .map(line -> HexFormat.of().toHexDigits(line.keyId()))
            .collect(Collectors.joining(", "));
    return new VerificationException(
        "unknown key: no trusted key has signed the head of "
            + Syntax.shown(log)
            + (ids.isEmpty()
                ? "; it has no signature in that name"
                : "; it names the key id "
                    + ids
                    + ". A new key, or a custodian's, must be trusted separately"));
  }

  /**
   * The note's signature by a key; empty if it has none. An invalid one fails the whole
   * verification.
   */
  private static Optional<NoteSignature> signature(SignedNote note, VerifierKey key) {
    List<NoteSignature> lines =
        note.signatures().stream().filter(line -> line.isBy(key)).distinct().toList();
    if (!lines.stream().allMatch(line -> key.verifies(note.text(), line.signature()))) {
      throw new VerificationException(
          "invalid signature by "
              + key.name()
              + ": the signature, or the head's size or root, was changed");
    }
    return lines.stream().findFirst();
  }
}

package io.parley.client;

import io.parley.text.TextFile;
import io.parley.tlog.Leaf;
import io.parley.tlog.ProvedEntry;
import io.parley.tlog.VerificationException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A proof, which needs no node to check, that an entry is in a node's signed log. Its text has the
 * format C2SP tlog-proof. Trust only what {@link #verify} returns. Immutable.
 *
 * @since 1.0.0
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know the Javadoc tag for hiding.
public final class Receipt {
  private final io.parley.tlog.Receipt proof;
  private final Appended id;

  private Receipt(io.parley.tlog.Receipt proof) {
    Leaf leaf = proof.leaf();
    this.proof = proof;
    this.id =
        new Appended(
            leaf.origin(),
            leaf.sequence(),
            Instant.EPOCH.plus(leaf.timestamp(), ChronoUnit.MICROS));
  }

  /** Reads a receipt, or throws an {@link InvalidReceiptException}. Verifies nothing. */
  public static Receipt parse(String text) {
    return parse(text, "Malformed receipt");
  }

  static Receipt parse(String text, String source) {
    try {
      return new Receipt(io.parley.tlog.Receipt.parse(text));
    } catch (IllegalArgumentException | VerificationException e) {
      throw new InvalidReceiptException(source + ": " + e.getMessage(), e);
    }
  }

  /** As {@link #parse(String)}, from a UTF-8 file. */
  public static Receipt read(Path file) throws IOException {
    return parse(TextFile.read(file) + "\n", file.toString());
  }

  /** Creates or replaces the file, whose name should end in {@code .tlog-proof}. */
  public void save(Path file) throws IOException {
    Files.writeString(file, toString());
  }

  /** The entry that it claims to prove. */
  public Appended id() {
    return id;
  }

  /**
   * Checks the payload, the path and the signatures, without a node.
   *
   * @throws InvalidReceiptException naming the check that failed
   */
  public VerifiedEntry verify(TrustPolicy policy) {
    try {
      ProvedEntry proved = proof.verify(policy.policy());
      Map<String, Instant> witnesses = new TreeMap<>();
      proved.signed().witnesses().forEach(one -> witnesses.put(one.name(), time(one.seconds())));
      return new VerifiedEntry(
          id,
          proved.leaf().stream(),
          proved.leaf().mediaType(),
          Optional.ofNullable(proved.payload()).map(payload -> entry(proved, payload)),
          proved.signed().key().toString(),
          Collections.unmodifiableMap(witnesses));
    } catch (IllegalArgumentException | VerificationException e) {
      throw new InvalidReceiptException(String.valueOf(e.getMessage()), e);
    }
  }

  /** A cosignature may state a later time than Java has. */
  private static Instant time(long seconds) {
    return Instant.ofEpochSecond(Math.min(seconds, Instant.MAX.getEpochSecond()));
  }

  private Entry entry(ProvedEntry proved, byte[] payload) {
    return new Entry(
        id,
        proved.leaf().mediaType(),
        payload,
        proved.leaf().stream(),
        Optional.ofNullable(proved.key()),
        Optional.ofNullable(proved.writer()),
        EntryIdentity.of(
            Optional.ofNullable(proved.id()),
            Optional.ofNullable(proved.source()),
            Optional.of(Long.toString(proved.sourceSequence()))),
        false,
        Optional.ofNullable(proved.copyOf()));
  }

  /** The text of its file, which includes any payload. */
  @Override
  public String toString() {
    return proof.toString();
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

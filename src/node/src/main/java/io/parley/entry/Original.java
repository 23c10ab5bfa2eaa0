package io.parley.entry;

import io.parley.head.KeyNames;
import io.parley.merkle.Hash;
import io.parley.merkle.InclusionProof;
import io.parley.replica.CanonicalReader;
import io.parley.replica.CanonicalWriter;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.NewEntry;
import io.parley.replica.internal.Provenance;
import io.parley.replica.internal.stream.StatementStreams;
import io.parley.retention.internal.Originals;
import io.parley.tlog.NoteSignature;
import io.parley.tlog.Receipt;
import io.parley.tlog.SignedNote;
import io.parley.tlog.TreeHead;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * An entry of another cluster, with the proof that it is in that cluster's signed log. The
 * receiving cluster appends a {@link #copy} that carries the proof, and {@link #of} restores the
 * original from such a copy.
 */
public final class Original {

  private final Entry entry;
  private final long headSize;
  private final byte[] path;
  private final int keyId;
  private final byte[] signature;

  /**
   * Takes an entry with the parts of its receipt.
   *
   * @param headSize the number of entries that the signed head covers
   * @param path the hashes of the inclusion proof, one after the other
   * @param keyId identifies the key that has signed the head
   */
  public Original(Entry entry, long headSize, byte[] path, int keyId, byte[] signature) {
    this.entry = entry;
    this.headSize = headSize;
    this.path = path;
    this.keyId = keyId;
    this.signature = signature;
  }

  /** Empty if the entry is no copy from another cluster, or has no body. */
  public static Optional<Original> of(Entry copy) {
    Provenance from = copy.attributes().from();
    if (from == null) {
      return Optional.empty();
    }
    CanonicalReader in = new CanonicalReader(from.proof());
    // This reads the proof's fields up to the salt. The others follow in the order of copy().
    Entry entry = Originals.read(copy, from, in);
    return Optional.of(new Original(entry, in.natural(), bytes(in), (int) in.number(), bytes(in)));
  }

  private static byte[] bytes(CanonicalReader in) {
    return Objects.requireNonNullElse(in.bytes(), new byte[0]);
  }

  /** The entry as its own cluster has it. */
  public Entry entry() {
    return entry;
  }

  /** The receipt that its own cluster would give, without witnesses. */
  public Receipt receipt(boolean withBody) {
    SignedNote note = head();
    return withBody
        ? Receipt.of(entry.canonical(), entry.salt(), entry.payload(), inclusion(), note)
        : Receipt.of(entry.canonical(), null, null, inclusion(), note);
  }

  /** The head to which the path leads, with a signature that is not verified. */
  public SignedNote head() {
    String log = KeyNames.log(entry.origin());
    return new SignedNote(
        new TreeHead(log, headSize, root()).text(),
        List.of(new NoteSignature(log, keyId, signature)));
  }

  /** The root hash that the inclusion proof yields for the entry. */
  public Hash root() {
    return inclusion()
        .root(entry.leaf())
        .orElseThrow(() -> new IllegalArgumentException("path: got a wrong length"));
  }

  private InclusionProof inclusion() {
    List<Hash> hashes = new ArrayList<>();
    for (int at = 0; at < path.length; at += Hash.SIZE) {
      hashes.add(Hash.of(Arrays.copyOfRange(path, at, at + Hash.SIZE)));
    }
    return new InclusionProof(entry.sequence(), headSize, hashes);
  }

  /**
   * The entry that the receiver appends.
   *
   * @param skew how far the sender's clock is ahead
   * @param translated the copy's media type, if it differs from the original's
   */
  public NewEntry copy(String site, long skew, Optional<String> translated) {
    // The proof has what the copy itself does not show of the original. That includes the media
    // type only if the copy gets another one.
    CanonicalWriter start =
        translated.isEmpty()
            ? new CanonicalWriter(Originals.TAG)
            : new CanonicalWriter(Originals.TAG_WITH_TYPE).text(entry.mediaType());
    byte[] proof =
        start
            .number(entry.version())
            .bytes(entry.salt())
            .number(headSize)
            .bytes(path)
            .number(Integer.toUnsignedLong(keyId))
            .bytes(signature)
            .toByteArray();
    EntryAttributes its = entry.attributes();
    return new NewEntry(
        entry.stream(),
        translated.orElse(entry.mediaType()),
        entry.payload(),
        new EntryAttributes(
            its.key(),
            Originals.identity(site, Originals.subject(entry)),
            // A manifest keeps its writer, which marks it as one of Parley's own entries.
            entry.stream().equals(StatementStreams.MANIFESTS)
                ? StatementStreams.WRITER
                : writer(site),
            its.fingerprint(),
            null,
            new Provenance(
                site,
                entry.origin(),
                entry.sequence(),
                entry.timestamp(),
                Originals.time(entry),
                skew,
                proof)));
  }

  /** The writer of a site's copies and erasures. No user's name has a colon. */
  public static String writer(String site) {
    return "site:" + site;
  }
}

package io.parley.replica;

import io.parley.merkle.Hash;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An entry before it is appended. The payload is not copied. */
public record NewEntry(
    String stream, String mediaType, byte[] payload, EntryAttributes attributes) {
  /** Refuses an invalid stream name with an {@link io.parley.crdt.InvalidInputException}. */
  public NewEntry {
    if (!Entry.DEFAULT_STREAM.equals(stream)) {
      StreamPattern.requireName(stream);
    }
  }

  /** An entry of the default stream, without attributes. */
  public NewEntry(String mediaType, byte[] payload) {
    this(Entry.DEFAULT_STREAM, mediaType, payload, EntryAttributes.NONE);
  }

  /**
   * An entry's content, to be written again.
   *
   * @param noted whether it names the original, in a {@link CopyNote}
   */
  public static NewEntry copyOf(Entry entry, boolean noted) {
    EntryAttributes its = entry.attributes();
    String note = new CopyNote(entry.origin(), entry.sequence(), entry.timestamp()).toString();
    return new NewEntry(
        entry.stream(),
        entry.mediaType(),
        entry.payload(),
        noted
            ? new EntryAttributes(
                its.key(), its.identity(), its.writer(), its.fingerprint(), note, its.from())
            : its);
  }

  /** The {@link EntryHeader#identity} that it will have. */
  public @Nullable Hash identity() {
    return attributes.identityHash(stream);
  }

  /**
   * Whether stream, key, media type and payload are the entry's. Of an absent body, only what the
   * header shows is compared.
   */
  public boolean hasContentOf(Entry entry) {
    if (!stream.equals(entry.stream())) {
      return false;
    }
    if (!entry.hasBody()) {
      // Payloads with the same fingerprint can be encoded in different lengths, so the sizes are
      // compared only if there is no fingerprint.
      return attributes.partition() == entry.header().partition()
          && mediaType.equals(entry.mediaType())
          && (attributes.fingerprint() != null || payload.length == entry.header().size());
    }
    EntryAttributes other = entry.attributes();
    return Objects.equals(attributes.key(), other.key())
        && Objects.equals(attributes.fingerprint(), other.fingerprint())
        && (other.fingerprint() != null
            || (mediaType.equals(entry.mediaType()) && Arrays.equals(payload, entry.payload())));
  }

  /** The entry at this place of a log. */
  public Entry at(Stamp stamp, long sequence, byte[] salt) {
    return Entry.of(this, identity(), stamp, sequence, salt);
  }
}

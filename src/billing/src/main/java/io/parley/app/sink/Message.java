package io.parley.app.sink;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.view.Correction;
import io.parley.crdt.Origin;
import io.parley.entry.CorrectionBody;
import io.parley.merkle.Hash;
import io.parley.replica.CopyNote;
import io.parley.replica.Entry;
import io.parley.retention.internal.Originals;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * A log entry on its way to a sink's {@link Target}, with the ids by which the target recognizes
 * duplicates. The entry has a body, unless it is a correction that only voids.
 *
 * <p>A <b>correction</b> is an entry that voids an earlier event, and may carry a replacement for
 * it. An entry's <b>identity</b> is the id, or the source and number, that its writer gave it.
 *
 * @param conflict whether another entry has its identity with other content
 * @param voidsOnly whether it is a correction whose replacement is gone or must not be written
 * @param corrects the {@link #id()} of a correction's event; null if that is not needed or unknown
 */
public record Message(Entry entry, boolean conflict, boolean voidsOnly, @Nullable String corrects) {
  private static final int ID_BYTES = 16;

  public Message(Entry entry, boolean conflict) {
    this(entry, conflict, false, null);
  }

  /** An id as a webhook's receiver gets it. */
  public static String webhookId(String id) {
    return "msg_" + id;
  }

  public boolean isCorrection() {
    return Correction.in(entry).isPresent();
  }

  /**
   * The id by which a target recognizes this message. It is the same at every node, for all equal
   * entries with one identity, and for an entry that was written again to resolve a fork. Receivers
   * and tables store it, so it must never change.
   */
  public String id() {
    Hash identity = entry.header().identity();
    // A correction is known by its place, not by its content. After the corrections A, B and A
    // again, the third must not be dropped as a duplicate of the first.
    if (identity == null || isCorrection()) {
      return id(original());
    }
    Hash fingerprint = entry.attributes().fingerprint();
    // A fingerprint hashes the meaning of the payload, so the encoding and media type do not count.
    String type = fingerprint == null ? entry.mediaType() : "";
    return hash(
        identity.bytes(),
        text(entry.stream(), Objects.toString(entry.attributes().key(), ""), type, ""),
        fingerprint == null ? entry.payload() : fingerprint.bytes());
  }

  private static String id(CopyNote original) {
    // The timestamp is included because both sides of a fork use the same sequence numbers.
    return hash(text(original.origin(), original.sequence(), original.timestamp()));
  }

  /**
   * The {@link #id()} of the event that a correction names, if that event has no identity. Such an
   * event's id comes from the place of its first append, which only the correction's body has. The
   * result is empty if that place does not give the subject in the correction's header, as for an
   * event with an identity.
   */
  public static Optional<String> idOfPlainEvent(Entry correction) {
    Correction event = Correction.in(correction).orElseThrow();
    try {
      return CorrectionBody.in(correction)
          .map(CorrectionBody::corrects)
          .map(at -> new CopyNote(Origin.parse(at.origin()), at.sequence(), event.appended()))
          .filter(first -> Originals.subject(first).equals(event.subject()))
          .map(first -> id(first));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** As {@link #id()}, but also shared by copies that differ, because a view counts only one. */
  public String idInView() {
    Hash identity = entry.header().identity();
    return identity == null ? id() : idInView(identity, entry.stream());
  }

  /** As {@link #idInView()}, from the hash of an identity. */
  public static String idInView(Hash identity, String stream) {
    return hash(identity.bytes(), text(stream));
  }

  /**
   * Where and when the entry was first appended. That is its own place, unless it is a rewritten
   * copy.
   */
  public CopyNote original() {
    CopyNote own = new CopyNote(entry.origin(), entry.sequence(), entry.timestamp());
    return entry.attributes().copyOf() == null ? own : CopyNote.in(entry).orElse(own);
  }

  /** The id of a request with several messages. */
  public static String idOfAll(List<String> ids) {
    return hash(text(ids.toArray()));
  }

  /**
   * Joins the parts with line feeds. That is unambiguous, because no part has a control character.
   */
  private static byte[] text(Object... parts) {
    StringJoiner text = new StringJoiner("\n");
    for (Object part : parts) {
      text.add(part.toString());
    }
    return text.toString().getBytes(UTF_8);
  }

  private static String hash(byte[]... parts) {
    return HexFormat.of().formatHex(Hash.sha256(parts).bytes(), 0, ID_BYTES);
  }
}

package io.parley.app.view;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.crdt.Origin;
import io.parley.entry.CorrectionBody;
import io.parley.entry.FirstWrite;
import io.parley.json.DefinitionJson;
import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryRef;
import io.parley.replica.Identity;
import io.parley.replica.Limits;
import io.parley.replica.NewEntry;
import io.parley.replica.Stamp;
import io.parley.replica.internal.IdWindow;
import io.parley.replica.internal.Provenance;
import io.parley.replica.internal.stream.Corrections;
import io.parley.retention.internal.Originals;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the event that a correction voids or replaces. A correction is an entry of the log,
 * and this record is encoded in its media type. That is part of the header, so a correction still
 * voids its event after its body was erased. Signed statements depend on this format.
 *
 * <p>An id can be reused once the nodes have forgotten it. So besides the id, this record has the
 * event's content, writer and time, by which {@link #covers(Sighting)} tells its copies from other
 * events.
 *
 * @param subject the event's {@link Originals#subject} in this cluster
 * @param original where the event's entry was; null in a copy from another cluster
 * @param content a hash of that entry's content, as a {@link Sighting} has it; 0 if its body was
 *     gone
 * @param node a hash of the name of the node that appended it
 * @param origin a hash of the origin that appended it
 * @param appended see {@link FirstWrite#time}
 * @param retention how long that node remembered ids, in microseconds
 * @param first whether the event had no correction before
 */
public record Correction(
    Hash subject,
    @Nullable EntryRef original,
    int content,
    int node,
    int origin,
    long appended,
    long retention,
    boolean first) {
  private static final String SOURCE = "parley:corrections";
  private static final int SUBJECT_BYTES = 32;

  /**
   * The first correction of an event.
   *
   * @param entry the event's entry, which needs no body
   */
  public static Correction of(Entry entry, IdWindow window) {
    Provenance from = entry.attributes().from();
    Origin writer = from == null ? entry.origin() : from.origin();
    return new Correction(
        Originals.subject(entry),
        EntryRef.of(entry),
        entry.hasBody() ? (int) Sighting.contentOf(entry) : 0,
        writer.node().hashCode(),
        writer.toString().hashCode(),
        FirstWrite.time(entry),
        window.retention(),
        true);
  }

  /** Empty for an entry that is no correction. It needs no body. */
  public static Optional<Correction> in(Entry entry) {
    if (!Corrections.isCorrection(entry.mediaType(), entry.attributes().writer())) {
      return Optional.empty();
    }
    try {
      return Optional.of(named(entry.mediaType()));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Reads a correction's media type, or throws an {@link IllegalArgumentException}. */
  public static Correction named(String mediaType) {
    if (!mediaType.startsWith(Corrections.PREFIX)) {
      throw DefinitionJson.wrong("mediaType", mediaType, "that of a correction");
    }
    try {
      return decode(
          Base64.getUrlDecoder().decode(mediaType.substring(Corrections.PREFIX.length())));
    } catch (BufferUnderflowException e) {
      throw new IllegalArgumentException("mediaType: got a correction that names no event", e);
    }
  }

  public String mediaType() {
    return Corrections.PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(encode());
  }

  /**
   * The correction as the other end of a link stores it, where it names the event's copy. A copy's
   * id is made from its sender's name, so a site can name no entries but its own.
   */
  public Correction copiedFrom(String sender, String stream) {
    Hash copy = Originals.identity(sender, subject).hash(stream);
    return new Correction(copy, null, content, node, origin, appended, retention, first);
  }

  /** A further correction of the same event, whose entry is at this place if that is known. */
  public Correction again(@Nullable EntryRef place) {
    return new Correction(
        subject,
        place == null ? original : place,
        content,
        node,
        origin,
        appended,
        retention,
        false);
  }

  /**
   * All corrections that a cluster writes for a subject have this identity, by which they can be
   * found.
   */
  public static Identity identityOf(Hash subject) {
    return new Identity(subject.hex(), SOURCE, 0);
  }

  /**
   * Whether an entry with the event's identity is a copy of the event, and has not merely reused
   * its id.
   */
  public boolean covers(Sighting other) {
    return covers(other.content(), other.writer(), other.appended());
  }

  /** As {@link #covers(Sighting)}, for an entry with a body. */
  public boolean covers(Entry other) {
    // The other entry's hashes are those that a correction of it would have. Only this
    // correction's retention is used, so the window is a dummy.
    return isOfEventOf(of(other, IdWindow.EMPTY));
  }

  /** Whether both correct one event. They must have the same subject. */
  public boolean isOfEventOf(Correction other) {
    return covers(other.content, other.node, other.appended);
  }

  private boolean covers(int itsContent, int writer, long itsTime) {
    // An entry is a copy if it has the same content, or if the id cannot have been reused. One
    // node takes other content under an id only once it has forgotten the id, so for the same
    // writer only the very same append counts. Another writer's entry counts if it lies within the
    // retention of ids. A Sighting hashes the node's name for a local entry and the whole origin
    // for a site's, so either hash may match.
    boolean sameWriter = writer == node || writer == origin;
    return content == itsContent
        || (sameWriter ? appended == itsTime : Math.abs(appended - itsTime) <= retention);
  }

  /**
   * The entry to append. It must bypass the {@link io.parley.replica.Deduplicator}, because all
   * corrections of an event share one identity.
   *
   * @param key the replacement's key; for a void, the event's current key
   */
  public NewEntry entry(String stream, @Nullable String key, CorrectionBody body) {
    return new NewEntry(
        stream,
        mediaType(),
        body.encode(),
        new EntryAttributes(key, identityOf(subject), Corrections.WRITER + body.by()));
  }

  /**
   * The new content of the event as an ordinary entry, so that a view can read it; empty for a
   * void. It has the time of the original append, and cannot be used in proofs.
   */
  public Optional<Entry> replacement(Entry correction) {
    return CorrectionBody.in(correction)
        .map(CorrectionBody::replacement)
        .map(
            one ->
                new NewEntry(
                        correction.stream(),
                        one.mediaType(),
                        one.payload(),
                        new EntryAttributes(correction.attributes().key(), null, null))
                    .at(
                        // The event's time can lie before 1970, but a stamp's must not.
                        new Stamp(correction.origin(), correction.version(), Math.max(1, appended)),
                        correction.sequence(),
                        new byte[Entry.SALT_BYTES]));
  }

  /** Fixed fields in big-endian order, and then the place of the original if it is known. */
  public byte[] encode() {
    ByteBuffer out = ByteBuffer.allocate(Limits.MAX_MEDIA_TYPE_CHARS);
    out.put(subject.bytes())
        .putInt(content)
        .putInt(node)
        .putInt(origin)
        .putLong(appended)
        .putLong(retention)
        .put((byte) (first ? 1 : 0));
    if (original != null) {
      out.putLong(original.version())
          .putLong(original.origin().incarnation())
          .put(original.origin().node().getBytes(UTF_8));
    }
    return Arrays.copyOf(out.array(), out.position());
  }

  /** Reads what {@link #encode} has written. */
  public static Correction decode(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    byte[] subject = new byte[SUBJECT_BYTES];
    in.get(subject);
    int content = in.getInt();
    int node = in.getInt();
    int origin = in.getInt();
    // The media type may come from a site, so the time is forced into the range that views accept.
    long appended = Math.max(0, Math.min(EventTime.MAX - 1, in.getLong()));
    long retention = in.getLong();
    boolean first = in.get() == 1;
    EntryRef original = null;
    if (in.hasRemaining()) {
      long version = in.getLong();
      long incarnation = in.getLong();
      original = new EntryRef(new Origin(UTF_8.decode(in).toString(), incarnation), version);
    }
    return new Correction(
        Hash.of(subject), original, content, node, origin, appended, retention, first);
  }
}

package io.parley.app.view;

import io.parley.entry.FirstWrite;
import io.parley.merkle.Hash;
import io.parley.replica.CanonicalWriter;
import io.parley.replica.Entry;
import io.parley.replica.internal.IdWindow;
import io.parley.replica.internal.Provenance;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A fingerprint of one append of an entry with an identity. Comparing it with the other sightings
 * of that identity decides whether the entry counts, is a repeat, or is a conflict. Views,
 * statements, tables and {@code recompute} all use {@link #fate}. Statements store these hashes, so
 * they must never change.
 *
 * <p>A log forgets an id after a while, so an id alone does not name an event. Two entries with one
 * identity are <b>rivals</b>, of which only one counts, if they describe the same event, or if
 * one's node would have refused it had it known the other. Otherwise the id was reused, and both
 * count.
 *
 * @param event see {@link #eventOf}
 * @param content a hash of what the log compares to tell a duplicate from a conflict
 * @param writer a hash of the node that appended it, which may be a site's
 * @param appended see {@link FirstWrite#time}
 */
public record Sighting(long event, int content, int writer, long appended) {
  /** The size of its {@link #write stored form}. */
  public static final int BYTES = 24;

  /** The sighting of an entry, which must have a body. */
  public static Sighting of(ViewDefinition view, Entry entry, Reading reading) {
    long hash = contentOf(entry);
    Provenance from = entry.attributes().from();
    return new Sighting(
        // An entry that the view cannot read describes no event. The hash of its content takes
        // the event's place, so that it never equals the event of a readable entry.
        reading.rejection() == null ? eventOf(view, reading) : hash,
        (int) hash,
        (from == null ? entry.origin().node() : from.origin().toString()).hashCode(),
        FirstWrite.time(entry));
  }

  /**
   * A hash of an entry's key, media type and payload. If the entry has a fingerprint, that stands
   * for the last two.
   */
  public static long contentOf(Entry entry) {
    // The tag, 1 here and 2 in eventOf, keeps the two kinds of hashes apart.
    CanonicalWriter content = new CanonicalWriter(1).text(entry.attributes().key());
    Hash fingerprint = entry.attributes().fingerprint();
    return fingerprint == null
        ? bits(content.text(entry.mediaType()).toByteArray(), entry.payload())
        : bits(content.text(null).toByteArray(), fingerprint.bytes());
  }

  /**
   * A hash of what tells the events of one identity apart: their time, or all that the view reads
   * if it has no time. So a row that is exported again with further columns is no new event.
   */
  public static long eventOf(ViewDefinition view, Reading reading) {
    CanonicalWriter out = new CanonicalWriter(2);
    if (view.time() != null) {
      return bits(out.text(Long.toString(reading.time())).toByteArray());
    }
    List<String> all = new ArrayList<>();
    // A later definition's fields and values must not change the hash that a statement has.
    ViewDefinition its = view.at(reading.time());
    // Each list is preceded by its size, so that texts cannot shift between lists
    // unnoticed.
    for (List<String> texts :
        reading.fields().subList(0, Math.min(its.fields().size(), reading.fields().size()))) {
      all.add(Integer.toString(texts.size()));
      all.addAll(texts);
    }
    for (int i = 0; i < Math.min(its.values().size(), reading.values().size()); i++) {
      boolean numbers = view.values().get(i).kind().readsNumbers();
      all.add(Integer.toString(reading.values().get(i).size()));
      for (String text : reading.values().get(i)) {
        all.add(numbers ? new BigDecimal(text).stripTrailingZeros().toPlainString() : text);
      }
    }
    return bits(out.text(reading.key()).texts(all).toByteArray());
  }

  private static long bits(byte[]... parts) {
    return ByteBuffer.wrap(Hash.sha256(parts).bytes()).getLong();
  }

  /**
   * Returns {@link Fate#UNBILLED} if the entry counts, and otherwise why it does not.
   *
   * @param window how long this entry's node remembered ids
   * @param ofSite whether it is a copy from a site
   * @param others the entries with its identity that are earlier in the log, or have been billed
   */
  public Fate fate(IdWindow window, boolean ofSite, List<Sighting> others) {
    Fate fate = Fate.UNBILLED;
    for (Sighting other : others) {
      if (content == other.content) {
        return Fate.REPEATED;
      }
      // This node does not know how long a site remembers ids. But the site's node accepts other
      // content under an id only after forgetting it, so two such entries from one writer mean a
      // reused id.
      boolean reused = ofSite && writer == other.writer;
      if (event == other.event || (!reused && isWithin(window, other))) {
        fate = Fate.CONFLICT;
      }
    }
    return fate;
  }

  /**
   * Whether this entry's node would have refused the id, had it received the other entry. That
   * holds if the two lie within the retention of ids, or if the node had not heard from the other's
   * writer since before the other was appended.
   */
  private boolean isWithin(IdWindow window, Sighting other) {
    return Math.abs(appended - other.appended) <= window.retention()
        || window.unheard().entrySet().stream()
            .anyMatch(
                one -> one.getKey().hashCode() == other.writer && other.appended > one.getValue());
  }

  /** Whether both are of one append. The event is ignored, because a zone's rules can change it. */
  public boolean isSameAppend(Sighting other) {
    return content == other.content && appended == other.appended;
  }

  public ByteBuffer write(ByteBuffer out) {
    return out.putLong(event).putInt(content).putInt(writer).putLong(appended);
  }

  public static Sighting read(ByteBuffer in) {
    return new Sighting(in.getLong(), in.getInt(), in.getInt(), in.getLong());
  }
}

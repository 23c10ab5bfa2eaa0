package io.parley.app.view.trace;

import io.parley.app.view.Fate;
import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.rows.Bytes;
import io.parley.app.view.rows.Key;
import io.parley.replica.EntryRef;
import java.nio.ByteBuffer;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * A fact that a view keeps about an entry that was erased or has expired, so that statements can
 * still account for the entry. It has no key, time or amount of the event. {@link Traces} explains
 * why and how traces are replicated.
 */
public record Trace(Kind kind, EntryRef ref, Facts facts) {
  /** Why the entry is remembered. The names are stored. */
  public enum Kind {
    /**
     * No final statement had read it. The next one counts it in its account, which ends the trace.
     */
    UNSETTLED,
    /**
     * The entry was erased, and a statement's line may include it, so totals that are taken from
     * that line must leave its group out. The detail is an {@link Erased}. The fate billed marks
     * the opposite case: the line's key was erased, but this entry has that key only in its payload
     * and was spared, so its group stays in the totals.
     */
    ERASED,
    /**
     * A correction names this entry as its original, and the trace tells which period may owe its
     * credit. A statement cannot tell that for an entry without an identity, because it does not
     * list those. The fate is voided if such an entry was removed while it waited for its credit,
     * and rejected if it was never billed because the view has rejected or skipped it. Accounts do
     * not count these traces.
     */
    ORIGINAL,
    /**
     * It is a correction that must stay in force. Its detail is what its header has said. Its fate
     * is that of its event when it expired, or voided if it had none.
     */
    CORRECTION,
    /**
     * It is a billed or rejected replacement, whose credit is lost. The trace outlasts the
     * statement that records the loss, because totals go on counting it as a conflict.
     */
    CREDIT
  }

  /**
   * What a trace says besides which entry it is of. Many entries share equal facts.
   *
   * @param period the period's name; empty for a correction that no period reports
   */
  public record Facts(Fate fate, String period, String stream, @Nullable String site, Key detail) {
    /**
     * Nodes can see removals in different orders. The greatest then wins, so a loss is never
     * hidden.
     */
    static final Comparator<Facts> ORDER =
        Comparator.comparing(Facts::fate)
            .thenComparing(Facts::period)
            .thenComparing(Facts::stream)
            .thenComparing(Facts::site, Comparator.nullsFirst(Comparator.naturalOrder()))
            .thenComparing(Facts::detail);

    private static final Key NO_DETAIL = new Key(new byte[0]);
    private static final int BOUNDS_BYTES = 17;

    public Facts(Fate fate, String period, String stream, @Nullable String site) {
      this(fate, period, stream, site, NO_DETAIL);
    }

    public Facts with(Key other) {
      return new Facts(fate, period, stream, site, other);
    }

    /**
     * Keeps the period's bounds, which new rules of the time zone can move. The first byte sorts
     * them before the other details of unsettled traces, which must win.
     */
    public Facts within(Period bounds) {
      ByteBuffer out = ByteBuffer.allocate(BOUNDS_BYTES).put((byte) 0);
      return with(new Key(out.putLong(bounds.start()).putLong(bounds.end()).array()));
    }

    /** Whether the bounds that an unsettled trace has kept, if any, overlap these times. */
    public boolean overlaps(long from, long to) {
      ByteBuffer in = ByteBuffer.wrap(detail.bytes());
      return in.remaining() == BOUNDS_BYTES && in.getLong(1) < to && in.getLong(9) > from;
    }

    void write(Bytes.Writer out) {
      out.text(fate.name()).text(period).text(stream).text(site).bytes(detail.bytes());
    }

    static Facts read(Bytes.Reader in) {
      return new Facts(Fate.valueOf(in.name()), in.name(), in.name(), in.text(), in.key());
    }
  }

  /**
   * Finds an erased entry in a statement.
   *
   * @param group a short hash of its group in a line
   * @param definition {@linkplain #hashOf of} the definition that has given that group
   * @param time of the erasure
   */
  public record Erased(int group, int definition, long time) {
    /** Hashes the definition that applies to one period. */
    public static int hashOf(ViewDefinition definition) {
      return definition.withoutGrace().json().toString().hashCode();
    }

    public static Erased in(Trace trace) {
      ByteBuffer in = ByteBuffer.wrap(trace.facts.detail.bytes());
      return new Erased(in.getInt(), in.getInt(), in.getLong());
    }

    public Key encode() {
      return new Key(
          ByteBuffer.allocate(16).putInt(group).putInt(definition).putLong(time).array());
    }
  }
}

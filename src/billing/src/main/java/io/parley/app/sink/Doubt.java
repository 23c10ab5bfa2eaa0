package io.parley.app.sink;

import io.parley.crdt.VersionVector;
import io.parley.json.DefinitionJson;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A recorded reason to suspect that a sink's table has wrong or missing rows. A table has at most
 * one doubt for each {@link Cause}, which stays open until a repair <b>settles</b> it; see {@link
 * Doubts}.
 *
 * @param time the latest time at which the table may have become wrong for this cause
 * @param after the entries up to this cursor are not concerned
 * @param settled whether a repair has succeeded since that time
 */
public record Doubt(long time, VersionVector after, boolean settled) {

  /** The names and the order are stored, and the codes are part of the API. */
  public enum Cause {
    OVERRUN("table-overrun", "entries expired or were lost before their rows were written"),
    RESTORE("table-restore", "the log has lost writes that the table has had"),
    SKIP("table-skip", "a rewind has skipped entries"),
    SPLIT("table-split", "a node has written to it without knowing all that it already had"),
    VERDICT(
        "table-verdict",
        "the view may have changed which entries count, and they expired before the sink could follow"),
    AMBIGUITY(
        "table-ambiguity",
        "a correction or an erasure names an id of a site, and the rows of expired entries do not tell which of them it means");

    private final String code;
    private final String text;

    Cause(String code, String text) {
      this.code = code;
      this.text = text;
    }

    public String code() {
      return code;
    }

    public String text() {
      return text;
    }
  }

  /**
   * Shortens the cursor to a size that can be stored. An origin that is left out counts as version
   * 0, so the doubt can only come to concern more entries.
   */
  public Doubt {
    after = NoteCursors.sample(after);
  }

  /** An open doubt that may concern any entry. */
  public static Doubt at(long time) {
    return new Doubt(time, VersionVector.EMPTY, false);
  }

  /** Settling keeps the time, so it cannot hide a later doubt that the repair has not seen. */
  public Doubt settle() {
    return new Doubt(time, VersionVector.EMPTY, true);
  }

  /**
   * Merges two records of one cause. Two open doubts give one that concerns the entries of both.
   * Otherwise the later one wins. In a tie the settled one wins, because settling keeps the time of
   * the doubt that it settles.
   */
  Doubt merge(Doubt other) {
    if (!settled && !other.settled) {
      return new Doubt(Math.max(time, other.time), after.minimum(other.after), false);
    }
    return time > other.time || (time == other.time && settled) ? this : other;
  }

  public static Doubt read(String json) {
    Map<String, @Nullable Object> all = DefinitionJson.parse(json);
    return new Doubt(
        Long.parseLong(String.valueOf(all.get("time"))),
        NoteCursors.decode(String.valueOf(all.get("after"))),
        Boolean.parseBoolean(String.valueOf(all.get("settled"))));
  }

  public String json() {
    return DefinitionJson.object()
        .add("time", time)
        .add("after", NoteCursors.encode(after))
        .add("settled", settled)
        .build()
        .toString();
  }
}

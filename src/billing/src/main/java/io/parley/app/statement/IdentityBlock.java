package io.parley.app.statement;

import io.parley.app.view.Correction;
import io.parley.app.view.Sighting;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.rows.Key;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One entry of a statement that lists billed identities, so that a repeat is not billed again after
 * the first copy has expired or was erased. Immutable.
 */
public final class IdentityBlock {
  /** The most identities in a block. */
  public static final int SIZE = 8192;

  /** Which entries a block lists. The names are stored. */
  public enum Kind {
    /** The billed entries that have an identity. */
    BILLED,
    /** The billed replacements. */
    REPLACEMENTS,
    /** The originals that the statement credits, or leaves out as voided. */
    VOIDED,
    /** The replacements that the statement credits, or leaves out as voided. */
    VOIDED_REPLACEMENTS
  }

  /**
   * One entry.
   *
   * @param sighting null in a statement of an earlier release
   */
  public record Listed(long hash, @Nullable Sighting sighting) {
    /** Lists a row under its event. */
    public static Listed of(ViewRow row) {
      return new Listed(IdentitySet.hash(row.event()), sightingOf(row));
    }

    /**
     * How a row is listed. A replacement has its original's sighting, with its own timestamp as the
     * event. A row without an identity has a sighting of zeros.
     */
    static Sighting sightingOf(ViewRow row) {
      Correction of = row.correction();
      if (of != null) {
        return new Sighting(row.stamp().timestamp(), of.content(), of.node(), of.appended());
      }
      return row.identified() == null ? new Sighting(0, 0, 0, 0) : row.sighting();
    }
  }

  private final Kind kind;

  /** Ascending. An id that was reused occurs once for each event. */
  private final long[] hashes;

  /** In the order of the hashes; empty in a statement of an earlier release. */
  private final byte[] sightings;

  private IdentityBlock(Kind kind, long[] hashes, byte[] sightings) {
    if (sightings.length > 0 && sightings.length != hashes.length * Sighting.BYTES) {
      throw new IllegalArgumentException(
          "a list of identities has more or fewer events than hashes");
    }
    this.kind = kind;
    this.hashes = hashes;
    this.sightings = sightings;
  }

  public static IdentityBlock of(List<Listed> entries) {
    return of(Kind.BILLED, entries);
  }

  public static IdentityBlock of(Kind kind, List<Listed> entries) {
    List<Listed> sorted = entries.stream().sorted(Comparator.comparingLong(Listed::hash)).toList();
    ByteBuffer out = ByteBuffer.allocate(sorted.size() * Sighting.BYTES);
    sorted.stream()
        .flatMap(one -> Stream.ofNullable(one.sighting()))
        .forEach(one -> one.write(out));
    return new IdentityBlock(
        kind,
        sorted.stream().mapToLong(Listed::hash).toArray(),
        Arrays.copyOf(out.array(), out.position()));
  }

  /** Call it within {@link Records#read}. */
  public static IdentityBlock parse(JsonObject json) {
    LongBuffer stored =
        ByteBuffer.wrap(Base64.getDecoder().decode(Records.name(json, "hashes"))).asLongBuffer();
    long[] hashes = new long[stored.remaining()];
    stored.get(hashes);
    for (int i = 1; i < hashes.length; i++) {
      if (hashes[i] < hashes[i - 1]) {
        throw new IllegalArgumentException("a list of identities is not sorted");
      }
    }
    return new IdentityBlock(
        Kind.valueOf(json.getString("of", "billed").toUpperCase(Locale.ROOT)),
        hashes,
        Base64.getDecoder().decode(json.getString("events", "")));
  }

  public JsonObjectBuilder json(String statement) {
    ByteBuffer bytes = ByteBuffer.allocate(hashes.length * Long.BYTES);
    bytes.asLongBuffer().put(hashes);
    JsonObjectBuilder json =
        Records.of(Records.IDENTITIES, statement)
            .add("hashes", Base64.getEncoder().encodeToString(bytes.array()));
    if (kind != Kind.BILLED) {
      json.add("of", kind.name().toLowerCase(Locale.ROOT));
    }
    return sightings.length == 0
        ? json
        : json.add("events", Base64.getEncoder().encodeToString(sightings));
  }

  public Kind kind() {
    return kind;
  }

  /** Not a copy; do not change it. */
  public long[] hashes() {
    return hashes;
  }

  /** What some blocks list as billed of an identity. */
  public static List<Listed> find(List<IdentityBlock> blocks, Key identity) {
    return find(blocks, Kind.BILLED, identity);
  }

  private static List<Listed> find(List<IdentityBlock> blocks, Kind kind, Key identity) {
    long hash = IdentitySet.hash(identity);
    List<Listed> found = new ArrayList<>(0);
    for (IdentityBlock block : blocks) {
      int at = block.kind == kind ? Arrays.binarySearch(block.hashes, hash) : -1;
      // A hash can occur several times, and the search finds any of them. Go back to the first.
      while (at > 0 && block.hashes[at - 1] == hash) {
        at--;
      }
      for (; at >= 0 && at < block.hashes.length && block.hashes[at] == hash; at++) {
        found.add(block.get(at));
      }
    }
    return found;
  }

  public static Stream<Sighting> sightings(List<IdentityBlock> blocks, Kind kind, Key event) {
    return find(blocks, kind, event).stream().flatMap(one -> Stream.ofNullable(one.sighting()));
  }

  /** The part of this block whose identities are in a set. */
  public IdentityBlock among(IdentitySet wanted) {
    return of(
        kind,
        IntStream.range(0, hashes.length)
            .filter(at -> wanted.has(hashes[at]))
            .mapToObj(this::get)
            .toList());
  }

  public Listed get(int at) {
    return new Listed(
        hashes[at],
        sightings.length == 0
            ? null
            : Sighting.read(ByteBuffer.wrap(sightings, at * Sighting.BYTES, Sighting.BYTES)));
  }
}

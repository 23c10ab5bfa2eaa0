package io.parley.replica;

import io.parley.crdt.InvalidInputException;
import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.replica.internal.field.Checks;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Opens a checkpoint, and is called its <b>barrier</b>. It names the nodes that must each submit a
 * state, which they do with a {@link HeaderCell}, and sets their deadline. Several nodes may open
 * the same id. Their barriers count as one if they have the same {@link #opening} hash, and are a
 * conflict otherwise.
 *
 * @param id a checkpoint id, see {@link #requireId}
 * @param expected the nodes that must submit, 1 to {@link Limits#MAX_EXPECTED_NODES}, ascending
 * @param timeoutMicros how long after {@code timestamp} a header may be written, 1 to {@link
 *     Limits#MAX_TIMEOUT_MICROS}
 * @param automatic whether each expected node submits a snapshot of its replica by itself
 * @param series see {@link #requireSeries}; null: none. A checkpoint of a series is never automatic
 */
public record BarrierCell(
    Stamp stamp,
    String id,
    SortedSet<String> expected,
    long timeoutMicros,
    boolean automatic,
    @Nullable String series)
    implements CheckpointCell {

  public static final CellKind<BarrierCell> KIND =
      new CellKind<>(4, BarrierCell.class, false, BarrierCell::read);

  static final KindBehavior<BarrierCell> BEHAVIOR =
      new CheckpointBehavior<>(KIND, KindBehavior.InFork.DROP);

  private static final String ID =
      "[A-Za-z0-9][A-Za-z0-9._-]{0," + (Limits.MAX_CHECKPOINT_ID_CHARS - 1) + "}";

  /**
   * Also allows ':' and '/', because the prefixes in users' rights usually end with one of them.
   */
  private static final Pattern SERIES =
      Pattern.compile(
          "[A-Za-z0-9][A-Za-z0-9._:/-]{0," + (Limits.MAX_CHECKPOINT_ID_CHARS - 1) + "}");

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public BarrierCell {
    requireId(id);
    expected = requireExpected(expected);
    requireTimeout(timeoutMicros);
    Checks.series(series);
    requireManual(series, automatic);
    if (stamp.timestamp() > Long.MAX_VALUE - timeoutMicros) {
      throw new IllegalArgumentException(
          "timestamp: got "
              + stamp.timestamp()
              + ", want room for a timeout of "
              + timeoutMicros
              + " µs");
    }
  }

  /** The opening of a checkpoint without a series. */
  public BarrierCell(
      Stamp stamp, String id, SortedSet<String> expected, long timeoutMicros, boolean automatic) {
    this(stamp, id, expected, timeoutMicros, automatic, null);
  }

  /**
   * Returns {@code series} when it can name a series. That is like a checkpoint id, but may also
   * have colons and slashes.
   *
   * @throws IllegalArgumentException if it cannot
   */
  public static String requireSeries(String series) {
    if (!SERIES.matcher(series).matches()) {
      throw new InvalidInputException(
          "series: got \"%s\", want 1 to %d letters, digits, '.', '_', ':', '/' or '-', beginning with a letter or digit"
              .formatted(shortened(series), Limits.MAX_CHECKPOINT_ID_CHARS));
    }
    return series;
  }

  private static void requireManual(@Nullable String series, boolean automatic) {
    if (series != null && automatic) {
      throw new InvalidInputException(
          "automatic: got true, want false in a series, whose participants submit their own states");
    }
  }

  private static String shortened(String text) {
    return text.length() > 200 ? text.substring(0, 200) + "…" : text;
  }

  /**
   * Returns {@code id} when it is a checkpoint id: 1 to {@link Limits#MAX_CHECKPOINT_ID_CHARS} of
   * {@code A-Z a-z 0-9 . _ -}, the first one a letter or digit.
   *
   * @throws IllegalArgumentException if it is not
   */
  public static String requireId(String id) {
    Checks.present("checkpoint id", id);
    if (!id.matches(ID)) {
      throw new InvalidInputException(
          "checkpoint id: got \""
              + shortened(id)
              + "\", want 1 to "
              + Limits.MAX_CHECKPOINT_ID_CHARS
              + " letters, digits, '.', '_' or '-', beginning with a letter or"
              + " digit");
    }
    return id;
  }

  /**
   * Returns a copy of {@code expected}, ascending, when they are 1 to {@link
   * Limits#MAX_EXPECTED_NODES} node ids.
   *
   * @throws IllegalArgumentException if they are not
   */
  public static SortedSet<String> requireExpected(SortedSet<String> expected) {
    TreeSet<String> copy = new TreeSet<>();
    expected.forEach(node -> copy.add(Origin.requireNodeId(node)));
    if (copy.isEmpty() || copy.size() > Limits.MAX_EXPECTED_NODES) {
      throw new InvalidInputException(
          "expected nodes: got " + copy.size() + ", want 1 to " + Limits.MAX_EXPECTED_NODES);
    }
    return Collections.unmodifiableSortedSet(copy);
  }

  /**
   * Returns {@code micros} when it is 1 to {@link Limits#MAX_TIMEOUT_MICROS}.
   *
   * @throws IllegalArgumentException if it is not
   */
  public static long requireTimeout(long micros) {
    if (micros < 1 || micros > Limits.MAX_TIMEOUT_MICROS) {
      throw new InvalidInputException(
          "timeout: got " + micros + " µs, want 1 to " + Limits.MAX_TIMEOUT_MICROS);
    }
    return micros;
  }

  /** The latest timestamp at which a header still counts. */
  public long deadline() {
    return timestamp() + timeoutMicros;
  }

  @Override
  public long opened() {
    return timestamp();
  }

  @Override
  public BarrierCell at(Stamp stamp, long opened) {
    // A barrier's own timestamp is the time of the opening, so the second argument is not needed.
    return new BarrierCell(stamp, id, expected, timeoutMicros, automatic, series);
  }

  @Override
  public CellKind<BarrierCell> kind() {
    return KIND;
  }

  @Override
  public void write(FieldWriter to) {
    to.text(id).texts(expected).number(timeoutMicros).flag(automatic).text(series);
  }

  private static BarrierCell read(Stamp stamp, FieldReader in) {
    String id = in.name();
    TreeSet<String> expected = new TreeSet<>();
    for (String node : in.texts(Limits.MAX_EXPECTED_NODES)) {
      if (!expected.isEmpty() && node.compareTo(expected.last()) <= 0) {
        throw new IllegalArgumentException(
            "expected nodes: got " + node + " after " + expected.last() + ", want them ascending");
      }
      expected.add(node);
    }
    return new BarrierCell(stamp, id, expected, in.natural(), in.flag(), in.text());
  }

  /**
   * Identifies the opening, regardless of its writer and time. It is the SHA-256 of the tag 0x10
   * and the fields id, expected, timeout, automatic, as {@link CanonicalBytes} writes them. In a
   * series, the tag is 0x13, and the series is a fifth field. A header is bound to it.
   */
  public Hash opening() {
    return opening(id, expected, timeoutMicros, automatic, series);
  }

  /** The opening hash for these contents, without a series. */
  public static Hash opening(
      String id, SortedSet<String> expected, long timeoutMicros, boolean automatic) {
    return opening(id, expected, timeoutMicros, automatic, null);
  }

  /** The opening hash for these contents. */
  public static Hash opening(
      String id,
      SortedSet<String> expected,
      long timeoutMicros,
      boolean automatic,
      @Nullable String series) {
    CanonicalBytes fields =
        new CanonicalBytes(series == null ? 0x10 : 0x13)
            .text(id)
            .text(lines(expected))
            .number(timeoutMicros)
            .number(automatic ? 1 : 0);
    return Hash.sha256((series == null ? fields : fields.text(series)).toByteArray());
  }

  static String lines(SortedSet<String> nodes) {
    return String.join("\n", nodes) + "\n";
  }
}

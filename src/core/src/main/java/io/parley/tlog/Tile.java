package io.parley.tlog;

import io.parley.merkle.Hash;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Names a tile (C2SP tlog-tiles), which is a run of up to 256 hashes from one level of a log's
 * Merkle tree. Logs are served in tiles, so that a reader can compute any proof from a few
 * cacheable files.
 *
 * @param level each hash of the tile covers 256^level entries
 * @param index the tile's position within its level
 * @param width the number of hashes, which is below 256 only for a partial tile
 */
public record Tile(int level, long index, int width) {
  /** The levels of the tree that one tile spans. */
  public static final int HEIGHT = 8;

  /** The hashes of a full tile. */
  public static final int WIDTH = 1 << HEIGHT;

  private static final Pattern PATH =
      Pattern.compile(
          "tile/(entries|[0-9]{1,2})/((?:x[0-9]{3}/){0,5}[0-9]{3})(?:\\.p/([0-9]{1,3}))?");

  /** Refuses values out of range. */
  public Tile {
    if (level < 0 || level >= Long.SIZE || index < 0 || width < 1 || width > WIDTH) {
      throw new IllegalArgumentException(
          "tile: got level %s, index %s and width %s, want 0 to 63, 0 or more, and 1 to 256"
              .formatted(level, index, width));
    }
  }

  /** Reads a {@link #path}. */
  public static Tile parse(String path) {
    return read(path, Tile::path);
  }

  /** Reads a {@link #bundlePath}. */
  public static Tile parseBundle(String path) {
    return read(path, Tile::bundlePath);
  }

  private static Tile read(String path, Function<Tile, String> form) {
    Matcher parts = PATH.matcher(path);
    if (parts.matches()) {
      Tile tile =
          new Tile(
              parts.group(1).equals("entries") ? 0 : Integer.parseInt(parts.group(1)),
              Long.parseLong(parts.group(2).replaceAll("[x/]", "")),
              parts.group(3) == null ? WIDTH : Integer.parseInt(parts.group(3)));
      if (form.apply(tile).equals(path)) {
        return tile;
      }
    }
    throw Syntax.invalid("tile", path, "a path such as " + form.apply(new Tile(0, 1234, 5)));
  }

  /** Its path below the log's prefix. */
  public String path() {
    return "tile/" + level + "/" + position();
  }

  /** The path of the entries whose leaves a tile of level 0 holds. */
  public String bundlePath() {
    return "tile/entries/" + position();
  }

  private String position() {
    StringBuilder text = new StringBuilder(String.format(Locale.ROOT, "%03d", index % 1000));
    for (long rest = index / 1000; rest > 0; rest /= 1000) {
      text.insert(0, String.format(Locale.ROOT, "x%03d/", rest % 1000));
    }
    return text + (width == WIDTH ? "" : ".p/" + width);
  }

  /** Whether a log of this size has all its hashes. */
  public boolean existsAt(long size) {
    return width <= widthAt(level, index, size);
  }

  static int widthAt(int level, long index, long size) {
    long hashes = HEIGHT * level >= Long.SIZE ? 0 : size >>> (HEIGHT * level);
    return index < hashes / WIDTH ? WIDTH : index == hashes / WIDTH ? (int) (hashes % WIDTH) : 0;
  }

  /** The bytes of a tile. */
  public static byte[] encode(List<Hash> hashes) {
    ByteBuffer bytes = ByteBuffer.allocate(hashes.size() * Hash.SIZE);
    hashes.forEach(hash -> hash.writeTo(bytes));
    return bytes.array();
  }

  /** Reads what {@link #encode} writes. */
  public static List<Hash> decode(byte[] bytes) {
    if (bytes.length % Hash.SIZE != 0) {
      throw new IllegalArgumentException(
          "tile: got " + bytes.length + " bytes, want a multiple of " + Hash.SIZE);
    }
    return IntStream.range(0, bytes.length / Hash.SIZE)
        .mapToObj(i -> Hash.of(bytes, i * Hash.SIZE))
        .toList();
  }
}

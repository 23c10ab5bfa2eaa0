package io.parley.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Http;
import io.parley.merkle.Hash;
import io.parley.tlog.Bundle;
import io.parley.tlog.Tile;
import io.parley.tlog.VerificationException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.apache.commons.io.function.IOFunction;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the files of one log in the C2SP tlog-tiles format: its signed head, its <b>tiles</b> of
 * 256 hashes, and its <b>bundles</b> of 256 entries. Nothing that it returns is verified.
 * Thread-safe.
 *
 * @param location the URL or folder, without a slash at its end
 * @param name the name that the log must have, if the location tells
 * @param reportsCuts whether it says that it has pruned a file, which only a node can
 */
record LogSource(String location, @Nullable String name, boolean reportsCuts, Fetch fetch) {
  private static final int MAX_HEAD_BYTES = 1 << 20;

  /**
   * An entry in a bundle has a length of two bytes, and at most as many bytes as that can count.
   */
  private static final int MAX_BUNDLED_ENTRY_BYTES = 2 + 0xffff;

  interface Fetch {
    /**
     * At least the first {@code limit} bytes of a file; empty if there is no such file.
     *
     * @param gone runs if the source says that it has removed the file
     */
    Optional<byte[]> read(String path, int limit, Runnable gone);

    /** The same without holding the file. After a broken connection, the reader starts again. */
    default <T> Optional<T> stream(
        String path, int limit, Runnable gone, IOFunction<InputStream, T> reader) {
      return read(path, limit, gone).map(ByteArrayInputStream::new).map(reader.asFunction());
    }
  }

  static LogSource at(Http http, String prefix, @Nullable String name) {
    return new LogSource(
        prefix,
        name,
        name != null,
        new Fetch() {
          @Override
          public Optional<byte[]> read(String path, int limit, Runnable gone) {
            return stream(path, limit, gone, InputStream::readAllBytes);
          }

          @Override
          public <T> Optional<T> stream(
              String path, int limit, Runnable gone, IOFunction<InputStream, T> reader) {
            return http.get(URI.create(prefix + "/" + path), limit, gone, reader);
          }
        });
  }

  static LogSource in(Path folder) {
    return new LogSource(
        folder.toAbsolutePath().normalize().toString(),
        null,
        false,
        (path, limit, gone) -> readFile(folder.resolve(path), limit));
  }

  private static Optional<byte[]> readFile(Path file, int limit) {
    try (InputStream in = Files.newInputStream(file)) {
      return Optional.of(in.readNBytes(limit));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IOException e) {
      throw new CommandException(Exit.UNAVAILABLE, file + ": " + CommandException.reason(e), e);
    }
  }

  boolean exists() {
    return fetch.read("checkpoint", MAX_HEAD_BYTES, () -> {}).isPresent();
  }

  Optional<SignedHead> head() {
    return read(
        "checkpoint",
        MAX_HEAD_BYTES,
        bytes -> SignedHead.parse(new String(bytes, UTF_8)),
        () -> {});
  }

  List<Hash> hashes(Tile tile) {
    return items(tile, Tile::path, Hash.SIZE, Tile::decode);
  }

  List<byte[]> entries(Tile tile) {
    return items(tile, Tile::bundlePath, MAX_BUNDLED_ENTRY_BYTES, Bundle::decode);
  }

  /**
   * Throws {@code gone} unless a cut explains it. A cut removes a prefix, so the entries before and
   * under the tile must be gone too; a few bundles are sampled.
   *
   * @param index an entry for which the tile was needed
   */
  void requireCut(GoneException gone, long index) {
    long bundle = index / Tile.WIDTH;
    // This is the last bundle under the tile. A tile of level n spans 256 to the power of n
    // bundles.
    long last = ((gone.tile.index() + 1) << (Tile.HEIGHT * gone.tile.level())) - 1;
    if (gone.isPartial()
        || LongStream.of(0, Math.max(0, bundle - 1), bundle, last)
            .distinct()
            .anyMatch(this::hasBundle)) {
      throw gone;
    }
  }

  /** Searches a log of this size for the first entry that is left, given one that is cut. */
  long firstAfter(long cutIndex, long size) {
    long low = cutIndex / Tile.WIDTH + 1;
    for (long high = size / Tile.WIDTH; low < high; ) {
      long middle = (low + high) >>> 1;
      if (hasBundle(middle)) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low * Tile.WIDTH;
  }

  private boolean hasBundle(long index) {
    try {
      return !entries(new Tile(0, index, Tile.WIDTH)).isEmpty();
    } catch (GoneException e) {
      return false;
    }
  }

  private <T> List<T> items(
      Tile tile, Function<Tile, String> path, int itemBytes, Function<byte[], List<T>> decoder) {
    // A log may delete a partial tile once the full one exists.
    Tile full = new Tile(tile.level(), tile.index(), Tile.WIDTH);
    AtomicBoolean gone = new AtomicBoolean();
    for (Tile stored : tile.equals(full) ? List.of(full) : List.of(tile, full)) {
      List<T> items =
          read(path.apply(stored), stored.width() * itemBytes, decoder, () -> gone.set(true))
              .orElse(null);
      if (items != null) {
        if (items.size() != stored.width()) {
          throw new VerificationException(
              "%s: got %s items, want %s"
                  .formatted(path.apply(stored), items.size(), stored.width()));
        }
        return items.subList(0, tile.width());
      }
    }
    String file = location + "/" + path.apply(tile);
    if (gone.get()) {
      String hint = tile.equals(full) ? "" : "; the log may be cut beyond its latest head";
      throw new GoneException(
          tile, file + ": HTTP 410, but not in a cut prefix of the signed log" + hint);
    }
    // A folder or a foreign server cannot say that it has pruned a file, so any absent full tile
    // may be cut. A node would have answered with HTTP 410.
    throw !reportsCuts && tile.equals(full)
        ? new GoneException(tile, file + ": not found")
        : new CommandException(Exit.UNAVAILABLE, file + ": not found");
  }

  private <T> Optional<T> read(String path, int limit, Function<byte[], T> decoder, Runnable gone) {
    // One more byte is read to tell a file of exactly the limit from a longer one.
    Optional<byte[]> bytes = fetch.read(path, limit + 1, gone);
    if (bytes.isPresent() && bytes.get().length > limit) {
      throw new VerificationException("%s: longer than %s bytes".formatted(path, limit));
    }
    try {
      return bytes.map(decoder);
    } catch (IllegalArgumentException e) {
      throw new VerificationException(path + ": " + e.getMessage());
    }
  }
}

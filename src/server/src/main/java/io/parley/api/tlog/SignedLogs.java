package io.parley.api.tlog;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.access.Rights;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.text.Json;
import io.parley.crdt.Origin;
import io.parley.head.Head;
import io.parley.head.PrunedException;
import io.parley.node.error.UnknownNameException;
import io.parley.node.head.HeadService;
import io.parley.replica.Entry;
import io.parley.tlog.Bundle;
import io.parley.tlog.Tile;
import java.util.List;
import java.util.function.Function;

/**
 * Serves a node's signed logs in the C2SP tlog-tiles format. A <b>head</b>, which C2SP calls a
 * checkpoint, is a log's signed size and root hash. A <b>tile</b> has up to 256 hashes of the log's
 * Merkle tree, and a <b>bundle</b> has the entries under a tile of level 0. Entries beyond the
 * latest head may still change, so no tile shows them.
 */
public record SignedLogs(HeadService heads, LogEntries entries) {
  /** The media type of heads, receipts and policies. */
  public static final String TEXT = "text/plain; charset=utf-8";

  /** The media type of tiles and bundles. */
  public static final String BINARY = "application/octet-stream";

  /** The latest head of a log, with all its signatures. */
  public byte[] checkpoint(String originText) {
    Origin origin = Origin.parse(originText);
    Head head = heads.state().log(origin).latest().orElse(null);
    if (head != null) {
      return head.note().toString().getBytes(UTF_8);
    }
    if (entries.state().of(origin).log().size() == 0) {
      throw new UnknownNameException(
          "origin: got %s, of which this node has no entry".formatted(origin));
    }
    throw new RequestException(
        ProblemKind.NOT_SIGNED,
        "This node has no signed head of %s yet; retry later".formatted(origin));
  }

  /** The hashes of a tile. {@code index} is the rest of its path, such as {@code x001/234.p/5}. */
  public byte[] tile(String originText, String level, String index) {
    Origin origin = Origin.parse(originText);
    Tile tile = signedTile(origin, "tile/" + level + "/" + index, Tile::parse);
    try {
      return Tile.encode(entries.tiles(heads.tiles()).read(origin, tile));
    } catch (PrunedException e) {
      throw pruned(origin, tile.path());
    }
  }

  /** The leaves of a tile of level 0. */
  public byte[] bundle(String originText, String index, Rights rights) {
    return Bundle.encode(
        bundled(originText, index, rights).stream().map(Entry::canonical).toList());
  }

  /** The entries of a {@link #bundle}, perhaps without bodies. */
  List<Entry> bundled(String originText, String index, Rights rights) {
    if (!rights.readsAllStreams()) {
      throw new RequestException(
          ProblemKind.FORBIDDEN, "An entry bundle needs the right to read all streams.");
    }
    Origin origin = Origin.parse(originText);
    Tile tile = signedTile(origin, "tile/entries/" + index, Tile::parseBundle);
    long from = tile.index() * Tile.WIDTH;
    List<Entry> found = entries.headers(origin, from, from + tile.width());
    if (found.isEmpty()) {
      throw from < entries.firstSequence(origin)
          ? pruned(origin, tile.bundlePath())
          : mismatch(origin);
    }
    return found;
  }

  private Tile signedTile(Origin origin, String path, Function<String, Tile> parser) {
    Tile tile;
    try {
      tile = parser.apply(path);
    } catch (IllegalArgumentException e) {
      throw RequestException.invalid(String.valueOf(e.getMessage()));
    }
    long size = heads.state().log(origin).size();
    if (!tile.existsAt(size)) {
      throw new UnknownNameException(
          "tile: got %s, want one within the %d signed entries that this node has of %s"
              .formatted(path, size, origin));
    }
    return tile;
  }

  private RequestException pruned(Origin origin, String path) {
    long first = entries.firstSequence(origin);
    return new RequestException(
        ProblemKind.EXPIRED,
        "%s is pruned; the log of %s begins at entry %d on this node"
            .formatted(path, origin, first),
        Json.object().add("firstSequence", first).build());
  }

  /**
   * The problem for a log that does not match its signed head. Either the log is damaged, or its
   * last entries were just removed and the head has not been withdrawn yet.
   */
  static RequestException mismatch(Origin origin) {
    return new RequestException(
        ProblemKind.REPLICATION,
        "The log of %s at this node does not match its signed head; retry later, or at another node"
            .formatted(origin));
  }
}

package io.parley.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.crdt.Origin;
import io.parley.merkle.Frontier;
import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import io.parley.replica.Entry;
import io.parley.replica.Stamp;
import io.parley.tlog.Bundle;
import io.parley.tlog.NoteSignature;
import io.parley.tlog.SignedNote;
import io.parley.tlog.SigningKey;
import io.parley.tlog.Tile;
import io.parley.tlog.TreeHead;
import io.parley.tlog.VerifierKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Writes a signed log of Parley's entries into a folder, as C2SP tlog-tiles. */
@NullMarked
public final class SampleLog {
  private static final SigningKey WRITER = key("writer");
  private static final SigningKey WITNESS = key("witness");
  public static final VerifierKey NODE_KEY =
      new VerifierKey("parley/n1", VerifierKey.Type.SIGNATURE, WRITER.publicKey());
  private static final VerifierKey WITNESS_KEY =
      new VerifierKey("parley/witness/n2", VerifierKey.Type.COSIGNATURE, WITNESS.publicKey());
  public static final String POLICY =
      "log " + NODE_KEY + "\nwitness n2 " + WITNESS_KEY + "\nquorum n2\n";

  public final Path folder;
  final Origin origin;
  String name;

  /** The partial tile of each level. */
  private final Map<Integer, List<Hash>> levels = new HashMap<>();

  private final List<byte[]> bundle = new ArrayList<>();
  private Frontier frontier = Frontier.EMPTY;

  public SampleLog(Path parent, long incarnation) {
    origin = new Origin("n1", incarnation);
    name = "parley/" + origin;
    folder = parent.resolve(origin.toString());
  }

  static SigningKey key(String seed) {
    return SigningKey.fromSeed(Hash.sha256(seed.getBytes(UTF_8)).bytes());
  }

  Entry entry(long sequence, String payload) {
    Stamp stamp = new Stamp(origin, sequence + 1, 1_700_000_000_000_000L + sequence);
    return new Entry(stamp, sequence, "text/plain", new byte[16], payload.getBytes(UTF_8));
  }

  /** Appends entries up to a size, and publishes a cosigned head. */
  public SampleLog growTo(long size, String payload) {
    while (frontier.size() < size) {
      add(entry(frontier.size(), payload).canonical());
    }
    return publish();
  }

  SampleLog add(byte[] leaf) {
    Hash hash = MerkleTree.leafHash(leaf);
    frontier = frontier.append(hash);
    bundle.add(leaf);
    for (int level = 0; ; level++) {
      List<Hash> tile = levels.computeIfAbsent(level, _ -> new ArrayList<>());
      tile.add(hash);
      if (tile.size() < 256) {
        return this;
      }
      writeTile(level, tile);
      hash = MerkleTree.root(tile);
      tile.clear();
      bundle.clear();
    }
  }

  SampleLog publish() {
    levels.forEach(this::writeTile);
    write("checkpoint", head(true).toString().getBytes(UTF_8));
    return this;
  }

  /** Deletes the bundles, and the tiles of so many levels, that end at or below an index. */
  SampleLog cut(long first, int tileLevels) throws IOException {
    try (Stream<Path> files = Files.walk(folder.resolve("tile"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String path = folder.relativize(file).toString();
        Tile tile = Tile.parse(path.replace("entries", "0"));
        if ((tile.index() + 1) << (8 * tile.level() + 8) <= first
            && (path.contains("entries") || tile.level() < tileLevels)) {
          Files.delete(file);
        }
      }
    }
    return this;
  }

  SignedNote head(boolean cosigned) {
    String text = new TreeHead(name, frontier.size(), frontier.root()).text();
    NoteSignature own = new NoteSignature(name, NODE_KEY.withName(name).id(), WRITER.sign(text));
    NoteSignature peer =
        new NoteSignature(
            WITNESS_KEY.name(), WITNESS_KEY.id(), WITNESS.cosign(text, 1_700_000_001));
    return new SignedNote(text, cosigned ? List.of(own, peer) : List.of(own));
  }

  private void writeTile(int level, List<Hash> hashes) {
    if (!hashes.isEmpty()) {
      Tile tile = new Tile(level, ((frontier.size() >> (8 * level)) - 1) / 256, hashes.size());
      write(tile.path(), Tile.encode(hashes));
      if (level == 0) {
        write(tile.bundlePath(), Bundle.encode(bundle));
      }
    }
  }

  void write(String path, byte[] bytes) {
    try {
      Files.createDirectories(folder.resolve(path).getParent());
      Files.write(folder.resolve(path), bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

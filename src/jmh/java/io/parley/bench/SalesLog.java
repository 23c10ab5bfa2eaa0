package io.parley.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.site.Position;
import io.parley.app.site.Proofs;
import io.parley.app.site.Wire;
import io.parley.app.site.proto.Mark;
import io.parley.app.site.proto.Page;
import io.parley.app.site.proto.SiteKey;
import io.parley.crdt.Origin;
import io.parley.head.Head;
import io.parley.head.HeadSignature;
import io.parley.head.KeyNames;
import io.parley.merkle.Frontier;
import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.NewEntry;
import io.parley.replica.Stamp;
import io.parley.tlog.Tile;
import io.parley.tlog.TreeHead;
import io.parley.tlog.VerifierKey;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/**
 * A shop's signed log in memory, which makes pages as a real node does. It signs with Bouncy
 * Castle, because the JDK's Ed25519 would take the processors from the node that is measured.
 */
final class SalesLog {
  static final int SALE_BYTES = 200;

  private static final EntryAttributes BY_ADMIN = new EntryAttributes(null, null, "admin");

  private final String stream;
  private final Random random;
  private final Origin origin;
  private final byte[] secret = new byte[Ed25519.SECRET_KEY_SIZE];
  private final VerifierKey key;
  private final List<Entry> entries = new ArrayList<>();
  private final List<Hash> leaves = new ArrayList<>();
  private Frontier frontier = Frontier.EMPTY;
  private long latest;

  SalesLog(String stream, long seed) {
    this.stream = stream;
    this.random = new Random(seed);
    this.origin = new Origin("n1", random.nextLong());
    random.nextBytes(secret);
    byte[] publicKey = new byte[Ed25519.PUBLIC_KEY_SIZE];
    Ed25519.generatePublicKey(secret, 0, publicKey, 0);
    this.key = new VerifierKey(KeyNames.log(origin), VerifierKey.Type.SIGNATURE, publicKey);
  }

  /** JSON of {@link #SALE_BYTES}. Most of it is random digits, so it compresses to about half. */
  static byte[] sale(long number, RandomGenerator random) {
    String start =
        "{\"number\":" + number + ",\"cents\":" + random.nextInt(100_000) + ",\"items\":\"";
    byte[] items = new byte[SALE_BYTES / 2];
    random.nextBytes(items);
    String digits = HexFormat.of().formatHex(items).substring(0, SALE_BYTES - start.length() - 2);
    return (start + digits + "\"}").getBytes(UTF_8);
  }

  SiteKey key() {
    String node = origin.node();
    return SiteKey.newBuilder()
        .setSigner(node)
        .setVkey(key.withName(KeyNames.node(node)).toString())
        .build();
  }

  int size() {
    return entries.size();
  }

  long timestamp(int sequence) {
    return entries.get(sequence).timestamp();
  }

  /** Appends a sale whose number is its sequence. */
  void sell() {
    int sequence = size();
    latest = Math.max(latest + 1, System.currentTimeMillis() * 1000);
    byte[] salt = new byte[Entry.SALT_BYTES];
    random.nextBytes(salt);
    Entry entry =
        new NewEntry(stream, "application/json", sale(sequence, random), BY_ADMIN)
            .at(new Stamp(origin, sequence + 1L, latest), sequence, salt);
    entries.add(entry);
    leaves.add(entry.leaf());
    frontier = frontier.append(entry.leaf());
  }

  /** How many of its entries a position has passed. */
  int passed(Position position) {
    return Math.toIntExact(position.mark(stream, origin).getSize());
  }

  /** All that follows a position, which must not be at the end. */
  Page page(Position position, List<String> patterns) {
    Head head = head();
    Mark end =
        Mark.newBuilder()
            .setOrigin(origin.toString())
            .setVersion(size())
            .setSize(size())
            .setRoot(Wire.bytes(head.root()))
            .setLatest(latest)
            .build();
    return proved(passed(position), size(), head)
        .setBase(position.hash())
        .addAllPatterns(patterns)
        .addAllLanes(position.advance(patterns, List.of(end), 0).lanes())
        .build();
  }

  /** Only some entries and their proofs. */
  Page proved(int from, int to) {
    return proved(from, to, head()).build();
  }

  private Page.Builder proved(int from, int to, Head head) {
    Page.Builder page = Page.newBuilder();
    Proofs.add(page, entries.subList(from, to), own -> head, (own, tile) -> hashes(tile));
    return page;
  }

  private Head head() {
    Hash root = frontier.root();
    byte[] text = new TreeHead(key.name(), size(), root).text().getBytes(UTF_8);
    byte[] signature = new byte[Ed25519.SIGNATURE_SIZE];
    Ed25519.sign(secret, 0, key.publicKey(), 0, text, 0, text.length, signature, 0);
    return new Head(
        origin,
        size(),
        root,
        List.of(new HeadSignature(HeadSignature.Role.WRITER, origin.node(), key, signature)));
  }

  private List<Hash> hashes(Tile tile) {
    int span = 1 << (tile.level() * Tile.HEIGHT);
    int first = Math.toIntExact(tile.index() * Tile.WIDTH);
    if (span == 1) {
      return leaves.subList(first, first + tile.width());
    }
    List<Hash> hashes = new ArrayList<>();
    for (int i = first; i < first + tile.width(); i++) {
      hashes.add(MerkleTree.root(leaves.subList(i * span, (i + 1) * span)));
    }
    return hashes;
  }
}

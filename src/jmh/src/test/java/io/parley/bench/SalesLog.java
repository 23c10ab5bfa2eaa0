package io.parley.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.site.Position;
import io.parley.app.site.Proofs;
import io.parley.app.site.Wire;
import io.parley.app.site.proto.Mark;
import io.parley.app.site.proto.Page;
import io.parley.app.site.proto.SiteKey;
import io.parley.app.statement.Manifest;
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
import org.jspecify.annotations.Nullable;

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
  private @Nullable Head signed;
  private final List<Entry> manifests = new ArrayList<>();
  private int listed;
  private long started;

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

  long timestamp(int number) {
    return entries.get(number).timestamp();
  }

  /** Appends a sale. Their numbers begin at 0. */
  void sell() {
    entries.add(append(new NewEntry(stream, "application/json", sale(size(), random), BY_ADMIN)));
  }

  /** Appends a manifest of the sales since the last one. */
  void list(String site, List<String> patterns, long until) {
    List<Manifest.Item> items =
        entries.subList(listed, size()).stream()
            .map(sale -> Manifest.Item.of(sale, site, Manifest.State.RECORDED))
            .toList();
    listed = size();
    started = started == 0 ? System.currentTimeMillis() * 1000 : started;
    int count = manifests.size();
    long previous = count == 0 ? 0 : manifests.get(count - 1).timestamp();
    Manifest next =
        new Manifest(site, count + 1L, previous, patterns, 0, until, started, 0, 0, items);
    manifests.add(append(next.entry()));
  }

  List<Entry> manifestsAfter(long time) {
    return manifests.stream().filter(one -> one.timestamp() > time).toList();
  }

  private Entry append(NewEntry fresh) {
    int sequence = leaves.size();
    latest = Math.max(latest + 1, System.currentTimeMillis() * 1000);
    byte[] salt = new byte[Entry.SALT_BYTES];
    random.nextBytes(salt);
    Entry entry = fresh.at(new Stamp(origin, sequence + 1L, latest), sequence, salt);

    leaves.add(entry.leaf());
    frontier = frontier.append(entry.leaf());
    return entry;
  }

  /** How many of its sales a position has passed. */
  int passed(Position position) {
    long size = position.mark(stream, origin).getSize();
    return Math.toIntExact(size - manifests.stream().filter(one -> one.sequence() < size).count());
  }

  /** The sales that follow a position, and some manifests. It confirms a time, unless that is 0. */
  Page page(Position position, List<String> patterns, long complete, List<Entry> ready) {

    Mark end =
        Mark.newBuilder()
            .setOrigin(origin.toString())
            .setVersion(leaves.size())
            .setSize(leaves.size())
            .setRoot(Wire.bytes(frontier.root()))
            .setLatest(latest)
            .build();
    List<Mark> marks = leaves.isEmpty() ? List.of() : List.of(end);
    Page.Builder page = proved(entries.subList(passed(position), size()));
    return (ready.isEmpty() ? page : page.setManifests(proved(ready)))
        .setBase(position.hash())
        .addAllPatterns(patterns)
        .addAllLanes(position.advance(patterns, marks, complete).lanes())
        .build();
  }

  /** Only some entries and their proofs. */
  Page proved(int from, int to) {
    return proved(entries.subList(from, to)).build();
  }

  private Page.Builder proved(List<Entry> some) {
    Page.Builder page = Page.newBuilder();
    Proofs.add(page, some, own -> head(), (own, tile) -> hashes(tile));
    return page;
  }

  private Head head() {
    if (signed == null || signed.size() < leaves.size()) {
      signed = sign();
    }
    return signed;
  }

  private Head sign() {
    Hash root = frontier.root();
    byte[] text = new TreeHead(key.name(), leaves.size(), root).text().getBytes(UTF_8);
    byte[] signature = new byte[Ed25519.SIGNATURE_SIZE];
    Ed25519.sign(secret, 0, key.publicKey(), 0, text, 0, text.length, signature, 0);
    return new Head(
        origin,
        leaves.size(),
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

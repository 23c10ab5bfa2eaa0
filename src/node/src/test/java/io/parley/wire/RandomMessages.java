package io.parley.wire;

import io.parley.checkpoint.Chunk;
import io.parley.checkpoint.TransferMessage;
import io.parley.checkpoint.TransferMessage.ChunkAnswer;
import io.parley.checkpoint.TransferMessage.ChunkRequest;
import io.parley.checkpoint.TransferMessage.ListAnswer;
import io.parley.checkpoint.TransferMessage.ListRequest;
import io.parley.crdt.Bucket;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.Ack;
import io.parley.gossip.AckRequest;
import io.parley.gossip.BriefMessage;
import io.parley.gossip.BucketAnswer;
import io.parley.gossip.BucketRequest;
import io.parley.gossip.DigestMessage;
import io.parley.gossip.Fork;
import io.parley.gossip.ForkMessage;
import io.parley.gossip.HeadMessage;
import io.parley.gossip.Message;
import io.parley.gossip.NodeReport;
import io.parley.gossip.PageMessage;
import io.parley.gossip.PageRequest;
import io.parley.gossip.PushMessage;
import io.parley.gossip.RemovalMessage;
import io.parley.gossip.RepairMessage;
import io.parley.gossip.internal.ErasureReport;
import io.parley.head.Head;
import io.parley.head.HeadSignature;
import io.parley.head.PrefixProof;
import io.parley.head.PublicKeys;
import io.parley.merkle.Hash;
import io.parley.replica.Absence;
import io.parley.replica.BriefDigest;
import io.parley.replica.Cell;
import io.parley.replica.Delta;
import io.parley.replica.Digest;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Identity;
import io.parley.replica.Limits;
import io.parley.replica.LogHead;
import io.parley.replica.LogStart;
import io.parley.replica.NewEntry;
import io.parley.replica.PageEnd;
import io.parley.replica.RandomCells;
import io.parley.replica.RepairStore;
import io.parley.replica.Stamp;
import io.parley.replica.StreamPattern;
import io.parley.tlog.SigningKey;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Generates messages of all kinds from a seed. Extreme values are as common as ordinary ones. */
public final class RandomMessages {
  private static final String NODE_CHARS = "abcXYZ0189._-";

  private static final byte[] KEY = SigningKey.fromSeed(new byte[32]).publicKey();

  private final Random random;
  private final RandomCells named;

  public RandomMessages(long seed) {
    random = new Random(seed);
    named = new RandomCells(random);
  }

  public Message next() {
    Origin sender = origin();
    return switch (random.nextInt(13)) {
      case 12 -> new RemovalMessage(sender, List.of(origin().node(), origin().node()));
      case 11 -> heads(sender);
      case 7 -> new Ack(sender, vector(random.nextInt(4)));
      case 8 -> new AckRequest(sender, vector(random.nextInt(4)));
      case 9 -> new PageRequest(sender, vector(random.nextInt(4)));
      case 10 -> repair(sender);
      case 5 ->
          new BucketRequest(
              sender, hash(), List.of(Bucket.ALL, new Bucket(3, random.nextInt(4096))));
      case 6 -> {
        Digest digest = digest(random.nextInt(24));
        yield new BucketAnswer(
            sender,
            List.of(digest.part(Bucket.ALL), digest.part(new Bucket(1, random.nextInt(16)))));
      }
      case 0 -> digest(sender, random.nextInt(5));
      case 3 -> {
        DigestMessage listed = digest(sender, random.nextInt(11));
        yield new BriefMessage(
            sender,
            listed.exchange(),
            listed.wall(),
            new BriefDigest(listed.digest(), hash()),
            listed.want(),
            listed.answer(),
            listed.report());
      }
      case 1 -> page(sender, random.nextInt(4), 5);
      case 2 ->
          new PushMessage(sender, delta(sender, random.nextInt(6)), vector(random.nextInt(4)));
      default -> new ForkMessage(sender, new Fork(origin(), random.nextLong(), hash(), hash()));
    };
  }

  private DigestMessage digest(Origin sender, int origins) {
    return new DigestMessage(
        sender,
        random.nextLong(),
        random.nextLong() >> 2,
        digest(origins),
        List.copyOf(EnumSet.allOf(DigestMessage.Want.class)).get(random.nextInt(3)),
        List.copyOf(EnumSet.allOf(DigestMessage.Answer.class)).get(random.nextInt(3)),
        random.nextBoolean() ? null : report());
  }

  private NodeReport report() {
    return new NodeReport(
        "1.0.0",
        atLeast(0),
        "\u20ac".repeat(random.nextInt(NodeReport.MAX_PROBLEM_CHARS + 1)),
        atLeast(0),
        atLeast(0),
        hash(),
        atLeast(0),
        atLeast(0),
        random.nextBoolean()
            ? null
            : new ErasureReport(
                random.nextLong(), Collections.nCopies(random.nextInt(17), "x".repeat(24))),
        random.nextBoolean(),
        random.nextBoolean());
  }

  private HeadMessage heads(Origin sender) {
    PublicKeys keys = PublicKeys.of(sender.node(), KEY, KEY);
    byte[] signature = new byte[72];
    random.nextBytes(signature);
    Head head =
        new Head(
            origin(),
            atLeast(1),
            hash(),
            List.of(
                new HeadSignature(
                    HeadSignature.Role.PEER, sender.node(), keys.witness(), signature)));
    List<PrefixProof> proofs =
        List.of(new PrefixProof(head, 1, hash(), hashes(random.nextInt(65))));
    return switch (random.nextInt(3)) {
      case 0 -> new HeadMessage.Offer(sender, extreme(), extreme(), keys, List.of(head));
      case 1 -> new HeadMessage.Response(sender, extreme(), extreme(), List.of(origin()), proofs);
      default -> new HeadMessage.Proofs(sender, proofs);
    };
  }

  private RepairMessage repair(Origin sender) {
    if (random.nextInt(3) == 0) {
      return new RepairMessage.Request(
          sender, origin(), random.nextBoolean(), random.nextLong(Limits.MAX_VERSION));
    }
    Delta delta = delta(origin(), random.nextInt(3));
    return !delta.cells().isEmpty() && delta.cells().stream().allMatch(Entry.class::isInstance)
        ? new RepairMessage.Entries(
            sender,
            delta,
            Stream.generate(this::hash).limit(random.nextInt(RepairStore.BLOCK + 1)).toList())
        : new RepairMessage.Cells(sender, delta, vector(random.nextInt(4)), hash());
  }

  /** A message of either kind. */
  public byte[] encoded(WireCodec codec) {
    return random.nextInt(3) > 0 ? codec.encode(next()) : codec.encode(origin(), transfer());
  }

  TransferMessage transfer() {
    long request = random.nextBoolean() ? extreme() : random.nextLong();
    return switch (random.nextInt(6)) {
      case 4 -> new TransferMessage.StatesRequest(request, hashes(random.nextInt(4)));
      case 5 -> new TransferMessage.StatesHeld(request, hashes(random.nextInt(4)));
      case 0 -> new ListRequest(request, hash(), random.nextBoolean());
      case 1 -> {
        int chunks = random.nextInt(5);
        long size = chunks == 0 ? 0 : (long) chunks * Chunk.SIZE - random.nextInt(Chunk.SIZE);
        yield new ListAnswer(
            request, hash(), size, hashes(chunks), size == 0 ? new byte[0] : bytes());
      }
      case 2 -> new ChunkRequest(request, hashes(1 + random.nextInt(7)));
      default -> {
        int absent = random.nextInt(8);
        List<byte[]> chunks = new ArrayList<>();
        for (int i = random.nextInt(8 - absent) + (absent == 0 ? 1 : 0); i > 0; i--) {
          chunks.add(text(1 + random.nextInt(50)).getBytes(StandardCharsets.UTF_8));
        }
        yield new ChunkAnswer(
            request, chunks.subList(0, Math.min(chunks.size(), 7)), hashes(absent));
      }
    };
  }

  private List<Hash> hashes(int count) {
    return Stream.generate(this::hash).limit(count).toList();
  }

  PageMessage page(Origin sender, int deltas, int cells) {
    Map<Origin, Delta> pieces = new TreeMap<>();
    while (pieces.size() < deltas) {
      Origin origin = random.nextInt(4) == 0 ? sender : origin();
      pieces.put(origin, delta(origin, random.nextInt(cells + 1)));
    }
    return new PageMessage(
        sender,
        vector(random.nextInt(4)),
        random.nextBoolean() ? null : hash(),
        List.copyOf(pieces.values()),
        random.nextBoolean(),
        new PageEnd(
            pieces.keySet().stream()
                .filter(one -> random.nextBoolean())
                .collect(Collectors.toSet()),
            random.nextBoolean()));
  }

  Digest digest(int origins) {
    TreeMap<Origin, Digest.Summary> summaries = new TreeMap<>();
    while (summaries.size() < origins) {
      long version = atLeast(1);
      long size = random.nextBoolean() ? version : 0;
      summaries.put(origin(), new Digest.Summary(version, new LogHead(size, hash()), hash()));
    }
    return new Digest(summaries);
  }

  VersionVector vector(int origins) {
    Map<Origin, Long> versions = new HashMap<>();
    while (versions.size() < origins) {
      versions.put(origin(), atLeast(1));
    }
    return VersionVector.of(versions);
  }

  private NewEntry streamEntry() {
    String id = attribute();
    String source = attribute();
    Identity identity =
        id == null && source == null ? null : new Identity(id, source, id == null ? atLeast(1) : 0);
    return new NewEntry(
        random.nextBoolean()
            ? Entry.DEFAULT_STREAM
            : "s".repeat(1 + random.nextInt(StreamPattern.MAX_CHARS)),
        mediaType(),
        bytes(),
        new EntryAttributes(
            attribute(), identity, attribute(), random.nextBoolean() ? null : hash(), attribute()));
  }

  private String attribute() {
    return random.nextBoolean() ? null : text(1 + random.nextInt(20));
  }

  Delta delta(Origin origin, int count) {
    long from = random.nextBoolean() ? 0 : atLeast(0) % (Limits.MAX_VERSION / 4);
    long version = from;
    long timestamp = random.nextBoolean() ? 0 : atLeast(0) / 4;
    long sequence = -1;
    List<Cell> cells = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      version += step(count) % (Limits.MAX_VERSION / (4L * count)) + 1;
      timestamp += step(count);
      Stamp stamp = new Stamp(origin, version, timestamp);
      if (random.nextInt(5) == 0) {
        sequence = sequence < 0 ? (random.nextBoolean() ? 0 : version - 1) : sequence + 1;
        byte[] salt = new byte[random.nextBoolean() ? Entry.SALT_BYTES : 0];
        cells.add(
            random.nextBoolean()
                ? new Entry(stamp, sequence, mediaType(), salt, bytes())
                : streamEntry().at(stamp, sequence, salt));
        if (random.nextInt(4) == 0) {
          cells.set(
              i,
              ((Entry) cells.get(i))
                  .without(
                      new Absence(
                          List.of(Absence.Cause.values()).get(random.nextInt(3)),
                          atLeast(0),
                          random.nextBoolean() ? null : mediaType())));
        }
      } else {
        cells.add(named.next(stamp));
      }
    }
    long to = version + (random.nextBoolean() ? 0 : 1 + random.nextInt(1000));
    LogHead head = random.nextBoolean() ? null : new LogHead(atLeast(0), hash());
    boolean pruned = random.nextInt(8) == 0;
    return new Delta(
        origin,
        from,
        to,
        cells,
        head,
        pruned
            ? new LogStart(
                origin, 512, from + 512, timestamp, List.of(hash(), hash()), List.of("a"))
            : null,
        pruned ? new Stamp(origin, from + 1, timestamp) : null);
  }

  /**
   * Usually returns 1. Otherwise returns a step that fits {@code count} times into a quarter of a
   * long's range.
   */
  private long step(int count) {
    return random.nextInt(3) > 0 ? 1 : 1 + atLeast(0) / (4L * count + 4);
  }

  Origin origin() {
    int length = random.nextBoolean() ? Origin.MAX_NODE_ID_LENGTH : 1 + random.nextInt(8);
    String node = id(length);
    long incarnation = random.nextInt(4) == 0 ? extreme() : random.nextLong();
    return new Origin(node, incarnation);
  }

  private String id(int length) {
    StringBuilder id = new StringBuilder().append((char) ('a' + random.nextInt(26)));
    while (id.length() < length) {
      id.append(NODE_CHARS.charAt(random.nextInt(NODE_CHARS.length())));
    }
    return id.toString();
  }

  private long extreme() {
    long[] all = {0, 1, -1, Long.MIN_VALUE, Long.MAX_VALUE};
    return all[random.nextInt(all.length)];
  }

  private long atLeast(long least) {
    return switch (random.nextInt(4)) {
      case 0 -> least;
      case 1 -> Long.MAX_VALUE;
      case 2 -> random.nextInt(1000) + least;
      default -> Math.max(least, random.nextLong() >>> 1);
    };
  }

  Hash hash() {
    byte[] bytes = new byte[Hash.SIZE];
    random.nextBytes(bytes);
    return Hash.of(bytes);
  }

  private String mediaType() {
    return random.nextBoolean()
        ? "application/json"
        : text(random.nextInt(3) == 0 ? Limits.MAX_MEDIA_TYPE_CHARS : 1 + random.nextInt(12));
  }

  /** Characters of one to four bytes in UTF-8. */
  String text(int chars) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < chars; i++) {
      switch (random.nextInt(4)) {
        case 0 -> text.append((char) (' ' + random.nextInt(90)));
        case 1 -> text.append('ü');
        case 2 -> text.append('\uFFFD');
        default -> text.append("😀");
      }
    }
    return text.toString();
  }

  byte[] bytes() {
    byte[] bytes = new byte[random.nextInt(3) == 0 ? 0 : random.nextInt(200)];
    random.nextBytes(bytes);
    return bytes;
  }
}

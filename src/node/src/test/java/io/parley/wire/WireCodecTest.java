package io.parley.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.parley.checkpoint.Chunk;
import io.parley.checkpoint.StateHead;
import io.parley.checkpoint.TransferMessage;
import io.parley.checkpoint.TransferMessage.ChunkAnswer;
import io.parley.checkpoint.TransferMessage.ChunkRequest;
import io.parley.checkpoint.TransferMessage.ListAnswer;
import io.parley.checkpoint.TransferMessage.ListRequest;
import io.parley.crdt.Bucket;
import io.parley.crdt.Origin;
import io.parley.crdt.PnCounter;
import io.parley.crdt.VersionVector;
import io.parley.gossip.BriefMessage;
import io.parley.gossip.BucketAnswer;
import io.parley.gossip.BucketRequest;
import io.parley.gossip.DigestMessage;
import io.parley.gossip.Message;
import io.parley.gossip.PageMessage;
import io.parley.gossip.Protocol;
import io.parley.gossip.PushMessage;
import io.parley.merkle.Hash;
import io.parley.replica.AbortCell;
import io.parley.replica.BarrierCell;
import io.parley.replica.BriefDigest;
import io.parley.replica.CounterCell;
import io.parley.replica.Digest;
import io.parley.replica.DigestPart;
import io.parley.replica.Entry;
import io.parley.replica.EntryBody;
import io.parley.replica.EntryHeader;
import io.parley.replica.HeaderCell;
import io.parley.replica.Limits;
import io.parley.replica.LogHead;
import io.parley.replica.RegisterCell;
import io.parley.replica.RemovalCell;
import io.parley.replica.Stamp;
import io.parley.wire.MalformedMessageException.Reason;
import io.parley.wire.proto.Cell;
import io.parley.wire.proto.ChunkAnswerBody;
import io.parley.wire.proto.ChunkRequestBody;
import io.parley.wire.proto.Delta;
import io.parley.wire.proto.DigestBody;
import io.parley.wire.proto.Envelope;
import io.parley.wire.proto.ForkBody;
import io.parley.wire.proto.ListAnswerBody;
import io.parley.wire.proto.ListRequestBody;
import io.parley.wire.proto.PageBody;
import io.parley.wire.proto.PushBody;
import io.parley.wire.proto.VectorEntry;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class WireCodecTest {
  private static final long MANY = Limits.MAX_VERSION - 10_000;
  private static final long STAMP = 1_000;
  private static final String ID = "c".repeat(Limits.MAX_CHECKPOINT_ID_CHARS);

  private static final byte[] CONTENT =
      new CounterCell(new Stamp(new Origin("a", 1), 1, 1), "c", new PnCounter.Share(1, 0))
          .content();

  private static final RandomMessages RANDOM = new RandomMessages(1);
  private static final Origin SENDER = longest(0);
  private static final io.parley.wire.proto.Origin WIRE_SENDER =
      io.parley.wire.proto.Origin.newBuilder().setNode("a").setIncarnation(1).build();

  private final WireCodec codec = new WireCodec(Limits.MIN_MESSAGE_BYTES);

  /** Returns a distinct origin of maximum length for each number. */
  private static Origin longest(int number) {
    return new Origin("n".repeat(59) + String.format("%05d", number), -1L - number);
  }

  private static LogHead head() {
    return new LogHead(MANY, RANDOM.hash());
  }

  private static Stream<Message> greatest() {
    TreeMap<Origin, Digest.Summary> summaries = new TreeMap<>();
    Map<Origin, Long> versions = new HashMap<>();
    List<io.parley.replica.Delta> deltas = new ArrayList<>();
    for (int i = 1; i <= Limits.MAX_MESSAGE_ORIGINS; i++) {
      summaries.put(longest(i), new Digest.Summary(Long.MAX_VALUE, head(), RANDOM.hash()));
      versions.put(longest(i), Long.MAX_VALUE);
      deltas.add(
          new io.parley.replica.Delta(
              longest(i), MANY, Limits.MAX_VERSION, cells(longest(i), 2), head()));
    }
    return Stream.of(
        new DigestMessage(
            SENDER,
            -1,
            Long.MIN_VALUE >> 2,
            new Digest(summaries),
            DigestMessage.Want.LOST,
            DigestMessage.Answer.ALWAYS),
        new PageMessage(SENDER, VersionVector.of(versions), deltas, true),
        greatestBuckets(new Digest(summaries)),
        new PageMessage(
            SENDER,
            VersionVector.of(versions),
            List.of(
                new io.parley.replica.Delta(
                    longest(1),
                    MANY,
                    Limits.MAX_VERSION,
                    cells(longest(1), Limits.MAX_PAGE_CELLS),
                    head())),
            true),
        new PushMessage(
            SENDER,
            new io.parley.replica.Delta(
                SENDER, MANY, Limits.MAX_VERSION, cells(SENDER, Limits.MAX_PAGE_CELLS), head()),
            VersionVector.of(versions)));
  }

  /** Cycles through the cell kinds. Every field except the value has its maximum length. */
  private static List<io.parley.replica.Cell> cells(Origin origin, int count) {
    String name = "😀".repeat(Limits.MAX_NAME_CHARS);
    String type = "😀".repeat(Limits.MAX_MEDIA_TYPE_CHARS);
    List<io.parley.replica.Cell> cells = new ArrayList<>();
    long sequence = MANY - 1;
    for (int i = 1; i <= count; i++) {
      long stamp = MANY + i;
      cells.add(
          switch (i % 7) {
            case 0 ->
                new Entry(
                    new Stamp(origin, stamp, stamp),
                    sequence++,
                    type,
                    new byte[Entry.SALT_BYTES],
                    new byte[0]);
            case 1 -> new RegisterCell(new Stamp(origin, stamp, stamp), name, type, new byte[0]);
            case 2 ->
                new CounterCell(
                    new Stamp(origin, stamp, stamp),
                    name,
                    new PnCounter.Share(Long.MAX_VALUE, Long.MAX_VALUE));
            case 3 -> barrier(origin, stamp, 3);
            case 4 ->
                new HeaderCell(
                    new Stamp(origin, stamp, stamp),
                    ID,
                    stamp - 1,
                    RANDOM.hash(),
                    origin.node(),
                    Long.MAX_VALUE,
                    Limits.MAX_STATE_BYTES,
                    RANDOM.hash());
            case 5 -> new AbortCell(new Stamp(origin, stamp, stamp), ID, stamp - 1);
            default -> new RemovalCell(new Stamp(origin, stamp, stamp), ID, stamp - 1);
          });
    }
    return cells;
  }

  /**
   * Returns a barrier with the longest checkpoint and node ids. Its stamp is as late as its timeout
   * allows.
   */
  private static BarrierCell barrier(Origin origin, long stamp, int expected) {
    TreeSet<String> nodes = new TreeSet<>();
    for (int i = 0; i < expected; i++) {
      nodes.add(longest(i).node());
    }
    long timeout = Math.min(Limits.MAX_TIMEOUT_MICROS, Long.MAX_VALUE - stamp);
    return new BarrierCell(new Stamp(origin, stamp, stamp), ID, nodes, timeout, true);
  }

  @ParameterizedTest
  @MethodSource("greatest")
  void theGreatestMessageIsNoLongerThanItsWeightSaysAndIsTaken(Message message)
      throws MalformedMessageException {
    byte[] bytes = codec.encode(message);

    assertTrue(
        bytes.length <= message.weight() + Message.ENVELOPE_BYTES,
        () -> bytes.length + " bytes, weight " + message.weight());
    assertEquals(message, new WireCodec(bytes.length).decode(bytes).gossip());
  }

  @Test
  void theDigestOfTheMostOriginsFitsTheLeastGreatestMessage() {
    Message digest = greatest().findFirst().orElseThrow();

    assertTrue(digest.weight() + Message.ENVELOPE_BYTES <= Limits.MIN_MESSAGE_BYTES);
  }

  @Test
  void theGreatestCellFitsTheLeastGreatestMessage() throws MalformedMessageException {
    RegisterCell cell =
        new RegisterCell(
            new Stamp(longest(1), MANY + 1, Long.MAX_VALUE),
            "😀".repeat(Limits.MAX_NAME_CHARS),
            "😀".repeat(Limits.MAX_MEDIA_TYPE_CHARS),
            new byte[Limits.MAX_VALUE_BYTES]);
    Map<Origin, Long> versions = new HashMap<>();
    for (int i = 1; i <= Limits.MAX_MESSAGE_ORIGINS; i++) {
      versions.put(longest(i), Long.MAX_VALUE);
    }
    Message page =
        new PageMessage(
            SENDER,
            VersionVector.of(versions),
            List.of(
                new io.parley.replica.Delta(
                    longest(1), MANY, Limits.MAX_VERSION, List.of(cell), head())),
            true);

    assertTrue(page.weight() + Message.ENVELOPE_BYTES <= Limits.MIN_MESSAGE_BYTES);
    assertEquals(page, codec.decode(codec.encode(page)).gossip());
  }

  private static Stream<TransferMessage> greatestTransfers() {
    List<Hash> names = Stream.generate(RANDOM::hash).limit(TransferMessage.MAX_CHUNKS).toList();
    List<Hash> list = Stream.generate(RANDOM::hash).limit(StateHead.MAX_CHUNKS).toList();
    byte[] chunk = new byte[Chunk.SIZE];
    return Stream.of(
        new ListRequest(-1, RANDOM.hash(), true),
        new ListAnswer(-1, RANDOM.hash(), StateHead.MAX_SIZE, list, chunk),
        new ChunkRequest(-1, names),
        new ChunkAnswer(-1, List.of(chunk, chunk, chunk, chunk, chunk, chunk, chunk), List.of()),
        new ChunkAnswer(-1, List.of(), names));
  }

  @ParameterizedTest
  @MethodSource("greatestTransfers")
  void theGreatestTransferMessageFitsTheLeastGreatestMessage(TransferMessage message)
      throws MalformedMessageException {
    byte[] bytes = codec.encode(SENDER, message);

    assertTrue(
        bytes.length <= message.weight() + Message.ENVELOPE_BYTES,
        () -> bytes.length + " bytes, weight " + message.weight());
    assertTrue(message.weight() + Message.ENVELOPE_BYTES <= Limits.MIN_MESSAGE_BYTES);
    assertEquals(new Arrived(SENDER, message), codec.decode(bytes));
  }

  @Test
  void theGreatestBarrierFitsTheLeastGreatestMessage() throws MalformedMessageException {
    BarrierCell barrier = barrier(longest(1), MANY + 1, Limits.MAX_EXPECTED_NODES);
    PushMessage push =
        new PushMessage(
            longest(1),
            new io.parley.replica.Delta(longest(1), MANY, MANY + 1, List.of(barrier), head()),
            VersionVector.EMPTY);

    byte[] bytes = codec.encode(push);

    assertTrue(bytes.length <= push.weight() + Message.ENVELOPE_BYTES);
    assertEquals(push, codec.decode(bytes).gossip());
  }

  @Test
  void aPageOfBarriersThatExpectManyNodesOfShortIdsIsTaken() throws MalformedMessageException {
    int greatest = 4 * Limits.MIN_MESSAGE_BYTES;
    Origin origin = new Origin("a", 1);
    TreeSet<String> nodes = new TreeSet<>();
    for (int i = 0; i < Limits.MAX_EXPECTED_NODES; i++) {
      nodes.add(Integer.toString(i, Character.MAX_RADIX));
    }
    List<io.parley.replica.Cell> cells = new ArrayList<>();
    Message page;
    do {
      long stamp = cells.size() + 1L;
      cells.add(new BarrierCell(new Stamp(origin, stamp, stamp), "c", nodes, 1, false));
      page = page(origin, cells);
    } while (page.weight() + Message.ENVELOPE_BYTES <= greatest);
    Message full = page(origin, cells.subList(0, cells.size() - 1));

    assertEquals(full, new WireCodec(greatest).decode(codec.encode(full)).gossip());
  }

  private static Message page(Origin origin, List<io.parley.replica.Cell> cells) {
    return new PageMessage(
        origin,
        VersionVector.EMPTY,
        List.of(new io.parley.replica.Delta(origin, 0, cells.size(), cells, head())),
        false);
  }

  @Test
  void aPushOfOneSmallEntryIsSmall() {
    Origin origin = new Origin("node-1", 0x0123456789ABCDEFL);
    Entry entry =
        new Entry(
            new Stamp(origin, 1000, 1_790_000_000_000_000L),
            900,
            "text/plain",
            new byte[Entry.SALT_BYTES],
            new byte[200]);
    PushMessage push =
        new PushMessage(
            origin,
            new io.parley.replica.Delta(origin, 999, 1000, List.of(entry), head()),
            VersionVector.of(Map.of(new Origin("node-2", 5), 77L)));

    int length = codec.encode(push).length;

    assertTrue(length <= 200 + 160, () -> length + " bytes");
  }

  @Test
  void aDigestThatListsTenOriginsIsShorterThan2KiB() {
    TreeMap<Origin, Digest.Summary> listed = new TreeMap<>();
    for (int i = 1; i <= 10; i++) {
      listed.put(longest(i), new Digest.Summary(Long.MAX_VALUE, head(), RANDOM.hash()));
    }
    int length = codec.encode(brief(new Digest(listed))).length;

    assertTrue(length < 2048, () -> length + " bytes");
  }

  private static Message brief(Digest listed) {
    return new BriefMessage(
        SENDER,
        -1,
        Long.MIN_VALUE >> 2,
        new BriefDigest(listed, RANDOM.hash()),
        DigestMessage.Want.ALL,
        DigestMessage.Answer.ALWAYS);
  }

  // ---- versions ----

  // ---- what is refused ----

  @Test
  void longerThanAllowedIsRefusedBeforeItIsParsed() {
    byte[] bytes = new byte[101];

    assertRefused(Reason.OVERSIZED, () -> new WireCodec(100).decode(bytes));
    assertRefused(Reason.MALFORMED, () -> new WireCodec(101).decode(bytes));
  }

  @Test
  void manySmallPartsAreRefusedThoughTheyAreShort() {
    PageBody.Builder cells = PageBody.newBuilder();
    Delta.Builder delta = Delta.newBuilder();
    for (int i = 0; i <= FieldBudget.MAX; i++) {
      delta.addCells(Cell.getDefaultInstance());
    }
    assertRefused(
        Reason.OVERSIZED, envelope().setPage(cells.addDeltas(delta)).build().toByteArray());
  }

  @Test
  void oneCellTooManyIsRefused() {
    Delta.Builder delta = Delta.newBuilder().setSpan(Limits.MAX_PAGE_CELLS + 1);
    for (int i = 0; i <= Limits.MAX_PAGE_CELLS; i++) {
      delta.addCells(
          Cell.newBuilder()
              .setVersionStep(1)
              .setTimestampStep(1)
              .setContent(ByteString.copyFrom(CONTENT)));
    }
    // Split over two deltas, so that neither exceeds the limit alone.
    Delta first =
        delta.clone().clearCells().addAllCells(delta.getCellsList().subList(0, 5)).build();
    Delta rest =
        delta
            .clone()
            .setOrigin(WIRE_SENDER.toBuilder().setIncarnation(2))
            .clearCells()
            .addAllCells(delta.getCellsList().subList(5, delta.getCellsCount()))
            .build();
    assertRefused(
        Reason.INVALID,
        envelope()
            .setPage(PageBody.newBuilder().addDeltas(first).addDeltas(rest))
            .build()
            .toByteArray());
  }

  @Test
  void oneOriginTooManyIsRefused() {
    DigestBody.Builder digest = DigestBody.newBuilder();
    PushBody.Builder push = PushBody.newBuilder().setDelta(Delta.getDefaultInstance());
    Envelope valid = Encoding.envelope(greatest().findFirst().orElseThrow());
    digest.addAllOrigins(valid.getDigest().getOriginsList());
    digest.addOrigins(valid.getDigest().getOrigins(0).toBuilder().setOrigin(WIRE_SENDER));
    digest
        .getOriginsList()
        .forEach(
            s -> push.addSeen(VectorEntry.newBuilder().setOrigin(s.getOrigin()).setVersion(1)));

    assertRefused(Reason.INVALID, envelope().setDigest(digest).build().toByteArray());
    assertRefused(Reason.INVALID, envelope().setPush(push).build().toByteArray());
    assertRefused(
        Reason.INVALID,
        envelope()
            .setPage(PageBody.newBuilder().addAllHave(push.getSeenList()))
            .build()
            .toByteArray());
  }

  @Test
  void anEncodedHeaderIsTakenOnlyWithItsBodyAndAtItsSequence() throws MalformedMessageException {
    ByteString payload = ByteString.copyFromUtf8("x");
    Hash digest = new EntryBody(new byte[0], payload.toByteArray()).digest();
    ByteString first = ByteString.copyFrom(new EntryHeader(0, "a/b", 1, digest).encode());
    ByteString second = ByteString.copyFrom(new EntryHeader(1, "a/b", 1, digest).encode());
    var entry = io.parley.wire.proto.Entry.newBuilder().setHeader(first).setPayload(payload);

    assertTaken(cell().setEntry(entry));
    assertRefused(cell().setEntry(entry.clone().clearPayload()));
    assertRefused(cell().setEntry(entry.clone().setMediaType("c/d")));
    assertRefused(cell().setEntry(entry.clone().setHeader(second)));
  }

  @Test
  void deepNestingIsRefusedBeforeTheStackOverflows() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.writeBytes(envelope().build().toByteArray());
    for (int i = 0; i < 500_000; i++) {
      bytes.write(15 << 3 | 3);
    }
    assertRefused(Reason.MALFORMED, bytes.toByteArray());
  }

  @Test
  void textThatIsNotUtf8IsRefused() {
    byte[] bytes = envelope().build().toByteArray();
    bytes[bytes.length - 10] = (byte) 0xFF;

    assertRefused(Reason.MALFORMED, bytes);
  }

  @Test
  void valuesOutOfBoundsAreRefused() {
    ForkBody.Builder fork =
        ForkBody.newBuilder()
            .setOrigin(WIRE_SENDER)
            .setHere(ByteString.copyFrom(new byte[32]))
            .setThere(ByteString.copyFrom(new byte[31]));
    Delta.Builder overflow = Delta.newBuilder().setFrom(Long.MAX_VALUE).setSpan(1);
    PushBody.Builder twice =
        PushBody.newBuilder()
            .setDelta(Delta.getDefaultInstance())
            .addSeen(VectorEntry.newBuilder().setOrigin(WIRE_SENDER).setVersion(1))
            .addSeen(VectorEntry.newBuilder().setOrigin(WIRE_SENDER).setVersion(2));

    assertRefused(Reason.INVALID, envelope().build().toByteArray());
    assertRefused(Reason.INVALID, envelope().setFork(fork).build().toByteArray());
    assertRefused(
        Reason.INVALID,
        envelope().setPush(PushBody.newBuilder().setDelta(overflow)).build().toByteArray());
    assertRefused(Reason.INVALID, envelope().setPush(twice).build().toByteArray());
    assertRefused(
        Reason.INVALID,
        envelope().setDigest(DigestBody.newBuilder().setAnswerValue(9)).build().toByteArray());
    assertRefused(
        Reason.INVALID,
        envelope().setDigest(DigestBody.newBuilder().setWantValue(9)).build().toByteArray());
    assertRefused(
        Reason.INVALID,
        envelope()
            .setSender(WIRE_SENDER.toBuilder().setNode("no/node"))
            .setDigest(DigestBody.getDefaultInstance())
            .build()
            .toByteArray());
  }

  @Test
  void contentThatIsNoCellsIsRefused() throws MalformedMessageException {
    assertTaken(cell().setContent(ByteString.copyFrom(CONTENT)));

    assertRefused(cell().setContent(ByteString.EMPTY));
    assertRefused(cell().setContent(ByteString.copyFrom(CONTENT).substring(1)));
    assertRefused(cell().setContent(ByteString.copyFrom(new byte[] {(byte) 0x81, 0x17})));
  }

  private static Cell.Builder cell() {
    return Cell.newBuilder().setVersionStep(1).setTimestampStep(STAMP);
  }

  private static byte[] push(Cell.Builder cell) {
    return envelope()
        .setPush(PushBody.newBuilder().setDelta(Delta.newBuilder().setSpan(1).addCells(cell)))
        .build()
        .toByteArray();
  }

  private void assertTaken(Cell.Builder cell) throws MalformedMessageException {
    Message message = codec.decode(push(cell)).gossip();
    assertEquals(message, codec.decode(codec.encode(message)).gossip());
  }

  private void assertRefused(Cell.Builder cell) {
    assertRefused(Reason.INVALID, push(cell));
  }

  @Test
  void transferMessagesThatAreOutOfBoundsAreRefused() throws MalformedMessageException {
    ByteString hash = ByteString.copyFrom(new byte[32]);
    ByteString other = ByteString.copyFrom(RANDOM.hash().bytes());
    ByteString chunk = ByteString.copyFrom(new byte[Chunk.SIZE]);
    ByteString longer = ByteString.copyFrom(new byte[Chunk.SIZE + 1]);
    ListAnswerBody list =
        ListAnswerBody.newBuilder().setRoot(hash).setSize(1).setChunks(hash).setLast(hash).build();
    ChunkRequestBody request = ChunkRequestBody.newBuilder().addNames(hash).build();
    ChunkAnswerBody answer = ChunkAnswerBody.newBuilder().addChunks(chunk).addAbsent(hash).build();
    codec.decode(envelope().setListAnswer(list).build().toByteArray());
    codec.decode(envelope().setChunkRequest(request).build().toByteArray());
    codec.decode(envelope().setChunkAnswer(answer).build().toByteArray());

    assertInvalid(envelope().setListRequest(ListRequestBody.getDefaultInstance()));
    assertInvalid(envelope().setListAnswer(list.toBuilder().clearRoot()));
    assertInvalid(envelope().setListAnswer(list.toBuilder().clearSize()));
    assertInvalid(envelope().setListAnswer(list.toBuilder().setSize(-1)));
    assertInvalid(envelope().setListAnswer(list.toBuilder().setSize(Chunk.SIZE + 1)));
    assertInvalid(envelope().setListAnswer(list.toBuilder().setSize(StateHead.MAX_SIZE + 1)));
    assertInvalid(envelope().setListAnswer(list.toBuilder().setChunks(hash.substring(1))));
    assertInvalid(envelope().setListAnswer(list.toBuilder().setLast(longer)));
    assertInvalid(envelope().setChunkRequest(request.toBuilder().clearNames()));
    assertInvalid(envelope().setChunkRequest(request.toBuilder().addNames(hash)));
    assertInvalid(envelope().setChunkRequest(request.toBuilder().addNames(hash.substring(1))));
    assertInvalid(
        envelope()
            .setChunkRequest(
                request.toBuilder()
                    .addAllNames(
                        Stream.generate(RANDOM::hash)
                            .limit(TransferMessage.MAX_CHUNKS)
                            .map(Encoding::hash)
                            .toList())));
    assertInvalid(envelope().setChunkAnswer(answer.toBuilder().clearChunks().clearAbsent()));
    assertInvalid(envelope().setChunkAnswer(answer.toBuilder().addChunks(ByteString.EMPTY)));
    assertInvalid(envelope().setChunkAnswer(answer.toBuilder().addChunks(longer)));
    assertInvalid(
        envelope()
            .setChunkAnswer(
                answer.toBuilder()
                    .addAllAbsent(Collections.nCopies(TransferMessage.MAX_CHUNKS - 1, other))));
  }

  private void assertInvalid(Envelope.Builder envelope) {
    assertRefused(Reason.INVALID, envelope.build().toByteArray());
  }

  @Test
  void fieldsOfLaterReleasesAreIgnored() throws MalformedMessageException {
    Envelope later =
        envelope()
            .setDigest(DigestBody.getDefaultInstance())
            .setUnknownFields(
                UnknownFieldSet.newBuilder()
                    .addField(900, UnknownFieldSet.Field.newBuilder().addVarint(5).build())
                    .build())
            .build();

    Arrived message = codec.decode(later.toByteArray());

    assertEquals(new Origin("a", 1), message.sender());
  }

  private static Envelope.Builder envelope() {
    return Envelope.newBuilder().setVersion(Protocol.VERSION).setSender(WIRE_SENDER);
  }

  private interface Decode {
    Arrived run() throws MalformedMessageException;
  }

  private void assertRefused(Reason reason, byte[] bytes) {
    assertRefused(reason, () -> codec.decode(bytes));
  }

  private static void assertRefused(Reason reason, Decode decode) {
    assertEquals(reason, assertThrows(MalformedMessageException.class, decode::run).reason());
  }

  private static Message greatestBuckets(Digest digest) {
    List<DigestPart> parts =
        new ArrayList<>(
            Collections.nCopies(BucketRequest.MAX_BUCKETS - 1, digest.part(Bucket.ALL)));
    parts.add(new DigestPart(new Bucket(3, 4095), List.of(), digest));
    return new BucketAnswer(SENDER, parts);
  }
}

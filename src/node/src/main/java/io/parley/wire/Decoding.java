package io.parley.wire;

import com.google.protobuf.ByteString;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.Ack;
import io.parley.gossip.AckRequest;
import io.parley.gossip.BriefMessage;
import io.parley.gossip.DigestMessage;
import io.parley.gossip.DigestMessage.Answer;
import io.parley.gossip.DigestMessage.Want;
import io.parley.gossip.Fork;
import io.parley.gossip.ForkMessage;
import io.parley.gossip.NodeReport;
import io.parley.gossip.PageMessage;
import io.parley.gossip.PageRequest;
import io.parley.gossip.PushMessage;
import io.parley.gossip.RemovalMessage;
import io.parley.gossip.RepairMessage;
import io.parley.gossip.internal.ErasureReport;
import io.parley.merkle.Hash;
import io.parley.replica.Absence;
import io.parley.replica.BriefDigest;
import io.parley.replica.Cell;
import io.parley.replica.CellKinds;
import io.parley.replica.Delta;
import io.parley.replica.Entry;
import io.parley.replica.EntryBody;
import io.parley.replica.EntryHeader;
import io.parley.replica.Limits;
import io.parley.replica.LogHead;
import io.parley.replica.LogStart;
import io.parley.replica.PageEnd;
import io.parley.replica.Stamp;
import io.parley.wire.proto.BriefBody;
import io.parley.wire.proto.DigestBody;
import io.parley.wire.proto.Envelope;
import io.parley.wire.proto.ForkBody;
import io.parley.wire.proto.PageBody;
import io.parley.wire.proto.PushBody;
import io.parley.wire.proto.RepairCellsBody;
import io.parley.wire.proto.RepairEntriesBody;
import io.parley.wire.proto.RepairRequestBody;
import io.parley.wire.proto.Report;
import io.parley.wire.proto.VectorEntry;
import io.parley.wire.proto.VersionsBody;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/**
 * Converts {@code parley.proto} messages to core messages. A missing or out-of-bounds value throws
 * {@link IllegalArgumentException}. A value that overflows a long throws {@link
 * ArithmeticException}.
 */
final class Decoding {
  /**
   * The cells of a message may weigh this many times the size limit. That bounds their memory, and
   * leaves room for any honest sender, even one with different settings.
   */
  private static final int WEIGHT_TO_BYTES = 4;

  private final Origin sender;
  private final long maxWeight;

  private int cells;
  private long weight;

  private Decoding(Origin sender, int maxBytes) {
    this.sender = sender;

    this.maxWeight = (long) WEIGHT_TO_BYTES * maxBytes;
  }

  /**
   * @param maxBytes the message size limit, which also bounds the cells' memory
   */
  static Arrived arrived(Envelope envelope, int maxBytes) {
    require("sender", envelope.hasSender());
    Origin sender = origin(envelope.getSender());
    Decoding decoding = new Decoding(sender, maxBytes);
    return switch (envelope.getBodyCase()) {
      case DIGEST -> new Arrived(decoding.digest(envelope.getDigest()));
      case BRIEF -> new Arrived(decoding.brief(envelope.getBrief()));
      case BUCKET_REQUEST ->
          new Arrived(DigestEncoding.request(sender, envelope.getBucketRequest()));
      case BUCKET_ANSWER -> new Arrived(DigestEncoding.answer(sender, envelope.getBucketAnswer()));
      case PAGE -> new Arrived(decoding.page(envelope.getPage()));
      case PAGE_REQUEST ->
          new Arrived(new PageRequest(sender, versions(envelope.getPageRequest())));
      case ACK_REQUEST ->
          new Arrived(
              new AckRequest(
                  sender, versions(envelope.getAckRequest()), envelope.getAckRequest().getWhole()));
      case ACK ->
          new Arrived(new Ack(sender, versions(envelope.getAck()), envelope.getAck().getWhole()));
      case STATES_REQUEST ->
          new Arrived(sender, TransferEncoding.statesRequest(envelope.getStatesRequest()));
      case STATES_HELD ->
          new Arrived(sender, TransferEncoding.statesHeld(envelope.getStatesHeld()));
      case PUSH -> new Arrived(decoding.push(envelope.getPush()));
      case FORK -> new Arrived(decoding.fork(envelope.getFork()));
      case REMOVAL -> new Arrived(new RemovalMessage(sender, envelope.getRemoval().getNodesList()));
      case LIST_REQUEST ->
          new Arrived(sender, TransferEncoding.listRequest(envelope.getListRequest()));
      case LIST_ANSWER ->
          new Arrived(sender, TransferEncoding.listAnswer(envelope.getListAnswer()));
      case CHUNK_REQUEST ->
          new Arrived(sender, TransferEncoding.chunkRequest(envelope.getChunkRequest()));
      case CHUNK_ANSWER ->
          new Arrived(sender, TransferEncoding.chunkAnswer(envelope.getChunkAnswer()));
      case REPAIR_REQUEST -> new Arrived(decoding.repair(envelope.getRepairRequest()));
      case REPAIR_ENTRIES -> new Arrived(decoding.repair(envelope.getRepairEntries()));
      case REPAIR_CELLS -> new Arrived(decoding.repair(envelope.getRepairCells()));
      case HEAD_OFFER -> new Arrived(HeadEncoding.offer(sender, envelope.getHeadOffer()));
      case HEAD_RESPONSE -> new Arrived(HeadEncoding.response(sender, envelope.getHeadResponse()));
      case HEAD_PROOFS -> new Arrived(HeadEncoding.proofs(sender, envelope.getHeadProofs()));
      case BODY_NOT_SET -> throw new IllegalArgumentException("body: got none that is known");
    };
  }

  private DigestMessage digest(DigestBody body) {
    return new DigestMessage(
        sender,
        body.getExchange(),
        body.getWall(),
        DigestEncoding.digest(body.getOriginsList()),
        switch (body.getWant()) {
          case NOTHING -> Want.NOTHING;
          case LOST -> Want.LOST;
          case ALL -> Want.ALL;
          case UNRECOGNIZED ->
              throw new IllegalArgumentException("want: got " + body.getWantValue());
        },
        switch (body.getAnswer()) {
          case NEVER -> Answer.NEVER;
          case IF_BEHIND -> Answer.IF_BEHIND;
          case ALWAYS -> Answer.ALWAYS;
          case UNRECOGNIZED ->
              throw new IllegalArgumentException("answer: got " + body.getAnswerValue());
        },
        body.hasReport() ? report(body.getReport()) : null);
  }

  private static NodeReport report(Report report) {
    return new NodeReport(
        report.getRelease(),
        report.getStarted(),
        report.getProblem(),
        report.getWrites(),
        report.getQueued(),
        hash(report.getState()),
        report.getDamaged(),
        report.getPeers(),
        report.hasErasures()
            ? new ErasureReport(
                report.getErasures().getFinished(), report.getErasures().getHeldByList())
            : null,
        report.getPaused(),
        report.getEmbedded());
  }

  private BriefMessage brief(BriefBody body) {
    require("listed", body.hasListed());
    DigestMessage listed = digest(body.getListed());
    return new BriefMessage(
        sender,
        listed.exchange(),
        listed.wall(),
        new BriefDigest(listed.digest(), hash(body.getHash())),
        listed.want(),
        listed.answer(),
        listed.report());
  }

  private PageMessage page(PageBody body) {
    atMost("deltas", body.getDeltasCount(), Limits.MAX_MESSAGE_ORIGINS);
    List<Delta> deltas = new ArrayList<>(body.getDeltasCount());
    Set<Origin> once = new HashSet<>();
    Set<Origin> open = new HashSet<>();
    for (io.parley.wire.proto.Delta delta : body.getDeltasList()) {
      Delta decoded = delta(delta);
      if (!once.add(decoded.origin())) {
        throw twice(decoded.origin());
      }
      deltas.add(decoded);
      if (delta.getOpen()) {
        open.add(decoded.origin());
      }
    }
    return new PageMessage(
        sender,
        vector("have", body.getHaveList()),
        body.getBasis().isEmpty() ? null : hash(body.getBasis()),
        deltas,
        body.getMore(),
        new PageEnd(open, body.getSkips()));
  }

  private PushMessage push(PushBody body) {
    require("delta", body.hasDelta());
    return new PushMessage(sender, delta(body.getDelta()), vector("seen", body.getSeenList()));
  }

  private static VersionVector versions(VersionsBody body) {
    return vector("versions", body.getVersionsList());
  }

  private static VersionVector vector(String what, List<VectorEntry> entries) {
    atMost(what, entries.size(), Limits.MAX_MESSAGE_ORIGINS);
    TreeMap<Origin, Long> vector = new TreeMap<>();
    for (VectorEntry one : entries) {
      require(what + "'s origin", one.hasOrigin());
      Origin origin = origin(one.getOrigin());
      if (one.getVersion() < 1) {
        throw new IllegalArgumentException(
            what + "'s version: got " + one.getVersion() + ", want >= 1");
      }
      if (vector.put(origin, one.getVersion()) != null) {
        throw twice(origin);
      }
    }
    return VersionVector.of(vector);
  }

  private RepairMessage repair(RepairRequestBody body) {
    require("origin", body.hasOrigin());
    return new RepairMessage.Request(
        sender, origin(body.getOrigin()), body.getEntries(), body.getFrom());
  }

  private RepairMessage repair(RepairEntriesBody body) {
    require("delta", body.hasDelta());
    return new RepairMessage.Entries(
        sender, delta(body.getDelta()), body.getLeavesList().stream().map(Decoding::hash).toList());
  }

  private RepairMessage repair(RepairCellsBody body) {
    require("delta", body.hasDelta());
    return new RepairMessage.Cells(
        sender,
        delta(body.getDelta()),
        vector("versions", body.getVersionsList()),
        hash(body.getHash()));
  }

  private ForkMessage fork(ForkBody body) {
    require("origin", body.hasOrigin());
    return new ForkMessage(
        sender,
        new Fork(
            origin(body.getOrigin()),
            body.getVersion(),
            hash(body.getHere()),
            hash(body.getThere())));
  }

  /**
   * Decodes a run of one origin's cells. Each cell has its version and timestamp as a step from the
   * previous cell, and entries are numbered on from the delta's first sequence.
   */
  private Delta delta(io.parley.wire.proto.Delta delta) {
    cells += delta.getCellsCount();
    atMost("cells", cells, Limits.MAX_PAGE_CELLS);
    Origin origin = delta.hasOrigin() ? origin(delta.getOrigin()) : sender;
    List<Cell> decoded = new ArrayList<>(delta.getCellsCount());
    long version = delta.getFrom();
    long timestamp = 0;
    long sequence = delta.getFirstSequence();
    for (io.parley.wire.proto.Cell cell : delta.getCellsList()) {
      version = Math.addExact(version, cell.getVersionStep());
      timestamp = Math.addExact(timestamp, cell.getTimestampStep());
      Cell next = cell(cell, origin, version, timestamp, sequence);

      weight += next.weight();
      if (weight > maxWeight) {
        throw new IllegalArgumentException(
            "cells: got a weight of " + weight + ", want at most " + maxWeight);
      }
      decoded.add(next);
      if (cell.hasEntry()) {
        sequence = Math.addExact(sequence, 1);
      }
    }
    long to = Math.addExact(delta.getFrom(), delta.getSpan());
    LogHead head = delta.hasHead() ? head(delta.getHead()) : null;
    LogStart start =
        delta.getStart().isEmpty() ? null : LogStart.decode(delta.getStart().toByteArray());
    Stamp purged =
        delta.getPurgedVersion() == 0
            ? null
            : new Stamp(origin, delta.getPurgedVersion(), delta.getPurgedTimestamp());

    return new Delta(origin, delta.getFrom(), to, decoded, head, start, purged);
  }

  private Cell cell(
      io.parley.wire.proto.Cell cell, Origin origin, long version, long timestamp, long sequence) {
    Stamp stamp = new Stamp(origin, version, timestamp);
    return switch (cell.getKindCase()) {
      case ENTRY -> entry(cell.getEntry(), stamp, sequence);
      case CONTENT -> CellKinds.read(stamp, cell.getContent().toByteArray());
      case KIND_NOT_SET -> throw new IllegalArgumentException("cell: got no kind that is known");
    };
  }

  /**
   * Decodes one of an entry's three forms: a plain one with only a media type, one with an encoded
   * header, or one with a header and the reason why its body is absent. The field {@code salt}
   * holds the body's whole prefix, which is the salt and any attributes.
   */
  private static Entry entry(io.parley.wire.proto.Entry entry, Stamp stamp, long sequence) {
    byte[] prefix = entry.getSalt().toByteArray();
    byte[] payload = entry.getPayload().toByteArray();
    if (entry.getHeader().isEmpty() && entry.getAbsence().isEmpty()) {
      return new Entry(stamp, sequence, entry.getMediaType(), prefix, payload);
    }
    EntryHeader header = EntryHeader.decode(entry.getHeader().toByteArray());
    if (header.sequence() != sequence || !entry.getMediaType().isEmpty()) {
      throw new IllegalArgumentException(
          "header: got another sequence or a second media type, want neither");
    }
    if (!entry.getAbsence().isEmpty()) {
      atMost("bytes of an absent body", prefix.length + payload.length, 0);
      return new Entry(stamp, header, null)
          .without(Absence.decode(entry.getAbsence().toByteArray()));
    }
    return new Entry(stamp, header, new EntryBody(prefix, payload));
  }

  static Origin origin(io.parley.wire.proto.Origin origin) {
    return new Origin(origin.getNode(), origin.getIncarnation());
  }

  static LogHead head(io.parley.wire.proto.LogHead head) {
    return new LogHead(head.getSize(), hash(head.getRoot()));
  }

  static Hash hash(ByteString bytes) {
    if (bytes.size() != Hash.SIZE) {
      throw new IllegalArgumentException("hash: got " + bytes.size() + " bytes, want " + Hash.SIZE);
    }
    return Hash.of(bytes.toByteArray());
  }

  static void require(String what, boolean present) {
    if (!present) {
      throw new IllegalArgumentException(what + ": got none, want one");
    }
  }

  static void atMost(String what, int got, int max) {
    if (got > max) {
      throw new IllegalArgumentException(what + ": got " + got + ", want at most " + max);
    }
  }

  static IllegalArgumentException twice(Origin origin) {
    return new IllegalArgumentException("origin: got " + origin + " twice, want it once");
  }
}

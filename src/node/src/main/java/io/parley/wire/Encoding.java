package io.parley.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.parley.checkpoint.TransferMessage;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.Ack;
import io.parley.gossip.AckRequest;
import io.parley.gossip.BriefMessage;
import io.parley.gossip.BucketAnswer;
import io.parley.gossip.BucketRequest;
import io.parley.gossip.DigestMessage;
import io.parley.gossip.ForkMessage;
import io.parley.gossip.HeadMessage;
import io.parley.gossip.Message;
import io.parley.gossip.NodeReport;
import io.parley.gossip.PageMessage;
import io.parley.gossip.PageRequest;
import io.parley.gossip.Protocol;
import io.parley.gossip.PushMessage;
import io.parley.gossip.RemovalMessage;
import io.parley.gossip.RepairMessage;
import io.parley.merkle.Hash;
import io.parley.replica.Cell;
import io.parley.replica.Delta;
import io.parley.replica.Entry;
import io.parley.replica.LogHead;
import io.parley.replica.NamedCell;
import io.parley.wire.proto.BriefBody;
import io.parley.wire.proto.DigestBody;
import io.parley.wire.proto.Envelope;
import io.parley.wire.proto.ForkBody;
import io.parley.wire.proto.PageBody;
import io.parley.wire.proto.PushBody;
import io.parley.wire.proto.RemovalBody;
import io.parley.wire.proto.RepairCellsBody;
import io.parley.wire.proto.RepairEntriesBody;
import io.parley.wire.proto.RepairRequestBody;
import io.parley.wire.proto.Report;
import io.parley.wire.proto.VectorEntry;
import io.parley.wire.proto.VersionsBody;
import java.util.ArrayList;
import java.util.List;

/** Converts core messages to those of {@code parley.proto}. Payloads are shared, not copied. */
final class Encoding {
  private Encoding() {}

  static Envelope envelope(Message message) {
    Origin sender = message.sender();
    Envelope.Builder envelope = from(sender);
    if (message instanceof PushMessage push) {
      envelope.setPush(push(push));
    } else if (message instanceof Ack ack) {
      envelope.setAck(versions(ack.committed()).setWhole(ack.whole()));
    } else if (message instanceof AckRequest request) {
      envelope.setAckRequest(versions(request.wanted()).setWhole(request.whole()));
    } else if (message instanceof PageRequest request) {
      envelope.setPageRequest(versions(request.held()));
    } else if (message instanceof DigestMessage digest) {
      envelope.setDigest(digest(digest));
    } else if (message instanceof BriefMessage brief) {
      envelope.setBrief(
          BriefBody.newBuilder()
              .setListed(digest(brief.with(brief.digest().listed())))
              .setHash(hash(brief.digest().hash())));
    } else if (message instanceof BucketRequest request) {
      envelope.setBucketRequest(DigestEncoding.request(request));
    } else if (message instanceof BucketAnswer answer) {
      envelope.setBucketAnswer(DigestEncoding.answer(answer));
    } else if (message instanceof RepairMessage repair) {
      repair(envelope, repair);
    } else if (message instanceof HeadMessage head) {
      HeadEncoding.set(envelope, head);
    } else if (message instanceof PageMessage page) {
      PageBody.Builder body =
          PageBody.newBuilder()
              .addAllHave(vector(page.have()))
              .setMore(page.more())
              .setSkips(page.end().skips());
      for (Delta delta : page.deltas()) {
        body.addDeltas(
            delta(delta, sender).toBuilder().setOpen(page.end().open().contains(delta.origin())));
      }
      if (page.basis() != null) {
        body.setBasis(hash(page.basis()));
      }
      envelope.setPage(body);
    } else if (message instanceof RemovalMessage removal) {
      envelope.setRemoval(RemovalBody.newBuilder().addAllNodes(removal.nodes()));
    } else if (message instanceof ForkMessage fork) {
      envelope.setFork(
          ForkBody.newBuilder()
              .setOrigin(origin(fork.fork().origin()))
              .setVersion(fork.fork().version())
              .setHere(hash(fork.fork().here()))
              .setThere(hash(fork.fork().there())));
    }
    return envelope.build();
  }

  static Envelope envelope(Origin sender, TransferMessage message) {
    Envelope.Builder envelope = from(sender);
    TransferEncoding.set(envelope, message);
    return envelope.build();
  }

  private static Envelope.Builder from(Origin sender) {
    return Envelope.newBuilder().setVersion(Protocol.VERSION).setSender(origin(sender));
  }

  private static PushBody push(PushMessage push) {
    return PushBody.newBuilder()
        .setDelta(delta(push.delta(), push.sender()))
        .addAllSeen(vector(push.seen()))
        .build();
  }

  private static VersionsBody.Builder versions(VersionVector versions) {
    return VersionsBody.newBuilder().addAllVersions(vector(versions));
  }

  private static void repair(Envelope.Builder envelope, RepairMessage message) {
    if (message instanceof RepairMessage.Request request) {
      envelope.setRepairRequest(
          RepairRequestBody.newBuilder()
              .setOrigin(origin(request.origin()))
              .setEntries(request.entries())
              .setFrom(request.from()));
    } else if (message instanceof RepairMessage.Entries entries) {
      envelope.setRepairEntries(
          RepairEntriesBody.newBuilder()
              .setDelta(delta(entries.delta(), entries.sender()))
              .addAllLeaves(entries.leaves().stream().map(Encoding::hash).toList()));
    } else if (message instanceof RepairMessage.Cells cells) {
      envelope.setRepairCells(
          RepairCellsBody.newBuilder()
              .setDelta(delta(cells.delta(), cells.sender()))
              .addAllVersions(vector(cells.has()))
              .setHash(hash(cells.hash())));
    }
  }

  private static List<VectorEntry> vector(VersionVector vector) {
    List<VectorEntry> entries = new ArrayList<>();
    vector
        .asMap()
        .forEach(
            (origin, version) ->
                entries.add(
                    VectorEntry.newBuilder()
                        .setOrigin(origin(origin))
                        .setVersion(version)
                        .build()));
    return entries;
  }

  private static DigestBody digest(DigestMessage digest) {
    DigestBody.Builder body =
        DigestBody.newBuilder()
            .setExchange(digest.exchange())
            .setWall(digest.wall())
            .setWant(
                switch (digest.want()) {
                  case NOTHING -> DigestBody.Want.NOTHING;
                  case LOST -> DigestBody.Want.LOST;
                  case ALL -> DigestBody.Want.ALL;
                })
            .setAnswer(
                switch (digest.answer()) {
                  case NEVER -> DigestBody.Answer.NEVER;
                  case IF_BEHIND -> DigestBody.Answer.IF_BEHIND;
                  case ALWAYS -> DigestBody.Answer.ALWAYS;
                });
    body.addAllOrigins(DigestEncoding.summaries(digest.digest()));
    if (digest.report() != null) {
      body.setReport(report(digest.report()));
    }
    return body.build();
  }

  private static Report report(NodeReport report) {
    Report.Builder built = Report.newBuilder();
    if (report.erasures() != null) {
      built
          .getErasuresBuilder()
          .setFinished(report.erasures().finished())
          .addAllHeldBy(report.erasures().heldBy());
    }
    return built
        .setRelease(report.release())
        .setStarted(report.started())
        .setProblem(report.problem())
        .setWrites(report.writes())
        .setQueued(report.queued())
        .setDamaged(report.damaged())
        .setPeers(report.peers())
        .setPaused(report.paused())
        .setEmbedded(report.embedded())
        .setState(hash(report.state()))
        .build();
  }

  private static io.parley.wire.proto.Delta delta(Delta delta, Origin sender) {
    io.parley.wire.proto.Delta.Builder built =
        io.parley.wire.proto.Delta.newBuilder()
            .setFrom(delta.from())
            .setSpan(delta.to() - delta.from());
    if (!delta.origin().equals(sender)) {
      built.setOrigin(origin(delta.origin()));
    }
    if (delta.head() != null) {
      built.setHead(head(delta.head()));
    }
    if (delta.start() != null) {
      built.setStart(UnsafeByteOperations.unsafeWrap(delta.start().encode()));
    }
    if (delta.purged() != null) {
      built
          .setPurgedVersion(delta.purged().version())
          .setPurgedTimestamp(delta.purged().timestamp());
    }
    long version = delta.from();
    long timestamp = 0;
    boolean first = true;
    for (Cell cell : delta.cells()) {
      if (first && cell instanceof Entry entry) {
        built.setFirstSequence(entry.sequence());
        first = false;
      }
      built.addCells(
          cell(cell)
              .setVersionStep(cell.version() - version)
              .setTimestampStep(cell.timestamp() - timestamp));
      version = cell.version();
      timestamp = cell.timestamp();
    }
    return built.build();
  }

  private static io.parley.wire.proto.Cell.Builder cell(Cell cell) {
    io.parley.wire.proto.Cell.Builder built = io.parley.wire.proto.Cell.newBuilder();
    if (cell instanceof Entry entry && entry.absence() != null) {
      built
          .getEntryBuilder()
          .setHeader(UnsafeByteOperations.unsafeWrap(entry.header().encode()))
          .setAbsence(UnsafeByteOperations.unsafeWrap(entry.absence().encode()));
    } else if (cell instanceof Entry entry) {
      var fields =
          built
              .getEntryBuilder()
              .setSalt(UnsafeByteOperations.unsafeWrap(entry.body().prefix()))
              .setPayload(UnsafeByteOperations.unsafeWrap(entry.payload()));
      if (entry.header().isPlain()) {
        fields.setMediaType(entry.mediaType());
      } else {
        fields.setHeader(UnsafeByteOperations.unsafeWrap(entry.header().encode()));
      }
    } else if (cell instanceof NamedCell named) {
      built.setContent(UnsafeByteOperations.unsafeWrap(named.content()));
    }
    return built;
  }

  static io.parley.wire.proto.LogHead head(LogHead head) {
    return io.parley.wire.proto.LogHead.newBuilder()
        .setSize(head.size())
        .setRoot(hash(head.root()))
        .build();
  }

  static io.parley.wire.proto.Origin origin(Origin origin) {
    return io.parley.wire.proto.Origin.newBuilder()
        .setNode(origin.node())
        .setIncarnation(origin.incarnation())
        .build();
  }

  static ByteString hash(Hash hash) {
    return UnsafeByteOperations.unsafeWrap(hash.bytes());
  }
}

package io.parley.export;

import static io.parley.export.RecordReader.ITEM;
import static io.parley.export.RecordReader.bytes;

import io.parley.checkpoint.Chunk;
import io.parley.checkpoint.StateHead;
import io.parley.crdt.Origin;
import io.parley.head.Head;
import io.parley.head.PrefixProof;
import io.parley.head.PublicKeys;
import io.parley.replica.CanonicalReader;
import io.parley.replica.CanonicalWriter;
import io.parley.replica.FieldReader;
import io.parley.replica.Limits;
import io.parley.replica.LogHead;
import io.parley.replica.Page;
import io.parley.replica.PageEnd;
import io.parley.replica.Stamp;
import java.util.stream.Collectors;

/**
 * Encodes and decodes the content of a {@link Frame}, as a list of records. The first record's tag
 * is the kind of frame, and its fields say how many records follow.
 */
final class FrameCodec {
  static final int MAX_HEADS = 256;

  private static final int HEADER = 2;
  private static final int CELLS = 3;
  private static final int STATE = 4;
  private static final int BYTES = 5;
  private static final int KEPT = 6;
  private static final int SIGNED = 7;
  private static final int TRAILER = 8;
  private static final int FAILURE = 9;

  private FrameCodec() {}

  static byte[] encode(Frame frame) {
    RecordWriter out = new RecordWriter();
    switch (frame) {
      case Frame.Header header -> write(header, out);
      case Frame.Cells cells -> write(cells, out);
      case Frame.State state ->
          out.add(new CanonicalWriter(STATE).number(state.head().size()).hash(state.head().root()));
      case Frame.Bytes bytes -> out.add(new CanonicalWriter(BYTES).bytes(bytes.chunk().bytes()));
      case Frame.Kept kept -> {
        out.add(
            new CanonicalWriter(KEPT)
                .text(kept.origin().toString())
                .number(kept.from())
                .number(kept.to())
                .number(kept.stamps().size()));
        kept.stamps()
            .forEach(
                one ->
                    out.add(
                        new CanonicalWriter(ITEM).number(one.version()).number(one.timestamp())));
      }
      case Frame.Signed signed -> {
        out.add(
            new CanonicalWriter(SIGNED)
                .bytes(PublicKeys.encode(signed.keys()))
                .number(signed.heads().size()));
        signed.heads().forEach(head -> out.add(new CanonicalWriter(ITEM).bytes(head.encode())));
      }
      case Frame.Trailer end ->
          out.add(
              new CanonicalWriter(TRAILER)
                  .number(end.missingStates())
                  .number(end.archivedEntries())
                  .flag(end.reconciled()));
      case null, default ->
          out.add(new CanonicalWriter(FAILURE).text(((Frame.Failure) frame).cause()));
    }
    return out.bytes();
  }

  private static void write(Frame.Header header, RecordWriter out) {
    out.add(
        new CanonicalWriter(HEADER)
            .text(header.node())
            .bytes(PublicKeys.encode(header.keys()))
            .number(header.entries())
            .number(header.logs().size()));
    for (Frame.Log log : header.logs()) {
      out.add(
          new CanonicalWriter(ITEM)
              .text(log.origin().toString())
              .number(log.after())
              .number(log.version())
              .number(log.head().size())
              .hash(log.head().root()));
    }
  }

  private static void write(Frame.Cells cells, RecordWriter out) {
    Page page = cells.page();
    out.add(
        new CanonicalWriter(CELLS)
            .number(page.deltas().size())
            .flag(page.more())
            .texts(page.end().open().stream().sorted().map(Origin::toString).toList())
            .flag(page.end().skips())
            .number(cells.proofs().size()));
    page.deltas().forEach(delta -> DeltaCodec.write(delta, out));
    cells.proofs().forEach(proof -> out.add(new CanonicalWriter(ITEM).bytes(proof.encode())));
  }

  /**
   * Decodes a frame, and refuses other bytes than {@link #encode} writes with an {@link
   * IllegalArgumentException}. Two readers advance side by side: {@code in} reads the first
   * record's fields, and {@code rest} the records after it. The order of the arguments below is
   * therefore the order in the file.
   */
  static Frame decode(byte[] content) {
    RecordReader rest = new RecordReader(content);
    CanonicalReader in = rest.next();
    long kind = in.natural();
    Frame frame =
        switch ((int) Math.min(kind, Integer.MAX_VALUE)) {
          case HEADER ->
              new Frame.Header(
                  Origin.requireNodeId(in.name()),
                  PublicKeys.decode(bytes(in)),
                  in.natural(),
                  rest.items(in.natural(), Limits.MAX_ORIGINS, FrameCodec::log));
          case CELLS -> cells(in, rest);
          case STATE -> new Frame.State(new StateHead(in.natural(), in.hash()));
          case BYTES -> new Frame.Bytes(Chunk.of(bytes(in)));
          case KEPT -> kept(in, rest);
          case SIGNED ->
              new Frame.Signed(
                  PublicKeys.decode(bytes(in)),
                  rest.items(in.natural(), MAX_HEADS, one -> Head.decode(bytes(one))));
          case TRAILER -> new Frame.Trailer(in.natural(), in.natural(), in.flag());
          case FAILURE -> new Frame.Failure(in.name());
          default ->
              throw new IllegalArgumentException(
                  "kind: got " + kind + ", want " + HEADER + " to " + FAILURE);
        };
    in.end();
    rest.end();
    return frame;
  }

  private static Frame.Log log(FieldReader in) {
    return new Frame.Log(
        Origin.parse(in.name()), in.natural(), in.natural(), new LogHead(in.natural(), in.hash()));
  }

  private static Frame.Cells cells(FieldReader in, RecordReader rest) {
    int max = Limits.MAX_MESSAGE_ORIGINS;
    return new Frame.Cells(
        new Page(
            rest.items(in.natural(), max, one -> DeltaCodec.read(one, rest)),
            in.flag(),
            new PageEnd(
                in.texts(max).stream().map(Origin::parse).collect(Collectors.toSet()), in.flag())),
        rest.items(in.natural(), max, one -> PrefixProof.decode(bytes(one))));
  }

  private static Frame.Kept kept(FieldReader in, RecordReader rest) {
    Origin origin = Origin.parse(in.name());
    return new Frame.Kept(
        origin,
        in.natural(),
        in.natural(),
        rest.items(
            in.natural(),
            Limits.MAX_PAGE_CELLS,
            one -> new Stamp(origin, one.natural(), one.natural())));
  }
}

package io.parley.group.savepoint.internal;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.parley.crdt.InvalidInputException;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.group.GroupRefusedException;
import io.parley.group.GroupRefusedException.Reason;
import io.parley.merkle.Hash;
import io.parley.replica.CanonicalReader;
import io.parley.replica.CanonicalWriter;
import io.parley.replica.EntryRef;
import io.parley.replica.ExpiryCell;
import io.parley.replica.GroupCell;
import io.parley.replica.PartitionCell;
import io.parley.replica.PartitionCheckpoint;
import io.parley.replica.Stamp;
import io.parley.replica.StateRef;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Reads a savepoint's file in one pass. The file is a line, a header with its length and hash, and
 * then the bytes of {@link Savepoint#states}, which the header's roots verify. Bad content gets an
 * {@link InvalidInputException}. For one thread.
 */
public final class SavepointFile {
  /** Only the header is held in memory. */
  public static final int MAX_HEADER_BYTES = 16 << 20;

  private static final String KIND = "parley-savepoint ";
  private static final byte[] LINE = (KIND + "1\n").getBytes(US_ASCII);
  private static final int BUFFER_BYTES = 64 * 1024;

  private final InputStream in;
  private final Savepoint savepoint;
  private final Hash id;
  private final int headerBytes;

  /** Reads and verifies the header. */
  public SavepointFile(InputStream in) throws IOException {
    this.in = in;
    byte[] line = in.readNBytes(LINE.length);
    if (!Arrays.equals(line, LINE)) {
      throw new InvalidInputException(
          line.length == LINE.length && new String(line, US_ASCII).startsWith(KIND)
              ? "The savepoint has a format that this release cannot read; upgrade it"
              : "The file is not a savepoint; make one with \"parley groups save\"");
    }
    headerBytes = ByteBuffer.wrap(next(in, Integer.BYTES)).getInt();
    if (headerBytes < 0 || headerBytes > MAX_HEADER_BYTES) {
      throw damaged("its header has an impossible length");
    }
    byte[] header = next(in, headerBytes);
    id = Hash.of(next(in, Hash.SIZE));
    if (!Hash.sha256(header).equals(id)) {
      throw damaged("its header does not match its hash");
    }
    try {
      savepoint = decode(new ByteArrayInputStream(header));
    } catch (IllegalArgumentException e) {
      throw damaged("its header is invalid (" + e.getMessage() + ")");
    }
  }

  /** What the header says. */
  public Savepoint savepoint() {
    return savepoint;
  }

  /** The header's hash, which binds the states too. */
  public Hash id() {
    return id;
  }

  /** The size of the header. */
  public int headerBytes() {
    return headerBytes;
  }

  /**
   * Reads the next state.
   *
   * @param root gives the root of all that the sink has taken
   */
  public void read(StateRef state, Consumer<byte[]> sink, Supplier<Hash> root) throws IOException {
    for (long left = state.size(); left > 0; left -= BUFFER_BYTES) {
      sink.accept(next(in, (int) Math.min(left, BUFFER_BYTES)));
    }
    if (!root.get().equals(state.root())) {
      throw damaged("state \"%s\" does not match its root".formatted(state.name()));
    }
  }

  /** Call it after the last state. */
  public void end() throws IOException {
    if (in.read() >= 0) {
      throw damaged("it has bytes after its end");
    }
  }

  private static byte[] next(InputStream in, int count) throws IOException {
    byte[] bytes = in.readNBytes(count);
    if (bytes.length < count) {
      throw damaged("it ends too early");
    }
    return bytes;
  }

  private static InvalidInputException damaged(String how) {
    return new InvalidInputException("The savepoint is damaged: " + how + "; use another copy");
  }

  /** All that precedes the states in the file. */
  public static byte[] start(Savepoint savepoint) {
    byte[] header = encode(savepoint);
    if (header.length > MAX_HEADER_BYTES) {
      throw new GroupRefusedException(
          Reason.TOO_MANY,
          "The cursors and parked entries of group \"%s\" exceed a savepoint's %d bytes; replay or discard parked entries"
              .formatted(savepoint.group().name(), MAX_HEADER_BYTES));
    }
    return ByteBuffer.allocate(LINE.length + Integer.BYTES + header.length + Hash.SIZE)
        .put(LINE)
        .putInt(header.length)
        .put(header)
        .put(Hash.sha256(header).bytes())
        .array();
  }

  /**
   * Encodes the header as items, each after its length: the origin, time and counts; the group's
   * cell; a cell for each partition; the expiries; and the marks. The 1 in each writer is the
   * item's tag.
   */
  private static byte[] encode(Savepoint savepoint) {
    GroupCell group = savepoint.group();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    add(
        out,
        new CanonicalWriter(1)
            .text(group.origin().toString())
            .number(savepoint.time())
            .number(savepoint.expired().size())
            .number(savepoint.marks().size())
            .toByteArray());
    add(out, group.content());
    for (int number = 0; number < savepoint.checkpoints().size(); number++) {
      add(out, cell(savepoint, number).content());
    }
    savepoint.expired().forEach(one -> add(out, one.content()));
    for (CursorMark mark : savepoint.marks()) {
      add(out, new CanonicalWriter(1).text(mark.upTo().toString()).hash(mark.leaf()).toByteArray());
    }
    return out.toByteArray();
  }

  /** A partition's checkpoint in a cell that has seen no write. */
  static PartitionCell cell(Savepoint savepoint, int number) {
    GroupCell group = savepoint.group();
    return new PartitionCell(
        group.stamp(),
        PartitionCell.name(group.name(), number),
        group.epoch(),
        VersionVector.EMPTY,
        List.of(savepoint.checkpoints().get(number)),
        0,
        0);
  }

  private static void add(ByteArrayOutputStream out, byte[] item) {
    out.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(item.length).array());
    out.writeBytes(item);
  }

  private static Savepoint decode(InputStream in) throws IOException {
    CanonicalReader first = fields(in);
    // The file has the cells' contents without their stamps. They all get this one, whose version
    // is a placeholder.
    Stamp stamp = new Stamp(Origin.parse(first.name()), 1, first.natural());
    long expiries = first.natural();
    long logs = first.natural();
    first.end();
    GroupCell group = GroupCell.KIND.read(stamp, item(in));
    List<PartitionCheckpoint> checkpoints = new ArrayList<>();
    while (checkpoints.size() < group.definition().partitions()) {
      List<PartitionCheckpoint> own = PartitionCell.KIND.read(stamp, item(in)).checkpoints();
      require(own.size() == 1, "a partition has no single checkpoint");
      checkpoints.addAll(own);
    }
    List<ExpiryCell> expired = new ArrayList<>();
    while (expired.size() < expiries) {
      expired.add(ExpiryCell.KIND.read(stamp, item(in)));
    }
    List<CursorMark> marks = new ArrayList<>();
    while (marks.size() < logs) {
      CanonicalReader mark = fields(in);
      marks.add(new CursorMark(EntryRef.parse(mark.name()), mark.hash()));
      mark.end();
    }
    require(in.read() < 0, "it has too many items");
    return new Savepoint(group, stamp.timestamp(), checkpoints, expired, marks);
  }

  private static CanonicalReader fields(InputStream in) throws IOException {
    CanonicalReader fields = new CanonicalReader(item(in));
    require(fields.number() == 1, "an item has an unknown tag");
    return fields;
  }

  private static byte[] item(InputStream in) throws IOException {
    require(in.available() >= Integer.BYTES, "an item is missing");
    int length = ByteBuffer.wrap(in.readNBytes(Integer.BYTES)).getInt();
    require(length > 0 && length <= in.available(), "an item has an impossible length");
    return in.readNBytes(length);
  }

  private static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new IllegalArgumentException(otherwise);
    }
  }
}

package io.parley.persistence;

import io.parley.crdt.Origin;
import io.parley.merkle.Frontier;
import io.parley.merkle.Hash;
import io.parley.merkle.SetHash;
import io.parley.replica.Absence;
import io.parley.replica.Attachment;
import io.parley.replica.BodyChange;
import io.parley.replica.Cell;
import io.parley.replica.CellKinds;
import io.parley.replica.Changes;
import io.parley.replica.CheckpointCells;
import io.parley.replica.Entry;
import io.parley.replica.EntryBody;
import io.parley.replica.EntryHeader;
import io.parley.replica.LocalRecord;
import io.parley.replica.LogStart;
import io.parley.replica.NamedCell;
import io.parley.replica.OriginState;
import io.parley.replica.Pruning;
import io.parley.replica.Stamp;
import io.parley.replica.Usage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a {@link Commit} for H2's {@code RedoLog}, and decodes it for a replay after a crash.
 *
 * <p>A record omits what the database will have when the record is replayed: it holds only the
 * changes to each origin's hash, and only the stamp of a removed cell. The {@code FORM} constants
 * are the versions of the format.
 */
final class RedoRecord {
  /**
   * The first byte. A release must read all earlier formats, because a killed node leaves records.
   */
  private static final int FORM = 7;

  /** Its completed checkpoints have no series. */
  private static final int FORM_WITHOUT_SERIES = 6;

  /**
   * Like all earlier forms, it has no flag for a hash that is given as changes. It is the only form
   * that ends with rows of views, which a replay skips.
   */
  private static final int FORM_WITH_VIEWS = 5;

  /** Has no prunings, absences, body changes or cuts. */
  private static final int FORM_WITHOUT_PRUNING = 3;

  /** Ends before the local records. */
  private static final int FORM_WITHOUT_RECORDS = 2;

  /** Has an entry's sequence and media type in place of its header. */
  private static final int FORM_WITHOUT_HEADERS = 1;

  /** Supplies the data that a record omits. */
  interface Stored {
    SetHash cells(Origin origin);

    NamedCell cell(Stamp stamp);
  }

  /** Writes or reads one element. */
  private interface Writing<T> {
    void write(T element) throws IOException;
  }

  private interface Reading<T> {
    T read() throws IOException;
  }

  private RedoRecord() {}

  /**
   * Encodes a commit in the current format.
   *
   * @param before what was committed before
   * @param bytes a buffer, whose content is discarded
   */
  static byte[] of(Commit commit, CommittedState before, ByteArrayOutputStream bytes) {
    bytes.reset();
    try {
      new Output(new DataOutputStream(bytes)).commit(commit, before);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  /**
   * Parses a record. Throws {@link IllegalStateException} if it is malformed or from a later
   * release.
   */
  static Commit read(byte[] record, Stored stored) {
    try {
      return new Input(new DataInputStream(new ByteArrayInputStream(record)), stored).commit();
    } catch (IOException | IllegalArgumentException e) {
      throw new IllegalStateException("The redo log has a commit that cannot be read: " + e, e);
    }
  }

  private static final class Output {
    private final DataOutputStream out;

    /**
     * The origin of the last stamp, whose text is kept because most cells have the same one. The
     * text is ASCII, so its length and bytes are what {@code writeUTF} would write.
     */
    private @Nullable Origin origin;

    private byte[] originText = new byte[0];

    Output(DataOutputStream out) {
      this.out = out;
    }

    void commit(Commit commit, CommittedState before) throws IOException {
      Changes changes = commit.changes();
      out.write(FORM);
      out.writeUTF(changes.current().toString());
      all(
          changes.origins(),
          state -> {
            out.writeUTF(state.origin().toString());
            out.writeLong(state.version());
            out.writeLong(state.timestamp());
            bytes(state.log().encode());
            Optional<byte[]> hashChanges = before.changesTo(state.origin(), state.cells());
            out.writeBoolean(hashChanges.isPresent());
            bytes(hashChanges.orElseGet(() -> state.cells().encode()));
            out.writeLong(state.usage().names());
            out.writeLong(state.usage().bytes());
            bytes(state.pruning().encode());
          });
      all(changes.entries(), this::entry);
      all(
          changes.put(),
          cell -> {
            stamp(cell);
            bytes(cell.content());
          });
      all(changes.removed(), this::stamp);
      all(
          commit.answers(),
          answer -> {
            out.writeUTF(answer.key());
            bytes(answer.content());
            out.writeUTF(answer.origin().toString());
            out.writeLong(answer.first());
            out.writeLong(answer.count());
            out.writeLong(answer.timestamp());
            out.writeLong(answer.createdMicros());
          });
      all(
          commit.checkpoints().completed(),
          checkpoint -> {
            out.writeUTF(checkpoint.id());
            bytes(checkpoint.combinedRoot().bytes());
            out.writeLong(checkpoint.opened());
            out.writeLong(checkpoint.completed());
            out.writeInt(checkpoint.nodes());
            out.writeLong(checkpoint.stateBytes());
            out.writeLong(checkpoint.minLogicalTime());
            out.writeLong(checkpoint.maxLogicalTime());
            out.writeUTF(Objects.requireNonNullElse(checkpoint.series(), ""));
          });
      all(commit.checkpoints().removedIds(), out::writeUTF);
      all(changes.attached(LocalRecord.class), this::record);
      all(changes.attached(BodyChange.class), change -> entry(change.entry()));
      all(changes.attached(LogStart.class), start -> bytes(start.encode()));
    }

    private void entry(Entry entry) throws IOException {
      stamp(entry);
      bytes(entry.header().encode());
      Absence absence = entry.absence();
      out.writeBoolean(absence != null);
      if (absence != null) {
        bytes(absence.encode());
      } else {
        bytes(entry.body().prefix());
        bytes(entry.payload());
      }
    }

    private void record(LocalRecord record) throws IOException {
      out.writeUTF(record.key());
      out.writeBoolean(record.text() != null);
      if (record.text() != null) {
        out.writeUTF(record.text());
      }
    }

    private <T> void all(List<T> elements, Writing<T> writing) throws IOException {
      out.writeInt(elements.size());
      for (T element : elements) {
        writing.write(element);
      }
    }

    private void stamp(Cell cell) throws IOException {
      if (!cell.origin().equals(origin)) {
        origin = cell.origin();
        originText = origin.toString().getBytes(StandardCharsets.US_ASCII);
      }
      out.write(
          ByteBuffer.allocate(Short.BYTES + originText.length + 2 * Long.BYTES)
              .putShort((short) originText.length)
              .put(originText)
              .putLong(cell.version())
              .putLong(cell.timestamp())
              .array());
    }

    private void bytes(byte[] bytes) throws IOException {
      out.writeInt(bytes.length);
      out.write(bytes);
    }
  }

  private record Input(DataInputStream in, Stored stored) {
    Commit commit() throws IOException {
      int form = in.read();
      if (form < FORM_WITHOUT_HEADERS || form > FORM) {
        throw new IOException("form: got " + form + ", want 1 to " + FORM);
      }
      Origin current = origin();
      List<OriginState> states = all(() -> state(form));
      List<Entry> entries = all(() -> entry(form));
      List<NamedCell> put = all(this::put);
      List<NamedCell> removed = all(this::removed);
      List<IdempotentAnswer> answers = all(this::answer);
      CheckpointChanges checkpoints =
          new CheckpointChanges(all(() -> checkpoint(form)), all(in::readUTF));

      return new Commit(
          new Changes(
              current,
              states,
              entries,
              put,
              removed,
              attachments(form),
              CheckpointCells.EMPTY,
              CheckpointCells.EMPTY),
          answers,
          checkpoints);
    }

    private List<Attachment> attachments(int form) throws IOException {
      List<Attachment> attachments = new ArrayList<>();
      if (form > FORM_WITHOUT_RECORDS) {
        attachments.addAll(all(this::record));
      }
      if (form > FORM_WITHOUT_PRUNING) {
        attachments.addAll(all(() -> new BodyChange(entry(form))));
        attachments.addAll(all(() -> LogStart.decode(bytes())));
      }
      if (form == FORM_WITH_VIEWS) {
        all(this::skipViewRows);
      }
      return attachments;
    }

    /** The inserted and updated rows, the deleted keys, and whether it erased any. */
    private boolean skipViewRows() throws IOException {
      all(() -> List.of(bytes(), bytes()));
      all(() -> List.of(bytes(), bytes()));
      all(this::bytes);
      return in.readBoolean();
    }

    private LocalRecord record() throws IOException {
      return new LocalRecord(in.readUTF(), in.readBoolean() ? in.readUTF() : null);
    }

    private <T> List<T> all(Reading<T> reading) throws IOException {
      int count = in.readInt();
      List<T> elements = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        elements.add(reading.read());
      }
      return elements;
    }

    private OriginState state(int form) throws IOException {
      Origin origin = origin();
      long version = in.readLong();
      long timestamp = in.readLong();
      Frontier log = Frontier.decode(bytes());
      boolean relative = form > FORM_WITH_VIEWS && in.readBoolean();
      byte[] cells = bytes();
      // In the earlier forms, an empty hash means that it has not changed.
      return new OriginState(
          origin,
          version,
          timestamp,
          log,
          relative || cells.length == 0
              ? stored.cells(origin).withChanges(cells)
              : SetHash.decode(cells),
          new Usage(in.readLong(), in.readLong()),
          form > FORM_WITHOUT_PRUNING ? Pruning.decode(bytes()) : Pruning.NONE);
    }

    private Entry entry(int form) throws IOException {
      Stamp stamp = stamp();
      if (form == FORM_WITHOUT_HEADERS) {
        return new Entry(stamp, in.readLong(), in.readUTF(), bytes(), bytes());
      }
      EntryHeader header = EntryHeader.decode(bytes());
      return form > FORM_WITHOUT_PRUNING && in.readBoolean()
          ? new Entry(stamp, header, null).without(Absence.decode(bytes()))
          : new Entry(stamp, header, new EntryBody(bytes(), bytes()));
    }

    private NamedCell put() throws IOException {
      return CellKinds.read(stamp(), bytes());
    }

    private NamedCell removed() throws IOException {
      return stored.cell(stamp());
    }

    private IdempotentAnswer answer() throws IOException {
      return IdempotentAnswer.stored(
          in.readUTF(),
          bytes(),
          origin(),
          in.readLong(),
          in.readLong(),
          in.readLong(),
          in.readLong());
    }

    private CompletedCheckpoint checkpoint(int form) throws IOException {
      return new CompletedCheckpoint(
          in.readUTF(),
          Hash.of(bytes()),
          in.readLong(),
          in.readLong(),
          in.readInt(),
          in.readLong(),
          in.readLong(),
          in.readLong(),
          form > FORM_WITHOUT_SERIES ? series() : null);
    }

    private @Nullable String series() throws IOException {
      String series = in.readUTF();
      return series.isEmpty() ? null : series;
    }

    private Origin origin() throws IOException {
      return Origin.parse(in.readUTF());
    }

    private Stamp stamp() throws IOException {
      return new Stamp(origin(), in.readLong(), in.readLong());
    }

    private byte[] bytes() throws IOException {
      return in.readNBytes(in.readInt());
    }
  }
}

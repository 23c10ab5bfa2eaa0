package io.parley.cli.statement;

import io.parley.app.view.rows.Bytes;
import io.parley.cli.support.ProgressBar;
import io.parley.cli.support.Workspace;
import io.parley.segment.RecordSort;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/**
 * Groups any number of records in bounded memory. Many {@link Section}s share one {@link
 * RecordSort}. Add all records first, and then read each section at most once, in the order of
 * their creation.
 *
 * <p>A record's bytes are its section, its group, its rank within the group, and its value, so that
 * they sort in that order. They end with the offset of the rank, which tells where the group ends.
 */
final class ExternalSort implements AutoCloseable {
  private final Workspace workspace;
  private final RecordSort records;
  private @Nullable ProgressBar sorting;

  /** The next record in sorted order; null before {@link #reading}, and after the last record. */
  private @Nullable BytesRef next;

  /** Whether the first record was fetched, which ends the adding. */
  private boolean reading;

  private int sections;

  ExternalSort(Workspace workspace) {
    this.workspace = workspace;
    this.records = new RecordSort(workspace::folder, workspace.bufferBytes, this::showSorted);
  }

  /** One independent set of records. */
  final class Section {
    private final int number = sections++;
    private long size;
    private long done;

    long size() {
      return size;
    }

    /** Adds a record. No group's name may be a prefix of another's, or their records would mix. */
    void add(byte[] group, long rank, Bytes.Writer value) {
      byte[] content = value.toBytes();
      int rankAt = Integer.BYTES + group.length;
      ByteBuffer out = ByteBuffer.allocate(rankAt + Long.BYTES + content.length + Integer.BYTES);
      store(out.putInt(number).put(group).putLong(rank).put(content).putInt(rankAt).array());
      size++;
    }

    /**
     * Gives the values of each group by rank. The action must read them all.
     *
     * @param label of the progress bar; empty for none
     */
    @SuppressWarnings("StreamToIterable") // A group may not fit in memory, so it is read once.
    void forEachGroup(String label, Consumer<Iterable<Bytes.Reader>> action) {
      // Fetch the first record, and skip those of earlier sections that nobody has read.
      while (!reading || (next != null && ByteBuffer.wrap(next.bytes).getInt() < number)) {
        advance();
      }
      try (ProgressBar bar = workspace.progress(label, label.isEmpty() ? 0 : size)) {
        while (done < size) {
          BytesRef group = BytesRef.deepCopyOf(group(Objects.requireNonNull(next)));
          action.accept(
              Stream.iterate(take(group), Objects::nonNull, last -> take(group))::iterator);
          bar.show(done);
        }
      }
    }

    /** Consumes the next record and returns its value; null if it belongs to another group. */
    private Bytes.@Nullable Reader take(BytesRef group) {
      if (next == null || !group(next).equals(group)) {
        return null;
      }
      byte[] value =
          Arrays.copyOfRange(next.bytes, group.length + Long.BYTES, next.length - Integer.BYTES);
      advance();
      done++;
      return new Bytes.Reader(value);
    }
  }

  /**
   * Names a group so that it sorts as {@link String#compareTo} does. Each char becomes a 1 and its
   * two bytes, and the array's last byte stays 0. So no name is a prefix of another, and "a" sorts
   * before "ab".
   */
  static byte[] groupOf(String text) {
    ByteBuffer out = ByteBuffer.allocate(3 * text.length() + 1);
    text.chars().forEach(unit -> out.put((byte) 1).putChar((char) unit));
    return out.array();
  }

  private static BytesRef group(BytesRef record) {
    int rankAt = ByteBuffer.wrap(record.bytes).getInt(record.length - Integer.BYTES);
    return new BytesRef(record.bytes, 0, rankAt);
  }

  private void store(byte[] record) {
    try {
      records.add(record);
    } catch (IOException e) {
      throw workspace.failure(e);
    }
  }

  private void advance() {
    try {
      next = records.next();
    } catch (IOException e) {
      throw workspace.failure(e);
    } finally {
      reading = true;
      if (sorting != null) {
        sorting.close();
        sorting = null;
      }
    }
  }

  private void showSorted(long bytes) {
    if (sorting == null) {
      sorting = workspace.progress("sorting", ProgressBar.UNKNOWN);
    }
    sorting.showBytes(bytes);
  }

  @Override
  public void close() {
    records.close();
  }
}

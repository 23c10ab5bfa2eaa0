package io.parley.cli.statement;

import io.parley.app.view.rows.Bytes;
import io.parley.cli.support.ProgressBar;
import io.parley.cli.support.Workspace;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.lucene.codecs.CodecUtil;
import org.apache.lucene.store.ChecksumIndexInput;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.IOContext;
import org.apache.lucene.store.IndexOutput;
import org.apache.lucene.store.NIOFSDirectory;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.BytesRefIterator;
import org.apache.lucene.util.IOUtils;
import org.apache.lucene.util.OfflineSorter;
import org.jspecify.annotations.Nullable;

/**
 * Groups any number of records in bounded memory. A few stay in memory, and more go to a file that
 * Lucene sorts. Many {@link Section}s share that memory and file. Add all records first, and then
 * read each section at most once, in the order of their creation.
 *
 * <p>A record is its section, group, rank and value, and then the position of the rank.
 */
final class ExternalSort implements AutoCloseable {
  private static final int FILES_IN_A_MERGE = 128;

  private final Workspace workspace;
  private final List<BytesRef> buffer = new ArrayList<>();
  private final List<Closeable> resources = new ArrayList<>();
  private @Nullable FileSort file;
  private @Nullable BytesRefIterator sorted;
  private @Nullable BytesRef next;
  private long bytes;
  private int sections;

  ExternalSort(Workspace workspace) {
    this.workspace = workspace;
  }

  final class Section {
    private final int number = sections++;
    private long size;
    private long done;

    long size() {
      return size;
    }

    /** No group's name may begin with that of another. */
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
      while (sorted == null || (next != null && ByteBuffer.wrap(next.bytes).getInt() < number)) {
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

  /** Names a group so that it sorts as {@link String#compareTo} does. */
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
    buffer.add(new BytesRef(record));
    bytes += record.length;
    // Several sorts fill at once, and objects take more memory than Lucene's buffer does.
    if (bytes > workspace.bufferBytes / 8) {
      try {
        if (file == null) {
          file = new FileSort(new NIOFSDirectory(workspace.folder()));
        }
        for (BytesRef waiting : buffer) {
          file.writer.write(waiting);
        }
        buffer.clear();
      } catch (IOException e) {
        throw workspace.failure(e);
      }
    }
  }

  private void advance() {
    try {
      if (sorted == null) {
        Iterator<BytesRef> few = buffer.stream().sorted().iterator();
        sorted = file != null ? file.finish() : () -> few.hasNext() ? few.next() : null;
      }
      next = sorted.next();
    } catch (IOException e) {
      throw workspace.failure(e);
    }
  }

  @Override
  public void close() {
    IOUtils.closeWhileHandlingException(resources);
  }

  /** It has its own reader and writer, because Lucene's limit a record to 32 KB. */
  private final class FileSort extends OfflineSorter {
    private final ProgressBar bar = workspace.progress("sorting", ProgressBar.UNKNOWN);
    private final IndexOutput unsorted;
    private final ByteSequencesWriter writer;
    private long written;

    FileSort(Directory directory) throws IOException {
      super(
          directory,
          "run",
          DEFAULT_COMPARATOR,
          BufferSize.megabytes(Math.max(1, workspace.bufferBytes / MB)),
          FILES_IN_A_MERGE,
          -1,
          null,
          1);
      unsorted = directory.createTempOutput("records", "", IOContext.DEFAULT);
      writer = getWriter(unsorted, 0);
      resources.add(writer);
    }

    BytesRefIterator finish() throws IOException {
      try (bar) {
        CodecUtil.writeFooter(unsorted);
        writer.close();
        String name = sort(unsorted.getName());
        getDirectory().deleteFile(unsorted.getName());
        var reader = getReader(getDirectory().openChecksumInput(name, IOContext.READONCE), name);
        resources.addAll(List.of(reader, () -> getDirectory().deleteFile(name), getDirectory()));
        return reader;
      }
    }

    @Override
    protected ByteSequencesWriter getWriter(IndexOutput output, long records) {
      return new ByteSequencesWriter(output) {
        @Override
        public void write(byte[] record, int from, int length) throws IOException {
          out.writeVInt(length);
          out.writeBytes(record, from, length);
          if (records > 0) {
            bar.showBytes(written += length);
          }
        }
      };
    }

    @Override
    protected ByteSequencesReader getReader(ChecksumIndexInput input, String fileName) {
      return new ByteSequencesReader(input, fileName) {
        @Override
        public @Nullable BytesRef next() throws IOException {
          if (in.getFilePointer() >= end) {
            return null;
          }
          byte[] record = new byte[in.readVInt()];
          in.readBytes(record, 0, record.length);
          return new BytesRef(record);
        }
      };
    }
  }
}

package io.parley.segment;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.LongConsumer;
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
 * Sorts any number of records by their unsigned bytes, in bounded memory. A few stay in memory, and
 * more go to a file that Lucene sorts. Add all records first, and then read them once.
 */
public final class RecordSort implements AutoCloseable {
  private static final int FILES_IN_A_MERGE = 128;

  /** Gives the folder for temporary files. It is not asked if all records fit in memory. */
  @FunctionalInterface
  public interface Folder {
    Path get() throws IOException;
  }

  private final Folder folder;
  private final int bufferBytes;
  private final LongConsumer progress;
  private final List<BytesRef> buffer = new ArrayList<>();
  private final List<Closeable> resources = new ArrayList<>();
  private @Nullable FileSort file;
  private @Nullable BytesRefIterator sorted;
  private long bytes;

  /**
   * @param progress is told how many bytes the sorting of the file has written so far
   */
  public RecordSort(Folder folder, int bufferBytes, LongConsumer progress) {
    this.folder = folder;
    this.bufferBytes = bufferBytes;
    this.progress = progress;
  }

  public void add(byte[] record) throws IOException {
    buffer.add(new BytesRef(record));
    bytes += record.length;
    // Spill at an eighth of the budget, because several sorts fill at once, and objects take more
    // memory than Lucene's buffer does. The count is never reset, so from then on each record goes
    // straight to the file.
    if (bytes > bufferBytes / 8) {
      if (file == null) {
        file = new FileSort(new NIOFSDirectory(folder.get()));
      }
      for (BytesRef waiting : buffer) {
        file.writer.write(waiting);
      }
      buffer.clear();
    }
  }

  /** The next record, which fills its array, or null after the last. The first call sorts. */
  public @Nullable BytesRef next() throws IOException {
    if (sorted == null) {
      Iterator<BytesRef> few = buffer.stream().sorted().iterator();
      sorted = file != null ? file.finish() : () -> few.hasNext() ? few.next() : null;
    }
    return sorted.next();
  }

  @Override
  public void close() {
    IOUtils.closeWhileHandlingException(resources);
  }

  /**
   * Lucene's external sort, with another reader and writer, because the default ones limit a record
   * to 32 KB.
   */
  private final class FileSort extends OfflineSorter {
    private final IndexOutput unsorted;
    private final ByteSequencesWriter writer;
    private long written;

    FileSort(Directory directory) throws IOException {
      super(
          directory,
          "run",
          DEFAULT_COMPARATOR,
          BufferSize.megabytes(Math.max(1, bufferBytes / MB)),
          FILES_IN_A_MERGE,
          -1,
          null,
          1);
      unsorted = directory.createTempOutput("records", "", IOContext.DEFAULT);
      writer = getWriter(unsorted, 0);
      resources.add(writer);
    }

    BytesRefIterator finish() throws IOException {
      CodecUtil.writeFooter(unsorted);
      writer.close();
      String name = sort(unsorted.getName());
      getDirectory().deleteFile(unsorted.getName());
      var reader = getReader(getDirectory().openChecksumInput(name, IOContext.READONCE), name);
      resources.addAll(List.of(reader, () -> getDirectory().deleteFile(name), getDirectory()));
      return reader;
    }

    @Override
    protected ByteSequencesWriter getWriter(IndexOutput output, long records) {
      return new ByteSequencesWriter(output) {
        @Override
        public void write(byte[] record, int from, int length) throws IOException {
          out.writeVInt(length);
          out.writeBytes(record, from, length);
          // The unsorted file is opened with 0 records, so only the sort's own writes count as
          // progress.
          if (records > 0) {
            written += length;
            progress.accept(written);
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

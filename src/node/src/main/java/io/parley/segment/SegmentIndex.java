package io.parley.segment;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.ReaderManager;
import org.apache.lucene.index.SegmentInfos;
import org.apache.lucene.index.SegmentReader;
import org.apache.lucene.index.TieredMergePolicy;
import org.apache.lucene.util.IOUtils;
import org.jspecify.annotations.Nullable;

/**
 * An open Lucene index. It has no thread. Only one thread at a time may write, and one other may
 * run {@link Work} meanwhile. Any thread may {@link #read}.
 *
 * <p>To <b>purge</b> the documents that are deleted so far, take the segments {@link
 * #withDeletions}, run {@link #nextMerge} until none of them is left, {@link #publish} and {@link
 * #sweep}. Later deletions do not prolong that.
 *
 * <p>After any failure of a write, open the index again, which continues from its last commit. If
 * it {@link #isDamaged}, {@linkplain Segments#create create} it anew.
 */
public final class SegmentIndex implements AutoCloseable {
  /** Work on a reader, which must not keep it. */
  @FunctionalInterface
  public interface Reading<T> {
    T apply(DirectoryReader reader) throws IOException;
  }

  /** Slow work that needs no lock. Whoever gets it must run it, before asking for more. */
  @FunctionalInterface
  public interface Work {
    void run() throws IOException;
  }

  private final PagedDirectory directory;
  private final Merges merges;
  private final IndexWriter writer;
  private final ReaderManager readers;
  private volatile Map<String, String> committed;

  SegmentIndex(PagedDirectory directory, long maxSegmentBytes, Consumer<IndexWriterConfig> options)
      throws IOException {
    this.directory = directory;
    TieredMergePolicy tiers = new TieredMergePolicy();
    // A compound file would be written twice.
    tiers.setMaxMergedSegmentMB((double) maxSegmentBytes / (1 << 20)).setNoCFSRatio(0);
    merges = new Merges(tiers, maxSegmentBytes);
    IndexWriterConfig config =
        new IndexWriterConfig(null)
            .setMergePolicy(merges)
            .setMergeScheduler(merges.scheduler)
            .setMaxFullFlushMergeWaitMillis(0)
            .setUseCompoundFile(false)
            .setCommitOnClose(false);
    options.accept(config);
    writer = new IndexWriter(directory, config);
    Map<String, String> data = new HashMap<>();
    writer.getLiveCommitData().forEach(one -> data.put(one.getKey(), one.getValue()));
    committed = Map.copyOf(data);
    readers = new ReaderManager(writer);
  }

  /**
   * Adds and deletes documents. Call this class's {@link #commit} and {@link #close}, and not the
   * writer's.
   */
  public IndexWriter writer() {
    return writer;
  }

  /** The data of the last commit; empty for a new index. */
  public Map<String, String> committed() {
    return committed;
  }

  /** Shows all writes to the readers that begin from now on. */
  public void refresh() throws IOException {
    readers.maybeRefreshBlocking();
  }

  /** Reads the index as of the last {@link #refresh}. */
  public <T> T read(Reading<T> reading) throws IOException {
    DirectoryReader reader = readers.acquire();
    try {
      return reading.apply(reader);
    } finally {
      readers.release(reader);
    }
  }

  /** Makes all writes visible and durable, together with data such as a cursor. */
  public void commit(Map<String, String> data) throws IOException {
    publish(data, false);
    sweep();
  }

  /** Leaves all merges above this size to {@link #nextMerge}. */
  public void postponeMerges(long bytes) {
    merges.maxInlineBytes = bytes;
  }

  /**
   * The names of the segments that have deleted documents. Only the writing thread may call this.
   */
  public Set<String> withDeletions() throws IOException {
    refresh();

    return read(
        reader ->
            reader.leaves().stream()
                .map(leaf -> (SegmentReader) leaf.reader())
                .filter(SegmentReader::hasDeletions)
                .map(SegmentReader::getSegmentName)
                .collect(Collectors.toSet()));
  }

  /**
   * A merge of some of these segments, or else any that is due; or null. Only the writing thread
   * may call this.
   */
  public @Nullable Work nextMerge(Set<String> segments) throws IOException {
    return merges.next(writer, segments);
  }

  /**
   * The slow part of {@link #sweep}, for another thread to run. Only the writing thread may call
   * this.
   */
  public Work nextSweep() {
    Map<Long, Integer> unused = directory.unused();
    return () -> directory.sweep(unused);
  }

  /** What the last {@link #sweep} has returned, unless a purge was published since. */
  public boolean isSwept() {
    return directory.isSwept();
  }

  /**
   * As {@link #commit}, but leaves the replaced files to {@link #sweep}.
   *
   * @param erasing whether the database's files must then be wiped of them
   */
  public void publish(Map<String, String> data, boolean erasing) throws IOException {
    Map<String, String> next = Map.copyOf(data);
    writer.setLiveCommitData(next.entrySet(), !next.equals(committed));
    writer.commit();
    refresh();
    directory.publish(SegmentInfos.readLatestCommit(directory).files(true), erasing);
    committed = next;
  }

  /**
   * Deletes the files that old readers have kept. Returns true once no row of the database holds
   * purged documents, and the wipe of the database's files has been requested.
   */
  public boolean sweep() throws IOException {
    return directory.sweep();
  }

  /** Whether a page has failed its checksum, or was missing. */
  public boolean isDamaged() {
    return directory.isDamaged();
  }

  /** The size of its files. */
  public long bytes() {
    return directory.bytes();
  }

  /** Drops all writes since the last commit. Readers that are under way may fail. */
  @Override
  public void close() {
    IOUtils.closeWhileHandlingException(readers, writer::rollback, directory);
  }
}

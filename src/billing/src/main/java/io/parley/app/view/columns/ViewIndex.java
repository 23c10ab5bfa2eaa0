package io.parley.app.view.columns;

import io.parley.app.view.rows.Key;
import io.parley.segment.SegmentIndex;
import io.parley.segment.Segments;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.Term;
import org.apache.lucene.store.AlreadyClosedException;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.IOSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The open Lucene index of a view. A read sees all writes before it, but writes are durable only
 * from the next commit on. A write that fails closes the index, and the view then opens it again.
 * Thread-safe.
 */
public final class ViewIndex {
  /** The most documents that are buffered in memory before they are written as a segment. */
  private static final int MAX_BUFFERED = 65_536;

  /** An estimate of the heap that one identity takes in {@link #unseen}. */
  private static final int BYTES_OF_AN_IDENTITY = 24;

  /** What an open buffer takes beyond the bytes that Lucene counts. */
  private static final int BYTES_OF_A_BUFFER = 256 * 1024;

  /** Work on a snapshot, which must not keep it. */
  @FunctionalInterface
  public interface Reading<T> {
    T apply(Snapshot snapshot) throws IOException;
  }

  private final SegmentIndex index;
  private final Budget budget;

  /** The identities of the documents that readers do not see yet. */
  private CellTable unseen = new CellTable(2);

  /** Whether {@link #write} has deleted documents that readers still see. */
  private boolean unseenDeletions;

  /** What this index has charged to the {@link Budget} for its buffered writes. */
  private long bufferBytes;

  /**
   * Whether there is any write that readers do not see yet. {@link #unseen} and {@link
   * #unseenDeletions} record those that matter to {@link #withIdentities}. A refresh clears all
   * three.
   */
  private volatile boolean stale;

  private volatile boolean closed;

  private ViewIndex(SegmentIndex index, Budget budget, long maxSegmentBytes) {
    // Queries wait for the thread that writes, so it does only small merges itself, and leaves the
    // others to merge().
    index.postponeMerges(maxSegmentBytes / 16);
    this.index = index;
    this.budget = budget;
  }

  /**
   * Opens an index at its last commit. One that is damaged or not usable is replaced by an empty
   * one.
   *
   * @param usable is asked with the data of the commit
   */
  public static ViewIndex open(
      Segments segments, String name, Budget budget, Predicate<Map<String, String>> usable) {
    Consumer<IndexWriterConfig> options = config -> config.setRAMBufferSizeMB(24);
    try {
      try {
        SegmentIndex stored = segments.open(name, options);
        if (usable.test(stored.committed())) {
          return new ViewIndex(stored, budget, segments.maxSegmentBytes());
        }
      } catch (IOException damage) {
        System.getLogger(ViewIndex.class.getName())
            .log(
                System.Logger.Level.WARNING,
                "The index "
                    + name
                    + " cannot be opened, so it is built again from the log. Its view answers once that is done. Cause: "
                    + damage);
      }
      return new ViewIndex(segments.create(name, options), budget, segments.maxSegmentBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The data of the last commit; empty for a new index. */
  public Map<String, String> committed() {
    return index.committed();
  }

  public boolean isOpen() {
    return !closed;
  }

  public boolean isDamaged() {
    return index.isDamaged();
  }

  /** The size of its files. */
  public long bytes() {
    return index.bytes();
  }

  /** Throws an {@link IndexClosedException} if the index is closed or turns out damaged. */
  public <T> T read(Reading<T> reading) {
    if (stale) {
      change(this::refresh);
    }
    return readAsItIs(reading);
  }

  /**
   * As {@link #read(Reading)}, for a read within another one.
   *
   * @param outer the snapshot of the enclosing read; null if there is none
   */
  public <T> T read(@Nullable Snapshot outer, Reading<T> reading) {
    return outer == null ? read(reading) : guarded(() -> reading.apply(outer));
  }

  /** Reads without a refresh, so that the snapshot may lack the latest writes. */
  private <T> T readAsItIs(Reading<T> reading) {
    return guarded(() -> index.read(reader -> reading.apply(new Snapshot(reader, budget))));
  }

  private <T> T guarded(IOSupplier<T> reading) {
    try {
      return reading.get();
    } catch (IOException | AlreadyClosedException e) {
      throw failed(e);
    } catch (RuntimeException e) {
      throw index.isDamaged() && !closed ? failed(e) : e;
    }
  }

  /**
   * As {@link Snapshot#withIdentities}. Making recent writes visible costs a new segment, so it
   * does that only if they have deleted rows, or have added one of these identities.
   */
  public synchronized List<byte[]> withIdentities(long[] hashes) {
    if (hashes.length == 0) {
      return List.of();
    }
    if (unseenDeletions || Arrays.stream(hashes).anyMatch(one -> unseen.find(halves(one)) >= 0)) {
      change(this::refresh);
    }
    return readAsItIs(snapshot -> snapshot.withIdentities(hashes));
  }

  /** The stored words of a row that {@link #withIdentities} has found; null if it has none. */
  public @Nullable String words(Key name) {
    return readAsItIs(snapshot -> Optional.ofNullable(snapshot.words(name))).orElse(null);
  }

  /** Deletes documents by their names, and then adds others. Readers see all of it or nothing. */
  public void write(List<Key> deleted, List<Document> added) {
    if (deleted.isEmpty() && added.isEmpty()) {
      return;
    }
    change(
        () -> {
          IndexWriter writer = index.writer();
          stale = true;
          if (!deleted.isEmpty()) {
            unseenDeletions = true;
            writer.deleteDocuments(
                deleted.stream()
                    .map(name -> new Term(Columns.NAME, new BytesRef(name.bytes())))
                    .toArray(Term[]::new));
          }
          for (Document document : added) {
            writer.addDocument(document.fields);
            if (document.identity != null) {
              unseen.add(halves(document.identity));
            }
          }
          long bytes =
              BYTES_OF_A_BUFFER
                  + writer.ramBytesUsed()
                  + (long) BYTES_OF_AN_IDENTITY * unseen.size();
          // buffer() charges the budget, and so must always run. A refresh writes the buffer out
          // as a segment, which frees its memory.
          if (!buffer(bytes) || Math.max(writer.numRamDocs(), unseen.size()) >= MAX_BUFFERED) {
            refresh();
          }
        });
  }

  /** Deletes the documents that have a term. */
  public void deleteAll(Key term) {
    change(
        () -> {
          stale = true;
          index.writer().deleteDocuments(new Term(Columns.TERMS, new BytesRef(term.bytes())));
        });
  }

  /** Splits a hash into the tuple of two ints under which {@link #unseen} holds it. */
  private static int[] halves(long hash) {
    return new int[] {(int) (hash >>> Integer.SIZE), (int) hash};
  }

  /**
   * Sets this index's charge to the budget, and returns whether the buffers of all views still fit.
   */
  private boolean buffer(long bytes) {
    long change = bytes - bufferBytes;
    bufferBytes = bytes;
    return budget.buffer(change);
  }

  private void refresh() throws IOException {
    if (stale) {
      index.refresh();
      refreshed();
    }
  }

  private void refreshed() {
    unseen = new CellTable(2);
    unseenDeletions = false;
    stale = false;
    buffer(0);
  }

  /** Makes all writes durable, together with this data. */
  public void commit(Map<String, String> data) {
    commit(data, false);
  }

  /**
   * Makes all writes durable, together with this data; see {@link SegmentIndex#publish}.
   *
   * @param erasing whether the files that this commit no longer needs may hold erased data
   */
  public void commit(Map<String, String> data, boolean erasing) {
    change(
        () -> {
          index.publish(data, erasing);
          refreshed();
          if (index.writer().hasUncommittedChanges()) {
            // The commit has caused a merge, whose old files would stay until the next one.
            index.publish(data, erasing);
          }
        });
  }

  /** As {@link SegmentIndex#withDeletions}. */
  public Set<String> withDeletions() {
    Set<String> names = new HashSet<>();
    change(() -> names.addAll(index.withDeletions()));
    return names;
  }

  /** Runs {@link SegmentIndex#nextMerge} if there is one, while reads and writes go on. */
  public boolean merge(Set<String> segments) {
    return runUnlocked(() -> index.nextMerge(segments));
  }

  /** As {@link SegmentIndex#sweep}, while reads and writes go on. For the thread that merges. */
  public boolean sweep() {
    return runUnlocked(index::nextSweep) && index.isSwept();
  }

  /** Picks the next work under the lock, and runs it outside. Returns whether there was any. */
  private boolean runUnlocked(IOSupplier<SegmentIndex.@Nullable Work> next) {
    List<SegmentIndex.Work> due = new ArrayList<>();
    change(() -> Optional.ofNullable(next.get()).ifPresent(due::add));
    due.forEach(this::runOrClose);
    return !due.isEmpty();
  }

  private synchronized void change(SegmentIndex.Work change) {
    if (closed) {
      throw failed(new AlreadyClosedException("the index is closed"));
    }
    runOrClose(change);
  }

  private void runOrClose(SegmentIndex.Work change) {
    boolean done = false;
    try {

      change.run();
      done = true;
    } catch (IOException | IllegalStateException | UncheckedIOException e) {
      throw failed(e);
    } finally {
      if (!done) {
        close();
      }
    }
  }

  /**
   * Closes the index, and returns the exception to throw. If the store itself has failed, it throws
   * that failure instead.
   */
  private RuntimeException failed(Exception cause) {
    boolean wasClosed = closed;
    close();
    Segments.throwIfOfTheStore(cause);
    return new IndexClosedException(
        wasClosed && !index.isDamaged()
            ? "its index is being read again; try again in a moment"
            : "its index has failed, and is read again: " + cause.getMessage(),
        cause);
  }

  /** Drops all writes since the last commit. */
  public synchronized void close() {
    if (!closed) {
      closed = true;
      buffer(0);
      index.close();
    }
  }
}

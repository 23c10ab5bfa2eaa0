package io.parley.segment;

import io.parley.replica.StoreException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.lucene.index.CorruptIndexException;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.util.IOUtils;

/** The indexes of one node. They share one cache, and each is open at most once. Thread-safe. */
public final class Segments {
  /** A merge holds up other background work, and an erasure rewrites whole segments. */
  private static final long MAX_SEGMENT_BYTES = 64 << 20;

  private final Pages pages;
  private final long maxSegmentBytes;
  private final PageCache cache;
  private final Map<String, SegmentIndex> open = new ConcurrentHashMap<>();

  /** Its cache takes an eighth of the heap. */
  public Segments(Pages pages) {
    this(pages, Runtime.getRuntime().maxMemory() / 8);
  }

  public Segments(Pages pages, long cacheBytes) {
    this(pages, cacheBytes, MAX_SEGMENT_BYTES);
  }

  public Segments(Pages pages, long cacheBytes, long maxSegmentBytes) {
    this.maxSegmentBytes = maxSegmentBytes;
    this.pages = pages;
    this.cache = new PageCache(cacheBytes);
  }

  /**
   * Opens an index at its last commit, after closing it if it was open. An unknown one is empty.
   * Only one thread at a time may open, create or drop the same index.
   *
   * @param options changes the defaults, such as the codec or the size of the buffer
   * @throws CorruptIndexException if it must be created anew
   */
  public SegmentIndex open(String name, Consumer<IndexWriterConfig> options) throws IOException {
    close(name);
    PagedDirectory directory = null;
    try {
      directory = new PagedDirectory(name, pages, cache, false);
      SegmentIndex index = new SegmentIndex(directory, maxSegmentBytes, options);
      open.put(name, index);
      return index;
    } catch (IOException | RuntimeException e) {
      IOUtils.closeWhileHandlingException(directory);
      throwIfOfTheStore(e);
      if (directory != null && directory.isDamaged()) {
        throw new CorruptIndexException("a page is damaged or missing", name, e);
      }
      // Lucene reports the codec of another version as an illegal argument.
      if (e instanceof IllegalArgumentException
          || (e instanceof IOException && !(e instanceof CorruptIndexException))) {
        throw new CorruptIndexException("it cannot be read: " + e, name, e);
      }
      throw e;
    }
  }

  /**
   * Rethrows a {@link StoreException} among a failure's causes. Lucene may report a failed database
   * read as a damaged index, which must not cause a rebuild.
   */
  public static void throwIfOfTheStore(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof StoreException store) {
        throw store;
      }
      for (Throwable other : cause.getSuppressed()) {
        if (other instanceof StoreException store) {
          throw store;
        }
      }
    }
  }

  /** Replaces an index with an empty one. */
  public SegmentIndex create(String name, Consumer<IndexWriterConfig> options) throws IOException {
    drop(name);
    return open(name, options);
  }

  /** Deletes an index, whatever its state. No erasure can find its data later, so that is wiped. */
  public void drop(String name) throws IOException {
    close(name);
    if (!pages.files(name).isEmpty()) {
      try (PagedDirectory directory = new PagedDirectory(name, pages, cache, true)) {
        directory.publish(List.of(), true);
        directory.sweep();
      }
      pages.write(name, Set.of(Catalog.FILE), List.of(), Pages.Mode.DURABLE);
    }
  }

  private void close(String name) {
    SegmentIndex before = open.remove(name);
    if (before != null) {
      before.close();
    }
  }

  /** The size up to which segments are merged. */
  public long maxSegmentBytes() {
    return maxSegmentBytes;
  }

  /** The stored indexes, with their sizes in bytes. It reads the database. */
  public Map<String, Long> sizes() {
    return pages.sizes();
  }

  /** Loads the classes that {@link #close} needs, because Payara loads none during undeployment. */
  public static void prepareClose() {
    Segments scratch = new Segments(new MemoryPages());
    try {
      SegmentIndex index = scratch.open("scratch", config -> {});
      index.writer().addDocument(List.of());
      index.commit(Map.of());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    scratch.close();
  }

  /** Closes all indexes without a commit. */
  public void close() {
    List.copyOf(open.keySet()).forEach(this::close);
  }
}

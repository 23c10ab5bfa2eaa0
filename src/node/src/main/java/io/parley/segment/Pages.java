package io.parley.segment;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Stores the pages of index files, in transactions apart from the commits of the node's replicated
 * data. A crash may lose the last writes that were not durable, but never an earlier one without
 * all later ones. Thread-safe.
 */
public interface Pages {
  /** The stored size of every page of a file but the last. */
  int FULL_PAGE = PageFormat.SIZE + PageFormat.CHECKSUM;

  /** A part of a file. Nobody changes its content. */
  record Page(long file, int number, byte[] content) {}

  /** What a write promises. */
  enum Mode {
    /** A crash may lose the write. */
    LAZY,

    /** It and all earlier writes outlast the process. */
    DURABLE,
    /** As {@link #DURABLE}, and the database's files are then wiped of what was deleted. */
    ERASING
  }

  /** The pages that exist among {@code count} consecutive ones, in order. */
  List<Page> read(String index, long file, int first, int count);

  /** The number of pages of each file of an index. */
  Map<Long, Integer> files(String index);

  /** The indexes that have pages, with their sizes in bytes. */
  Map<String, Long> sizes();

  /** Deletes whole files and then adds pages, in one transaction. */
  void write(String index, Set<Long> deleted, List<Page> added, Mode mode);

  /** Lazily deletes a file's pages from this number on. */
  void truncate(String index, long file, int from);
}

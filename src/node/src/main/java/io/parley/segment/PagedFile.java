package io.parley.segment;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A file of a {@link PagedDirectory}, whose lock guards all changes. */
final class PagedFile {
  final long number;

  /** The pages that are not in the database yet, by their numbers. */
  final Map<Integer, Pages.Page> unstored = new ConcurrentHashMap<>();

  volatile long length;

  /** Whether the database may have some of its pages. */
  boolean stored;

  PagedFile(long number) {
    this.number = number;
  }
}

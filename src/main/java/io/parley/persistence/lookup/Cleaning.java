package io.parley.persistence.lookup;

/** What a commit does about the postings that are deleted, but still in a segment. */
enum Cleaning {
  /** Leaves them to Lucene's merges. */
  NONE,
  /** Rewrites their segments. */
  MERGE,
  /** As {@link #MERGE}, and has the database's files wiped of the old segments. */
  PURGE
}

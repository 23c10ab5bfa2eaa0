package io.parley.archive;

import org.jspecify.annotations.Nullable;

/** The archive cannot serve a request. The node's database is not affected. */
public final class ArchiveException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** What went wrong. */
  public enum Kind {
    /** The archive is unreachable, slow or full, or refuses this node. */
    UNAVAILABLE,
    /** An object is missing, or does not match the log. */
    DAMAGED,
    /** This node lacks writes that explain what the archive holds. */
    BEHIND
  }

  private final Kind kind;

  /**
   * Creates an exception whose message names the archive and the problem.
   *
   * @param archive the {@link ObjectStore#name}
   */
  public ArchiveException(Kind kind, String archive, String problem, @Nullable Throwable cause) {
    super("Archive " + archive + ": " + problem, cause);
    this.kind = kind;
  }

  static ArchiveException damaged(ObjectStore objects, String key, String problem) {
    return new ArchiveException(Kind.DAMAGED, objects.name(), key + " " + problem, null);
  }

  /** As {@link #damaged}, for an object that the operator has to restore. */
  static ArchiveException needsRestore(ObjectStore objects, String key, String problem) {
    return damaged(objects, key, problem + ". Restore it from your backup of the archive");
  }

  static ArchiveException behind(ObjectStore objects, String problem) {
    return new ArchiveException(Kind.BEHIND, objects.name(), problem, null);
  }

  public Kind kind() {
    return kind;
  }
}

package io.parley.replica;

/**
 * Bounds that every node shares, so that no node has to refuse what another accepted. A character
 * is a code point of Unicode.
 */
public final class Limits {
  /** A name fits an index key on every supported database. */
  public static final int MAX_NAME_CHARS = 200;

  /**
   * A version and an origin's number share one database key. This still allows more versions than
   * any node writes.
   */
  public static final int VERSION_BITS = 40;

  /** The greatest version of an origin; a node begins a new incarnation long before. */
  public static final long MAX_VERSION = (1L << VERSION_BITS) - 1;

  /** The longest media type that RFC 6838 allows, 127 + "/" + 127. */
  public static final int MAX_MEDIA_TYPE_CHARS = 255;

  /**
   * The largest payload or register value. It takes one row and one message. Together with the
   * largest version vector, it fits the lowest message size limit.
   */
  public static final int MAX_VALUE_BYTES = 768 * 1024;

  /** The most origins of a replica. Each lost database adds one. */
  public static final int MAX_ORIGINS = 65_536;

  /**
   * The most origins in one list of a message. This many still fit the lowest message size limit.
   */
  public static final int MAX_MESSAGE_ORIGINS = 2048;

  /**
   * The lowest {@code gossip.max-message}. It fits the largest cell with the largest version
   * vector, or the largest digest.
   */
  public static final int MIN_MESSAGE_BYTES = 1024 * 1024;

  /**
   * A transaction ends once it has replaced or deleted more than this many bytes. Databases keep
   * the old values in memory until the commit, and H2 keeps several copies.
   */
  public static final long MAX_REPLACED_BYTES = 16L << 20;

  /** Cells in one page: bounds the transaction that applies it. */
  public static final int MAX_PAGE_CELLS = 4096;

  /** The longest checkpoint id. A generated id contains a node, an incarnation and a version. */
  public static final int MAX_CHECKPOINT_ID_CHARS = 128;

  /**
   * The most nodes that one checkpoint expects: enough for a node and all the peers that it can
   * know.
   */
  public static final int MAX_EXPECTED_NODES = 1024;

  /** A week. A checkpoint that stays open longer has been forgotten. */
  public static final long MAX_TIMEOUT_MICROS = 7L * 24 * 3600 * 1_000_000;

  /** The largest state that a node submits to a checkpoint. */
  public static final long MAX_STATE_BYTES = 1L << 30;

  private Limits() {}
}

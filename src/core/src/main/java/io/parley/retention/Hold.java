package io.parley.retention;

/**
 * Why entries of a stream stay although they are beyond its retention.
 *
 * @param name the name of the peer, group, view, site or other stream that needs the entry
 * @param since the timestamp of the entry at which retention has stopped
 */
public record Hold(String stream, Kind kind, String name, long since) {

  /** What needs the entry. */
  public enum Kind {
    /** A peer has not confirmed it. The name is {@code *} for nodes that this one has never met. */
    PEER,
    /** A group has not acknowledged it. */
    GROUP,
    /** An older state that a group keeps would need it after a restore. */
    STATE,
    /** A group has parked it. */
    PARKED,
    /** Only headers stay: an earlier entry of another stream is kept, so the log cannot be cut. */
    STREAM,
    /** Only headers stay: they are recent, and have identities. */
    IDENTITY,
    /** A view with a period has no final statement that holds it. */
    STATEMENT,
    /** The other end of a site link has not received it. */
    SITE
  }
}

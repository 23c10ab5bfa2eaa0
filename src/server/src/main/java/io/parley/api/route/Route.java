package io.parley.api.route;

import io.parley.access.Role;
import java.util.Optional;
import java.util.Set;

/**
 * What {@link Routes} says about one request.
 *
 * @param role the lowest role that may make it
 * @param headers the Parley headers that it may have
 * @param splitRisk what its response warns of while the node does not reach a peer
 */
public record Route(
    Role role, Set<ParleyHeader> headers, Set<Trait> traits, Optional<SplitRisk> splitRisk) {
  /** A property that changes how a request is handled. */
  public enum Trait {
    /** Changes nothing. */
    READ,
    /** Is in the audit log, like every change that needs an administrator. */
    AUDITED,
    /**
     * Needs an administrator if its body says so. Only administrators' calls, and refusals, are
     * audited.
     */
    PARTLY_ADMIN,
    /** Reads named cells, which the store may show before the node's state does. */
    CELL_READ,
    /** Only administrators may read the path, so nothing may cache a response. */
    CONFIDENTIAL,
    /** Nothing may cache a response, not even a 404, unless the resource allows it. */
    UNCACHED,
    /** A write may have {@code If-Match} or {@code If-None-Match}. */
    CONDITIONAL,
    /** The resource streams and limits the body itself. Other bodies are held in memory. */
    STREAMED_BODY,
    /** The body is a file of any type. */
    UNLIMITED_BODY,
    /** The body may have {@code Content-Encoding: gzip}. */
    GZIP_BODY,
    /** A customer link may call only routes with this trait. The resource must apply the scope. */
    SCOPED,
    /** Only a site may call it, and a site may call nothing else. */
    SITE,
    /** Needs no login, and ignores one. Its caller has no name and no role. */
    PUBLIC,
    /** Responds with server-sent events. */
    EVENT_STREAM
  }

  public boolean is(Trait trait) {
    return traits.contains(trait);
  }
}

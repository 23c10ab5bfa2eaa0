/**
 * Lets a client send a request to another node when it cannot know whether the first node has
 * applied it, so that each write still takes effect once (I32).
 *
 * <p>A <b>lane</b> is a client's series of numbered requests. Each time that a request goes to a
 * node is an {@link io.parley.replica.internal.lane.Attempt attempt}. An attempt commits a
 * <b>mark</b> with its writes. A later attempt that finds the mark responds from it, and otherwise
 * applies the request again. A line that two attempts have applied has two <b>copies</b>. The last
 * copy counts, and the nodes <b>take back</b> the others once they have both marks.
 */
@NullMarked
package io.parley.replica.internal.lane;

import org.jspecify.annotations.NullMarked;

/** The commands for peers and gossip. */
@NullMarked
package io.parley.cli.gossip;

import org.jspecify.annotations.NullMarked;

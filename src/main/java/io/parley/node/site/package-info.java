/** Headquarters: its sites, and what it responds to them. */
@NullMarked
package io.parley.node.site;

import org.jspecify.annotations.NullMarked;

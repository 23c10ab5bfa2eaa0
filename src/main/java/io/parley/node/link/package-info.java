/** A site: its link to headquarters. */
@NullMarked
package io.parley.node.link;

import org.jspecify.annotations.NullMarked;

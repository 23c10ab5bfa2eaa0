/** The services of consumer groups. */
@NullMarked
package io.parley.node.group;

import org.jspecify.annotations.NullMarked;

/** Lists and resolves forks for an administrator. */
@NullMarked
package io.parley.node.fork;

import org.jspecify.annotations.NullMarked;

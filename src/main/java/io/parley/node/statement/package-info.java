/** Closes the periods of views, and reads their statements. */
@NullMarked
package io.parley.node.statement;

import org.jspecify.annotations.NullMarked;

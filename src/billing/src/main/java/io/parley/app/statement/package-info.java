/** What the entries of a statement hold, and which of rival statements count. */
@NullMarked
package io.parley.app.statement;

import org.jspecify.annotations.NullMarked;

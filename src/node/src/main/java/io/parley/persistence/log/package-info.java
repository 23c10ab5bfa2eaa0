/** The origins and their logs: entries, and the tiles that they are checked against. */
@NullMarked
package io.parley.persistence.log;

import org.jspecify.annotations.NullMarked;

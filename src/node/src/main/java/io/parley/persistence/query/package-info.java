/** The reads of the REST interface: pages of the log, and lists of named cells. */
@NullMarked
package io.parley.persistence.query;

import org.jspecify.annotations.NullMarked;

/** What other parts of Parley need of retention. Not for programs: it may change at any time. */
@NullMarked
package io.parley.retention.internal;

import org.jspecify.annotations.NullMarked;

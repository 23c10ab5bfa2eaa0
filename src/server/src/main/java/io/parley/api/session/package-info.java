/** Session guarantees between calls, and how many nodes a write must reach. */
@NullMarked
package io.parley.api.session;

import org.jspecify.annotations.NullMarked;

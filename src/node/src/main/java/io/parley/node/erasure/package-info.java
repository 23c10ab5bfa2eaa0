/** Removes what an erasure leaves outside the entries, and finds out when it is finished. */
@NullMarked
package io.parley.node.erasure;

import org.jspecify.annotations.NullMarked;

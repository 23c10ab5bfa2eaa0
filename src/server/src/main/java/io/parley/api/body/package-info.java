/** Reads request bodies within limits on memory and time. */
@NullMarked
package io.parley.api.body;

import org.jspecify.annotations.NullMarked;

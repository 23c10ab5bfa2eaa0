/**
 * An application's writes, reads and their results, as values that know nothing of HTTP or JSON.
 */
@NullMarked
package io.parley.client.internal.operation;

import org.jspecify.annotations.NullMarked;

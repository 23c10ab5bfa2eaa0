/**
 * Holds a processor's state in its stored format, and tracks the chunks that a checkpoint must
 * upload.
 */
@NullMarked
package io.parley.client.internal.state;

import org.jspecify.annotations.NullMarked;

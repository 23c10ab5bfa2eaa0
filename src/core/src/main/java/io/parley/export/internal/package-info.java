/** What Parley's server shares with {@code io.parley.export}. Programs cannot use it. */
@NullMarked
package io.parley.export.internal;

import org.jspecify.annotations.NullMarked;

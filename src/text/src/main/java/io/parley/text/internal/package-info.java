/** What Parley's other packages need from {@code text}. Any release may change it. */
@NullMarked
package io.parley.text.internal;

import org.jspecify.annotations.NullMarked;

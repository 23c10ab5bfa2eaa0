/** What Parley's other packages need from {@code group}. Any release may change it. */
@NullMarked
package io.parley.group.internal;

import org.jspecify.annotations.NullMarked;

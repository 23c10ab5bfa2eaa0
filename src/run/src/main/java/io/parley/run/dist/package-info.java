/** The distribution's command {@code parley-server}. */
@NullMarked
package io.parley.run.dist;

import org.jspecify.annotations.NullMarked;

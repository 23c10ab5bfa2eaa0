/** What a stream remembers of its columns, which loads and erasures both need. */
@NullMarked
package io.parley.app.columns;

import org.jspecify.annotations.NullMarked;

/** CSV responses that spreadsheets open as they are. */
@NullMarked
package io.parley.api.csv;

import org.jspecify.annotations.NullMarked;

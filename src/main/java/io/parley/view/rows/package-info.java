/** The sorted map in which views keep their rows, and the encoding of its keys and contents. */
@NullMarked
package io.parley.view.rows;

import org.jspecify.annotations.NullMarked;

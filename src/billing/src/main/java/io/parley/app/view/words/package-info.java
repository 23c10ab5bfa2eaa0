/** The search of texts by words and phrases. */
@NullMarked
package io.parley.app.view.words;

import org.jspecify.annotations.NullMarked;

/** The routes that sites call at their headquarters. */
@NullMarked
package io.parley.api.link;

import org.jspecify.annotations.NullMarked;

/** The routes of views. */
@NullMarked
package io.parley.api.view;

import org.jspecify.annotations.NullMarked;

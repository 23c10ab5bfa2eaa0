/** The routes of views. */
@NullMarked
package io.parley.app.view.http;

import org.jspecify.annotations.NullMarked;

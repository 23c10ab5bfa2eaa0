/** The routes that correct events and list the corrections. */
@NullMarked
package io.parley.app.correction.http;

import org.jspecify.annotations.NullMarked;

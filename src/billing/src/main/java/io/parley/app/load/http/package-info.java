/** The routes that load an uploaded file into a stream, list the loads and undo one. */
@NullMarked
package io.parley.app.load.http;

import org.jspecify.annotations.NullMarked;

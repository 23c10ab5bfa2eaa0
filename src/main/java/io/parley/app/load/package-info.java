/**
 * Loads files into a stream, for the command and the page. It continues, replaces and undoes loads.
 */
@NullMarked
package io.parley.app.load;

import org.jspecify.annotations.NullMarked;

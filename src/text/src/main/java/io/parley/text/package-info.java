/**
 * Reads text as people save and type it: files, their encodings, and durations. The server, the
 * commands and the client share it, so it needs only the JDK. It is not a public API.
 */
@NullMarked
package io.parley.text;

import org.jspecify.annotations.NullMarked;

/**
 * Loads files into a stream, for {@code parley append} and the page. It continues, replaces and
 * undoes loads. {@link io.parley.app.load.Loader} lists the steps.
 *
 * <p>A <b>source</b> is the stream's record of one file. Its bookmark says how many lines are
 * stored, and its history lists its <b>loads</b>, each of which one run has added. A row has an
 * <b>id</b> if the user names columns for that, and is otherwise identified by its source and its
 * number. To <b>void</b> an entry is to append a correction after which it no longer counts. A file
 * that <b>supersedes</b> another voids the rows that only the other has.
 *
 * <p>A <b>run</b> is one attempt to load an input. An <b>event</b> is an entry with its
 * corrections. The <b>place</b> of an entry is its origin and sequence number, whereas that of a
 * line is a text such as "line 3".
 */
@NullMarked
package io.parley.app.load;

import org.jspecify.annotations.NullMarked;

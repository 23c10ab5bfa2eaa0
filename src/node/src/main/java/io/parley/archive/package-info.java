/**
 * Moves old entries to an object store that all nodes share, and reads them back.
 *
 * <p>Terms in this package:
 *
 * <ul>
 *   <li>A <b>block</b> is 256 consecutive entries of one origin's log, and a <b>tile</b> holds 256
 *       hashes of the log's Merkle tree.
 *   <li>A <b>cut</b> is the point before which the node's database has deleted even the headers.
 *   <li>A <b>cell</b> is a replicated record. Cells say what is archived, expired and erased.
 *   <li>A write is <b>stable</b> once every registered peer has it.
 *   <li>A <b>part</b> is the entries of one stream in one origin's log.
 * </ul>
 */
@NullMarked
package io.parley.archive;

import org.jspecify.annotations.NullMarked;

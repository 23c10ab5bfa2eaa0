/**
 * Checks a customer's statement file for {@code parley verify}, and recomputes whole statements
 * from signed logs for {@code parley recompute}. The two begin at {@link
 * io.parley.cli.statement.FileCheck} and {@link io.parley.cli.statement.Recomputation}.
 *
 * <p>A <b>statement</b> is a view's signed totals for a closed period. It is stored as entries of
 * the log: an <b>opening</b> with the view's definition, lists of the identities that it bills, a
 * <b>line</b> with the totals of each key, a <b>summary</b>, and a <b>seal</b> that makes it final.
 * Later statements of the period bill late entries, and <b>credit</b> billed entries that a
 * correction has voided since.
 *
 * <p>A <b>row</b> is what the view reads from one entry. The <b>source</b> is the node or archive
 * that gives the logs. An entry is <b>gone</b> if the source has only its header, as after an
 * erasure, and <b>unseen</b> if the source lacks its header too. <b>Headquarters</b> is the cluster
 * that makes the statements, and a <b>site</b> sends entries to it.
 */
@NullMarked
package io.parley.cli.statement;

import org.jspecify.annotations.NullMarked;

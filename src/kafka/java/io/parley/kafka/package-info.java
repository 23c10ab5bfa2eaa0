/**
 * The program {@code parley-kafka.jar}. It copies records to Parley, or rolls them up first.
 *
 * <pre>
 * copy:     topics ──────────────────────────────────────────────────────────────▶ Sender ─▶ Parley
 * roll up:  topics ─▶ EventMapper ── by id ─▶ Accumulator ── by group ─▶ Merger ─▶ Sender ─▶ Parley
 * </pre>
 */
@NullMarked
package io.parley.kafka;

import org.jspecify.annotations.NullMarked;

/**
 * The program {@code parley-kafka.jar}. It copies records to Parley, or rolls them up first.
 *
 * <pre>
 * copy:     topics ─────────────────────────────────────────────────────▶ Sender ─▶ Parley
 * roll up:  topics ─▶ EventMapper ─▶ by key ─▶ Accumulator ─▶ roll-ups ─▶ Sender ─▶ Parley
 * </pre>
 */
@NullMarked
package io.parley.kafka;

import org.jspecify.annotations.NullMarked;

/**
 * The program {@code parley-kafka.jar}. It brings the records of Kafka topics into one of Parley's
 * streams, so that each counts once. It either <b>copies</b> each record into an entry, or <b>rolls
 * up</b> the records that share a key, fields and a time window into one entry with their totals.
 *
 * <pre>
 * copy:     topics ──────────────────────────────────────────────────────────────▶ Sender ─▶ Parley
 * roll up:  topics ─▶ EventMapper ── by id ─▶ Accumulator ── by group ─▶ Merger ─▶ Sender ─▶ Parley
 * </pre>
 */
@NullMarked
package io.parley.kafka;

import org.jspecify.annotations.NullMarked;

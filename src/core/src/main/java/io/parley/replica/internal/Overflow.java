package io.parley.replica.internal;

/**
 * Entries of one write that alone exceed their stream's hard limit.
 *
 * @param unit {@code entries} or {@code bytes}
 */
public record Overflow(String stream, String unit, long amount, long limit) {}

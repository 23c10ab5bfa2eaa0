package io.parley.client;

import java.time.Instant;

/**
 * A register's content.
 *
 * @param value what was written last
 * @param stamp uniquely identifies the write
 * @param timestamp when it was written
 */
public record Stored<T>(T value, String stamp, Instant timestamp) {}

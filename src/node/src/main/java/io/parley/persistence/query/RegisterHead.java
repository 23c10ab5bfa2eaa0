package io.parley.persistence.query;

import io.parley.crdt.Origin;

/**
 * A register that holds a value, without the value.
 *
 * @param origin who wrote it
 * @param version the number of the write at its origin
 * @param timestamp the write's stamp
 * @param bytes the size of the value
 * @param expires when the value expires; 0: never
 */
public record RegisterHead(
    String name,
    Origin origin,
    long version,
    long timestamp,
    String mediaType,
    int bytes,
    long expires) {}

package io.parley.client;

/**
 * What a write of a set's member or a map's value has done.
 *
 * @param version names only this write. A later write or removal with it replaces nothing else
 * @param values how many values the element has at the node afterwards; 0 for a user who may not
 *     read it
 * @param alone whether the write is known to have no rival, which is a concurrent value of the same
 *     element. Knowing that takes the level {@code MAJORITY} or {@code ALL}. Of two concurrent
 *     writes with such a level, at most one is alone
 * @since 1.2.0
 */
public record Written(String version, int values, boolean alone) {}

package io.parley.client.internal.operation;

import java.util.Optional;
import java.util.SequencedMap;

/**
 * A part of a list, which may be empty although more follow.
 *
 * @param items by name, member or key
 * @param next the position after which the list goes on, if it does
 */
public record ItemPage(SequencedMap<String, Item> items, Optional<String> next) {}

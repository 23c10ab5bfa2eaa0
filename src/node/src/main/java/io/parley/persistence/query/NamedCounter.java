package io.parley.persistence.query;

import io.parley.crdt.PnCounter;

/** A counter and its name. */
public record NamedCounter(String name, PnCounter counter) {}

package io.parley.cli.statement;

import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * How much a run of {@code parley recompute} must prove.
 *
 * @param strict whether every doubt keeps it from passing, unless its cause is accepted
 */
@NullMarked
record Strictness(boolean strict, Set<Cause> accepted) {
  static final Strictness LENIENT = new Strictness(false, Set.of());
}

package io.parley.view.formula;

import io.parley.view.payload.Pointer;
import io.parley.view.payload.UnreadableException;
import org.jspecify.annotations.Nullable;

/** Gives the values of a formula's names. */
@FunctionalInterface
public interface Scope {
  /** Null stands for what is absent, also among the elements of an array. */
  @Nullable Object get(Pointer name) throws UnreadableException;
}

package io.parley.app.view.formula;

import io.parley.json.Pointer;
import io.parley.json.UnreadableException;
import org.jspecify.annotations.Nullable;

/** Gives the values of a formula's names. */
@FunctionalInterface
public interface Scope {
  /** Null stands for what is absent, also among the elements of an array. */
  @Nullable Object get(Pointer name) throws UnreadableException;

  /** The value that a formula gives for a number that it has computed. */
  default Object number(String plain) {
    return plain;
  }
}

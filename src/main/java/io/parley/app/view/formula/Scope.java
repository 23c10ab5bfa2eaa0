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

  /**
   * Whether a time keeps its fraction of a second. It is asked only where that changes a result.
   */
  default boolean useFractionsOfSeconds() {
    return true;
  }

  /** Has other names, and reads times by this scope's rules. */
  default Scope within(Scope names) {
    return new Scope() {
      @Override
      public @Nullable Object get(Pointer name) throws UnreadableException {
        return names.get(name);
      }

      @Override
      public boolean useFractionsOfSeconds() {
        return Scope.this.useFractionsOfSeconds();
      }
    };
  }
}

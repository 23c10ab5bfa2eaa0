package io.parley.app.view.formula;

import io.parley.json.Pointer;

/** Says what the names in a formula mean. */
@FunctionalInterface
public interface Names {
  /**
   * What a name leads to.
   *
   * @param pointer what the {@link Scope} is asked for
   */
  record Meaning(Pointer pointer, Type type) {}

  /**
   * Throws an {@link io.parley.crdt.InvalidInputException} for an unknown name.
   *
   * @param written leads into the payload
   */
  Meaning resolve(Pointer written);
}

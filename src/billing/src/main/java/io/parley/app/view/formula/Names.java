package io.parley.app.view.formula;

import io.parley.json.Pointer;

/**
 * Tells the parser what the names in a formula mean. That depends on where the formula stands:
 * {@code amount} may be a member of the payload in a view's definition, a field or value of the
 * view in a query's filter, or a total in {@code having}.
 *
 * <p>Each name is resolved once, while parsing. Whenever the formula is evaluated, a {@link Scope}
 * supplies the name's value.
 */
@FunctionalInterface
public interface Names {
  /**
   * What a name leads to.
   *
   * @param pointer the argument that {@link Scope#get} will receive for this name. An
   *     implementation can put its own number for the name, such as a field's position, into {@link
   *     Pointer#root}
   * @param type the type of the name's values, or {@link Type#ANY} if only the data can tell
   */
  record Meaning(Pointer pointer, Type type) {}

  /**
   * Resolves a name. It throws an {@link io.parley.crdt.InvalidInputException} for an unknown name.
   *
   * @param written the name as the formula has it, split into tokens: {@code lines[0].price} has
   *     {@code lines}, {@code 0} and {@code price}. Its root is always {@link Pointer#PAYLOAD}, so
   *     it can be returned unchanged if the name means a member of the payload
   */
  Meaning resolve(Pointer written);
}

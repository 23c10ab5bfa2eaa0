package io.parley.app.view.formula;

import io.parley.json.Pointer;
import io.parley.json.UnreadableException;
import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node in the tree of a parsed formula. It evaluates itself with a closure, and has the facts
 * about itself that the parser and the warnings need.
 *
 * @param at its index in the formula's text
 * @param literal the value, if the node is a constant
 * @param name the name, if the node does nothing but read one
 * @param paths all the names that it reads
 * @param conjuncts the operands, if it is a chain of {@code and}
 * @param zone the zone, if the node is an {@code at time zone}
 */
record Node(
    Type type,
    int at,
    Evaluation evaluation,
    @Nullable Object literal,
    @Nullable Pointer name,
    List<Pointer> paths,
    List<Node> conjuncts,
    @Nullable ZoneId zone) {

  Node(
      Type type,
      int at,
      Evaluation evaluation,
      @Nullable Object literal,
      @Nullable Pointer name,
      List<Pointer> paths,
      List<Node> conjuncts) {
    this(type, at, evaluation, literal, name, paths, conjuncts, null);
  }

  @FunctionalInterface
  interface Evaluation {
    @Nullable Object in(Scope scope) throws UnreadableException;
  }

  /** Computes a result from operands, none of which is null. */
  @FunctionalInterface
  interface Operation {
    Object apply(Object[] operands) throws UnreadableException;
  }

  static Node constant(Type type, int at, @Nullable Object value) {
    return new Node(type, at, scope -> value, value, null, List.of(), List.of());
  }

  static Node named(int at, Pointer name, Type type) {
    return new Node(type, at, scope -> scope.get(name), null, name, List.of(name), List.of());
  }

  static Node of(Type type, int at, List<Node> operands, Evaluation evaluation) {
    List<Pointer> paths =
        operands.stream().flatMap(one -> one.paths().stream()).distinct().toList();
    return new Node(type, at, evaluation, null, null, paths, List.of());
  }

  /** Evaluates all operands, and gives null if one of them does. */
  static Node strict(Type type, int at, List<Node> operands, Operation operation) {
    Node[] all = operands.toArray(Node[]::new);
    return of(
        type,
        at,
        operands,
        scope -> {
          Object[] values = new Object[all.length];
          boolean complete = true;
          for (int i = 0; i < all.length; i++) {
            Object value = all[i].in(scope);
            if (value == null) {
              complete = false;
            } else {
              values[i] = value;
            }
          }
          return complete ? operation.apply(values) : null;
        });
  }

  @Nullable Object in(Scope scope) throws UnreadableException {
    return evaluation.in(scope);
  }

  /** Adds the node's name, if it has one, to the error that its value could not be read. */
  UnreadableException blame(UnreadableException cause) {
    return name == null ? cause : new UnreadableException(name + ": " + cause.getMessage());
  }
}

package io.parley.app.product;

import io.parley.cli.statement.Cause;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Something that happens to a shop's day, and what the auditor then gets.
 *
 * @param strict the exit code of a full proof
 * @param released that of {@code --require-sites --require-complete}
 * @param causes together they let a full proof pass; none if nothing does, or nothing is needed
 * @param texts parts of what a full proof prints
 */
record AuditCase(
    String name,
    Consumer<AuditedShop> story,
    int strict,
    int released,
    Set<Cause> causes,
    List<String> texts) {
  static AuditCase when(String name, Consumer<AuditedShop> story) {
    return new AuditCase(name, story, 0, 0, Set.of(), List.of());
  }

  AuditCase exits(int strictly, int otherwise, Cause... unless) {
    return new AuditCase(name, story, strictly, otherwise, Set.of(unless), texts);
  }

  AuditCase says(String... parts) {
    return new AuditCase(name, story, strict, released, causes, List.of(parts));
  }

  @Override
  public String toString() {
    return name;
  }
}

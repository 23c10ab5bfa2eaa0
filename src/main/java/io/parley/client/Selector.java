package io.parley.client;

import java.util.Optional;

/** What a watch asks for: one name, or all names with a prefix. */
record Selector(Kind kind, String text, boolean isPrefix) {
  private static final int MAX_NAME = 200;

  /** What can be watched. */
  enum Kind {
    COUNTER("counter", "counters", "value"),
    MAXIMUM("maximum", "maxima", "value"),
    REGISTER("register", "registers", "stamp");

    /** The parameter that selects a name, and the member that has it in events. */
    final String member;

    /** The parameter that selects a prefix. */
    final String plural;

    /** The member that differs after each change. */
    final String identity;

    Kind(String member, String plural, String identity) {
      this.member = member;
      this.plural = plural;
      this.identity = identity;
    }
  }

  static Selector name(Kind kind, String name) {
    return new Selector(kind, name, false);
  }

  static Selector prefix(Kind kind, String prefix) {
    return new Selector(kind, prefix, true);
  }

  /** The name in an item's event; empty if the item is of an unknown kind. */
  static Optional<Selector> of(JsonObject item) {
    for (Kind kind : Kind.values()) {
      if (item.has(kind.member)) {
        return Optional.of(name(kind, item.text(kind.member)));
      }
    }
    return Optional.empty();
  }

  /** Checks the text here, because a node's refusal would end all other watches too. */
  void requireValid() {
    Arguments.text(isPrefix ? "prefix" : "name", text, isPrefix ? 0 : 1, MAX_NAME);
  }

  boolean covers(Selector other) {
    return isPrefix ? kind == other.kind && other.text.startsWith(text) : equals(other);
  }

  String parameter() {
    return (isPrefix ? kind.plural : kind.member) + "=" + Nodes.segment(text);
  }
}

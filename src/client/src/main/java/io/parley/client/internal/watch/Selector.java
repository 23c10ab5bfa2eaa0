package io.parley.client.internal.watch;

import io.parley.client.internal.Arguments;
import io.parley.client.internal.json.JsonObject;
import io.parley.text.internal.PathNames;
import java.util.Optional;

/** What a watch asks for: one name, or all names with a prefix. */
public record Selector(Kind kind, String text, boolean isPrefix) {
  private static final int MAX_NAME = 200;

  /**
   * Joins the name of a set or map with a member or key, so that a collection can be selected as a
   * prefix. No name has a control character.
   */
  private static final String SEPARATOR = "\u001f";

  /** What can be watched. */
  public enum Kind {
    COUNTER("counter", "counters", "value"),
    MAXIMUM("maximum", "maxima", "value"),
    REGISTER("register", "registers", "stamp"),
    SET("set", "sets", "version"),
    MAP("map", "maps", "version");

    /**
     * The query parameter that selects one name. An event has the name in a JSON field called so.
     */
    final String member;

    /** The parameter that selects a prefix. */
    final String plural;

    /** The JSON field of an event whose value differs after each change. */
    final String identity;

    Kind(String member, String plural, String identity) {
      this.member = member;
      this.plural = plural;
      this.identity = identity;
    }

    /**
     * Returns the name of the item in an event. For a set or map, that is the collection's name,
     * the {@link #SEPARATOR}, and the member or key.
     */
    String nameIn(JsonObject item) {
      return switch (this) {
        case SET -> item.text(member) + SEPARATOR + item.text("member");
        case MAP -> item.text(member) + SEPARATOR + item.text("key");
        default -> item.text(member);
      };
    }
  }

  public static Selector name(Kind kind, String name) {
    return new Selector(kind, name, false);
  }

  public static Selector prefix(Kind kind, String prefix) {
    return new Selector(kind, prefix, true);
  }

  /** Selects the elements of one set or map. */
  public static Selector collection(Kind kind, String name) {
    return prefix(kind, name + SEPARATOR);
  }

  /**
   * Returns a prefix that covers this selector. A node refuses a name that the user may not read,
   * whereas it only filters a prefix.
   */
  Selector widened() {
    return prefix(kind, isCollection() ? collection() : text);
  }

  boolean isCollection() {
    return (kind == Kind.SET || kind == Kind.MAP) && text.endsWith(SEPARATOR);
  }

  private String collection() {
    return text.substring(0, text.length() - SEPARATOR.length());
  }

  /**
   * Returns the name that a listener gets for a selected item. For a set or map, that is the member
   * or key alone.
   */
  String shown(String name) {
    return isCollection() ? name.substring(text.length()) : name;
  }

  /** The name in an item's event; empty if the item is of an unknown kind. */
  static Optional<Selector> of(JsonObject item) {
    for (Kind kind : Kind.values()) {
      if (item.has(kind.member)) {
        return Optional.of(name(kind, kind.nameIn(item)));
      }
    }
    return Optional.empty();
  }

  /** Checks the text here, because a node's refusal would end all other watches too. */
  void requireValid() {
    if (isCollection()) {
      Arguments.text("name", collection(), 1, MAX_NAME);
    } else {
      Arguments.text(isPrefix ? "prefix" : "name", text, isPrefix ? 0 : 1, MAX_NAME);
    }
  }

  boolean covers(Selector other) {
    return isPrefix ? kind == other.kind && other.text.startsWith(text) : equals(other);
  }

  public String parameter() {
    return isCollection()
        ? kind.member + "=" + PathNames.encoded(collection())
        : (isPrefix ? kind.plural : kind.member) + "=" + PathNames.encoded(text);
  }
}

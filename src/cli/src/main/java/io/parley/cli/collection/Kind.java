package io.parley.cli.collection;

import io.parley.cli.remote.Api;
import java.util.Locale;

/** What differs between sets and maps in paths and messages. */
enum Kind {
  SET("set", "member", "members"),
  MAP("map", "key", "entries");

  private final String collection;
  private final String element;
  private final String elements;

  Kind(String collection, String element, String elements) {
    this.collection = collection;
    this.element = element;
    this.elements = elements;
  }

  String path() {
    return "/" + collection + "s";
  }

  String path(String name) {
    return path() + "/" + Api.anyName(collection.toUpperCase(Locale.ROOT), name);
  }

  String path(String name, String key) {
    return path(name) + "/" + elements + "/" + Api.anyName(element.toUpperCase(Locale.ROOT), key);
  }

  String label(String name, String key) {
    return "the %s %s of the %s %s".formatted(element, key, collection, name);
  }
}

package io.parley.client.internal.operation;

/** The collections, whose <b>elements</b> are members or keys. */
public enum CollectionType {
  SET("member"),
  MAP("key");

  private final String term;

  CollectionType(String term) {
    this.term = term;
  }

  /** What a message calls an element. */
  public String term() {
    return term;
  }
}

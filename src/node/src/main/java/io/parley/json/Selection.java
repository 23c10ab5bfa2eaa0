package io.parley.json;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The parts of a JSON value that some {@link Pointer}s lead to, as a tree of their tokens. {@link
 * JsonTree} keeps only these parts, which saves creating strings for the rest.
 */
public final class Selection {
  public static final Selection ALL = new Selection(true);
  private static final Selection NONE = new Selection(false);

  private final Map<String, Selection> parts = new HashMap<>();

  /** Whether a pointer ends here, so that everything below is wanted. */
  private boolean whole;

  private Selection(boolean whole) {
    this.whole = whole;
  }

  public static Selection of(List<Pointer> pointers) {
    Selection root = new Selection(false);
    for (Pointer pointer : pointers) {
      Selection part = root;
      for (String token : pointer.tokens()) {
        part = part.parts.computeIfAbsent(token, _ -> new Selection(false));
      }
      part.whole = true;
    }
    return root;
  }

  boolean isEmpty() {
    return !whole && parts.isEmpty();
  }

  Selection ofMember(String name) {
    return whole ? ALL : parts.getOrDefault(name, NONE);
  }

  Selection ofItem(int index) {
    // With a wildcard, each item is kept whole, which saves merging it with the pointers to single
    // items.
    if (whole || parts.containsKey(Pointer.EACH)) {
      return ALL;
    }
    return parts.isEmpty() ? NONE : ofMember(Integer.toString(index));
  }
}

package io.parley.replica;

/**
 * Replaces a stored entry by one with the same leaf: without its body, or with it again. A store
 * applies these before a commit's {@link LogStart}s.
 */
public record BodyChange(Entry entry) implements Attachment {

  @Override
  public String key() {
    return key(entry.stamp());
  }

  static String key(Stamp stamp) {
    return stamp.origin() + "~" + stamp.version();
  }
}

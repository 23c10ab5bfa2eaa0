package io.parley.replica;

/**
 * Tells the store to drop an entry's body, or to put it back. The entry replaces the stored one,
 * which has the same leaf hash. A store applies these before a commit's {@link LogStart}s.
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

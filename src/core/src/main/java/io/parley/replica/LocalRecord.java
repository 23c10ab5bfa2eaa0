package io.parley.replica;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A short text that a node keeps for itself.
 *
 * @param text null deletes all records whose keys begin with this one, before the commit adds any
 */
public record LocalRecord(String key, @Nullable String text) implements Attachment {
  /** Port: reads the committed records. */
  @FunctionalInterface
  public interface Source {
    /** The text under a key. May throw {@link StoreException}. */
    Optional<String> read(String key);
  }
}

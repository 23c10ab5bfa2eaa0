package io.parley.replica.internal.identity;

import io.parley.merkle.Hash;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lets an append be compared with earlier entries of the same identity whose bodies are in the
 * archive. The writer must not wait for the archive, so it only lists those entries, and another
 * thread reads them. Only hashes are kept, because bodies may be large.
 */
public final class ArchivedContents {
  private final Set<IdentityIndex.Place> wanted = new LinkedHashSet<>();
  private final Map<IdentityIndex.Place, Hash> contents = new HashMap<>();

  /** The entries to read. */
  public Set<IdentityIndex.Place> wanted() {
    return wanted;
  }

  /** The {@link #hash} of each entry that was read with its body. */
  public Map<IdentityIndex.Place, Hash> contents() {
    return contents;
  }

  /** Covers what a repeat must share with the entry's body. */
  public static Hash hash(@Nullable String key, @Nullable Hash fingerprint, byte[] payload) {
    return Hash.sha256(
        Hash.sha256((key == null ? "" : key).getBytes(StandardCharsets.UTF_8)).bytes(),
        new byte[] {(byte) (fingerprint == null ? 0 : 1)},
        fingerprint == null ? payload : fingerprint.bytes());
  }
}

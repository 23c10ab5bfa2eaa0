package io.parley.replica;

import io.parley.merkle.Hash;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Batches the identity lookups of one commit or one page, because each costs a query. */
final class IdentityCache {
  private final Map<Hash, List<LogIndex.Location>> located = new HashMap<>();
  private Set<Hash> expected = new HashSet<>();

  /** Adds an identity to the next query. */
  void expect(Hash identity) {
    if (!located.containsKey(identity)) {
      expected.add(identity);
    }
  }

  List<LogIndex.Location> locate(LogIndex index, Hash identity) {
    if (!located.containsKey(identity)) {
      Set<Hash> wanted = expected;
      // If a damaged row fails this query, the other identities are then looked up without it.
      expected = new HashSet<>();
      wanted.add(identity);
      Map<Hash, List<LogIndex.Location>> found = index.locate(wanted);
      wanted.forEach(one -> located.put(one, found.getOrDefault(one, List.of())));
    }
    return Objects.requireNonNull(located.get(identity));
  }
}

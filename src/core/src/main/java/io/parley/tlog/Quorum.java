package io.parley.tlog;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Policy}'s rule for which witnesses must have cosigned a head. It is either one witness,
 * or a group that needs {@code needed} of its members, which are rules themselves.
 */
record Quorum(String name, @Nullable VerifierKey witness, int needed, List<Quorum> members) {
  static final Quorum NONE = new Quorum("none", null, 0, List.of());

  boolean isMetBy(Set<VerifierKey> cosigners) {
    return witness != null
        ? cosigners.contains(witness)
        : members.stream().filter(one -> one.isMetBy(cosigners)).count() >= needed;
  }

  @Override
  public String toString() {
    return witness != null
        ? name
        : members.stream()
            .map(Quorum::toString)
            .collect(Collectors.joining(", ", needed + " of (", ")"));
  }
}

package io.parley.replica.internal.identity;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.replica.internal.kind.KindTraits;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Port: the part of a log's index that still finds an identity after retention has cut its entry.
 * It follows the cells that declare {@link KindTraits#identities} or {@link KindTraits#numbers}.
 *
 * @param <S> the type of the store
 */
public interface IdentityIndex<S> {
  /** The tag of the cells that list the identities of a cut block. */
  int BLOCK_TAG = 23;

  /** An entry with an identity. */
  record Place(Origin origin, long sequence, long version, long timestamp) {}

  /** The store that it belongs to. */
  S store();

  /** This node's settings for identities, and its view of the peers. */
  IdentityPolicy policy();

  /** The stored entries with an identity. Unlike reading them, it costs one query. */
  List<Place> places(Hash identity);

  /** The names of the cut blocks that may list each identity. Others are left out. */
  Map<Hash, List<String>> blocks(Set<Hash> identities);

  /** The first {@code max} names of cut blocks between two names, both exclusive. */
  List<String> blocks(String after, String before, int max);

  /** The first {@code max} sources that have numbers, after this one in an order of its own. */
  List<UUID> sources(@Nullable UUID after, int max);

  /** The first {@code max} ranges of a source that end at or after a number. */
  SourceNumbers numbers(UUID source, long from, int max);
}

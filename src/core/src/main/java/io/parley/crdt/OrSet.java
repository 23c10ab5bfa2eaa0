package io.parley.crdt;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A set in which an add survives a concurrent removal: a removal takes only the adds that it has
 * observed.
 *
 * <p>Immutable. It is an {@link MvMap} without values, and has the same costs and the same rule for
 * origins.
 *
 * <p>Source: Bieniusa et al., "An Optimized Conflict-free Replicated Set", 2012.
 *
 * @param <E> the members
 */
public final class OrSet<E> {
  private final MvMap<E, Boolean> adds;

  private OrSet(MvMap<E, Boolean> adds) {
    this.adds = adds;
  }

  /** A set that has seen no add. */
  public static <E> OrSet<E> empty() {
    return new OrSet<>(MvMap.empty());
  }

  /** The members; unmodifiable. */
  public Set<E> members() {
    return adds.keys();
  }

  /** Whether this is a member. */
  public boolean contains(E member) {
    return adds.keys().contains(member);
  }

  /** This set with a new add of the member, even if it has the member already. */
  public OrSet<E> add(Origin origin, E member) {
    return new OrSet<>(adds.put(origin, member, true));
  }

  /** This set without the adds of the member that it has. */
  public OrSet<E> remove(E member) {
    return new OrSet<>(adds.remove(member));
  }

  /** The adds that neither side has removed. */
  public OrSet<E> merge(OrSet<E> other) {
    return new OrSet<>(adds.merge(other.adds));
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof OrSet<?> that && adds.equals(that.adds);
  }

  @Override
  public int hashCode() {
    return adds.hashCode();
  }

  @Override
  public String toString() {
    return members().toString();
  }
}

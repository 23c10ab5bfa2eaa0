package io.parley.replica;

import io.parley.crdt.Origin;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Restores the passwords of users that were imported from an export, which has only a digest in
 * place of each password hash. It finds such users, so that peers can be asked for them, and stores
 * each copy that matches its digest.
 */
public final class MissingPasswords {
  /**
   * The ticks between two searches. No peer may ever have the passwords, so searching must stay
   * cheap.
   */
  private static final int PAUSE_TICKS = 10;

  private final Replica replica;

  /**
   * The complete cells that peers have sent and that are not stored yet, by their redacted forms.
   */
  private final Map<UserCell, UserCell> copies = new LinkedHashMap<>();

  /** The redacted users that the last {@link #search} has found. */
  private Set<UserCell> missing = Set.of();

  private int ticksLeft = PAUSE_TICKS;

  /** Only the writer of {@code replica} may use it, between turns. */
  public MissingPasswords(Replica replica) {
    this.replica = replica;
  }

  /** Keeps the copies that a redacted user's digest proves. */
  public void offer(Delta delta) {
    for (Cell cell : delta.cells()) {
      if (cell instanceof UserCell copy
          && !copy.isRedacted()
          && missing.contains(copy.redacted())) {
        copies.put(copy.redacted(), copy);
      }
    }
  }

  /**
   * Counts a tick, and returns whether to {@link #search} in it. That is so after each pause, and
   * at once if a copy has arrived.
   */
  public boolean tick() {
    ticksLeft = copies.isEmpty() && ticksLeft > 1 ? ticksLeft - 1 : PAUSE_TICKS;
    return ticksLeft == PAUSE_TICKS;
  }

  /**
   * Writes the copies of users that were not replaced meanwhile, and returns who still lacks one.
   */
  public List<UserCell> search(Consumer<RepairStore.Rewrite> write) {
    List<UserCell> lacking = new ArrayList<>();
    List<NamedCell> found = new ArrayList<>();
    Map<Origin, OriginState> states = new TreeMap<>();
    for (UserCell user :
        DamagedException.skipping(UserCell.KIND, () -> replica.store().all(UserCell.KIND))) {
      UserCell copy = copies.get(user);
      if (copy != null) {
        found.add(copy);
        // Only the usage changes. The origin's hash covers the redacted form of both cells.
        OriginState state = states.getOrDefault(user.origin(), replica.state().of(user.origin()));
        states.put(
            user.origin(),
            state.with(state.cells(), state.usage().plus(copy.usage()).minus(user.usage())));
      } else if (user.isRedacted()) {
        lacking.add(user);
      }
    }
    copies.clear();
    missing = Set.copyOf(lacking);
    if (!found.isEmpty()) {
      write.accept(new RepairStore.Rewrite(List.copyOf(states.values()), found, List.of()));
    }
    return lacking;
  }
}

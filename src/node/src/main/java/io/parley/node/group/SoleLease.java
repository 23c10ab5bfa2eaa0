package io.parley.node.group;

import io.parley.group.Group;
import io.parley.group.Members;
import io.parley.replica.WriteBatch;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Chooses one node for some work, by way of a consumer group with a single partition: the node that
 * owns partition 0 has the lease. A node joins the group only while nobody else owns that
 * partition, so the waiting nodes write nothing. For one thread at a time.
 */
public final class SoleLease {
  private final Function<Consumer<WriteBatch>, CompletableFuture<?>> submit;
  private CompletableFuture<?> write = CompletableFuture.completedFuture(null);

  public SoleLease(Function<Consumer<WriteBatch>, CompletableFuture<?>> submit) {
    this.submit = submit;
  }

  /**
   * Takes, renews or gives up the lease without waiting, and returns whether this node has it.
   *
   * <p>Call it on each tick. It has at most one write under way.
   */
  public boolean keep(Group group, String self, boolean wanted) {
    Optional<String> owner = group.placement().owner(0);
    boolean shouldBeMember = wanted && owner.orElse(self).equals(self);
    // A renewal also joins the group. Members.unchanged is empty if one is due, as when this
    // node is no member yet, or a third of its lease has passed.
    if (write.isDone()) {
      if (shouldBeMember && Members.unchanged(group, self, Set.of()).isEmpty()) {
        write = submit.apply(batch -> Members.renew(batch, group.name(), self, Set.of()));
      } else if (!shouldBeMember && group.member(self).isPresent()) {
        write = submit.apply(batch -> Members.leave(batch, group.name(), self));
      }
    }
    // If the partition had no owner, this node has only just asked for it, and reports no
    // lease before the next tick. So if n1 and n2 ask at once, they have time to hear of
    // each other, and the one that does not become the owner leaves before it starts to
    // work.
    return shouldBeMember && owner.isPresent();
  }
}

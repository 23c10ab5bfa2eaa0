package io.parley.node.erasure;

import io.parley.node.checkpoint.StateStorage;
import io.parley.node.erasure.ErasureStep.Stage;
import io.parley.persistence.JpaStore;
import io.parley.persistence.wipe.Marks;
import io.parley.persistence.wipe.Wipe;
import java.util.List;

/** The steps that remove what erased data leaves in a node's database. */
public final class DatabaseSteps {
  private DatabaseSteps() {}

  /**
   * Returns the steps in order. The last one clears the database's files. The node does that itself
   * for H2, whereas with {@code postgres} it waits for an administrator; see {@link ScriptStep}.
   */
  public static List<ErasureStep> of(
      JpaStore store, StateStorage states, Wipe wipe, Marks marks, boolean postgres) {
    return List.of(
        ErasureStep.pass(
            Stage.DATABASE,
            "keys",
            "The node is removing keys from its index.",
            store.lookupKeeper()::purge),
        ErasureStep.pass(
            Stage.DATABASE, "states", "The node is deleting discarded states.", states::sweepAll),
        ErasureStep.pass(
            Stage.DATABASE,
            "responses",
            "The node is wiping what it stores for idempotency keys.",
            wipe::requests),
        postgres
            ? new ScriptStep(marks)
            : ErasureStep.pass(
                Stage.DATABASE, "files", "The node is wiping its database's files.", wipe::files));
  }
}

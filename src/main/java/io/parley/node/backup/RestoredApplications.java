package io.parley.node.backup;

import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import java.util.List;
import java.util.Map;

/** What the applications add to a restore. No node runs yet. */
public interface RestoredApplications {
  /** Stages what keeps a restored copy from reaching the original's targets. */
  void isolateCopy(WriteBatch batch, Store store);

  /**
   * Stages the revocations that came after the restored time, and returns their number.
   *
   * @param later the last value of each record that was written after that time
   */
  default int revokeAgain(WriteBatch batch, Map<String, byte[]> later) {
    return 0;
  }

  /** What an administrator must do after the restore, as sentences without a full stop. */
  default List<String> stepsAfterRestore(Store store) {
    return List.of();
  }
}

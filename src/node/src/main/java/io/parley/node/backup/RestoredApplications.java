package io.parley.node.backup;

import io.parley.node.config.Settings;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import java.util.List;
import java.util.Map;

/**
 * What the applications, such as sinks and sites, add to the restore of a backup. These methods run
 * before the node starts, so they work directly on the store.
 */
public interface RestoredApplications {
  /**
   * Stages the writes that keep a test copy from acting as the original, by pausing its sinks and
   * its link to headquarters.
   */
  void isolateCopy(WriteBatch batch, Store store);

  /**
   * Stages the revocations that came after the restored time, and returns their number.
   *
   * @param later the last value of each record that was written after that time
   */
  default int revokeAgain(WriteBatch batch, Map<String, byte[]> later) {
    return 0;
  }

  /**
   * Whether the node sends its entries to another cluster, which keeps them if this node goes back
   * to a backup.
   */
  default boolean isLinked(Settings settings) {
    return false;
  }

  /** What an administrator must do after the restore, as sentences without a full stop. */
  default List<String> stepsAfterRestore(Store store) {
    return List.of();
  }
}

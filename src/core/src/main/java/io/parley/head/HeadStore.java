package io.parley.head;

import java.util.List;

/**
 * Port: where a node keeps its heads. Every method may throw {@link
 * io.parley.replica.StoreException}.
 */
public interface HeadStore {
  /** Reads all that was saved. */
  HeadsState load();

  /**
   * Saves these logs in place of their earlier states.
   *
   * @param durable whether they must survive a crash. Lost heads are signed or sent again
   */
  void save(List<SignedLog> logs, boolean durable);

  /** Durably replaces the list of keys. */
  void saveKeys(List<PublicKeys> keys);

  /** Returns once no power cut can undo a commit that the replica has shown so far. */
  void force();
}

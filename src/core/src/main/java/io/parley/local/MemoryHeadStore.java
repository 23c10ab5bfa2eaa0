package io.parley.local;

import io.parley.head.HeadStore;
import io.parley.head.HeadsState;
import io.parley.head.PublicKeys;
import io.parley.head.SignedLog;
import java.util.List;

/** Keeps heads in memory. Not thread-safe. */
public final class MemoryHeadStore implements HeadStore {
  private HeadsState state = HeadsState.EMPTY;

  /** Creates an empty store. */
  public MemoryHeadStore() {}

  @Override
  public HeadsState load() {
    return state;
  }

  @Override
  public void save(List<SignedLog> logs, boolean durable) {
    // Encoding and decoding loses what a database would lose: the superseded heads.
    for (SignedLog log : logs) {
      state =
          new HeadsState(
              state.logs().with(log.origin(), SignedLog.decode(log.encode())), state.keys());
    }
  }

  @Override
  public void saveKeys(List<PublicKeys> keys) {
    state = new HeadsState(state.logs(), keys);
  }

  @Override
  public void force() {}
}

package io.parley.node.export;

import io.parley.checkpoint.StateHead;
import io.parley.export.ExportHost;
import io.parley.node.checkpoint.StateStorage;
import io.parley.node.checkpoint.StateWriter;
import io.parley.node.config.Limit;
import io.parley.node.error.ReplicationException;
import io.parley.node.writer.Writes;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** A node's stored states, for exports and imports. */
record ExportStates(StateStorage storage, Limit bytes, Writes writer) implements ExportHost.States {
  @Override
  public Runnable pin(List<StateHead> states) {
    return storage.pin(states)::close;
  }

  @Override
  public boolean holds(StateHead state) {
    return storage.holds(state);
  }

  @Override
  public IntFunction<byte[]> read(StateHead state) {
    IntFunction<Optional<byte[]>> chunks = storage.localChunks(state);
    return index ->
        chunks
            .apply(index)
            .orElseThrow(
                () ->
                    new ReplicationException(
                        "The state "
                            + state.root().hex()
                            + " is damaged here. Export after its repair, or at another node."));
  }

  @Override
  public void store(StateHead state, Supplier<byte[]> chunks) {
    bytes.require(writer.state().usage().bytes(), state.size());
    try (StateWriter out = storage.writer()) {
      for (int i = 0; i < state.chunks(); i++) {
        byte[] chunk = chunks.get();
        out.write(chunk, 0, chunk.length);
      }
      storage.finish(out).close();
    }
  }
}

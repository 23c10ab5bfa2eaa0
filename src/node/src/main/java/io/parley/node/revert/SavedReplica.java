package io.parley.node.revert;

import io.parley.checkpoint.Checkpoint;
import io.parley.checkpoint.Chunk;
import io.parley.checkpoint.Snapshot;
import io.parley.node.checkpoint.StoredState;
import io.parley.node.checkpoint.StoredStates;
import io.parley.node.error.MergeConflictException;
import io.parley.node.error.StaleStateException;
import io.parley.replica.HeaderCell;
import io.parley.replica.NamedCell;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One node's snapshot in an automatic checkpoint. Snapshots are never merged, because each is of
 * its own moment and omits deletions.
 */
record SavedReplica(StoredStates states, HeaderCell header) {
  /**
   * @param node null: the preferred node if the checkpoint has its snapshot, or else the first
   */
  static SavedReplica of(
      StoredStates states, Checkpoint checkpoint, @Nullable String node, String preferred) {
    if (!checkpoint.barrier().automatic()) {
      throw new MergeConflictException(
          "The checkpoint \"%s\" holds an application's own states. Only an automatic checkpoint has the values of counters, registers, sets and maps."
              .formatted(checkpoint.id()));
    }
    SortedMap<String, HeaderCell> headers = checkpoint.headers();
    if (headers.isEmpty()) {
      throw new StaleStateException(
          "No node has submitted a snapshot to the checkpoint \"%s\". Wait for one, or choose another checkpoint."
              .formatted(checkpoint.id()));
    }
    String usual = headers.containsKey(preferred) ? preferred : headers.firstKey();
    return new SavedReplica(states, StoredStates.header(checkpoint, node == null ? usual : node));
  }

  /** Gives its cells, as one step of the progress. Each chunk is checked against the root first. */
  void read(Consumer<NamedCell> cells, Progress progress) {
    try (StoredState state = states.open(header.id(), header.node())) {
      if (!state.header().root().equals(header.root())) {
        throw new StaleStateException(
            "The checkpoint \"%s\" was replaced meanwhile. Try again.".formatted(header.id()));
      }
      Snapshot.read(new Chunks(state, progress), cells);
    } catch (IllegalArgumentException e) {
      throw new MergeConflictException(
          "The state of %s in \"%s\" is not a snapshot (%s). Choose another node."
              .formatted(header.node(), header.id(), e.getMessage()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    progress.nextStep();
  }

  /** A state's bytes, of which one chunk is in memory. */
  private static final class Chunks extends InputStream {
    private final StoredState state;
    private final Progress progress;
    private ByteBuffer chunk = ByteBuffer.allocate(0);
    private long position;

    Chunks(StoredState state, Progress progress) {
      this.state = state;
      this.progress = progress;
    }

    private boolean hasMore() throws IOException {
      long size = state.header().size();
      if (!chunk.hasRemaining() && position < size) {
        ByteArrayOutputStream next = new ByteArrayOutputStream(Chunk.SIZE);
        state.copy(position, Math.min(size, position + Chunk.SIZE), next);
        chunk = ByteBuffer.wrap(next.toByteArray());
        position += next.size();
        progress.at(position, size);
      }
      return chunk.hasRemaining();
    }

    @Override
    public int read() throws IOException {
      return hasMore() ? Byte.toUnsignedInt(chunk.get()) : -1;
    }

    @Override
    public int read(byte[] to, int from, int length) throws IOException {
      if (length > 0 && !hasMore()) {
        return -1;
      }
      int count = Math.min(length, chunk.remaining());
      chunk.get(to, from, count);
      return count;
    }
  }
}

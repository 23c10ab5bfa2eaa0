package io.parley.client.testing;

import io.parley.checkpoint.Chunk;
import io.parley.checkpoint.ChunkStore;
import io.parley.checkpoint.StateHead;
import io.parley.checkpoint.TransferMessage;
import io.parley.hazelcast.ReceivedTransfer;
import io.parley.local.LocalNetwork;
import io.parley.local.MemoryChunkStore;
import io.parley.merkle.Hash;
import io.parley.node.DataServices;
import io.parley.node.checkpoint.StateHost;
import io.parley.node.checkpoint.StateStorage;
import io.parley.node.group.PartitionStates;
import io.parley.replica.PartitionCheckpoint;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Stores the bytes of processors' states for each node of the in-memory cluster, and copies them
 * between connected nodes. For one thread at a time.
 */
final class MemoryStates {
  private record Disk(
      MemoryNode node,
      MemoryChunkStore chunks,
      Queue<ReceivedTransfer> inbox,
      StateStorage storage,
      PartitionStates states) {}

  private final LocalNetwork network;
  private final Map<String, Disk> disks = new LinkedHashMap<>();
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private boolean running;

  MemoryStates(LocalNetwork network, Collection<MemoryNode> nodes) {
    this.network = network;
    nodes.forEach(this::add);
  }

  private void add(MemoryNode node) {
    String id = node.state().current().node();
    MemoryChunkStore chunks = new MemoryChunkStore();
    Queue<ReceivedTransfer> inbox = new ArrayDeque<>();
    StateStorage storage =
        new StateStorage(
            chunks,
            new StateHost(node::state, node.keptStates(), () -> peers(id), () -> false, () -> 0),
            (to, message) -> send(id, to, message),
            (max, bytes) -> Stream.ofNullable(inbox.poll()).toList(),
            new Random(disks.size()),
            this::execute);
    DataServices data = node.data();
    PartitionStates states =
        new PartitionStates(
            data.settings(),
            data.limits().bytes(),
            data.groups(),
            data.batches(),
            node::state,
            storage,
            network::time);
    disks.put(id, new Disk(node, chunks, inbox, storage, states));
  }

  PartitionStates of(MemoryNode node) {
    return disk(node.state().current().node()).states();
  }

  private Disk disk(String id) {
    return Objects.requireNonNull(disks.get(id), id);
  }

  private Set<String> peers(String id) {
    return disks.keySet().stream()
        .filter(other -> !other.equals(id) && network.connected(id, other))
        .collect(Collectors.toSet());
  }

  private void send(String from, String to, TransferMessage message) {
    disk(to).inbox().add(new ReceivedTransfer(from, message));
    disk(to).storage().wakeUp();
  }

  /**
   * Runs a task and all tasks that it causes, so that a restore never has to wait. A task that is
   * added during another one is queued, so that none runs inside another.
   */
  private void execute(Runnable task) {
    tasks.add(task);
    if (!running) {
      running = true;
      try {
        while (!tasks.isEmpty()) {
          tasks.remove().run();
        }
      } finally {
        running = false;
      }
    }
  }

  /** Lets each node fetch what its peers have, and remove what it no longer needs. */
  void settle() {
    long before;
    do {
      before = bytesEverStored();
      disks.values().forEach(disk -> disk.storage().tick());
    } while (bytesEverStored() != before);
    for (Disk disk : disks.values()) {
      disk.states().expireUploads();
      boolean more = true;
      while (more) {
        more = disk.storage().sweep();
      }
    }
  }

  private long bytesEverStored() {
    return disks.values().stream().mapToLong(disk -> disk.chunks().bytesEverStored()).sum();
  }

  /** See {@link InMemoryCluster#damageCheckpoint}. */
  void damage(String node, String group, int partition) {
    MemoryChunkStore chunks = disk(node).chunks();
    List<List<Hash>> intact =
        disk(node).node().data().groups().get(group).partition(partition).checkpoints().stream()
            .map(checkpoint -> names(chunks, checkpoint))
            .filter(
                names ->
                    !names.isEmpty() && names.stream().allMatch(name -> isIntact(chunks, name)))
            .toList();
    if (intact.isEmpty()) {
      throw new IllegalStateException(
          "Partition %d of group \"%s\" has no intact state at %s"
              .formatted(partition, group, node));
    }
    // Checkpoints share equal chunks. Damaging the newest one's least shared chunk spares the older
    // checkpoints if that is possible.
    Comparator<Hash> byUse =
        Comparator.comparingLong(
            name -> intact.stream().filter(names -> names.contains(name)).count());
    chunks.damage(Collections.min(intact.get(0), byUse));
  }

  private static List<Hash> names(ChunkStore chunks, PartitionCheckpoint checkpoint) {
    return checkpoint.states().stream()
        .flatMap(state -> chunks.chunks(state.root(), 0, StateHead.MAX_CHUNKS).stream())
        .toList();
  }

  private static boolean isIntact(ChunkStore chunks, Hash name) {
    return chunks.chunk(name).filter(bytes -> new Chunk(name, bytes).intact()).isPresent();
  }
}

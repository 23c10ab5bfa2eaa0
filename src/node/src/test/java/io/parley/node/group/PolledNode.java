package io.parley.node.group;

import io.parley.gossip.GossipStatus;
import io.parley.group.Group;
import io.parley.group.Groups;
import io.parley.group.Members;
import io.parley.group.Progress;
import io.parley.local.MemoryStore;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Writes;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Identity;
import io.parley.replica.LogIndex;
import io.parley.replica.NewEntry;
import io.parley.replica.Partitions;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.Replicas;
import io.parley.replica.WriteBatch;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A replica with the group "g": four partitions of the stream "orders". It counts index reads. */
public final class PolledNode implements Writes {
  static final int PARTITIONS = 4;
  private static final Map<Integer, String> KEYS = keyOfEachPartition();

  public final Replica replica = Replicas.open("a");
  public final LogIndex index;
  long now = Replicas.NOW;
  int indexReads;
  RuntimeException indexFailure;

  public PolledNode() {
    index =
        (LogIndex)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {LogIndex.class},
                (proxy, method, arguments) -> {
                  if (Set.of("generation", "cuts", "earliest").contains(method.getName())) {
                    return method.invoke(((MemoryStore) replica.store()).index(), arguments);
                  }
                  indexReads++;
                  if (indexFailure != null) {
                    throw indexFailure;
                  }
                  return method.invoke(((MemoryStore) replica.store()).index(), arguments);
                });
    commit(
        batch ->
            Groups.put(
                batch, "g", new Groups.Options(List.of("orders"), PARTITIONS, 0, null, 1, null)));
  }

  public WriteBatch commit(Consumer<WriteBatch> writes) {
    return Replicas.write(replica, now, writes);
  }

  Group group() {
    return Group.get(replica.store()::named, "g", now);
  }

  void renew(String member) {
    commit(batch -> Members.renew(batch, "g", member, Set.of()));
  }

  /** Stores progress of the member "m". */
  void progress(Consumer<Progress> change) {
    commit(
        batch -> change.accept(new Progress(batch, index, "g", group().epoch().toString(), "m")));
  }

  private static Map<Integer, String> keyOfEachPartition() {
    Map<Integer, String> keys = new HashMap<>();
    WriteBatch batch = Replicas.open("keys").begin(Replicas.NOW);
    for (int i = 0; keys.size() < PARTITIONS; i++) {
      Entry entry =
          batch.append(
              new NewEntry("orders", "a/b", new byte[0], new EntryAttributes("k" + i, null, null)));
      keys.put(Partitions.of(entry, PARTITIONS), "k" + i);
    }
    return keys;
  }

  static NewEntry entry(String stream, int partition, Identity identity, int size) {
    EntryAttributes attributes = new EntryAttributes(KEYS.get(partition), identity, null);
    return new NewEntry(stream, "a/b", new byte[size], attributes);
  }

  public Entry append(int partition) {
    return append(entry("orders", partition, null, 1));
  }

  Entry append(NewEntry entry) {
    return commit(batch -> batch.append(entry)).changes().entries().get(0);
  }

  @Override
  public ReplicaState state() {
    return replica.state();
  }

  @Override
  public GossipStatus status() {
    throw new UnsupportedOperationException();
  }

  @Override
  public <T> CompletableFuture<T> submit(Operation<T> operation, int bytes) {
    return write(operation, bytes);
  }

  @Override
  public <T> CompletableFuture<T> write(Operation<T> operation, int bytes) {
    throw new AssertionError("Polls and lag write nothing");
  }
}

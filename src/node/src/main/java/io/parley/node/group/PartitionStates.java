package io.parley.node.group;

import io.parley.checkpoint.Chunk;
import io.parley.checkpoint.StateHead;
import io.parley.crdt.VersionVector;
import io.parley.group.Group;
import io.parley.group.Partition;
import io.parley.node.checkpoint.KeptStates;
import io.parley.node.checkpoint.Pins;
import io.parley.node.checkpoint.StateStorage;
import io.parley.node.checkpoint.StateWriter;
import io.parley.node.config.Limit;
import io.parley.node.config.LimitSettings;
import io.parley.node.config.Settings;
import io.parley.node.error.StateMissingException;
import io.parley.node.state.BatchService;
import io.parley.node.writer.Bulkhead;
import io.parley.node.writer.Write;
import io.parley.replica.FailedEntry;
import io.parley.replica.PartitionCheckpoint;
import io.parley.replica.ReplicaState;
import io.parley.replica.StateRef;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Stores the states of a consumer group's partitions. A member first uploads each state, and then
 * commits a checkpoint that names them together with its cursor. Thread-safe.
 */
public final class PartitionStates {
  /** What a state, a parked entry or an origin of the cursor takes in the write queue, at most. */
  private static final int ITEM_BYTES = 500;

  /** What an owner asks to store as one unit. */
  public record Submission(
      String epoch,
      String member,
      VersionVector cursor,
      List<StateRef> states,
      List<FailedEntry> parked,
      long durationMillis) {}

  private final GroupService groups;
  private final BatchService batches;
  private final Supplier<ReplicaState> replica;
  private final StateStorage storage;
  private final Limit storedBytes;
  private final Bulkhead requests;
  private final PendingUploads pending;
  private final Savepoints savepoints;

  /** {@code elapsed} is a monotonic clock in microseconds. */
  public PartitionStates(
      Settings settings,
      Limit storedBytes,
      GroupService groups,
      BatchService batches,
      Supplier<ReplicaState> replica,
      StateStorage storage,
      LongSupplier elapsed) {
    this.groups = groups;
    this.batches = batches;
    this.replica = replica;
    this.storage = storage;
    this.storedBytes = storedBytes;
    this.requests =
        new Bulkhead(
            "state transfers (" + LimitSettings.MAX_GROUP_TRANSFERS.name() + ")",
            settings.get(LimitSettings.MAX_GROUP_TRANSFERS));
    this.pending = new PendingUploads(settings.get(LimitSettings.MAX_GROUP_STATE), elapsed);
    this.savepoints = new Savepoints(settings, storedBytes, groups, replica, storage, requests);
  }

  public Savepoints savepoints() {
    return savepoints;
  }

  public PartitionStateReader reader() {
    return new PartitionStateReader(groups, storage, requests);
  }

  /** Call it regularly. */
  public void expireUploads() {
    pending.expire();
  }

  /** Stores a state as it arrives, for a later checkpoint. Empty if it has no bytes. */
  public Optional<StateHead> upload(
      String user, Group group, int partition, Optional<StatePatch> patch, InputStream body)
      throws IOException {
    Set<StateHead> usable = usable(group, partition);
    Bulkhead.Permit permit = requests.take(user);
    try (permit;
        StateWriter writer = storage.writer()) {
      long size = patch.isPresent() ? apply(patch.get(), usable, body, writer) : copy(body, writer);
      if (size == 0) {
        return Optional.empty();
      }
      StateHead state = writer.head();
      if (!usable.contains(state)) {
        storedBytes.require(replica.get().usage().bytes() + pending.bytes(), size);
      }
      pending.add(PendingUploads.Target.of(group, partition), state, storage.finish(writer));
      return Optional.of(state);
    }
  }

  private static long copy(InputStream body, StateWriter writer) throws IOException {
    long size = 0;
    byte[] buffer = new byte[Chunk.SIZE];
    for (int n = body.read(buffer); n >= 0; n = body.read(buffer)) {
      writer.write(buffer, 0, n);
      size += n;
    }
    return size;
  }

  private long apply(StatePatch patch, Set<StateHead> usable, InputStream body, StateWriter writer)
      throws IOException {
    StateHead base =
        usable.stream()
            .filter(state -> state.root().equals(patch.base()))
            .findFirst()
            .orElseThrow(patch::baseMissing);
    Pins.Pin pin = storage.pin(List.of(base));
    try (pin) {
      patch.apply(base, storage.localChunks(base), body, writer);
    }
    return patch.size();
  }

  /** Commits a checkpoint if this node holds all its bytes, and returns the latest one. */
  public CompletionStage<PartitionCheckpoint> checkpoint(
      Group group, int partition, Submission unit) {
    // The commit checks these too, but a former owner should not be told to upload again.
    group.requireEpoch(unit.epoch());
    group.requireOwner(unit.member(), partition);
    List<StateHead> states = KeptStates.heads(unit.states());
    Pins.Pin pin = storage.pin(states);
    try {
      requireHeld(unit.states(), usable(group, partition));
      return batches
          .commit(writing(group, partition, unit))
          .whenComplete(
              (stored, failure) -> {
                pin.close();
                if (failure == null) {
                  pending.release(PendingUploads.Target.of(group, partition), states);
                }
              });
    } catch (RuntimeException e) {
      pin.close();
      throw e;
    }
  }

  private Write<PartitionCheckpoint> writing(Group group, int partition, Submission unit) {
    Set<StateHead> kept = kept(group.partition(partition));
    long added =
        KeptStates.heads(unit.states()).stream()
            .filter(state -> !kept.contains(state))
            .mapToLong(StateHead::size)
            .sum();
    int items = unit.states().size() + unit.parked().size() + unit.cursor().size();
    List<FailedEntry> parked = groups.errors().toStore(group.partition(partition), unit.parked());
    return groups.changing(
        group,
        items * ITEM_BYTES,
        batch -> {
          if (added > 0) {
            storedBytes.require(batch.usage().bytes(), added);
          }
          return groups
              .progress(batch, group.name(), unit.epoch(), unit.member())
              .checkpoint(partition, unit.cursor(), unit.states(), parked, unit.durationMillis());
        });
  }

  private void requireHeld(List<StateRef> states, Set<StateHead> usable) {
    for (StateRef state : states) {
      if (!KeptStates.heads(List.of(state)).stream()
          .allMatch(head -> usable.contains(head) && storage.holds(head))) {
        throw new StateMissingException(
            "This node does not hold state \"%s\" (%d bytes, root %s) for this partition; upload it here"
                .formatted(state.name(), state.size(), state.root().hex()));
      }
    }
  }

  /**
   * The states that a request may name. Any other root could expose the state of another partition.
   */
  private Set<StateHead> usable(Group group, int partition) {
    Set<StateHead> usable = new HashSet<>(pending.of(PendingUploads.Target.of(group, partition)));
    usable.addAll(kept(group.partition(partition)));
    return usable;
  }

  static Set<StateHead> kept(Partition partition) {
    return partition.checkpoints().stream()
        .flatMap(checkpoint -> KeptStates.heads(checkpoint.states()).stream())
        .collect(Collectors.toSet());
  }
}

package io.parley.node.group;

import io.parley.checkpoint.StateHead;
import io.parley.group.Group;
import io.parley.group.Partition;
import io.parley.merkle.Hash;
import io.parley.node.checkpoint.KeptStates;
import io.parley.node.checkpoint.Pins;
import io.parley.node.checkpoint.StateStorage;
import io.parley.node.checkpoint.StateVerifier;
import io.parley.node.error.CheckpointVerificationFailedException;
import io.parley.node.error.ReplicationException;
import io.parley.node.error.StateMissingException;
import io.parley.node.error.UnknownNameException;
import io.parley.node.writer.Bulkhead;
import io.parley.replica.PartitionCheckpoint;
import io.parley.replica.StateRef;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads the states that members of a consumer group have stored with their cursors, and finds the
 * checkpoint from which a partition's new owner continues. Thread-safe.
 */
public final class PartitionStateReader {
  private static final System.Logger LOG = System.getLogger(PartitionStateReader.class.getName());

  /** How long a request waits for peers. Enough for a state of the default maximum size. */
  private static final Duration FETCH = Duration.ofSeconds(3);

  private final GroupService groups;
  private final StateStorage storage;
  private final Bulkhead requests;

  PartitionStateReader(GroupService groups, StateStorage storage, Bulkhead requests) {
    this.groups = groups;
    this.storage = storage;
    this.requests = requests;
  }

  /** States that stay readable until this is closed. Close it exactly once. */
  public final class OpenStates implements AutoCloseable {
    private final List<StateHead> states;
    private final Bulkhead.Permit permit;
    private final Pins.Pin pin;

    private OpenStates(String user, List<StateHead> states) {
      this.states = states;
      this.permit = states.isEmpty() ? () -> {} : requests.take(user);
      this.pin = storage.pin(states);
    }

    public long size() {
      return states.stream().mapToLong(StateHead::size).sum();
    }

    public void copy(OutputStream out) throws IOException {
      for (StateHead state : states) {
        storage.copy(state, out);
      }
    }

    @Override
    public void close() {
      pin.close();
      permit.close();
    }
  }

  /** Finds the latest checkpoint that verifies. Blocks while peers are asked for its bytes. */
  public Restoration restore(String user, Group group, int partition) {
    List<Restoration.Skipped> skipped = new ArrayList<>();
    long deadline = System.nanoTime() + FETCH.toNanos();
    for (PartitionCheckpoint checkpoint : group.partition(partition).checkpoints()) {
      try (OpenStates open = new OpenStates(user, KeptStates.heads(checkpoint.states()))) {
        Optional<StateVerifier.Fault> fault = verify(group, partition, open.states, deadline);
        if (fault.isEmpty()) {
          return new Restoration(Optional.of(checkpoint), skipped);
        }
        Restoration.Result reason =
            fault.get().damaged() ? Restoration.Result.DAMAGED : Restoration.Result.UNAVAILABLE;
        String detail = describe(checkpoint.states(), fault.get());
        LOG.log(
            System.Logger.Level.WARNING,
            "Skipping checkpoint %d of group %s, partition %d. %s"
                .formatted(checkpoint.number(), group.name(), partition, detail));
        skipped.add(new Restoration.Skipped(checkpoint, reason, detail));
      }
    }
    return new Restoration(Optional.empty(), skipped);
  }

  /**
   * Opens one state. It is verified first, because the HTTP status cannot change once bytes are
   * sent.
   *
   * @param root empty for the latest checkpoint's
   */
  public OpenStates open(
      String user, Group group, int partition, String name, Optional<Hash> root) {
    List<StateRef> state = List.of(find(group.partition(partition), name, root));
    OpenStates open = new OpenStates(user, KeptStates.heads(state));
    try {
      requireIntact(group, partition, state);
      return open;
    } catch (RuntimeException e) {
      open.close();
      throw e;
    }
  }

  /**
   * Opens the states of one checkpoint of each partition. It verifies only those that are not whole
   * here, because all of them could take minutes. Copying still checks each chunk.
   */
  OpenStates openAll(String user, Group group, List<PartitionCheckpoint> checkpoints) {
    OpenStates open =
        new OpenStates(
            user,
            checkpoints.stream().flatMap(one -> KeptStates.heads(one.states()).stream()).toList());
    try {
      for (int partition = 0; partition < checkpoints.size(); partition++) {
        List<StateRef> states = checkpoints.get(partition).states();
        if (!KeptStates.heads(states).stream().allMatch(storage::holds)) {
          requireIntact(group, partition, states);
        }
      }
      return open;
    } catch (RuntimeException e) {
      open.close();
      throw e;
    }
  }

  private void requireIntact(Group group, int partition, List<StateRef> pinned) {
    Optional<StateVerifier.Fault> fault =
        verify(group, partition, KeptStates.heads(pinned), System.nanoTime() + FETCH.toNanos());
    if (fault.isPresent()) {
      String detail = describe(pinned, fault.get());
      throw fault.get().damaged()
          ? new CheckpointVerificationFailedException(detail)
          : new ReplicationException(detail);
    }
  }

  private Optional<StateVerifier.Fault> verify(
      Group group, int partition, List<StateHead> pinned, long deadline) {
    Optional<StateVerifier.Fault> fault = storage.verifier().verify(pinned, deadline);
    // A state that was swept since the partition was read is not damaged.
    if (fault.isPresent()
        && !PartitionStates.kept(groups.get(group.name()).partition(partition))
            .contains(fault.get().state())) {
      throw new ReplicationException("The checkpoint was replaced while it was read; retry");
    }
    return fault;
  }

  private static StateRef find(Partition partition, String name, Optional<Hash> root) {
    if (root.isEmpty()) {
      List<StateRef> latest = partition.latest().states();
      return latest.stream()
          .filter(state -> state.name().equals(name))
          .findFirst()
          .orElseThrow(
              () ->
                  new UnknownNameException(
                      "state: got \"%s\", want one of %s"
                          .formatted(name, latest.stream().map(StateRef::name).toList())));
    }
    return partition.checkpoints().stream()
        .flatMap(checkpoint -> checkpoint.states().stream())
        .filter(state -> state.name().equals(name) && state.root().equals(root.get()))
        .findFirst()
        .orElseThrow(
            () ->
                new StateMissingException(
                    "No kept checkpoint has state \"%s\" with root %s; restore again"
                        .formatted(name, root.get().hex())));
  }

  private static String describe(List<StateRef> states, StateVerifier.Fault fault) {
    StateRef state =
        states.stream()
            .filter(one -> one.root().equals(fault.state().root()))
            .findFirst()
            .orElseThrow();
    return "State \"%s\" %s this node: %s, and no peer sent a copy"
        .formatted(
            state.name(), fault.damaged() ? "is damaged at" : "has not reached", fault.detail());
  }
}

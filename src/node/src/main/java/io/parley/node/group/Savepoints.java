package io.parley.node.group;

import io.parley.checkpoint.StateHead;
import io.parley.crdt.VersionVector;
import io.parley.group.Group;
import io.parley.group.GroupRefusedException;
import io.parley.group.savepoint.internal.LaterEntries;
import io.parley.group.savepoint.internal.Load;
import io.parley.group.savepoint.internal.Savepoint;
import io.parley.group.savepoint.internal.SavepointFile;
import io.parley.node.checkpoint.Pins;
import io.parley.node.checkpoint.StateStorage;
import io.parley.node.checkpoint.StateWriter;
import io.parley.node.config.Limit;
import io.parley.node.config.LimitSettings;
import io.parley.node.config.Settings;
import io.parley.node.error.LimitReachedException;
import io.parley.node.writer.Bulkhead;
import io.parley.node.writer.Write;
import io.parley.replica.FailedEntry;
import io.parley.replica.GroupDefinition;
import io.parley.replica.LogIndex;
import io.parley.replica.PartitionCheckpoint;
import io.parley.replica.ReplicaState;
import io.parley.replica.StateRef;
import io.parley.replica.Store;
import io.parley.replica.Usage;
import io.parley.text.internal.Warning;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Saves and loads savepoints. A savepoint is a file with a consumer group's definition, cursors,
 * parked entries and states, and a load sets a group back to it. States are streamed in pieces.
 * Thread-safe.
 */
public final class Savepoints {
  /** Commits a load, and may wrap it, such as in an idempotency key. */
  public interface Commit<T> {
    CompletionStage<T> of(SavepointFile file, Write<Result> write);
  }

  /** The loaded group as its batch sees it, and what it may miss. */
  public record Result(Group group, List<Warning> warnings) {}

  /** A file that stays readable until it is closed. Close it exactly once. */
  public static final class Saved implements AutoCloseable {
    private final byte[] start;
    private final PartitionStateReader.OpenStates states;

    private Saved(byte[] start, PartitionStateReader.OpenStates states) {
      this.start = start;
      this.states = states;
    }

    public long size() {
      return start.length + states.size();
    }

    public void copy(OutputStream out) throws IOException {
      out.write(start);
      states.copy(out);
    }

    @Override
    public void close() {
      states.close();
    }
  }

  /** The savepoint as it will be loaded, and the check of the entries after its cursors. */
  private record Checked(Savepoint savepoint, LaterEntries later) {}

  private final GroupService groups;
  private final Supplier<ReplicaState> replica;
  private final StateStorage storage;
  private final Limit storedBytes;
  private final Bulkhead requests;
  private final int maxStateBytes;

  Savepoints(
      Settings settings,
      Limit storedBytes,
      GroupService groups,
      Supplier<ReplicaState> replica,
      StateStorage storage,
      Bulkhead requests) {
    this.groups = groups;
    this.replica = replica;
    this.storage = storage;
    this.requests = requests;
    this.storedBytes = storedBytes;
    this.maxStateBytes = settings.get(LimitSettings.MAX_GROUP_STATE);
  }

  /**
   * Opens the file of a new savepoint. It writes nothing.
   *
   * @param source reads the group anew, and checks the caller's rights
   */
  public Saved save(String user, Supplier<Group> source) {
    Group group = source.get();
    GroupService.requireOfUsers(groups.store()::named, group.name());
    Savepoint savepoint = Savepoint.take(groups.store(), source);
    // Refuse to save a group that has missed entries. A load would hide that loss, because it
    // notices only the entries that expire after the save.
    Overruns overruns = new Overruns(groups.store());
    List<VersionVector> cursors =
        savepoint.checkpoints().stream().map(PartitionCheckpoint::cursor).toList();
    if (overruns.any(group, cursors) || overruns.anySinceLoad(group, cursors)) {
      throw new GroupRefusedException(
          GroupRefusedException.Reason.CONFLICT,
          "A hard limit, or an expiry during a load, has removed entries that group \"%s\" has yet to handle; save it once its members have caught up"
              .formatted(group.name()));
    }
    byte[] start = SavepointFile.start(savepoint);
    return new Saved(
        start,
        new PartitionStateReader(groups, storage, requests)
            .openAll(user, group, savepoint.checkpoints()));
  }

  /**
   * Stores a file's states, and then commits the load.
   *
   * @param allowed may refuse the caller the savepoint's streams
   * @param discardExpired whether to give up expired parked entries, and lost entries
   */
  public <T> CompletionStage<T> load(
      String user,
      String name,
      InputStream body,
      Consumer<GroupDefinition> allowed,
      boolean discardExpired,
      Commit<T> commit)
      throws IOException {
    GroupService.requireOfUsers(groups.store()::named, name);
    List<Pins.Pin> pins = new ArrayList<>();
    Bulkhead.Permit permit = requests.take(user);
    try (permit) {
      SavepointFile file = new SavepointFile(body);
      allowed.accept(file.savepoint().definition());
      return commit
          .of(file, prepare(name, file, discardExpired, pins))
          .whenComplete((done, failure) -> pins.forEach(Pins.Pin::close));
    } catch (IOException | RuntimeException e) {
      pins.forEach(Pins.Pin::close);
      throw e;
    }
  }

  private Write<Result> prepare(
      String name, SavepointFile file, boolean discardExpired, List<Pins.Pin> pins)
      throws IOException {
    // The checks run twice: first to refuse before the states are uploaded, and then for the
    // commit.
    Savepoint saved = file.savepoint();
    Checked checked;
    List<Warning> warnings;
    try {
      check(name, saved, discardExpired);
      requireRoom(groups.store()::named, replica.get().usage(), name, saved);
      for (StateRef state : saved.states()) {
        try (StateWriter writer = storage.writer()) {
          file.read(
              state, bytes -> writer.write(bytes, 0, bytes.length), () -> writer.head().root());
          pins.add(storage.finish(writer));
        }
      }
      file.end();
      // Retention has gone on during the upload.
      checked = check(name, saved, discardExpired);
      warnings =
          new LostEntries(checked.savepoint(), groups.log().index(), LostEntries.MAX_BYTES)
              .check(groups.store().visible(replica.get()).version(), discardExpired);
    } catch (GroupRefusedException | LimitReachedException refusal) {
      // Refuse on the writer, where a retry with an idempotency key gets its first response.
      return new Write<>(
          batch -> {
            throw refusal;
          },
          0);
    }
    return groups.replacing(
        name,
        file.headerBytes(),
        batch -> {
          checked.later().requireNoNewExpiry(batch);
          requireRoom(batch::named, batch.usage(), name, saved);
          Load.stage(batch, name, checked.savepoint());
          return new Result(Group.get(batch, name), warnings);
        });
  }

  /** Checks that the log still has what the savepoint needs. It may read the archive. */
  private Checked check(String name, Savepoint saved, boolean discardExpired) {
    Store store = groups.store();
    ReplicaState state = store.visible(replica.get());
    LogIndex index = groups.log().index();
    Savepoint corrected = Load.check(store::named, state.version(), name, saved);
    Load.requireSameLogs(store, corrected);
    LaterEntries later = new LaterEntries(store, corrected);
    later.requireKept(index, replica);
    return new Checked(
        corrected.withParked(
            parked ->
                parked.stream()
                    .filter(one -> stays(one, later.hasExpired(index, one.ref()), discardExpired))
                    .map(this::withoutErasedError)
                    .toList()),
        later);
  }

  /** Whether a parked entry stays. An expired one fails the load, unless the caller gives it up. */
  private static boolean stays(FailedEntry parked, boolean expired, boolean discardExpired) {
    if (expired && !discardExpired) {
      throw new GroupRefusedException(
          GroupRefusedException.Reason.CONFLICT,
          "Entry %s is parked in the savepoint and has expired, so it cannot be replayed; to give up such entries, add discardExpired=true"
              .formatted(parked.ref()));
    }
    return !expired;
  }

  private FailedEntry withoutErasedError(FailedEntry one) {
    String error = groups.errors().toStore(one.ref(), one.error());
    return new FailedEntry(one.ref(), one.tries(), error, one.time(), one.parked());
  }

  /** The load frees the group's present states, so only the growth counts. */
  private void requireRoom(Group.Cells cells, Usage usage, String name, Savepoint saved) {
    long largest =
        saved.checkpoints().stream().mapToLong(PartitionCheckpoint::bytes).max().orElse(0);
    if (largest > maxStateBytes) {
      throw new GroupRefusedException(
          GroupRefusedException.Reason.TOO_MANY,
          "A partition of the savepoint has %d bytes of state, and this node allows %d; raise %s"
              .formatted(largest, maxStateBytes, LimitSettings.MAX_GROUP_STATE.name()));
    }
    // The time 0 is a dummy. It would decide only which leases are valid.
    long present =
        Group.find(cells, name, 0).stream()
            .flatMap(group -> group.partitions().stream())
            .flatMap(partition -> PartitionStates.kept(partition).stream())
            .mapToLong(StateHead::size)
            .sum();
    long added = saved.states().stream().mapToLong(StateRef::size).sum() - present;
    if (added > 0) {
      storedBytes.require(usage.bytes(), added);
    }
  }
}

package io.parley.node.group;

import io.parley.archive.ArchiveException;
import io.parley.crdt.VersionVector;
import io.parley.group.Group;
import io.parley.group.GroupRefusedException;
import io.parley.group.Groups;
import io.parley.group.Partition;
import io.parley.group.Progress;
import io.parley.group.internal.EntryTimes;
import io.parley.merkle.Hash;
import io.parley.node.config.Limit;
import io.parley.node.erasure.ErasedErrors;
import io.parley.node.error.MergeConflictException;
import io.parley.node.state.CellService;
import io.parley.node.state.WholeLog;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Write;
import io.parley.replica.CellKinds;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.FailedEntry;
import io.parley.replica.GroupCell;
import io.parley.replica.GroupDefinition;
import io.parley.replica.NamedCell;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.Owner;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads consumer groups from the store, and prepares their writes. A group divides the entries of
 * some streams into partitions, leases each partition to one member, and stores a cursor for it.
 * Thread-safe.
 */
public final class GroupService {
  /** Begins the name of a sink's group. */
  public static final String OF_SINK = "sink.";

  /** The group that keeps a site's entries until headquarters has them. */
  public static final String OF_LINK = "link.hq";

  private static final Limit GROUPS = Limit.fixed("groups", 1000);

  /** Is told of a rewind in its batch, with the group and its cursor from before. */
  public interface RewindListener {
    /** {@code overrun} says whether a hard limit had overtaken the cursor. */
    void rewound(
        WriteBatch batch,
        Group ended,
        VersionVector cursor,
        long start,
        Skipped skipped,
        boolean overrun);
  }

  private final CellService cells;
  private final Store store;
  private final WholeLog log;
  private final Limit userGroups;
  private final LongSupplier time;
  private volatile RewindListener rewinds = (batch, ended, cursor, start, skipped, overrun) -> {};

  /** {@code time} gives the node's time in microseconds, which leases are compared with. */
  public GroupService(
      CellService cells, Store store, WholeLog log, Limit userGroups, LongSupplier time) {
    this.cells = cells;
    this.store = store;
    this.log = log;
    this.userGroups = userGroups;
    this.time = time;
  }

  public void onRewind(RewindListener listener) {
    rewinds = listener;
  }

  public RewindListener rewindListener() {
    return rewinds;
  }

  /** Refuses an unknown group. */
  public Group get(String name) {
    return Group.get(store::named, name, time.getAsLong());
  }

  /** All groups, by name. */
  public List<Group> all() {
    return Group.all(store, time.getAsLong());
  }

  /**
   * Whether a sink has this name for its group. Only a name with {@link #OF_SINK} costs a query.
   */
  public boolean isOfSink(String name) {
    return isOfSink(store::named, name);
  }

  private static boolean isOfSink(Group.Cells cells, String name) {
    var definitions = CellKinds.definitions();
    // No sink's name is empty or begins with punctuation.
    return name.startsWith(OF_SINK)
        && name.length() > OF_SINK.length()
        && Character.isLetterOrDigit(name.charAt(OF_SINK.length()))
        && cells.named(definitions.kind(), definitions.cellName("sink", sinkOf(name))).stream()
            .anyMatch(cell -> definitions.read(cell) != null);
  }

  /** The sink that has this name for its group. */
  public static Optional<String> sinkOf(Group.Cells cells, String group) {
    return isOfSink(cells, group) ? Optional.of(sinkOf(group)) : Optional.empty();
  }

  private static String sinkOf(String group) {
    return group.substring(OF_SINK.length());
  }

  /** Refuses a sink's group, because another member or definition could make it skip entries. */
  public void requireNoSink(String name) {
    requireNoSink(store::named, name);
  }

  /** As {@link #requireNoSink(String)}, and also sees a sink that is being created. */
  public static void requireNoSink(Group.Cells cells, String name) {
    if (isOfSink(cells, name)) {
      throw new MergeConflictException(
          "Group \"%s\" belongs to a sink, which alone may consume or change it. Use /sinks/%s"
              .formatted(name, sinkOf(name)));
    }
  }

  /**
   * Refuses the groups that Parley keeps for itself. Their cursors belong to a table or to
   * headquarters, which a savepoint does not include.
   */
  static void requireOfUsers(Group.Cells cells, String name) {
    requireNoSink(cells, name);
    if (name.equals(OF_LINK)) {
      throw new MergeConflictException(
          "Group \"%s\" belongs to the link to headquarters, which keeps its own position, so it has no savepoints"
              .formatted(name));
    }
  }

  Store store() {
    return store;
  }

  /** The log that the groups read. */
  public WholeLog log() {
    return log;
  }

  /** The entry as this node's database has it. */
  public Optional<Entry> entry(EntryRef ref) {
    return store.entries(ref.origin(), ref.version() - 1, ref.version(), 1, 1).stream().findFirst();
  }

  /**
   * Creates a group or changes its settings. The result says whether it is new.
   *
   * @param tenant a restricted caller's name, who then owns a new group
   * @param check may refuse the definition of the existing group, or else of the new one
   */
  public Write<Boolean> putting(
      String name,
      @Nullable String tenant,
      Consumer<GroupDefinition> check,
      Function<WriteBatch, Groups.Options> options) {
    return cells.writing(
        GroupCell.KIND,
        name,
        batch -> {
          Groups.Options asked = options.apply(batch);
          Optional<Group> present = Group.find(batch::named, name, batch.now());
          check.accept(
              present.map(Group::definition).orElseGet(() -> asked.applyTo(Groups.DEFAULTS)));
          if (present.isEmpty()) {
            create(batch, name, tenant, asked);
            return true;
          }
          return Groups.put(batch, name, asked);
        });
  }

  private void create(
      WriteBatch batch, String name, @Nullable String tenant, Groups.Options asked) {
    List<GroupCell> live = live(batch);
    GROUPS.require(live.size(), 1);
    // A group gets no owner if its creator is unrestricted.
    if (tenant == null) {
      Groups.put(batch, name, asked);
      return;
    }
    Hash user = Owner.hashOf(tenant);
    Map<String, Owner> owners = batch.owners().all();
    userGroups.require(
        live.stream().filter(one -> owns(owners.get(Owner.ofGroup(one.name())), user, one)).count(),
        1);
    batch.together(
        () -> {
          Groups.put(batch, name, asked);
          batch.owners().put(Owner.ofGroup(name), user, Group.get(batch, name).cell().generation());
        });
  }

  /** Whether a user has created the group while being restricted. */
  public static boolean isOwner(WriteBatch batch, String name, String user) {
    return owns(
        batch.owners().of(Owner.ofGroup(name)).orElse(null),
        Owner.hashOf(user),
        Group.get(batch, name).cell());
  }

  /**
   * Whether a record makes the user this group's owner. The generations are compared, so that the
   * record of an earlier group with the same name does not count.
   */
  private static boolean owns(@Nullable Owner owner, Hash user, GroupCell group) {
    return owner != null && user.equals(owner.user()) && owner.generation() == group.generation();
  }

  private List<GroupCell> live(WriteBatch batch) {
    Map<String, GroupCell> all = new HashMap<>();
    store.all(GroupCell.KIND).forEach(cell -> all.put(cell.name(), cell));
    for (NamedCell staged : batch.changes().put()) {
      if (staged instanceof GroupCell cell) {
        all.put(cell.name(), cell);
      }
    }
    return all.values().stream().filter(GroupCell::live).toList();
  }

  /**
   * Changes a group that the caller has read. Storage limits do not apply, so that consumers can go
   * on at a full node.
   *
   * @param bytes what the operation holds in memory while it waits
   */
  public <T> Write<T> changing(Group group, int bytes, Operation<T> change) {
    String name = group.name();
    List<String> streams = group.definition().streams();
    Write<T> write =
        cells.writing(
            GroupCell.KIND,
            name,
            batch -> {
              // The caller's rights were checked against these streams.
              if (!Group.get(batch, name).definition().streams().equals(streams)) {
                throw new GroupRefusedException(
                    GroupRefusedException.Reason.STALE_EPOCH,
                    "Group \"%s\" was created again during the request; read it again, and retry"
                        .formatted(name));
              }
              return change.stage(batch);
            });
    return new Write<>(write.operation(), write.bytes() + bytes);
  }

  /**
   * Replaces a group, or creates it if there is none.
   *
   * @param bytes what the operation holds in memory while it waits
   */
  <T> Write<T> replacing(String name, int bytes, Operation<T> change) {
    Write<T> write =
        cells.writing(
            GroupCell.KIND,
            name,
            batch -> {
              requireOfUsers(batch::named, name);
              if (Group.find(batch::named, name, batch.now()).isEmpty()) {
                GROUPS.require(live(batch).size(), 1);
              }
              return change.stage(batch);
            });
    return new Write<>(write.operation(), write.bytes() + bytes);
  }

  /**
   * Returns the timestamps of a group's parked entries, by which a rewind decides which of them
   * stay parked. This call reads the archive for entries that are only there. If that fails, they
   * stay parked.
   */
  public EntryTimes parkedTimes(Group group) {
    Map<EntryRef, Long> known = new HashMap<>();
    try {
      for (Partition partition : group.partitions()) {
        for (FailedEntry parked : partition.parked()) {
          log.entry(parked.ref(), group.definition().startingAt(0).filter())
              .ifPresent(entry -> known.put(parked.ref(), entry.timestamp()));
        }
      }
    } catch (ArchiveException e) {
      // The rewind must go on, because it is how a group gets past an archive that fails.

    }
    return ref -> Optional.ofNullable(known.get(ref)).or(() -> entry(ref).map(Entry::timestamp));
  }

  /** A member's progress, for an operation of {@link #changing}. */
  public Progress progress(WriteBatch batch, String group, String epoch, String member) {
    return new Progress(batch, log.local(), log::first, group, epoch, member);
  }

  /**
   * Counts a failure, for {@link #changing}. This call reads the archive if the entry is only
   * there.
   */
  public Operation<FailedEntry> failing(
      Group group, String epoch, String member, EntryRef ref, String error) {
    Optional<Entry> entry =
        entry(ref).or(() -> log.entry(ref, group.definition().startingAt(0).filter()));
    String stored = errors().toStore(ref, error);
    return batch -> progress(batch, group.name(), epoch, member).fail(ref, entry, stored);
  }

  ErasedErrors errors() {
    return new ErasedErrors(store, log);
  }
}

package io.parley.gossip;

import io.parley.checkpoint.Checkpoint;
import io.parley.checkpoint.NodeHeader;
import io.parley.crdt.Bucket;
import io.parley.crdt.Origin;
import io.parley.crdt.OriginMap;
import io.parley.crdt.VersionVector;
import io.parley.group.Partition;
import io.parley.merkle.Hash;
import io.parley.replica.BarrierCell;
import io.parley.replica.BriefDigest;
import io.parley.replica.CanonicalBytes;
import io.parley.replica.CheckpointCell;
import io.parley.replica.CheckpointCells;
import io.parley.replica.Delta;
import io.parley.replica.Digest;
import io.parley.replica.Entry;
import io.parley.replica.HeaderCell;
import io.parley.replica.NamedCell;
import io.parley.replica.OriginState;
import io.parley.replica.RegisterCell;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import net.bytebuddy.implementation.bind.annotation.Argument;
import net.bytebuddy.implementation.bind.annotation.FieldValue;
import net.bytebuddy.implementation.bind.annotation.This;

/** Faulty versions of core methods, for {@link BrokenCore}. */
public final class Breakages {
  private Breakages() {}

  /** Neither register wins when timestamps tie. */
  public static final class TiesIgnored {
    public static boolean replaces(@This RegisterCell cell, @Argument(0) NamedCell other) {
      return cell.timestamp() > other.timestamp();
    }
  }

  /** A restart forgets the version of the node's own origin. */
  public static final class OwnOriginForgotten {
    public static OriginMap<OriginState> states(
        @FieldValue("current") Optional<Origin> current,
        @FieldValue("states") OriginMap<OriginState> states) {
      TreeMap<Origin, OriginState> others = new TreeMap<>(states.sorted(Bucket.ALL));
      current.ifPresent(others::remove);
      return OriginMap.of(others);
    }
  }

  /** A restart forgets all checkpoints. */
  public static final class CheckpointsForgotten {
    public static ReplicaState restored(
        @Argument(0) Origin current, @Argument(1) Store.Contents contents) {
      return new ReplicaState(current, contents.states(), CheckpointCells.EMPTY);
    }
  }

  /** The state is not read again after a commit that may have happened. */
  public static final class DoubtForgotten {
    public static void abandon(@FieldValue("gossip") Gossip gossip) {
      gossip.turns().abandoned();
    }
  }

  /** Pushes leave before the store has answered. */
  public static final class PushedTooSoon {
    public static void commit(
        @This Committer committer,
        @FieldValue("replica") Replica replica,
        @FieldValue("gossip") Gossip gossip,
        @Argument(0) WriteBatch batch) {
      gossip.turns().committed(replica.state(), batch);
      if (!batch.isEmpty()) {
        try {
          replica.store().write(batch.changes());
        } catch (RuntimeException | Error e) {
          committer.abandon();
          throw e;
        }
        replica.install(batch);
      }
    }
  }

  /** Treats unlisted origins as equal, regardless of their hash. */
  public static final class OthersTakenForEqual {
    public static Optional<Digest> inFull(@This BriefDigest brief, @Argument(0) Digest here) {
      TreeMap<Origin, Digest.Summary> all = new TreeMap<>(here.origins());
      all.putAll(brief.listed().origins());
      return Optional.of(new Digest(all));
    }
  }

  /** Headers count however late they are. */
  public static final class DeadlineIgnored {
    public static boolean counts(@This Checkpoint checkpoint, @Argument(0) HeaderCell header) {
      return checkpoint.barrier().expected().contains(header.node());
    }
  }

  /** The first opening is the one that arrived first. */
  public static final class FirstOpeningToArrive {
    public static Stream<BarrierCell> openings(@Argument(0) List<CheckpointCell> cells) {
      return cells.stream()
          .filter(BarrierCell.class::isInstance)
          .map(BarrierCell.class::cast)
          .limit(1);
    }
  }

  /** A node's first header is the one that arrived first. */
  public static final class OrderOfArrival {
    public static List<CheckpointCell> sorted(@Argument(0) List<CheckpointCell> cells) {
      return cells;
    }
  }

  /** An abort ends a checkpoint that was complete. */
  public static final class AbortAfterCompletion {
    public static Checkpoint.Status status(@This Checkpoint checkpoint, @Argument(0) long now) {
      if (!checkpoint.conflicts().isEmpty()) {
        return Checkpoint.Status.CONFLICTED;
      } else if (checkpoint.abort().isPresent()) {
        return Checkpoint.Status.ABORTED;
      } else if (checkpoint.missing().isEmpty()) {
        return Checkpoint.Status.COMPLETE;
      }
      return now > checkpoint.deadline() ? Checkpoint.Status.EXPIRED : Checkpoint.Status.COLLECTING;
    }
  }

  /** The combined root does not say whose state is whose. */
  public static final class NamelessHeaders {
    public static byte[] canonical(@This NodeHeader header) {
      Hash root = header.state().root();
      return new CanonicalBytes(0x11)
          .bytes(header.opening().bytes())
          .number(header.logicalTime())
          .number(header.state().size())
          .bytes(root.bytes())
          .toByteArray();
    }
  }

  /** Of several copies, the one that sorts first is delivered, whatever the consumer has. */
  public static final class FirstCopyWins {
    public static boolean precedes(@Argument(0) Entry copy, @Argument(1) Entry entry) {
      return Comparator.comparingLong(Entry::timestamp)
              .thenComparing(Entry::origin)
              .compare(copy, entry)
          < 0;
    }
  }

  /** A report counts for stability before this node has caught up with it. */
  public static final class StableTooSoon {
    public static void reported(
        @FieldValue("reached") Map<String, VersionVector> reached,
        @Argument(0) String peer,
        @Argument(1) VersionVector versions) {
      reached.put(peer, versions);
    }
  }

  /** A state is stored, but the cursor stays where it was. */
  public static final class StateWithoutCursor {
    public static VersionVector cursorToStore(@Argument(0) Partition partition) {
      return partition.latest().cursor();
    }
  }

  /** The cursor merges by maximum, apart from its state. */
  public static final class CursorMergedApart {
    public static VersionVector cursorToStore(
        @Argument(0) Partition partition, @Argument(1) VersionVector cursor) {
      return partition.latest().cursor().merge(cursor);
    }
  }

  /** Signs without waiting for the disk. */
  public static final class NeverForces {
    public static void force() {}
  }

  /** Everything that is here counts as stable. */
  public static final class StableAlone {
    public static VersionVector stable(@FieldValue("state") ReplicaState state) {
      return state.version();
    }
  }

  /** A node keeps the cells that its peers have deleted. */
  public static final class NothingReconciled {
    public static long reconcile(@Argument(0) Delta theirs) {
      return theirs.to();
    }
  }
}

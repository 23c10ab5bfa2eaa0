package io.parley.node.backup;

import io.parley.crdt.VersionVector;
import io.parley.head.HeadsState;
import io.parley.persistence.h2.BackupFolder;
import io.parley.replica.ReplicaState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Adds increments to the current chain of a {@link ContinuousBackup}, and knows how far the backup
 * reaches. One thread at a time may change it, and any thread may read the results.
 *
 * <p>Before each increment it compares two {@linkplain Position positions}: the <b>stored</b> one,
 * which the folder has now, and its <b>own</b>, which this process wrote last. Suppose that its own
 * is part 9 of Tuesday's chain. If the stored one is the same, it writes part 10.
 *
 * <p>If the folder ends at part 5 of that chain, as after a swap of disks, it resumes there with a
 * new part 6, provided that this node's data has grown from part 5. If the folder ends in Monday's
 * chain, or is empty, it {@linkplain #needsFull asks for a full backup}, which begins a new chain.
 *
 * <p>If the stored position is later than its own and has another history, a <b>clone</b> of this
 * node, with a duplicate of its database, writes to the same folder. The series is then {@linkplain
 * #isShared shared}, which the status warns of.
 */
final class ChainExtender {
  private final ContinuousBackup.Parts node;
  private final BackupFolder folder;
  private final Path positionFile;
  private final ChainHealth health;
  private final String passphrase;

  /** The replica's state when the node started. */
  private final ReplicaState stateAtStart;

  /** Null until a chain is begun or resumed, and again after each failure. */
  private volatile @Nullable ChainWriter current;

  /** The latest position that this process has written. */
  private volatile @Nullable Position lastWritten;

  /** The time up to which the status claims a backup; null if it claims none. */
  private volatile @Nullable Instant upTo;

  /** The position that {@link #upTo} rests on. */
  private volatile @Nullable Position claimed;

  private volatile VersionVector covered = VersionVector.EMPTY;
  private volatile @Nullable HeadsState coveredHeads;

  /** Set when no chain can be continued, and cleared only by a completed full backup. */
  private volatile boolean needsFull;

  /** Set once another process has written to this series. Only a restart clears it. */
  private volatile boolean shared;

  ChainExtender(
      ContinuousBackup.Parts node,
      BackupFolder folder,
      Path positionFile,
      ChainHealth health,
      String passphrase,
      ReplicaState stateAtStart) {
    this.node = node;
    this.folder = folder;
    this.positionFile = positionFile;
    this.health = health;
    this.passphrase = passphrase;
    this.stateAtStart = stateAtStart;
  }

  /**
   * Adds an increment if something has changed, or else finds that a full backup is needed.
   *
   * @param stored null if the folder has no intact position
   * @param touch whether to add an increment even without changes, to show that this node is alive
   */
  void extend(@Nullable Position stored, boolean touch) throws IOException {
    Position own = lastWritten;
    // In a shared series, the stored position may be the clone's at any time. So this process keeps
    // its writer whatever that position says.
    shared |= isFromClone(own, stored);
    // The folder does not end where this process left it, as after a swap of disks. Its chain may
    // have the same name and other parts, so neither the writer nor the check fits it.
    if (own != null && !shared && !isAt(own, stored)) {
      current = null;
      health.forgetCheck();
    }
    ChainWriter writer = current == null && stored != null ? resume(stored) : current;
    // An increment only adds writes. It cannot follow if the node's past was rewritten, or if the
    // node lacks something that the chain has.
    if (writer == null
        || !writer.position().history().equals(node.history())
        || !writer.position().leadsTo(node.state().get())) {
      // After a resolved fork, say, the old chain is intact, and upTo stays true while the full
      // backup is taken. On an empty or swapped disk it does not, and must be withdrawn.
      boolean endIsInDoubt = stored == null || (own != null && !own.equals(stored));
      if (upTo != null && endIsInDoubt) {
        withdrawCoverage();
      }
      current = null;
      needsFull = true;
      return;
    }
    if (touch) {
      writer.touch();
    }
    // Restore a lost position file even without an increment, but do not compete with a clone.
    boolean repairsPosition = !writer.position().equals(stored) && !shared;
    append(writer, repairsPosition);
    health.step(writer);
  }

  /** Whether a clone has written the stored position: it is later, and has another history. */
  private static boolean isFromClone(@Nullable Position own, @Nullable Position stored) {
    return own != null
        && stored != null
        && stored.time().isAfter(own.time())
        && !stored.history().equals(own.history());
  }

  /**
   * Whether the folder still ends at this process's own position. If the position file is lost, the
   * time in the last part's trailer decides. That time has only milliseconds and is not encrypted,
   * so no passphrase is needed.
   */
  private boolean isAt(Position own, @Nullable Position stored) {
    return stored != null
        ? stored.equals(own)
        : new Chain(folder.path().resolve(own.chain()), "")
            .claimedTime(own.part())
            .equals(Optional.of(own.time().truncatedTo(ChronoUnit.MILLIS)));
  }

  /**
   * Returns a writer that continues at the stored position, or null if a new chain is needed. That
   * is so if a full backup is already due, the chain is known to be damaged, this process last
   * wrote another chain, or the node has not grown from the position. The chain's files must fit
   * too.
   */
  private @Nullable ChainWriter resume(Position stored) {
    Position own = lastWritten;
    // Until this process has written a position, the stored one is compared with the state at the
    // start. Suppose that the chain ends at version 100, and the node starts from an old database
    // at 80. By now it may have reached 100 with other writes, and would seem to have grown from
    // there.
    if (needsFull
        || health.isDamaged(stored.chain())
        || (own != null && !own.chain().equals(stored.chain()))
        || !stored.leadsTo(own == null ? stateAtStart : node.state().get())) {
      return null;
    }
    Chain chain = new Chain(folder.path().resolve(stored.chain()), passphrase);
    Chain.Key key = chain.keyOf(0);
    // A changed passphrase needs a new chain. So do several parts beyond the position, because a
    // crash leaves at most one, which the next increment replaces. An unreadable full backup passes
    // here, so that the check reports it as damage.
    if (key == Chain.Key.PLAIN || key == Chain.Key.OTHER || chain.lastPart() > stored.part() + 1) {
      return null;
    }
    if (upTo == null) {
      upTo = stored.time();
      claimed = stored;
    }
    return new ChainWriter(node, chain, stored);
  }

  /**
   * Makes a writer the current one, and lets it write an increment if it has changes. Call it
   * directly only for the writer of a full backup that has just been completed, and otherwise call
   * {@link #extend}.
   *
   * @param storePosition whether to write the position file even if there is no increment
   */
  void append(ChainWriter writer, boolean storePosition) throws IOException {
    // The time and the signed heads are read before looking for changes, so that the backup
    // certainly has all that they cover when they are published below.
    Instant now = node.clock().get();
    current = writer;
    health.checkOf(writer).compareEnds();
    HeadsState signed = node.host().heads();
    boolean changed = writer.hasChanges();
    if (changed) {
      Path file = writer.chain.file(writer.position().part() + 1);
      Files.createDirectories(file.resolveSibling(""));
      BackupFolder.replace(file, draft -> writer.write(draft, () -> {}));
      now = writer.position().time();
    }
    if (changed || storePosition) {
      lastWritten = writer.position();
      writer.position().write(positionFile);
    }
    coveredHeads = signed;
    upTo = now;
    claimed = writer.position();
    covered = writer.position().version();
  }

  /**
   * Ends the current chain after a failed check. That counts as damage only if the stored position
   * includes the faulty part, because otherwise the folder is merely on another disk.
   */
  void broken(ChainCheck.BrokenException fault, @Nullable Position stored) {
    Chain chain = Objects.requireNonNull(current).chain;
    withdrawCoverage();
    if (stored != null && stored.chain().equals(chain.name) && stored.part() >= fault.part) {
      upTo = health.damaged(chain, fault, node.clock().get()).orElse(null);
    }
  }

  /** Withdraws the claim that the backup has any writes, and asks for a full backup. */
  private void withdrawCoverage() {
    health.lost();
    upTo = null;
    covered = VersionVector.EMPTY;
    current = null;
    needsFull = true;
  }

  /**
   * Drops the writer after a failure, so that the next increment resumes at the stored position.
   */
  void dropWriter() {
    current = null;
  }

  /** Whether the folder still has the first and the last file that {@link #upTo} needs. */
  boolean hasFiles() {
    Position end = claimed;
    return end != null && isAt(end, null) && Files.exists(folder.path().resolve(end.chain()));
  }

  void fullBackupCompleted() {
    needsFull = false;
  }

  @Nullable ChainWriter writer() {
    return current;
  }

  /** Whether no chain can be continued. */
  boolean needsFull() {
    return needsFull;
  }

  /** Whether a clone of this node has written to the same series. */
  boolean isShared() {
    return shared;
  }

  /** The time up to which the backup has all writes, if this process knows it. */
  Optional<Instant> upTo() {
    return Optional.ofNullable(upTo);
  }

  /** The versions that the backup has. */
  VersionVector covered() {
    return covered;
  }

  /** Signed heads whose entries are all in the backup, or null before the first increment. */
  @Nullable HeadsState coveredHeads() {
    return coveredHeads;
  }
}

package io.parley.node.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.archive.ObjectStore;
import io.parley.archive.store.FolderStore;
import io.parley.archive.store.S3Options;
import io.parley.export.Exporter;
import io.parley.node.config.ArchiveSettings;
import io.parley.node.config.BackupSettings;
import io.parley.node.config.Settings;
import io.parley.node.error.ReplicationException;
import io.parley.replica.Cell;
import io.parley.replica.CellKinds;
import io.parley.replica.NamedCell;
import io.parley.replica.Page;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Writes the parts of one chain. One thread at a time may use it, except for {@link #archived}.
 *
 * <p>A part's ZIP archive has these entries, in this order:
 *
 * <ul>
 *   <li>{@code local}, if it has changed: the {@link NodeFiles} and the small tables.
 *   <li>{@code export}: the replicated writes since the previous part.
 *   <li>{@code rows}: the idempotency keys of exactly those writes, and the new events of the
 *       audit. A key without its write would lose a retry, and a write without its key would double
 *       it.
 *   <li>{@code archive/KEY} and {@code deleted/KEY}: the archive's changed objects. They are read
 *       after the export, so they include all that it calls archived.
 *   <li>{@code state}: the state digest, and the logs that this node may sign as their writer.
 * </ul>
 */
final class ChainWriter {
  /**
   * Idempotency keys this recent are copied again, in case the clock went back between increments.
   */
  private static final long RECENT_MICROS = 6_000_000;

  final Chain chain;
  private final ContinuousBackup.Parts node;

  /** The keys of the archive's objects that have changed since the last part. */
  private final Set<String> changedObjects = ConcurrentHashMap.newKeySet();

  private Position position;

  /**
   * The entry {@code local} as this writer last wrote it. It is empty at first and after {@link
   * #touch}, which counts as a change and so forces an increment.
   */
  private byte[] savedLocal = {};

  /** Whether the archive was searched for objects that changed before this writer existed. */
  private boolean scanned;

  ChainWriter(ContinuousBackup.Parts node, Chain chain, Position position) {
    this.node = node;
    this.chain = chain;
    this.position = position;
  }

  Position position() {
    return position;
  }

  void archived(String key) {
    changedObjects.add(key);
  }

  /** Asks for an increment even if nothing has changed. */
  void touch() {
    savedLocal = new byte[0];
  }

  boolean hasChanges() throws IOException {
    return node.host().read(this::hasWrites)
        || !changedObjects.isEmpty()
        || position.audit() != node.rows().lastAuditEvent()
        || !Arrays.equals(savedLocal, local());
  }

  /**
   * Whether the replica has writes after the position, other than heartbeats. An idle sink or link
   * keeps renewing its lease and its last contact, which no restore needs. Only the first 64 KiB of
   * new writes are examined; any more count as a change.
   */
  private boolean hasWrites() {
    Replica replica = node.host().replica();
    Page page = Page.read(replica.store(), replica.state(), position.version(), Set.of(), 1 << 16);
    return page.more()
        || !page.deltas().stream()
            .allMatch(
                one ->
                    one.purged() == null
                        && one.cells().stream().allMatch(ChainWriter::isHeartbeat));
  }

  static boolean isHeartbeat(Cell cell) {
    return cell instanceof NamedCell named && CellKinds.traits(named.kind()).isHeartbeat(named);
  }

  private byte[] local() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    NodeFiles.collect(node.settings()).write(out);
    node.rows().writeSmallTables(out);
    return bytes.toByteArray();
  }

  /** Writes the next part. After a failure, continue with a new writer. */
  void write(Path file, Runnable progress) throws IOException {
    chain.write(file, position.part() + 1, this::fill, progress);
  }

  /** Writes a part's entries, advances {@link #position}, and returns the part's time. */
  private Instant fill(ZipOutputStream zip) throws IOException {
    Position before = position;
    byte[] local = local();
    if (!Arrays.equals(local, savedLocal)) {
      zip.putNextEntry(new ZipEntry("local"));
      zip.write(local);
      savedLocal = local;
    }
    // This number is read before the events are copied, so an event that arrives in between is
    // copied again by the next part instead of being missed.
    long audit = node.rows().lastAuditEvent();
    StringJoiner stateEntry = new StringJoiner("\n");
    zip.putNextEntry(new ZipEntry("export"));
    Exporter.backUp(
        node.host(),
        before.version(),
        zip,
        () -> {
          // This runs on the node's writer at the end of the export, while the replica holds
          // exactly what the backup does. So the new position and the digest describe this part.
          ReplicaState state = node.host().replica().state();
          if (!node.history().equals(before.history())) {
            throw new ReplicationException(
                "the node has changed its history meanwhile, as by resolving a fork; a new full backup will follow");
          }
          position =
              new Position(
                  chain.name,
                  before.part() + 1,
                  node.clock().get(),
                  before.history(),
                  state.of(state.current()).timestamp(),
                  node.rows().lastAnswer(),
                  audit,
                  state.version());
          stateEntry.add(state.digest().stateDigest().hex());
          state.origins().keySet().stream()
              .filter(one -> one.equals(state.current()) || node.host().heads().log(one).writing())
              .forEach(one -> stateEntry.add(one.toString()));
        });
    // The database must be at least as new as the backup, or after a power cut the node would
    // reuse version numbers that the backup already has.
    node.force().run();
    zip.putNextEntry(new ZipEntry("rows"));
    DataOutputStream rows = new DataOutputStream(new BufferedOutputStream(zip));
    long recent = ChronoUnit.MICROS.between(Instant.EPOCH, position.time()) - RECENT_MICROS;
    node.rows().writeAnswers(Math.min(before.answers(), recent), position.answers(), rows);
    node.rows().writeAudit(before.audit(), rows);
    rows.flush();
    Optional<Path> archive = archiveFolder(node.settings());
    // The archive is backed up only if this node is alone, or the archive lies in its data folder.
    // Any other archive may be shared, and a node does not learn what its peers write there.
    if (archive.isPresent()
        && (node.settings().hazelcast().isAlone()
            || node.settings()
                .get(BackupSettings.HOME)
                .filter(archive.get()::startsWith)
                .isPresent())) {
      writeObjects(archive.get(), before.time(), zip);
    } else {
      changedObjects.clear();
    }
    zip.putNextEntry(new ZipEntry("state"));
    zip.write(stateEntry.toString().getBytes(UTF_8));
    return position.time();
  }

  static Optional<Path> archiveFolder(Settings settings) {
    return settings.get(ArchiveSettings.URL).filter(url -> !S3Options.isUrl(url)).map(Path::of);
  }

  /**
   * Writes the archive's changed objects. A new writer was not told of earlier changes, so it first
   * scans the folder once for files modified after {@code since}, the previous part's time.
   */
  private void writeObjects(Path folder, Instant since, ZipOutputStream zip) throws IOException {
    ObjectStore store = new FolderStore(folder);
    // The margin is there because file systems round modification times.
    long earliest = since.minusSeconds(60).toEpochMilli();
    for (String after = ""; !scanned; ) {
      List<String> keys = store.list("", after, 10_000);
      scanned = keys.isEmpty();
      for (String key : keys) {
        if (folder.resolve(key).toFile().lastModified() >= earliest) {
          changedObjects.add(key);
        }
        after = key;
      }
    }
    for (String key : List.copyOf(changedObjects)) {
      // The key is removed before the read, so that a change meanwhile adds it for the next part.
      changedObjects.remove(key);
      Optional<byte[]> bytes = store.get(key).map(ObjectStore.Stored::bytes);
      zip.putNextEntry(new ZipEntry((bytes.isPresent() ? "archive/" : "deleted/") + key));
      zip.write(bytes.orElse(new byte[0]));
    }
  }
}

package io.parley.node.backup;

import io.parley.crdt.VersionVector;
import io.parley.export.ExportException;
import io.parley.export.Importer;
import io.parley.node.config.AccessSettings;
import io.parley.persistence.admin.LocalRows;
import io.parley.replica.Cell;
import io.parley.replica.CellKind;
import io.parley.replica.NamedCell;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the parts of a backup that a restore leaves out, because they are after the requested time
 * or follow a damaged part. It collects their erasures and revocations, which {@link Revocations}
 * applies anyway.
 */
final class LaterParts {
  /**
   * The later cells of {@link Revocations#KINDS}, by their kind's tag and then by their name. A
   * cell is dropped when another replaces it, so several of one name are concurrent.
   */
  private final Map<Integer, Map<String, List<NamedCell>>> kept = new HashMap<>();

  private final RestorePlan plan;

  /** The versions that the restore has merged. Cells up to these are not later ones. */
  private final VersionVector restored;

  private final LongConsumer progress;
  private final FileReads reads = FileReads.cached();

  /** The faults of the parts that could not be read since the last readable full backup. */
  private final List<String> unread = new ArrayList<>();

  private @Nullable Map<String, LocalRows.User> ownUsers;
  private byte @Nullable [] usersFile;

  /** In microseconds since the epoch; {@link Long#MAX_VALUE} until such a write is found. */
  private long firstWrite = Long.MAX_VALUE;

  private boolean hasParts;

  private LaterParts(RestorePlan plan, VersionVector restored, LongConsumer progress) {
    this.plan = plan;
    this.restored = restored;
    this.progress = progress;
    Revocations.KINDS.forEach(kind -> kept.put(kind.tag(), new TreeMap<>()));
  }

  static LaterParts read(
      RestorePlan plan, String passphrase, VersionVector restored, LongConsumer progress) {
    LaterParts later = new LaterParts(plan, restored, progress);
    later.read(plan.chain, plan.last + 1, plan.end);
    for (RestorePlan.Candidate one : plan.later) {
      try {
        Chain chain = RestorePlan.open(one.full(), passphrase);
        later.read(chain, 0, Math.max(one.known(), chain.lastPart()));
      } catch (IOException e) {
        later.hasParts = true;
        later.unread.add(one.full() + " has another passphrase");
      }
    }
    return later;
  }

  private void read(Chain chain, long first, long last) {
    for (long part = first; part <= last; part++) {
      hasParts = true;
      try {
        chain.verify(chain.file(part), part, reads, progress);
        try (ZipInputStream zip = chain.read(part, progress)) {
          read(zip);
        }
        // A full backup has all earlier erasures and revocations, so earlier faults hide nothing.
        if (part == 0) {
          unread.clear();
        }
      } catch (IOException | ExportException e) {
        unread.add(String.valueOf(e.getMessage()));
      }
    }
  }

  /** Reads a part up to its export. {@link ChainWriter} puts {@code local} before that. */
  private void read(ZipInputStream zip) throws IOException {
    for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
      if (entry.getName().equals("local")) {
        byte[] local = zip.readAllBytes();
        ownUsers = usersIn(local);
        usersFile = usersFileIn(local).orElse(null);
      } else if (entry.getName().equals("export")) {
        Importer.readCells(zip, this::note);
        return;
      }
    }
  }

  /** The node's own users in the entry {@code local} of a part. */
  static Map<String, LocalRows.User> usersIn(byte[] local) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(local));
    // The files come before the tables, and are read only to skip them.
    var _ = NodeFiles.read(in);
    return LocalRows.users(in);
  }

  /** The content of {@code parley.users-file} in the entry {@code local} of a part. */
  static Optional<byte[]> usersFileIn(byte[] local) throws IOException {
    NodeFiles files = NodeFiles.read(new DataInputStream(new ByteArrayInputStream(local)));
    return Optional.ofNullable(files.contents().get("file/" + AccessSettings.USERS_FILE.name()));
  }

  private void note(Cell cell) {
    if (cell.version() <= restored.get(cell.origin()) || ChainWriter.isHeartbeat(cell)) {
      return;
    }
    // Only the node's own writes count, because a peer's may have arrived long after its time.
    if (cell.origin().node().equals(plan.node())) {
      firstWrite = Math.min(firstWrite, cell.timestamp());
    }
    if (cell instanceof NamedCell named && kept.containsKey(named.kind().tag())) {
      List<NamedCell> rivals =
          byName(named.kind()).computeIfAbsent(named.name(), any -> new ArrayList<>());
      rivals.removeIf(one -> one.stamp().equals(named.stamp()) || named.replaces(one));
      if (rivals.stream().noneMatch(one -> one.replaces(named))) {
        rivals.add(named);
      }
    }
  }

  private Map<String, List<NamedCell>> byName(CellKind<?> kind) {
    return Objects.requireNonNull(kept.get(kind.tag()));
  }

  /** The later cells of one of {@link Revocations#KINDS}, the oldest first. */
  <C extends NamedCell> List<C> cells(CellKind<C> kind) {
    return byName(kind).values().stream()
        .flatMap(List::stream)
        .sorted(Comparator.comparingLong(NamedCell::timestamp))
        .map(kind.type()::cast)
        .toList();
  }

  /** Whether the backup goes on after the restored time. */
  boolean exist() {
    return hasParts;
  }

  /** The node's own users as the backup last had them, if they have changed. */
  Optional<Map<String, LocalRows.User>> ownUsers() {
    return Optional.ofNullable(ownUsers);
  }

  /** The users file as the backup last had it. */
  Optional<byte[]> usersFile() {
    return Optional.ofNullable(usersFile);
  }

  /** The time of the node's first write that is not restored. */
  Optional<Instant> firstWrite() {
    return firstWrite == Long.MAX_VALUE
        ? Optional.empty()
        : Optional.of(Instant.EPOCH.plus(firstWrite, ChronoUnit.MICROS));
  }

  /** The first fault that may have hidden an erasure or a revocation. */
  Optional<String> unread() {
    return unread.stream().findFirst();
  }
}

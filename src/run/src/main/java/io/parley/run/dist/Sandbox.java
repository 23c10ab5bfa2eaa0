package io.parley.run.dist;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the lines of the systemd unit that say where the service may write.
 *
 * <p>systemd looks up each path of these lines at every start, and binds it. A path on a share that
 * is down fails or blocks the start, and a bound folder holds on to its disk after an unmount. So
 * the unit names nothing on a disk that may come and go. Instead, it leaves a folder above that
 * disk unprotected, and mounts below that folder reach the service as they are.
 */
final class Sandbox {
  /**
   * These stand in for {@code ProtectSystem=strict}, which cannot spare a folder without naming it.
   * The list lacks {@code /mnt}, because that is often a share itself.
   */
  private static final List<Path> SYSTEM =
      paths("/boot /efi /etc /home /media /opt /root /run /srv /usr /var");

  /** The service's user may own much in these, so as little of them as possible is opened. */
  private static final List<Path> GUARDED = paths("/boot /efi /etc /home /root /usr");

  /** The service cannot start without these, whether or not they have disks of their own. */
  private static final List<Path> ESSENTIAL =
      paths("/boot /efi /etc /home /root /run /tmp /usr /var");

  private static final Path ROOT = Path.of("/");

  /** Linux follows no more links than this in one path. */
  private static final int MAX_LINKS = 40;

  private final Path data;
  private final Mounts mounts;
  private final Set<String> writable = new LinkedHashSet<>();
  private final Set<Path> unprotected = new HashSet<>();

  Sandbox(Path data, Mounts mounts) throws IOException {
    this.data = data.toRealPath();
    this.mounts = mounts;
    writable.add(data.toString());
  }

  private static List<Path> paths(String words) {
    return Stream.of(words.split(" ", -1)).map(Path::of).toList();
  }

  /** Lets the service write to a folder whose disk stays for as long as the service runs. */
  void allow(Path folder) {
    // With the dash, a missing folder does not keep the node from starting.
    writable.add("-" + folder);
  }

  /** Lets the service write to a folder on whichever disk is mounted there at the time. */
  void follow(Path folder) throws IOException {
    Path reached = reach(folder, MAX_LINKS);
    if (reached.startsWith(data) || reached.getNameCount() == 0) {
      return;
    }
    Path top = ROOT.resolve(reached.getName(0));
    Path opened = GUARDED.contains(top) ? aboveItsDisk(reached) : top;
    if (opened.getNameCount() > 1) {
      allow(opened);
    } else {
      unprotected.add(top);
    }
  }

  /**
   * The folder to make writable: the given one, or the one above if a removable disk is mounted
   * there.
   */
  private Path aboveItsDisk(Path reached) {
    if (mayLeave(reached)) {
      return reached.resolveSibling("");
    }
    if (Files.exists(reached)) {
      return reached;
    }
    // An empty folder above a missing one is likely the mount point of a disk that is unplugged.
    Path parent = reached.resolveSibling("");
    String[] names = parent.toFile().list();
    return names != null && names.length == 0 ? parent.resolveSibling("") : parent;
  }

  /** Follows a path and its links until it ends, is missing, or meets a disk that may leave. */
  private Path reach(Path folder, int links) throws IOException {
    Path reached = ROOT;
    for (int i = 0; i < folder.getNameCount(); i++) {
      reached = reached.resolve(folder.getName(i)).normalize();
      if (mayLeave(reached)) {
        break;
      }
      if (links > 0 && Files.isSymbolicLink(reached)) {
        Path target = reached.resolveSibling(Files.readSymbolicLink(reached));
        for (int rest = i + 1; rest < folder.getNameCount(); rest++) {
          target = target.resolve(folder.getName(rest));
        }
        return reach(target, links - 1);
      }
      if (!Files.exists(reached)) {
        break;
      }
    }
    return reached;
  }

  /** Whether a folder is the mount point of a disk that may be unmounted while the service runs. */
  private boolean mayLeave(Path folder) {
    return mounts.isMountPoint(folder) && !data.startsWith(folder) && !ESSENTIAL.contains(folder);
  }

  String lines() {
    List<String> lines = new ArrayList<>();
    if (unprotected.isEmpty()) {
      lines.add("ProtectSystem=strict");
      lines.add("ProtectHome=read-only");
    } else {
      lines.add(
          "# With ProtectSystem=strict, the node could not follow the disk of its backup or archive.");
      lines.add(
          SYSTEM.stream()
              .filter(folder -> !unprotected.contains(folder))
              .map(folder -> "-" + folder)
              .collect(Collectors.joining(" ", "ReadOnlyPaths=", "")));
    }
    lines.add(
        writable.stream()
            .map(ServiceUnit::quoted)
            .collect(Collectors.joining(" ", "ReadWritePaths=", "")));
    return String.join("\n", lines);
  }
}

package io.parley.persistence.h2;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Tells whether two folders are on the same physical disk, so that one failure would lose both. */
@NullMarked
public final class Disks {
  private Disks() {}

  /**
   * On Linux, this also holds for two partitions, volumes or subvolumes of one disk, and for one
   * ZFS pool.
   */
  static boolean areShared(Path one, Path other) throws IOException {
    if (!one.getFileSystem().supportedFileAttributeViews().contains("unix")) {
      return Files.getFileStore(one).equals(Files.getFileStore(other));
    }
    FileStore first = Files.getFileStore(one);
    FileStore second = Files.getFileStore(other);
    return device(one) == device(other)
        || areInOnePool(first.type(), first.name(), second.type(), second.name())
        || !Collections.disjoint(disks(one), disks(other));
  }

  /** Each dataset of ZFS is a device of its own, and has a name such as {@code POOL/backup}. */
  static boolean areInOnePool(String type, String source, String otherType, String otherSource) {
    return type.equals("zfs")
        && otherType.equals("zfs")
        && source.split("/", 2)[0].equals(otherSource.split("/", 2)[0]);
  }

  /** Whether a folder ends with the machine's power, or with its container. */
  static boolean isVolatile(Path folder) throws IOException {
    FileStore store = Files.getFileStore(folder);
    return isVolatile(store.type(), store.name());
  }

  static boolean isVolatile(String type, String source) {
    return type.equals("overlay") || isInMemory(type, source);
  }

  /** Whether a file system ends with the machine's power. */
  public static boolean isInMemory(String type, String source) {
    return type.matches("(dev)?tmpfs|ramfs") || source.matches("/dev/z?ram\\d+");
  }

  private static long device(Path folder) throws IOException {
    return (Long) Files.getAttribute(folder, "unix:dev");
  }

  private static Set<Path> disks(Path folder) throws IOException {
    long device = device(folder);
    // Linux packs the major and minor numbers of a device like this; see makedev(3).
    long major = (device >> 8) & 0xfff;
    long minor = (device & 0xff) | ((device >> 12) & 0xfff00);
    Set<Path> all = below(Path.of("/sys/dev/block", major + ":" + minor));
    // Btrfs gives each subvolume a number of its own, so only the mount names the device.
    String source = Files.getFileStore(folder).name();
    if (source.startsWith("/dev/")) {
      Path named = Files.exists(Path.of(source)) ? Path.of(source).toRealPath() : Path.of(source);
      all.addAll(below(Path.of("/sys/class/block", String.valueOf(named.getFileName()))));
    }
    return all;
  }

  /** The whole disks under a block device's folder in sysfs. */
  static Set<Path> below(Path block) throws IOException {
    Set<Path> all = new HashSet<>();
    if (Files.isDirectory(block)) {
      Path device = block.toRealPath();
      // A partition's folder lies in that of its disk. A volume or RAID lists its devices in
      // slaves.
      if (Files.exists(device.resolve("partition"))) {
        return below(device.resolveSibling(""));
      }
      Path lower = device.resolve("slaves");
      for (String name : Objects.requireNonNullElse(lower.toFile().list(), new String[0])) {
        all.addAll(below(lower.resolve(name)));
      }
      if (all.isEmpty()) {
        all.add(device);
      }
    }
    return all;
  }
}

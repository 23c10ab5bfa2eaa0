package io.parley.persistence.h2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class DisksTest {
  @TempDir Path folder;

  @Test
  void aFolderBesideTheDataIsOnTheSameDisk() throws IOException {
    var backups = new BackupFolder(Files.createDirectory(folder.resolve("usb")), "a");
    assertTrue(backups.unsafeDisk(Optional.of(folder)).orElseThrow().contains("the same disk"));
    assertEquals(
        Optional.empty(),
        new BackupFolder(folder.resolve("none"), "a").unsafeDisk(Optional.of(folder)));
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void anotherFileSystemIsNot() {
    assertEquals(
        Optional.empty(), new BackupFolder(Path.of("/proc"), "a").unsafeDisk(Optional.of(folder)));
  }

  @Test
  void theDatasetsOfOneZfsPoolShareItsDisks() {
    assertTrue(Disks.areInOnePool("zfs", "tank/data/parley", "zfs", "tank/backup"));
    assertTrue(Disks.areInOnePool("zfs", "tank", "zfs", "tank/backup"));
    assertFalse(Disks.areInOnePool("zfs", "tank/data", "zfs", "tank2/data"));
    assertFalse(Disks.areInOnePool("ext4", "/dev/sda1", "ext4", "/dev/sdb1"));
  }

  @Test
  void memoryIsNoDisk() {
    assertTrue(Disks.isVolatile("tmpfs", "none"));
    assertTrue(Disks.isVolatile("ext4", "/dev/zram0"));
    assertFalse(Disks.isVolatile("ext4", "/dev/sdb1"));
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aFolderInMemoryWarnsWhereverTheDataIs() {
    var backups = new BackupFolder(Path.of("/dev/shm"), "a");
    assertTrue(backups.unsafeDisk(Optional.empty()).orElseThrow().contains("is in memory"));
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aVolumeOnAPartitionIsOnThatPartitionsDisk() throws IOException {
    Path partition = Files.createDirectories(folder.resolve("sda/sda2"));
    Files.createFile(partition.resolve("partition"));
    Path lower = Files.createDirectories(folder.resolve("dm-0/slaves"));
    Files.createSymbolicLink(lower.resolve("sda2"), partition);
    assertEquals(Set.of(folder.resolve("sda").toRealPath()), Disks.below(folder.resolve("dm-0")));
  }
}

package io.parley.run.dist;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class FolderCheckTest {
  private static final String TABLE =
      """
      /dev/sda1 / ext4 rw 0 0
      /dev/sdb1 /media/MY\\040STICK vfat rw 0 0
      /dev/sdc1 /mnt exfat rw 0 0
      systemd-1 /mnt/nas autofs rw 0 0
      nas:/backups /mnt/nas nfs4 rw 0 0
      """;

  @ParameterizedTest
  @CsvSource({
    "/media/MY STICK/parley, '(vfat), so mount it with -o uid=ann'",
    "/mnt/nasty, (exfat)",
    "/mnt/nas/parley, root_squash",
    "/srv/parley, check its owner"
  })
  void aDenialNamesItsCause(String folder, String cause) {
    String remedy = FolderCheck.remedy(Mounts.parse(TABLE).typeAt(Path.of(folder)), "ann");
    assertTrue(remedy.contains(cause), remedy);
  }
}

package io.parley.it.dist;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Disks and shares come and go under the mounts that the installed unit asks for. */
@NullMarked
@Tag(Tier.FULL)
class ServiceDisksIT {
  /** Each write must reach the disk that is mounted at $disk at the time. */
  private static final String CHANGE_DISKS =
      """
      writes() { in_service touch "$disk/parley/$1"; test -e "$disk/parley/$1"; }
      start_service; writes first
      umount "$disk"
      ! grep ' - tmpfs monday ' /proc/$service/mountinfo || exit 1
      plug "$disk" tuesday; writes second
      umount "$disk"; start_service
      plug "$disk" wednesday; writes third
      """;

  @TempDir Path folder;

  private void expect(String script, String... parts) throws Exception {
    String output = new TestMachine(folder).run(script);
    for (String part : parts) {
      assertTrue(output.contains(part), () -> "want " + part + " in: " + output);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "/mnt/usb, --backup /mnt/usb/parley",
    "/mnt, --backup /mnt/parley",
    "/run/media/ann/STICK, --backup /run/media/ann/STICK/parley",
    "/home/ann/disks/usb, --backup /home/ann/disks/usb/parley",
    "/media/usb, --backup /home/ann/link/parley",
    "/srv/nas, -Dparley.archive.url=file:///srv/nas/parley"
  })
  void theServiceFollowsTheMountAndStaysOutOfTheRest(String disk, String option) throws Exception {
    expect(
        """
        disk=%s; plug "$disk" monday; ln -s "$disk" /home/ann/link
        trial /home/ann/parley-data; install_service %s
        %s
        in_service touch /home/ann/parley-data/file
        in_service touch /home/ann/.profile || :
        systemd-analyze verify --recursive-errors=no "$unit"
        systemd-analyze security --offline=true --threshold=25 "$unit" > /dev/null
        """
            .formatted(disk, option, CHANGE_DISKS),
        ".profile': Read-only file system");
  }

  @Test
  void theDiskMayBeMountedOnlyAfterTheInstallation() throws Exception {
    expect(
        """
        disk=/mnt/usb; mkdir $disk
        trial /home/ann/parley-data; install_service --backup $disk/parley
        plug $disk monday
        """
            + CHANGE_DISKS);
  }

  @Test
  void aBackupOnTheDisksOfTheDataOrTheHomeKeepsTheStrictSandbox() throws Exception {
    expect(
        """
        trial /home/ann/parley-data
        for backup in /home/ann/backups /home/ann/parley-data/backups; do
          install_service --backup $backup; grep -x ProtectSystem=strict "$unit"
          start_service; in_service touch $backup/file
          ! in_service touch /home/ann/.profile || exit 1
        done
        """);
  }

  @ParameterizedTest
  @ValueSource(strings = {"wildfly", "payara"})
  void theUnitsForOnesOwnServerShowAPathThatFollowsTheMount(String server) throws Exception {
    expect(
        """
        unit=$here/own.service; sed 's/^#ReadWritePaths/ReadWritePaths/' parley/server-config/systemd/parley-%s.service > "$unit"
        disk=/mnt/usb; plug $disk monday
        """
                .formatted(server)
            + CHANGE_DISKS);
  }

  /** The launcher has read its settings once it says that it starts. Here it has no server. */
  @ParameterizedTest
  @CsvSource({
    "/mnt/nas, true, does not respond",
    "/mnt, exec 9>&-, not connected",
    "/home/ann/nas, exec 9>&-, not connected"
  })
  void aShareThatIsDownStopsNeitherTheUnitNorTheLauncher(String share, String end, String cause)
      throws Exception {
    TestMachine.assumeFuse();
    expect(
        """
        share=%s; plug $share nas
        trial /home/ann/parley-data; install_service --backup $share/parley
        umount $share; hanging_share $share; %s
        start_service
        launch() {
          in_service env JAVA_HOME="$here/jdk" timeout 120 "$here/opt/parley-server/bin/parley-server" --data /home/ann/parley-data "$@" > said 2>&1 || :
          cat said; grep -q 'Starting Parley' said
        }
        launch; launch --backup $share/parley
        install_service; start_service
        """
            .formatted(share, end),
        "warning: --backup: cannot write to " + share + "/parley",
        cause);
  }

  /** As under root_squash, root has no rights here, and cannot give a folder away. */
  @Test
  void aFolderIsMadeWhereTheUserMayWriteButChownFails() throws Exception {
    expect(
        """
        printf '#!/bin/sh\\necho "chown: Operation not permitted" >&2; exit 1\\n' > old/chown; chmod 755 old/chown
        plug /mnt/usb stick
        install_service --data /mnt/usb/parley/data --backup /mnt/usb/parley/backup
        stat -c 'owner %U' /mnt/usb/parley/backup
        install_service --backup /mnt/usb/closed || test ! -e /mnt/usb/closed
        install_service --backup /mnt/other/parley || :
        mount -o remount,ro /srv; install_service --backup /srv/parley || :
        """,
        "owner ann",
        "/mnt/usb/closed: ann has no permission",
        "/mnt/other does not exist; is its disk mounted?",
        "/srv/parley: Read-only file system");
  }
}

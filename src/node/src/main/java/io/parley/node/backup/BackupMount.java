package io.parley.node.backup;

import io.parley.persistence.admin.LocalRows;
import io.parley.persistence.h2.BackupFolder;
import io.parley.persistence.transaction.SettingRow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * Notices when the backup's disk is not mounted, by remembering the folder's mount point. An
 * unmounted folder looks like an empty one, but lies on the disk that the backup should protect.
 *
 * @param latest the file with the backup's {@link Position}
 */
record BackupMount(BackupFolder folder, Path latest, LocalRows rows) {
  /** Fails unless the folder is mounted, and can take more. */
  void require() throws IOException {
    folder.requireWritable();
    String place = folder.path() + " on ";
    Path mount = folder.path().toRealPath();
    if (mount.getFileSystem().supportedFileAttributeViews().contains("unix")) {
      // The mount point is the highest ancestor that is on the same device as the folder.
      Object device = Files.getAttribute(mount, "unix:dev");
      for (Path up = mount;
          up != null && Files.getAttribute(up, "unix:dev").equals(device);
          up = up.getParent()) {
        mount = up;
      }
    }
    // The setting reads "FOLDER on MOUNT", as in "/mnt/usb/backup on /mnt/usb".
    String before = rows.setting(SettingRow.BACKUP_MOUNT).orElse("");
    if (before.equals(place + mount)) {
      return;
    }
    // The same folder now belongs to a mount point further up, such as "/", so its own disk is
    // gone. If the position file is there all the same, the backup has moved with it, and the new
    // mount point is accepted.
    if (before.startsWith(place)
        && Path.of(before.substring(place.length())).startsWith(mount)
        && Files.notExists(latest)) {
      throw new IOException(
          before.substring(place.length()) + " is not mounted; mount it, or choose another folder");
    }
    rows.set(Map.of(SettingRow.BACKUP_MOUNT, place + mount));
  }
}

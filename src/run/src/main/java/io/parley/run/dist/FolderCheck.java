package io.parley.run.dist;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Finds out whether this user can write to a folder that may be on another disk, and why not. */
final class FolderCheck {
  /** This is enough for a sleeping disk to spin up. */
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private FolderCheck() {}

  /** Creates the folder if it is missing, and returns what keeps this user from writing there. */
  static Optional<String> prepare(Path folder) {
    // A call on a share that hangs cannot be interrupted, so its thread is left behind.
    return CompletableFuture.supplyAsync(() -> problem(folder), FolderCheck::inBackground)
        .completeOnTimeout(
            Optional.of("its disk or share does not respond"),
            PATIENCE.toSeconds(),
            TimeUnit.SECONDS)
        .join();
  }

  private static void inBackground(Runnable work) {
    Thread thread = new Thread(work, "parley-folder-check");
    thread.setDaemon(true);
    thread.start();
  }

  private static Optional<String> problem(Path folder) {
    Path parent = folder.resolveSibling("");
    try {
      if (Files.notExists(folder)) {
        // A missing parent may be a disk that is not mounted, so it is not created.
        if (Files.notExists(parent)) {
          return Optional.of(parent + " does not exist; is its disk mounted?");
        }
        if (!Files.isWritable(parent)) {
          return Optional.of(denial(parent));
        }
        Files.createDirectory(
            folder,
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      }
      return Files.isDirectory(folder) && Files.isWritable(folder)
          ? Optional.empty()
          : Optional.of(denial(folder));
    } catch (IOException e) {
      return Optional.of(e.toString());
    }
  }

  /** Says why this user cannot write to a folder, and what helps. */
  static String denial(Path folder) throws IOException {
    try {
      folder.getFileSystem().provider().checkAccess(folder, AccessMode.WRITE);
      return "it is not a folder";
    } catch (AccessDeniedException e) {
      return remedy(Mounts.read().typeAt(folder), System.getProperty("user.name"));
    } catch (FileSystemException e) {
      // The reason is the system's own, such as "Read-only file system" or "Host is down".
      return Objects.requireNonNullElse(e.getReason(), e.toString());
    }
  }

  static String remedy(String type, String user) {
    if (type.matches("vfat|msdos|exfat|ntfs3?|fuseblk|cifs|smb3")) {
      return "chown has no effect on its file system (%s), so mount it with -o uid=%s,gid=$(id -g %s)"
          .formatted(type, user, user);
    }
    if (type.matches("nfs4?")) {
      return "an NFS server with root_squash refuses chown, so give the folder to the uid of %s on the server"
          .formatted(user);
    }
    return user + " has no permission; check its owner and its mount";
  }
}

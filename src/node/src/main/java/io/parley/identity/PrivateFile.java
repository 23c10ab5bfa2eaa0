package io.parley.identity;

import io.parley.text.EncodingException;
import io.parley.text.TextFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * A small file that others may not read or change, for secrets.
 *
 * @param what describes the file in messages
 * @param maxBytes the size limit
 */
public record PrivateFile(String what, Path path, long maxBytes) {
  private static final Set<PosixFilePermission> OTHERS =
      EnumSet.of(
          PosixFilePermission.GROUP_WRITE,
          PosixFilePermission.OTHERS_READ,
          PosixFilePermission.OTHERS_WRITE);

  /**
   * Reads the non-empty lines, without surrounding blanks and byte order marks.
   *
   * @throws IllegalArgumentException naming the file and what is wrong; its content is not shown
   */
  public List<String> lines() {
    return allLines().stream().filter(line -> !line.isEmpty()).toList();
  }

  /** As {@link #lines}, with the empty ones, so that a line has the number that an editor shows. */
  public List<String> allLines() {
    return read(TextFile::lines);
  }

  /** As {@link #lines}, with byte order marks; see {@link TextFile#credentials}. */
  public List<String> credentials() {
    return read(TextFile::credentials);
  }

  private interface LineReader {
    List<String> read(Path path) throws IOException;
  }

  private List<String> read(LineReader reader) {
    try {
      requirePrivate();
      if (Files.size(path) > maxBytes) {
        throw refused("has " + Files.size(path) + " bytes, want at most " + maxBytes);
      }
      return reader.read(path);
    } catch (EncodingException e) {
      throw new IllegalArgumentException(what + ": " + e.getMessage(), e);
    } catch (IOException e) {
      throw new IllegalArgumentException(
          what + ": " + path + " cannot be read, want a file of this user's: " + e, e);
    }
  }

  /**
   * Creates the file with this line; only the user of this process may read it.
   *
   * @throws IllegalArgumentException naming the file, if it cannot be made or is there already
   */
  public void create(String line) {
    try {
      if (isPosix()) {
        Files.createFile(
            path,
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      } else {
        Files.createFile(path);
      }
      Files.writeString(path, line + "\n", StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new IllegalArgumentException(what + ": " + path + " cannot be written: " + e, e);
    }
  }

  /** As {@link #create}, and forces the file to disk. A crash leaves the whole file or none. */
  public void createDurably(String line) {
    Path folder = path.toAbsolutePath().resolveSibling(".");
    if (!Files.isDirectory(folder) || !Files.isWritable(folder)) {
      throw refused("cannot be created, want its folder to exist and be writable for this user");
    }
    Path fresh = path.resolveSibling(path.getFileName() + "." + UUID.randomUUID());
    try {
      try {
        new PrivateFile(what, fresh, maxBytes).create(line);
        force(fresh, StandardOpenOption.WRITE);
        Files.move(fresh, path);
      } finally {
        Files.deleteIfExists(fresh);
      }
      if (isPosix()) {
        force(folder, StandardOpenOption.READ);
      }
    } catch (IOException e) {
      throw new IllegalArgumentException(what + ": " + path + " cannot be written: " + e, e);
    }
  }

  private static void force(Path path, StandardOpenOption mode) throws IOException {
    try (FileChannel channel = FileChannel.open(path, mode)) {
      channel.force(true);
    }
  }

  /** An exception for invalid content in this file. */
  public IllegalArgumentException refused(String why) {
    return new IllegalArgumentException(what + ": " + path + " " + why);
  }

  private boolean isPosix() {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix");
  }

  private void requirePrivate() throws IOException {
    if (isPosix() && Files.getPosixFilePermissions(path).stream().anyMatch(OTHERS::contains)) {
      throw refused("may be read or changed by others, want mode 0600, or 0640");
    }
  }
}

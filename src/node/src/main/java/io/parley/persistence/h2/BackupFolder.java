package io.parley.persistence.h2;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names, writes, lists and prunes one node's backups in a folder, which may hold other files too. A
 * file's name has the node's id and the time of the backup. One thread at a time may write.
 */
public final class BackupFolder {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final String COMPLETE = ".mv.db";
  private static final String PARTIAL = ".partial";

  /** Fills a file. */
  public interface Content {
    void accept(Path file) throws IOException;
  }

  /** A file in the folder. */
  public record Item(String name, Instant taken, long bytes) {}

  /** The folder's disk has too little space. */
  public static final class FullException extends IOException {
    private static final long serialVersionUID = 1;

    FullException(String message) {
      super(message);
    }
  }

  private final Path path;
  private final String prefix;
  private final String suffix;
  private final LongSupplier free;

  public BackupFolder(Path path, String node) {
    this(path, node, free(path));
  }

  /** Asks {@code free} for the bytes that the disk has left. */
  public BackupFolder(Path path, String node, LongSupplier free) {
    this(path, node, COMPLETE, free);
  }

  private BackupFolder(Path path, String node, String suffix, LongSupplier free) {
    this.path = path.toAbsolutePath();
    this.suffix = suffix;
    this.prefix = node + "-";
    this.free = free;
  }

  /** For other backups than copies of an H2 database. */
  public static BackupFolder of(Path path, String series, String suffix) {
    return of(path, series, suffix, free(path));
  }

  public static BackupFolder of(Path path, String series, String suffix, LongSupplier free) {
    return new BackupFolder(path, series, suffix, free);
  }

  /** Measures the bytes that a folder's disk has left. */
  public static LongSupplier free(Path path) {
    // A file system that does not report its space has a total of 0.
    return () ->
        path.toFile().getTotalSpace() == 0 ? Long.MAX_VALUE : path.toFile().getUsableSpace();
  }

  /** The option that opens a file past the operating system's cache, if this JDK has it. */
  public static Optional<OpenOption> directReads() {
    try {
      // It is outside Java SE, and so outside what an application server lets a WAR see.
      Class<?> options =
          Class.forName(
              "com.sun.nio.file.ExtendedOpenOption", true, ClassLoader.getPlatformClassLoader());
      return Optional.of((OpenOption) options.getField("DIRECT").get(null));
    } catch (ReflectiveOperationException e) {
      return Optional.empty();
    }
  }

  /** The folder of a backup's increments, which is deleted with it. */
  public static Path increments(Path backup) {
    return backup.resolveSibling(
        String.valueOf(backup.getFileName()).replaceFirst("[.][a-z]+$", ".increments"));
  }

  public Path path() {
    return path;
  }

  public String name(Instant taken) {
    return prefix + TIME.format(taken) + suffix;
  }

  /** The reverse of {@link #name}. The epoch stands for any other name. */
  public Instant taken(String name) {
    try {
      return TIME.parse(
          name.substring(prefix.length(), name.length() - suffix.length()), Instant::from);
    } catch (DateTimeParseException | IndexOutOfBoundsException e) {
      return Instant.EPOCH;
    }
  }

  /**
   * Returns a warning if the folder is on the same disk as the data, or on no lasting one. A
   * missing folder gives no warning.
   *
   * @param data empty if the data's place is unknown
   */
  public Optional<String> unsafeDisk(Optional<Path> data) {
    try {
      String risk;
      if (data.isPresent() && Disks.areShared(path, data.get())) {
        risk = " is on the same disk as the data, so a lost disk loses both.";
      } else if (Disks.isVolatile(path)) {
        risk = " is in memory or inside a container, so a restart can lose it.";
      } else {
        return Optional.empty();
      }
      return Optional.of(
          path
              + risk
              + " Mount the backup's disk, or choose a folder on another. If you copy the folder"
              + " elsewhere yourself, set parley.backup.same-disk=true");
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /**
   * Throws unless the folder exists, is writable and has room. It is never created here, because
   * its volume may just not be mounted.
   */
  public void requireWritable() throws IOException {
    requireFolder();
    if (!Files.isWritable(path)) {
      throw new IOException(
          path + " is not writable for the server's user; change its owner or permissions");
    }
    long left = free.getAsLong();
    if (left < H2Backup.RESERVED_BYTES) {
      throw new FullException(
          "%s is full: %d MiB are free, and a backup must leave %d MiB. Free some space, or keep fewer backups"
              .formatted(path, left >> 20, H2Backup.RESERVED_BYTES >> 20));
    }
  }

  private void requireFolder() throws IOException {
    if (!Files.isDirectory(path)) {
      throw new IOException(
          path + (Files.exists(path) ? " is not a folder" : " does not exist; create or mount it"));
    }
  }

  /** The complete backups, newest first. */
  public List<Item> list() throws IOException {
    return list(suffix);
  }

  private List<Item> list(String ending) throws IOException {
    requireFolder();
    Pattern own =
        Pattern.compile(Pattern.quote(prefix) + "(\\d{8}T[\\d.]+Z)" + Pattern.quote(ending));
    List<Item> items = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(path, Files::isRegularFile)) {
      for (Path file : files) {
        Matcher name = own.matcher(file.getFileName().toString());
        try {
          if (name.matches()) {
            items.add(
                new Item(name.group(), TIME.parse(name.group(1), Instant::from), Files.size(file)));
          }
        } catch (DateTimeParseException | NoSuchFileException e) {
          // Not a backup, or deleted meanwhile.
        }
      }
    }
    items.sort(Comparator.comparing(Item::taken).reversed());
    return items;
  }

  /** Has {@code content} fill a private file, which gets its final name once it is on disk. */
  public void write(Instant taken, Content content) throws IOException {
    publish(
        path.resolve(prefix + TIME.format(taken) + PARTIAL), path.resolve(name(taken)), content);
  }

  /** As {@link #write}, for any file. An existing file is replaced atomically. */
  public static void replace(Path file, Content content) throws IOException {
    Path partial = Path.of(file + PARTIAL);
    Files.deleteIfExists(partial);
    publish(partial, file, content, StandardCopyOption.ATOMIC_MOVE);
  }

  private static void publish(Path partial, Path target, Content content, CopyOption... options)
      throws IOException {
    if (target.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      Files.createFile(
          partial,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    } else {
      Files.createFile(partial);
    }
    try {
      content.accept(partial);
      try (FileChannel file = FileChannel.open(partial, StandardOpenOption.WRITE)) {
        file.force(true);
      }
      RedoFiles.forceFolder(Files.move(partial, target, options));
    } finally {
      Files.deleteIfExists(partial);
    }
  }

  /** Deletes what a killed process left unfinished. */
  public void deletePartial() throws IOException {
    delete(list(PARTIAL));
  }

  /**
   * Deletes all but the newest {@code keep} backups. Files after {@code latest} come from a wrong
   * clock, and are the first to be deleted.
   *
   * @param first when this database took its first backup. The newest file before that stays too,
   *     because it may be all that is left of a lost disk
   * @return that inherited file, which does not count towards {@code keep}
   */
  public Optional<Item> prune(int keep, Instant first, Instant latest) throws IOException {
    List<Item> items = list();
    // The sort is stable, so it moves the files from the future to the end, and keeps the newest
    // first otherwise.
    items.sort(Comparator.comparing(item -> item.taken().isAfter(latest)));
    Optional<Item> inherited =
        items.stream().filter(item -> item.taken().isBefore(first)).findFirst();
    inherited.ifPresent(items::remove);
    delete(items.stream().skip(keep).toList());
    deleteOrphanedIncrements();
    return inherited;
  }

  /**
   * Deletes the increments whose backup is gone, even if somebody else deleted it, because they may
   * hold bodies that were erased since.
   */
  private void deleteOrphanedIncrements() throws IOException {
    try (DirectoryStream<Path> all =
        Files.newDirectoryStream(path, prefix + "????????T*Z.increments")) {
      for (Path folder : all) {
        if (Files.notExists(Path.of(folder.toString().replaceFirst("[.]increments$", suffix)))) {
          for (String name : Objects.requireNonNullElse(folder.toFile().list(), new String[0])) {
            Files.delete(folder.resolve(name));
          }
          Files.delete(folder);
        }
      }
    }
  }

  private void delete(List<Item> items) throws IOException {
    for (Item item : items) {

      Files.deleteIfExists(path.resolve(item.name()));
    }
  }
}

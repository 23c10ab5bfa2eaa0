package io.parley.archive.store;

import io.parley.archive.ArchiveException;
import io.parley.archive.ObjectStore;
import io.parley.merkle.Hash;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An archive in an existing folder, with a file for each object. Processes may share the folder if
 * its file system has locks. {@link #get} and {@link #list} need no right to write.
 *
 * <p>A write locks its key (see {@link WriteSlots}), checks its condition, writes a draft file, and
 * renames the draft into place. An object's tag is the SHA-256 of its content.
 */
public final class FolderStore implements ObjectStore {
  /** Holds locks and drafts. No key has a plus sign. */
  static final String WORK = "+work";

  /** How often a write tries to move its draft, while deletions keep removing its empty folder. */
  private static final int MOVE_ATTEMPTS = 20;

  private final Path root;
  private final Path work;
  private final WriteSlots slots;

  /**
   * Whether the work folder has been seen. If it vanishes later, the volume was probably unmounted,
   * and the empty mount point must not be taken for an empty archive.
   */
  private volatile boolean sawWork;

  public FolderStore(Path root) {
    this.root = root.toAbsolutePath();
    this.work = this.root.resolve(WORK);
    this.slots = new WriteSlots(work);
  }

  @Override
  public String name() {
    return root.toString();
  }

  /** Also tries to write, and deletes what crashed writers left. */
  @Override
  public void check() {
    try {
      prepare();
      slots.sweep();
      // Creating a draft proves the right to write. The slot deletes it again.
      slots.write("", draft -> Files.exists(Files.createFile(draft)));
    } catch (IOException e) {
      throw failed("cannot write", e);
    }
  }

  @Override
  public Optional<Stored> get(String key) {
    try (FileChannel file = FileChannel.open(current(Keys.require(key)))) {
      if (file.size() > MAX_BYTES) {
        throw Keys.tooLarge(this, key);
      }
      byte[] bytes = new byte[(int) file.size()];
      new DataInputStream(Channels.newInputStream(file)).readFully(bytes);
      return Optional.of(new Stored(bytes, Hash.sha256(bytes).hex()));
    } catch (NoSuchFileException e) {
      requireRoot();
      return Optional.empty();
    } catch (IOException e) {
      throw failed("cannot read " + key, e);
    }
  }

  @Override
  public boolean put(String key, byte[] bytes, @Nullable String tag) {
    Path file = root.resolve(Keys.require(key));
    Keys.requireWritable(key, bytes);
    try {
      prepare();
      // A replacement may remove erased bodies, so drafts that still hold them must go too.
      if (tag != null) {
        slots.sweep();
      }
      return slots.write(
          key,
          draft -> {
            boolean holds = Objects.equals(tag, get(key).map(Stored::tag).orElse(null));
            if (holds) {
              try (FileChannel out =
                  FileChannel.open(
                      draft, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                Channels.newOutputStream(out).write(bytes);
                out.force(true);
              }
              move(draft, key, file);
            }
            // Even if the condition failed: the writer that won may have died before syncing.
            forceFolders(key);
            return holds;
          });
    } catch (IOException e) {
      throw failed("cannot write " + key, e);
    }
  }

  private void move(Path draft, String key, Path file) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        // One by one, so that a root that vanished is not created.
        for (Path folder : foldersOf(key)) {
          createFolder(folder);
        }
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        return;
      } catch (NoSuchFileException e) {
        // The deletion of another key has pruned a folder.
        if (attempt == MOVE_ATTEMPTS) {
          throw e;
        }
        revalidate(key);
      }
    }
  }

  @Override
  public void delete(String key) {
    Keys.require(key);
    try {
      prepare();
      slots.sweep();
      slots.write(key, draft -> Files.deleteIfExists(current(key)));
      prune(foldersOf(key));
      forceFolders(key);
    } catch (IOException e) {
      throw failed("cannot delete " + key, e);
    }
  }

  /** Empty folders would pile up and slow down listings. */
  private static void prune(List<Path> folders) throws IOException {
    for (int i = folders.size() - 1; i >= 0 && !Files.isSymbolicLink(folders.get(i)); i--) {
      try {
        Files.deleteIfExists(folders.get(i));
      } catch (DirectoryNotEmptyException e) {
        return;
      }
    }
  }

  @Override
  public List<String> list(String prefix, String after, int max) {
    Keys.requirePrefix(prefix);
    List<String> keys = new ArrayList<>();
    // A folder is queued again with its slash, because "a/b" sorts after "a-b".
    PriorityQueue<String> pending = new PriorityQueue<>(List.of(prefix));
    try {
      revalidate(prefix);
      while (keys.size() < max && !pending.isEmpty()) {
        String next = pending.remove();
        try {
          if (next.isEmpty() || next.endsWith("/")) {
            pending.addAll(children(next, after));
          } else if (Files.readAttributes(root.resolve(next), BasicFileAttributes.class)
              .isDirectory()) {
            pending.add(next + "/");
          } else if (next.compareTo(after) > 0) {
            keys.add(next);
          }
        } catch (NoSuchFileException | NotDirectoryException e) {
          // Deleted meanwhile, or nothing has this prefix.
        }
      }
    } catch (IOException e) {
      throw failed("cannot list", e);
    }
    requireRoot();
    return keys;
  }

  /**
   * The files and folders in a folder that may be or hold a key past {@code after}. Each name is
   * tested with a suffix that sorts after every key below it. So the folder {@code a} is kept for
   * an {@code after} of {@code a/b}, because it may hold {@code a/c}.
   */
  private List<String> children(String folder, String after) throws IOException {
    try (Stream<Path> files = Files.list(root.resolve(folder))) {
      return files
          .map(file -> folder + file.getFileName())
          .filter(key -> (key + "/" + Character.MAX_VALUE).compareTo(after) > 0)
          .filter(Keys::isValid)
          .toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** A key's file, as the server of a network file system has it now. */
  private Path current(String key) throws IOException {
    revalidate(key);
    return root.resolve(key);
  }

  private void revalidate(String key) throws IOException {
    NameCache.revalidate(root);
    for (Path folder : foldersOf(key)) {
      NameCache.revalidate(folder);
    }
  }

  /** Returns the folders that contain a key's file, outermost first, without the root. */
  private List<Path> foldersOf(String key) {
    return IntStream.range(0, key.length())
        .filter(i -> key.charAt(i) == '/')
        .mapToObj(i -> root.resolve(key.substring(0, i)))
        .toList();
  }

  /**
   * Syncs every folder on the key's path, because another writer may have created one of them and
   * not yet synced its parent.
   */
  private void forceFolders(String key) throws IOException {
    for (Path folder : foldersOf(key)) {
      try {
        force(folder);
      } catch (NoSuchFileException pruned) {
        break;
      }
    }
    force(root);
  }

  private static void force(Path folder) throws IOException {
    // Other systems cannot open a folder.
    if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      try (FileChannel channel = FileChannel.open(folder)) {
        channel.force(true);
      }
    }
  }

  private static void createFolder(Path folder) throws IOException {
    try {
      if (!Files.isDirectory(folder)) {
        Files.createDirectory(folder);
      }
    } catch (FileAlreadyExistsException e) {
      // Another writer was faster. If it is a file, the next step fails.
    }
  }

  private void prepare() throws IOException {
    requireRoot();
    if (!sawWork) {
      createFolder(work);
      NameCache.revalidate(root);
      sawWork = true;
    }
  }

  private void requireRoot() {
    // Read the flag first. Another thread may create the folder and set the flag after the test
    // below.
    boolean expected = sawWork;
    if (Files.isDirectory(work)) {
      sawWork = true;
    } else if (Files.notExists(root)) {
      throw unavailable("the folder does not exist. Create or mount it", null);
    } else if (!Files.isDirectory(root)) {
      throw unavailable("it is not a folder that this user may open", null);
    } else if (expected) {
      throw unavailable(
          "its subfolder %1$s has vanished. Is it still mounted? If you have replaced the disk, restore the archive's files from your backup, and then create %1$s if it is missing"
              .formatted(WORK),
          null);
    }
  }

  private ArchiveException failed(String what, IOException e) {
    requireRoot();
    return unavailable(
        what
            + ": "
            + (e instanceof AccessDeniedException ? "no permission for " + e.getMessage() : e),
        e);
  }

  private ArchiveException unavailable(String problem, @Nullable IOException cause) {
    return new ArchiveException(ArchiveException.Kind.UNAVAILABLE, name(), problem, cause);
  }
}

package io.parley.node;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.WatchService;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.h2.store.fs.FileBaseDefault;

/**
 * A JVM's default file system, which knows what a power cut would leave of one folder. A file has
 * the content of its last sync, and a folder the names of its last sync.
 */
public final class CuttableDisk extends FileSystemProvider {
  private final FileSystemProvider real;
  private final FileSystem system;

  /** By inode, what was synced last. */
  private final Map<Object, byte[]> contents = new HashMap<>();

  private final Map<Object, Map<String, Object>> listings = new HashMap<>();
  private final Set<Object> folders = new HashSet<>();

  /** A hard link to each file, which keeps it readable and its inode taken after a deletion. */
  private final Map<Object, Path> links = new HashMap<>();

  private volatile Path root;

  /** The JDK calls it, if {@code java.nio.file.spi.DefaultFileSystemProvider} names this class. */
  public CuttableDisk(FileSystemProvider real) {
    this.real = real;
    this.system = new WrappedSystem(real.getFileSystem(URI.create("file:///")));
  }

  /** Begins to watch a folder, all of whose files are on the disk. */
  synchronized void mount(Path folder) throws IOException {
    root = unwrap(folder);
    try (var all = Files.walk(root)) {
      for (Path path : all.toList()) {
        sync(path, inode(path));
      }
    }
  }

  /** Writes what the disk has to a new folder. No sync ends while the caller holds this lock. */
  synchronized void cut(Path target) throws IOException {
    write(inode(root), unwrap(target));
  }

  private void write(Object inode, Path target) throws IOException {
    if (!folders.contains(inode)) {
      Files.write(target, contents.getOrDefault(inode, new byte[0]));
      Files.setPosixFilePermissions(target, Files.getPosixFilePermissions(links.get(inode)));
      return;
    }
    Files.createDirectory(target);
    for (var child : listings.getOrDefault(inode, Map.of()).entrySet()) {
      write(child.getValue(), target.resolve(child.getKey()));
    }
  }

  private synchronized Object inode(Path path) throws IOException {
    BasicFileAttributes attributes = Files.readAttributes(path, BasicFileAttributes.class);
    Object inode = attributes.fileKey();
    if (attributes.isDirectory()) {
      folders.add(inode);
    } else if (!links.containsKey(inode)) {
      links.put(inode, Files.createLink(root.resolveSibling("link" + links.size()), path));
    }
    return inode;
  }

  private synchronized void sync(Path path, Object inode) throws IOException {
    if (!folders.contains(inode)) {
      contents.put(inode, Files.readAllBytes(links.get(inode)));
      return;
    }
    Map<String, Object> listing = new HashMap<>();
    try (var children = Files.newDirectoryStream(path)) {
      for (Path child : children) {
        try {
          listing.put(child.getFileName().toString(), inode(child));
        } catch (NoSuchFileException e) {
          // Another thread has just deleted it.
        }
      }
    }
    listings.put(inode, listing);
  }

  @Override
  public FileChannel newFileChannel(
      Path wrapped, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
      throws IOException {
    Path path = unwrap(wrapped);
    FileChannel file = real.newFileChannel(path, options, attributes);
    if (root == null || !path.startsWith(root)) {
      return file;
    }
    Object inode = inode(path);
    return new FileBaseDefault() {
      @Override
      public void force(boolean metadata) throws IOException {
        sync(path, inode);
      }

      @Override
      public synchronized int write(ByteBuffer source, long at) throws IOException {
        return file.write(source, at);
      }

      @Override
      public synchronized int read(ByteBuffer target, long at) throws IOException {
        return file.read(target, at);
      }

      @Override
      public long size() throws IOException {
        return file.size();
      }

      @Override
      public FileLock tryLock(long at, long size, boolean shared) throws IOException {
        return file.tryLock(at, size, shared);
      }

      @Override
      protected void implTruncate(long size) throws IOException {
        file.truncate(size);
      }

      @Override
      protected void implCloseChannel() throws IOException {
        file.close();
      }
    };
  }

  // The rest only delegates. A path belongs to its provider, so each one is wrapped.

  private Path wrap(Path path) {
    return (Path)
        Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {Path.class}, new WrappedPath(path));
  }

  private static Path unwrap(Path path) {
    return Proxy.isProxyClass(path.getClass())
        ? ((WrappedPath) Proxy.getInvocationHandler(path)).path
        : path;
  }

  private final class WrappedPath implements InvocationHandler {
    private final Path path;

    WrappedPath(Path path) {
      this.path = path;
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
      if (method.isDefault()) {
        return InvocationHandler.invokeDefault(proxy, method, arguments);
      }
      if (method.getName().equals("getFileSystem")) {
        return system;
      }
      if (arguments != null && arguments[0] instanceof Path other) {
        arguments[0] = unwrap(other);
      }
      try {
        Object result = method.invoke(path, arguments);
        return result instanceof Path other ? wrap(other) : result;
      } catch (InvocationTargetException e) {
        throw e.getCause();
      }
    }
  }

  @Override
  public String getScheme() {
    return "file";
  }

  @Override
  public FileSystem newFileSystem(URI uri, Map<String, ?> options) {
    throw new UnsupportedOperationException();
  }

  @Override
  public FileSystem getFileSystem(URI uri) {
    return system;
  }

  @Override
  public Path getPath(URI uri) {
    return wrap(real.getPath(uri));
  }

  @Override
  public SeekableByteChannel newByteChannel(
      Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
      throws IOException {
    return real.newByteChannel(unwrap(path), options, attributes);
  }

  @Override
  public DirectoryStream<Path> newDirectoryStream(
      Path folder, DirectoryStream.Filter<? super Path> filter) throws IOException {
    List<Path> children = new ArrayList<>();
    try (var all = real.newDirectoryStream(unwrap(folder), one -> filter.accept(wrap(one)))) {
      all.forEach(one -> children.add(wrap(one)));
    }
    return new DirectoryStream<>() {
      @Override
      public Iterator<Path> iterator() {
        return children.iterator();
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public void createDirectory(Path path, FileAttribute<?>... attributes) throws IOException {
    real.createDirectory(unwrap(path), attributes);
  }

  @Override
  public void delete(Path path) throws IOException {
    real.delete(unwrap(path));
  }

  @Override
  public void copy(Path from, Path to, CopyOption... options) throws IOException {
    real.copy(unwrap(from), unwrap(to), options);
  }

  @Override
  public void move(Path from, Path to, CopyOption... options) throws IOException {
    real.move(unwrap(from), unwrap(to), options);
  }

  @Override
  public boolean isSameFile(Path one, Path other) throws IOException {
    return real.isSameFile(unwrap(one), unwrap(other));
  }

  @Override
  public boolean isHidden(Path path) throws IOException {
    return real.isHidden(unwrap(path));
  }

  @Override
  public FileStore getFileStore(Path path) throws IOException {
    return real.getFileStore(unwrap(path));
  }

  @Override
  public void checkAccess(Path path, AccessMode... modes) throws IOException {
    real.checkAccess(unwrap(path), modes);
  }

  @Override
  public <V extends FileAttributeView> V getFileAttributeView(
      Path path, Class<V> type, LinkOption... options) {
    return real.getFileAttributeView(unwrap(path), type, options);
  }

  @Override
  public <A extends BasicFileAttributes> A readAttributes(
      Path path, Class<A> type, LinkOption... options) throws IOException {
    return real.readAttributes(unwrap(path), type, options);
  }

  @Override
  public Map<String, Object> readAttributes(Path path, String names, LinkOption... options)
      throws IOException {
    return real.readAttributes(unwrap(path), names, options);
  }

  @Override
  public void setAttribute(Path path, String name, Object value, LinkOption... options)
      throws IOException {
    real.setAttribute(unwrap(path), name, value, options);
  }

  private final class WrappedSystem extends FileSystem {
    private final FileSystem files;

    WrappedSystem(FileSystem files) {
      this.files = files;
    }

    @Override
    public FileSystemProvider provider() {
      return CuttableDisk.this;
    }

    @Override
    public Path getPath(String first, String... more) {
      return wrap(files.getPath(first, more));
    }

    @Override
    public PathMatcher getPathMatcher(String pattern) {
      return path -> files.getPathMatcher(pattern).matches(unwrap(path));
    }

    @Override
    public Iterable<Path> getRootDirectories() {
      return List.of(getPath("/"));
    }

    @Override
    public boolean isOpen() {
      return files.isOpen();
    }

    @Override
    public boolean isReadOnly() {
      return files.isReadOnly();
    }

    @Override
    public String getSeparator() {
      return files.getSeparator();
    }

    @Override
    public Iterable<FileStore> getFileStores() {
      return files.getFileStores();
    }

    @Override
    public Set<String> supportedFileAttributeViews() {
      return files.supportedFileAttributeViews();
    }

    @Override
    public UserPrincipalLookupService getUserPrincipalLookupService() {
      return files.getUserPrincipalLookupService();
    }

    @Override
    public WatchService newWatchService() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {}
  }
}

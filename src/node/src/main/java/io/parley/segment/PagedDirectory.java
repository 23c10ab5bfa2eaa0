package io.parley.segment;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.apache.lucene.index.CorruptIndexException;
import org.apache.lucene.store.BaseDirectory;
import org.apache.lucene.store.IOContext;
import org.apache.lucene.store.IndexInput;
import org.apache.lucene.store.IndexOutput;
import org.apache.lucene.store.NoLockFactory;
import org.apache.lucene.store.OutputStreamIndexOutput;

/**
 * A Lucene directory that stores the files of one index as pages in the database. Thread-safe.
 *
 * <p>New pages stay in memory as <b>unstored</b> pages until there are many or {@link #publish}
 * needs them, so short-lived files never reach the database. Publishing stores the {@link Catalog},
 * which decides what a restart sees. A file that Lucene deletes becomes <b>garbage</b>, whose pages
 * a later {@link #sweep()} deletes.
 *
 * <p>Opening the index again creates a <b>successor</b> of this directory, which may reuse file
 * numbers. So a closed directory must neither read nor delete pages.
 */
final class PagedDirectory extends BaseDirectory {
  /** A transaction writes or deletes about this many pages, because H2's writer waits for it. */
  private static final int PAGES_AT_ONCE = 128;

  /** The lower limit on unstored pages that applies while all indexes together hold many. */
  private static final int FEW_PAGES = 8;

  private static final int BUFFER_BYTES = 4096;

  private final String index;
  private final Pages pages;
  private final PageCache cache;
  private final Map<String, PagedFile> files = new TreeMap<>();

  /** The number of pages of each deleted file that the database still has. */
  private final Map<Long, Integer> garbage = new HashMap<>();

  /** The files that may hold erased data, and that an open reader may keep alive. */
  private final Set<PagedFile> erased = new HashSet<>();

  /** Is held while pages are deleted, because a successor may use their numbers again. */
  private final Object deleting = new Object();

  private Catalog published;
  private long lastNumber;
  private long unstoredBytes;
  private volatile boolean damaged;

  /**
   * Reads the last commit.
   *
   * @param empty whether to ignore what is stored
   */
  PagedDirectory(String index, Pages pages, PageCache cache, boolean empty) throws IOException {
    super(NoLockFactory.INSTANCE);
    this.index = index;
    this.pages = pages;
    this.cache = cache;
    // Every stored file is garbage, until the loop below finds it in the catalog.
    garbage.putAll(pages.files(index));
    lastNumber = garbage.keySet().stream().reduce(Catalog.FILE, Math::max);
    garbage.remove(Catalog.FILE);
    published =
        empty
            ? Catalog.EMPTY
            : Catalog.decode(index, pages.read(index, Catalog.FILE, 0, Integer.MAX_VALUE));
    for (Map.Entry<String, Catalog.Listed> listed : published.files().entrySet()) {
      PagedFile file = new PagedFile(listed.getValue().number());
      file.length = listed.getValue().length();
      file.stored = true;

      files.put(listed.getKey(), file);
      lastNumber = Math.max(lastNumber, file.number);
      if (Objects.requireNonNullElse(garbage.remove(file.number), 0)
          != PageFormat.pagesOf(file.length)) {
        throw new CorruptIndexException(listed.getKey() + " lacks pages", index);
      }
    }
  }

  /** Whether a read has met a damaged or missing page. */
  boolean isDamaged() {
    return damaged;
  }

  synchronized long bytes() {
    return files.values().stream().mapToLong(file -> file.length).sum();
  }

  /** A page with its checksum. A miss also fetches the following ones, up to {@code count}. */
  byte[] page(PagedFile file, int number, int count) throws IOException {
    ensureOpen();
    Pages.Page unstored = file.unstored.get(number);
    byte[] content = unstored == null ? cache.get(file, number) : unstored.content();
    if (content != null) {
      return content;
    }
    List<Pages.Page> found = pages.read(index, file.number, number, count);
    // The directory's successor may have deleted the file, and used its number again.
    ensureOpen();
    if (found.isEmpty()
        || found.get(0).number() != number
        || !found.stream().allMatch(PageFormat::isIntact)) {
      damaged = true;
      throw new CorruptIndexException(
          "page %s of file %s is damaged or missing".formatted(number, file.number), index);
    }
    found.forEach(page -> cache.put(file, page.number(), page.content()));
    return found.get(0).content();
  }

  synchronized void append(PagedFile file, Pages.Page page) {
    ensureOpen();
    file.unstored.put(page.number(), page);
    file.length += page.content().length - PageFormat.CHECKSUM;
    countUnstored(page.content().length);
    int limit = cache.hasManyUnstored() ? FEW_PAGES : PAGES_AT_ONCE;
    if (unstoredBytes > (long) limit * PageFormat.SIZE) {
      store(files.values(), Set.of(), List.of(), Pages.Mode.LAZY);
    }
  }

  /** Writes the new pages of some files, with other changes in the same transaction. */
  private void store(
      Collection<PagedFile> some, Set<Long> deleted, List<Pages.Page> more, Pages.Mode mode) {
    List<Pages.Page> added = new ArrayList<>(more);
    for (PagedFile file : some) {
      // Set before the write, because a write that fails may still have stored the pages.
      file.stored |= !file.unstored.isEmpty();
      added.addAll(new TreeMap<>(file.unstored).values());
    }
    pages.write(index, deleted, added, mode);
    for (PagedFile file : some) {
      file.unstored.forEach((number, page) -> cache.put(file, number, page.content()));
      dropUnstored(file);
    }
  }

  private void countUnstored(long change) {
    unstoredBytes += change;
    cache.countUnstored(change);
  }

  private void dropUnstored(PagedFile file) {
    file.unstored.values().forEach(page -> countUnstored(-page.content().length));
    file.unstored.clear();
  }

  /**
   * Makes Lucene's last commit the one that a restart opens.
   *
   * @param commit the names of its files
   * @param erasing whether the other files may hold erased data
   */
  synchronized void publish(Collection<String> commit, boolean erasing) throws IOException {
    ensureOpen();
    Map<String, Catalog.Listed> listed = new TreeMap<>();
    List<PagedFile> needed = new ArrayList<>();
    for (String name : commit) {
      PagedFile file = get(name);
      listed.put(name, new Catalog.Listed(file.number, file.length));
      needed.add(file);
    }
    if (erasing) {
      files.values().stream().filter(file -> !needed.contains(file)).forEach(erased::add);
    }
    Catalog next = new Catalog(listed, erasing || published.erasing());
    // An empty list is always written: a directory that was opened as empty has not read the stored
    // catalog, so it cannot know that nothing changes.
    if (!next.equals(published) || listed.isEmpty()) {
      store(needed, Set.of(Catalog.FILE), next.encode(), Pages.Mode.DURABLE);
      published = next;
    }
  }

  /** Deletes unused files from the database. Returns whether it holds no erased data any more. */
  synchronized boolean sweep() throws IOException {
    sweep(unused());
    return isSwept();
  }

  synchronized boolean isSwept() {
    return !published.erasing();
  }

  /** The number of pages of each file that neither Lucene nor a restart needs. */
  synchronized Map<Long, Integer> unused() {
    Map<Long, Integer> unused = new HashMap<>(garbage);
    published.files().values().forEach(file -> unused.remove(file.number()));
    return unused;
  }

  /**
   * Deletes these {@link #unused} files in small transactions. Other threads may write meanwhile,
   * but must not publish an erasure.
   */
  void sweep(Map<Long, Integer> unused) throws IOException {
    Set<Long> due = new HashSet<>();
    int count = 0;
    for (Map.Entry<Long, Integer> file : unused.entrySet()) {
      // Shorten a large file from its end, and then delete the rest together with other small
      // files.
      int left = file.getValue();
      for (; left > PAGES_AT_ONCE; left -= PAGES_AT_ONCE) {
        synchronized (deleting) {
          ensureOpen();
          pages.truncate(index, file.getKey(), left - PAGES_AT_ONCE);
        }
      }
      due.add(file.getKey());
      count += left;
      if (count >= PAGES_AT_ONCE) {
        delete(due);
        count = 0;
      }
    }
    delete(due);
    swept(unused.keySet());
  }

  /**
   * Notes that these files are deleted. Once no file with erased data is left, it has the database
   * wiped.
   */
  private synchronized void swept(Set<Long> numbers) throws IOException {
    ensureOpen();
    garbage.keySet().removeAll(numbers);
    if (published.erasing() && erased.stream().noneMatch(this::exists)) {
      Catalog clean = new Catalog(published.files(), false);
      pages.write(index, Set.of(Catalog.FILE), clean.encode(), Pages.Mode.ERASING);
      published = clean;
      erased.clear();
    }
  }

  private boolean exists(PagedFile file) {
    return garbage.containsKey(file.number) || files.containsValue(file);
  }

  private void delete(Set<Long> numbers) {
    if (!numbers.isEmpty()) {
      synchronized (deleting) {
        ensureOpen();
        pages.write(index, numbers, List.of(), Pages.Mode.LAZY);
      }
      numbers.clear();
    }
  }

  private PagedFile get(String name) throws NoSuchFileException {
    ensureOpen();
    PagedFile file = files.get(name);
    if (file == null) {
      throw new NoSuchFileException(name);
    }
    return file;
  }

  @Override
  public synchronized String[] listAll() {
    return files.keySet().toArray(String[]::new);
  }

  @Override
  public synchronized void deleteFile(String name) throws IOException {
    PagedFile file = get(name);
    files.remove(name);
    // Lucene may still read a file that it has deleted, so its pages stay until the next sweep.
    file.unstored.values().forEach(page -> countUnstored(-page.content().length));
    cache.remove(file);
    if (file.stored) {
      garbage.put(file.number, PageFormat.pagesOf(file.length));
    }
  }

  @Override
  public synchronized long fileLength(String name) throws IOException {
    return get(name).length;
  }

  @Override
  public synchronized IndexOutput createOutput(String name, IOContext context) throws IOException {
    ensureOpen();
    PagedFile file = new PagedFile(++lastNumber);
    if (files.putIfAbsent(name, file) != null) {
      throw new FileAlreadyExistsException(name);
    }
    return new OutputStreamIndexOutput(name, name, new PagedOutput(this, file), BUFFER_BYTES);
  }

  @Override
  public synchronized IndexOutput createTempOutput(String prefix, String suffix, IOContext context)
      throws IOException {
    return createOutput(getTempFileName(prefix, suffix, lastNumber), context);
  }

  @Override
  public synchronized void rename(String from, String to) throws IOException {
    files.put(to, get(from));
    files.remove(from);
  }

  @Override
  public synchronized IndexInput openInput(String name, IOContext context) throws IOException {
    PagedFile file = get(name);
    return new PagedInput(name, this, file, 0, file.length);
  }

  /** Only {@link #publish} makes anything durable. */
  @Override
  public void sync(Collection<String> names) {}

  @Override
  public void syncMetaData() {}

  @Override
  public Set<String> getPendingDeletions() {
    return Set.of();
  }

  /** Afterwards it neither writes nor reads. */
  @Override
  public synchronized void close() {
    synchronized (deleting) {
      isOpen = false;
    }
    countUnstored(-unstoredBytes);
    files.values().forEach(cache::remove);
  }
}

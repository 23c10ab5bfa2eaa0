package io.parley.persistence.log;

import io.parley.crdt.Origin;
import io.parley.replica.BodyChange;
import io.parley.replica.Changes;
import io.parley.replica.EntrySummary;
import io.parley.replica.LogStart;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Caches the latest results of {@link io.parley.replica.Store#summaries}, which are entries'
 * headers without their bodies. Retention reads each header twice, to plan its expiry and then to
 * apply it, and writes wait during both reads.
 *
 * <p>Each result of a query is kept as a {@link Page}, and the oldest pages are dropped first. New
 * entries come after all pages, so appends invalidate nothing. Cuts and changes of bodies do.
 * Thread-safe.
 */
public final class RecentSummaries {
  /**
   * The most entries in all pages together. That is about 4 MiB, and enough for a few steps of
   * retention.
   */
  private static final int MAX_ENTRIES = 16_384;

  private static final int MAX_PAGES = 256;

  /** Reads from the database. */
  public interface Source {
    List<EntrySummary> read(Origin origin, @Nullable String stream, long after, long upTo, int max);
  }

  /**
   * The result of one query. It has every entry of the stream with a version above {@code after}
   * and up to {@link #end}.
   *
   * @param stream null if the query was for all streams
   * @param entries ascending; never empty in a cached page
   */
  private record Page(
      Origin origin, @Nullable String stream, long after, List<EntrySummary> entries) {
    long end() {
      return entries.get(entries.size() - 1).version();
    }

    List<EntrySummary> after(long version) {
      return entries.subList(
          (int) LogSearch.first(i -> entries.get((int) i).version() > version, 0, entries.size()),
          entries.size());
    }

    /** Whether it has the next entries of a stream, or of all streams, after a version. */
    boolean continues(@Nullable String wanted, long version) {
      return version >= after
          && version < end()
          && (stream == null || stream.equals(wanted) || hasAllAfter(version));
    }

    /**
     * Whether this page of one stream also has the entries of all other streams from a version to
     * its end, because there are none. That is certain if no version lies between the given one and
     * the page's first entry, and the page's sequences have no gap.
     */
    private boolean hasAllAfter(long version) {
      EntrySummary first = entries.get(0);
      return first.version() <= version + 1
          && entries.get(entries.size() - 1).header().sequence() - first.header().sequence()
              < entries.size();
    }
  }

  private final Deque<Page> pages = new ArrayDeque<>();

  /** Counts invalidations, so that a page that was read before one is not cached. */
  private long invalidations;

  /** The first entries of all streams in a range of versions, as far as they need no query. */
  public List<EntrySummary> known(Origin origin, long after, long upTo) {
    return read((same, stream, from, to, max) -> List.of(), origin, null, after, upTo, MAX_ENTRIES);
  }

  /** As {@link io.parley.replica.Store#summaries}. */
  public List<EntrySummary> read(
      Source source, Origin origin, @Nullable String stream, long after, long upTo, int max) {
    List<EntrySummary> found = new ArrayList<>();
    long at = after;
    while (found.size() < max && at < upTo) {
      Page page = find(origin, stream, at);
      if (page == null) {
        // The query runs without the lock, so a commit may outdate its result before it is added.
        long before = invalidations();
        List<EntrySummary> rest = source.read(origin, stream, at, upTo, max - found.size());
        add(new Page(origin, stream, at, rest), before);
        found.addAll(rest);
        break;
      }
      page.after(at).stream()
          .takeWhile(one -> one.version() <= upTo)
          .filter(one -> stream == null || stream.equals(one.header().stream()))
          .limit(max - (long) found.size())
          .forEach(found::add);
      at = page.end();
    }
    return found;
  }

  private synchronized @Nullable Page find(Origin origin, @Nullable String stream, long after) {
    return pages.stream()
        .filter(page -> page.origin().equals(origin) && page.continues(stream, after))
        .findFirst()
        .orElse(null);
  }

  private synchronized long invalidations() {
    return invalidations;
  }

  private synchronized void add(Page page, long changesBefore) {
    if (invalidations == changesBefore && !page.entries().isEmpty()) {
      pages.add(page);
      int size = pages.stream().mapToInt(one -> one.entries().size()).sum();
      while (size > MAX_ENTRIES || pages.size() > MAX_PAGES) {
        size -= pages.remove().entries().size();
      }
    }
  }

  /**
   * Call it after a commit. Forgets each log up to its last cut or changed entry. Retention works
   * from old to new, so the later entries, which it reads next, stay cached.
   */
  public void written(Changes commit) {
    Map<Origin, Long> changed = new HashMap<>();
    commit.attached(LogStart.class).forEach(start -> changed.put(start.origin(), start.version()));
    commit
        .attached(BodyChange.class)
        .forEach(one -> changed.merge(one.entry().origin(), one.entry().version(), Math::max));
    if (!changed.isEmpty()) {
      forgetUpTo(changed);
    }
  }

  private synchronized void forgetUpTo(Map<Origin, Long> versions) {
    List<Page> old = List.copyOf(pages);
    // This also counts an invalidation. The parts of the pages that are still valid are put back.
    clear();
    for (Page page : old) {
      long version = versions.getOrDefault(page.origin(), 0L);
      if (version <= page.after()) {
        pages.add(page);
      } else if (version < page.end()) {
        pages.add(
            new Page(page.origin(), page.stream(), version, List.copyOf(page.after(version))));
      }
    }
  }

  /** Call it after any other change of entries. */
  public synchronized void clear() {
    invalidations++;
    pages.clear();
  }
}

package io.parley.segment;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** Pages in memory, for tests and the in-memory cluster. */
public final class MemoryPages implements Pages {
  private final Map<String, Map<Long, NavigableMap<Integer, Page>>> indexes = new TreeMap<>();

  private Map<Long, NavigableMap<Integer, Page>> of(String index) {
    return indexes.getOrDefault(index, Map.of());
  }

  @Override
  public synchronized List<Page> read(String index, long file, int first, int count) {
    NavigableMap<Integer, Page> pages = of(index).get(file);
    return pages == null ? List.of() : List.copyOf(pages.subMap(first, first + count).values());
  }

  @Override
  public synchronized Map<Long, Integer> files(String index) {
    Map<Long, Integer> files = new TreeMap<>();
    of(index).forEach((file, pages) -> files.put(file, pages.size()));
    return files;
  }

  @Override
  public synchronized Map<String, Long> sizes() {
    Map<String, Long> sizes = new TreeMap<>();
    indexes.forEach(
        (index, files) ->
            files
                .values()
                .forEach(
                    pages ->
                        pages
                            .values()
                            .forEach(
                                page ->
                                    sizes.merge(index, (long) page.content().length, Long::sum))));
    return sizes;
  }

  @Override
  public synchronized void write(String index, Set<Long> deleted, List<Page> added, Mode mode) {
    var files = indexes.computeIfAbsent(index, first -> new HashMap<>());
    files.keySet().removeAll(deleted);
    added.forEach(
        page ->
            files.computeIfAbsent(page.file(), first -> new TreeMap<>()).put(page.number(), page));
  }

  @Override
  public synchronized void truncate(String index, long file, int from) {
    NavigableMap<Integer, Page> pages = of(index).get(file);
    if (pages != null) {
      pages.tailMap(from).clear();
    }
  }

  /** As a backup would have them. */
  public synchronized MemoryPages copy() {
    MemoryPages copy = new MemoryPages();
    indexes.forEach(
        (index, files) ->
            files
                .values()
                .forEach(
                    pages -> copy.write(index, Set.of(), List.copyOf(pages.values()), Mode.LAZY)));
    return copy;
  }
}

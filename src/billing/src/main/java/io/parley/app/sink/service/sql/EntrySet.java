package io.parley.app.sink.service.sql;

import io.parley.crdt.Origin;
import io.parley.replica.EntryRef;
import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A set of entries, as a bitmap for each origin and block of versions. For one thread. */
final class EntrySet {
  /** The versions in one block. It must not change, because sets are stored by block. */
  private static final int BLOCK = 4096;

  private final SortedMap<Long, SortedMap<Origin, BitSet>> blocks = new TreeMap<>();

  static EntrySet of(Collection<EntryRef> entries) {
    EntrySet set = new EntrySet();
    entries.forEach(set::add);
    return set;
  }

  void add(EntryRef entry) {
    bits(entry.version() / BLOCK, entry.origin()).set((int) (entry.version() % BLOCK));
  }

  /** Returns whether it had the entry. */
  boolean remove(EntryRef entry) {
    boolean had = contains(entry);
    if (had) {
      bits(entry.version() / BLOCK, entry.origin()).clear((int) (entry.version() % BLOCK));
    }
    return had;
  }

  boolean contains(EntryRef entry) {
    BitSet bits = originsIn(entry.version() / BLOCK).get(entry.origin());
    return bits != null && bits.get((int) (entry.version() % BLOCK));
  }

  private BitSet bits(long block, Origin origin) {
    return blocks
        .computeIfAbsent(block, first -> new TreeMap<>())
        .computeIfAbsent(origin, first -> new BitSet());
  }

  private Map<Origin, BitSet> originsIn(long block) {
    return blocks.getOrDefault(block, Collections.emptySortedMap());
  }

  /** The numbers of the blocks that have entries, in ascending order. */
  List<Long> blocks() {
    return blocks.keySet().stream()
        .filter(block -> !originsIn(block).values().stream().allMatch(BitSet::isEmpty))
        .toList();
  }

  /** By origin, and then by version. */
  List<EntryRef> entriesIn(long block) {
    List<EntryRef> entries = new ArrayList<>();
    originsIn(block)
        .forEach(
            (origin, bits) ->
                bits.stream()
                    .forEach(bit -> entries.add(new EntryRef(origin, block * BLOCK + bit))));
    return entries;
  }

  /** A line for each origin that has entries in the block. */
  String encode(long block) {
    return originsIn(block).entrySet().stream()
        .filter(bits -> !bits.getValue().isEmpty())
        .map(
            bits ->
                Base64.getEncoder().encodeToString(bits.getValue().toByteArray())
                    + " "
                    + bits.getKey())
        .collect(Collectors.joining("\n"));
  }

  /** Adds the entries of an {@link #encode encoded} block. */
  void decode(long block, String text) {
    text.lines()
        .map(line -> line.split(" ", 2))
        .forEach(
            words ->
                bits(block, Origin.parse(words[1]))
                    .or(BitSet.valueOf(Base64.getDecoder().decode(words[0]))));
  }
}

package io.parley.replica.internal.dedup;

import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.LogIndex;
import io.parley.replica.Stamp;
import io.parley.replica.Store;
import io.parley.replica.internal.identity.IdentityIndex;
import io.parley.replica.internal.identity.SourceNumbers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Looks up entries by identity for one commit or one feed page, and caches the results. Callers
 * announce identities with {@link #expect}, so that one query finds them all.
 */
public final class IdentityCache {
  /**
   * If an id has more entries than this, it was used again and again, and most are not worth
   * reading. They are then filtered by the stamps that the index has.
   */
  private static final int FEW = 8;

  /** The first range of a source that ends at or after {@code from}; null if there is none. */
  private record Next(long from, SourceNumbers.@Nullable Range range) {}

  private final Map<Hash, List<LogIndex.Location>> located = new HashMap<>();

  /** By identity, the names of the {@link CutIdentitiesCell}s that list it. */
  private final Map<Hash, List<String>> blocks = new HashMap<>();

  /** By source, the last result of {@link #isUsed}, which usually also answers the next number. */
  private final Map<String, Next> numbers = new HashMap<>();

  private final Map<IdentityIndex.Place, Hash> contents = new HashMap<>();

  /** The identities for the next query of stored entries. */
  private Set<Hash> expected = new HashSet<>();

  /** The identities for the next query of cut entries. */
  private Set<Hash> expectedCut = new HashSet<>();

  /**
   * The name of the last list of cut entries that was read. Caching one is enough, because a
   * producer repeats entries in the order of their originals.
   */
  private String lastBlock = "";

  private List<Entry> lastBlockEntries = List.of();

  /** Adds an identity to the next query. */
  public void expect(Hash identity) {
    if (!located.containsKey(identity)) {
      expected.add(identity);
    }
  }

  /** Adds identities to the next query for cut entries. */
  public void expectCut(Set<Hash> identities) {
    expectedCut.addAll(identities);
  }

  /**
   * The stored entries with an identity.
   *
   * @param wanted entries that fail this test may be left out, but need not be
   */
  public List<LogIndex.Location> locate(LogIndex index, Hash identity, Predicate<Stamp> wanted) {
    if (!located.containsKey(identity)) {
      Set<Hash> queried = expected;
      // If a damaged row fails this query, the other identities are then looked up without it.
      expected = new HashSet<>();
      queried.add(identity);
      Map<Hash, List<LogIndex.Location>> found = index.locate(queried);
      queried.forEach(one -> located.put(one, found.getOrDefault(one, List.of())));
      expectedCut.addAll(queried);
    }
    List<LogIndex.Location> all = Objects.requireNonNull(located.get(identity));
    IdentityIndex<Store> identities = all.size() > FEW ? index.identities() : null;
    return identities == null
        ? all
        : identities.places(identity).stream()
            .filter(at -> wanted.test(new Stamp(at.origin(), at.version(), at.timestamp())))
            .map(at -> new LogIndex.Location(at.origin(), at.sequence(), at.version()))
            .toList();
  }

  /**
   * The {@link CutIdentitiesCell#entries} with an identity; some may still be stored. Ask after
   * {@link #locate}, so that a cut in between hides nothing.
   */
  public List<Entry> cut(LogIndex index, Hash identity) {
    IdentityIndex<Store> identities = index.identities();
    if (identities == null) {
      return List.of();
    }
    if (!blocks.containsKey(identity)) {
      Set<Hash> queried = expectedCut;
      expectedCut = new HashSet<>();
      queried.add(identity);
      Map<Hash, List<String>> found = identities.blocks(queried);
      queried.forEach(one -> blocks.put(one, found.getOrDefault(one, List.of())));
    }
    List<Entry> entries = new ArrayList<>();
    for (String name : Objects.requireNonNull(blocks.get(identity))) {
      if (!name.equals(lastBlock)) {
        lastBlockEntries =
            identities
                .store()
                .only(CutIdentitiesCell.KIND, name)
                .map(CutIdentitiesCell::entries)
                .orElse(List.of());
        lastBlock = name;
      }
      lastBlockEntries.stream()
          .filter(one -> identity.equals(one.header().identity()))
          .forEach(entries::add);
    }
    return Collections.unmodifiableList(entries);
  }

  /** As {@link #cut}, for an identity whose entry was cut after the lookup. */
  public List<Entry> cutSince(LogIndex index, Hash identity) {
    blocks.remove(identity);
    return cut(index, identity);
  }

  /** The hashes of the archived bodies that were read for this commit. */
  public Map<IdentityIndex.Place, Hash> contents() {
    return contents;
  }

  /** Whether a source has used a number, although its entry may be gone. */
  public boolean isUsed(IdentityIndex<Store> identities, String source, long number) {
    Next next = numbers.get(source);
    if (next == null
        || number < next.from()
        || (next.range() != null && number > next.range().last())) {
      List<SourceNumbers.Range> ranges =
          identities.numbers(SourceNumbers.hashOf(source), number, 1).ranges();
      next = new Next(number, ranges.isEmpty() ? null : ranges.get(0));
      numbers.put(source, next);
    }
    return next.range() != null && next.range().first() <= number;
  }
}

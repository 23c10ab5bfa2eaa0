package io.parley.app.statement.service;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.parley.app.statement.Statement;
import io.parley.app.statement.Summary;
import io.parley.app.view.index.RemovalSet;
import io.parley.app.view.query.Slice;
import io.parley.replica.internal.stream.StatementStreams;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Caches the share that some sites have in a statement's totals, because computing it reads all of
 * the statement's lines. Thread-safe.
 */
public final class SiteSummaries {
  private static final int CAPACITY = 8192;

  private record Name(Summary.Place statement, Slice slice, int erasures) {}

  private final Cache<Name, Optional<Summary>> known =
      Caffeine.newBuilder().maximumSize(CAPACITY).executor(Runnable::run).build();

  /**
   * Returns the cached summary, or computes it. An erasure may take a line, so the number of
   * erasures is part of the cache's key. A statement that has begun to expire is not cached.
   */
  public Optional<Summary> get(
      Statement statement, Slice slice, RemovalSet removals, Supplier<Optional<Summary>> compute) {
    Summary.Place place = statement.summary().place();
    if (removals
        .expiries()
        .covers(place.opening(), StatementStreams.of(statement.heading().view()))) {
      return compute.get();
    }
    Name name = new Name(place, slice, removals.erasures().all().size());
    // Cache.get would hold a lock while the lines are read.
    Optional<Summary> summary = Objects.requireNonNullElseGet(known.getIfPresent(name), compute);
    known.put(name, summary);
    return summary;
  }
}

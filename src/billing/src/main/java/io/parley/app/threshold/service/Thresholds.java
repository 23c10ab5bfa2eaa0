package io.parley.app.threshold.service;

import io.parley.app.statement.service.ClosedTotals;
import io.parley.app.statement.service.Statements;
import io.parley.app.view.Period;
import io.parley.app.view.index.RemovalSet;
import io.parley.app.view.query.Slice;
import io.parley.app.view.service.View;
import io.parley.app.view.service.Views;
import io.parley.crdt.InvalidInputException;
import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import io.parley.node.error.MergeConflictException;
import io.parley.node.state.DefinitionService;
import io.parley.node.state.EventLog;
import io.parley.node.state.WholeLog;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Write;
import io.parley.node.writer.Writes;
import io.parley.replica.ErasureCell;
import io.parley.replica.GroupCell;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.kind.Definition;
import io.parley.text.internal.Warning;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Sets, deletes and lists the {@link Threshold}s of all views, and reports a key's usage of them.
 * They are stored as replicated definitions. Its methods may read the store. Thread-safe.
 */
public final class Thresholds {
  /** The most thresholds. Every node keeps all in memory, and lists them after each definition. */
  private static final int MAX = 10_000;

  private static final Warning DELETED =
      new Warning("confirmation-required", "The view's thresholds would be deleted too.");

  /**
   * What thresholds need of the node.
   *
   * @param time in microseconds since the epoch
   */
  public record Parts(
      Views views,
      Statements statements,
      Writes writer,
      Store store,
      EventLog appends,
      WholeLog log,
      LongSupplier time) {

    /**
     * Submits a write, and waits for its commit.
     *
     * @param cells about how many records it writes. The writer is told to expect 1000 bytes for
     *     each
     */
    <T> T commit(Operation<T> operation, int cells) {
      return writer.commit(operation, 1000 * cells);
    }
  }

  public final Parts parts;

  // These caches are guarded by this. "parsed" has the thresholds among the "known" definitions of
  // all kinds, and is empty for one that cannot be read. "byView" was made from "parsed" under the
  // "applied" erasures, which are null if it must be made again.
  private List<Definition> known = List.of();
  private Map<Definition, Optional<Threshold>> parsed = Map.of();
  private RemovalSet.@Nullable Erasures applied;
  private Map<String, List<Threshold>> byView = Map.of();

  public Thresholds(Parts parts) {
    this.parts = parts;
    parts
        .views()
        .onDeleting(
            (batch, view) -> of(view).forEach(one -> delete(batch, one)),
            view -> of(view).isEmpty() ? List.of() : List.of(DELETED));
  }

  /** A view's thresholds, by name. */
  public List<Threshold> of(String view) {
    return byView().getOrDefault(view, List.of());
  }

  /**
   * The thresholds by view, without those of erased keys, even before they are deleted. It returns
   * the same object until anything changes.
   */
  synchronized Map<String, List<Threshold>> byView() {
    refresh();
    if (parsed.isEmpty()) {
      return Map.of();
    }
    RemovalSet.Erasures erasures = parts.views().removals().erasures();
    if (!erasures.equals(applied)) {
      ErasedKeys erased = new ErasedKeys(erasures.all());
      byView =
          stored().stream()
              .filter(one -> !erased.covers(one))
              .sorted(Comparator.comparing(Threshold::name))
              .collect(
                  Collectors.groupingBy(
                      Threshold::view, TreeMap::new, Collectors.toUnmodifiableList()));
      applied = erasures;
    }
    return byView;
  }

  /** All thresholds, including those that an erasure has yet to delete. */
  synchronized List<Threshold> stored() {
    refresh();
    return parsed.values().stream().flatMap(Optional::stream).toList();
  }

  /** The thresholds in the records of past changes, which include the losers of conflicts. */
  List<Threshold> recorded() {
    return parts.views().definitions().conflicts().recorded(Threshold.KIND).stream()
        .flatMap(one -> read(one).stream())
        .toList();
  }

  /** Whether a later release has stored one that this one cannot read. */
  synchronized boolean hasUnreadable() {
    return parsed.containsValue(Optional.<Threshold>empty());
  }

  private void refresh() {
    List<Definition> now = parts.views().definitions().all();
    if (!now.equals(known)) {
      Map<Definition, Optional<Threshold>> next = new LinkedHashMap<>();
      for (Definition one : now) {
        if (one.kind().equals(Threshold.KIND)) {
          next.put(one, Objects.requireNonNullElseGet(parsed.get(one), () -> read(one)));
        }
      }
      parsed = next;
      applied = null;
    }
    known = now;
  }

  private static Optional<Threshold> read(Definition stored) {
    try {
      return Optional.of(Threshold.read(stored));
    } catch (InvalidInputException e) {
      return Optional.empty();
    }
  }

  /** Creates or replaces a threshold. An equal one is left as it is. */
  public Write<DefinitionService.Stored> putting(View view, String name, String json) {
    Threshold next = Threshold.parse(view.name(), name, json);
    Optional<String> problem = next.problem(view.definition());
    if (problem.isPresent()) {
      throw new InvalidInputException(problem.get());
    }
    Write<DefinitionService.Stored> write =
        parts.views().definitions().putting(Threshold.KIND, next.storedName(), next.stored(), MAX);
    return new Write<>(
        batch -> {
          // An erasure covers the thresholds that were defined before it. Putting an equal one
          // would change nothing and keep the old time, so the covered one is deleted first.
          Threshold old = present(batch, next.storedName()).orElse(null);
          if (old != null && ErasedKeys.in(batch, old.key()).covers(old)) {
            delete(batch, old);
          } else if (old != null && !Objects.equals(old.key(), next.key())) {
            // Replacing it would silently take another customer's threshold away.
            throw new MergeConflictException(
                "The threshold \"%s\" applies to other keys. Choose another name, or delete it first."
                    .formatted(name));
          }
          return write.operation().stage(batch);
        },
        write.bytes());
  }

  /** Deletes a threshold. The view need not exist, as one can outlast a concurrent deletion. */
  public Write<Definition> deleting(String view, String name) {
    String stored = Threshold.storedName(view, GroupCell.requireName(Threshold.KIND, name));
    Write<Definition> write = parts.views().definitions().deleting(Threshold.KIND, stored);
    return new Write<>(
        batch -> {
          if (DefinitionService.deletable(batch, Threshold.KIND, stored).isEmpty()) {
            throw DefinitionService.unknown(Threshold.KIND, name);
          }
          return write.operation().stage(batch);
        },
        write.bytes());
  }

  private static Optional<Threshold> present(WriteBatch batch, String storedName) {
    return DefinitionService.present(batch, Threshold.KIND, storedName).flatMap(Thresholds::read);
  }

  static boolean isPresent(WriteBatch batch, Threshold threshold) {
    return present(batch, threshold.storedName()).filter(threshold::equals).isPresent();
  }

  /** Deletes a threshold, unless another has replaced it meanwhile. */
  void delete(WriteBatch batch, Threshold threshold) {
    if (isPresent(batch, threshold)) {
      parts.views().definitions().deleteImplied(batch, Threshold.KIND, threshold.storedName());
    }
  }

  /** Gives a site that has erased a threshold's key, as of this call. */
  public Function<Threshold, Optional<String>> erasingSites() {
    Map<Hash, List<ErasureCell>> byKey =
        SiteErasureWarnings.byKey(parts.views().removals().erasures());
    return threshold -> SiteErasureWarnings.erasingSite(threshold, byKey);
  }

  /** The view must have periods. */
  public Period presentPeriod(View view) {
    return view.definition().periodAt(parts.time().getAsLong());
  }

  /**
   * The usage of some keys, sorted by key, value and level. It may block and fail as {@link
   * Statements#totals} does.
   */
  public List<Usage> usage(View view, Period period, List<String> keys, Slice slice) {
    Meter meter = new Meter(parts.statements(), view, period, of(view.name()));
    return keys.stream()
        .flatMap(key -> meter.of(key, slice, ClosedTotals::omissions).stream())
        .sorted(
            Comparator.comparing(Usage::key)
                .thenComparing(one -> one.threshold().value())
                .thenComparing(one -> one.threshold().at()))
        .toList();
  }

  /**
   * Deletes an erased key's thresholds, and erases the notices that other nodes wrote before they
   * knew of the erasure. It waits for its commits.
   *
   * @return whether that is done, and no more can arrive
   */
  public boolean erase(ErasureCell erasure, VersionVector stable) {
    return !ErasedKeys.isOfKey(erasure) || new KeyRemoval(this, erasure).run(stable);
  }
}

package io.parley.app.erasure.service;

import io.parley.app.view.service.Views;
import io.parley.archive.ArchiveException;
import io.parley.concurrent.SerialTask;
import io.parley.crdt.VersionVector;
import io.parley.entry.FirstWrite;
import io.parley.entry.PendingSearch;
import io.parley.merkle.Hash;
import io.parley.node.Component;
import io.parley.node.Platform;
import io.parley.node.erasure.ErasureStep;
import io.parley.node.error.ParleyException;
import io.parley.node.retention.RetentionService;
import io.parley.node.state.WholeLog;
import io.parley.node.writer.Write;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.StoreException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Carries out a {@link PendingSearch}: it erases the earlier entries of erased {@link Customers}
 * that lack their key, and that no request has seen, because a node or a site was cut off. Each
 * gets an erasure of its own, which also reaches a site's original. Thread-safe.
 */
public final class LateRows {
  private static final System.Logger LOG = System.getLogger(LateRows.class.getName());
  private static final Duration SLICE = Duration.ofSeconds(1);

  private final Platform node;
  private final Views views;
  private final LogPass pass = new LogPass();

  /** Spares an idle node the query for the record. */
  private final AtomicBoolean due = new AtomicBoolean(true);

  /** What the pass has searched for. */
  private List<?> basis = List.of();

  private final BooleanSupplier leftToServers;

  private LateRows(Views views, Platform node, BooleanSupplier leftToServers) {
    this.leftToServers = leftToServers;
    this.node = node;
    this.views = views;
  }

  public static Component component(Views views, Platform node) {
    return component(views, node, () -> false);
  }

  /**
   * The same for a node that may have to leave the search to others.
   *
   * @param leftToServers while it holds, this node does not search, and holds up no erasure
   */
  public static Component component(Views views, Platform node, BooleanSupplier leftToServers) {
    LateRows rows = new LateRows(views, node, leftToServers);
    SerialTask task = new SerialTask(node.executor(), rows::advanceIfDue);
    return new Component("late rows")
        .committed(changes -> rows.due.compareAndSet(false, PendingSearch.isChangedBy(changes)))
        .tick(task::ask)
        .work(
            () -> {
              rows.advanceIfDue();
              return false;
            })
        .erasure(
            ErasureStep.pass(
                ErasureStep.Stage.LOG,
                "rows",
                "The node is looking for an erased customer's entries that lack the key.",
                () -> rows::advance))
        .stop(task::stop);
  }

  private void advanceIfDue() {
    if (due.getAndSet(false) && !advance()) {
      due.set(true);
    }
  }

  /** Searches for a while, and returns whether nothing is left to do. */
  private synchronized boolean advance() {
    try {
      return leftToServers.getAsBoolean() || search(PendingSearch.stored(node.store()));
    } catch (StoreException | ArchiveException | ParleyException | CompletionException e) {
      LOG.log(System.Logger.Level.DEBUG, "Late rows will be erased later", e);
      return false;
    }
  }

  private boolean search(PendingSearch pending) {
    VersionVector after = pending.after().orElse(null);
    if (after == null) {
      return true;
    }
    // This comes before the pass, which then reads all that the other nodes had.
    boolean arrived = pending.isStable(node.stable().get());
    node.stable().refresh();
    Map<Hash, List<ErasureCell>> keys =
        views.removals().erasures().all().stream()
            .filter(one -> one.entry() == null)
            .collect(Collectors.groupingBy(ErasureCell::target));
    WholeLog log = node.data().wholeLog();
    List<?> wanted = List.of(after, keys, log.local().generation());
    if (!wanted.equals(basis)) {
      basis = wanted;
      pass.read = after;
    }
    Customers customers = new Customers(node.data(), views);
    return pass.advance(log, EntryFilter.ALL, SLICE, entry -> examine(entry, customers, keys))
        && arrived
        && node.writer().submit(pending::finish, 0).join();
  }

  private void examine(Entry entry, Customers customers, Map<Hash, List<ErasureCell>> keys) {
    long written = FirstWrite.of(entry).orElse(entry).timestamp();
    customers.of(entry).stream()
        .filter(name -> !name.equals(entry.attributes().key()))
        .flatMap(name -> keys.getOrDefault(ErasureCell.hashOf(name), List.of()).stream())
        .filter(one -> one.coversKeyAt(entry.stream(), written))
        .findFirst()
        .filter(one -> customers.isErasable(entry.stream()))
        .ifPresent(one -> erase(EntryRef.of(entry), one));
  }

  private void erase(EntryRef entry, ErasureCell ofKey) {
    RetentionService retention = node.data().retention();
    Write<?> write =
        retention.erasing(retention.targets().mention(entry, true), ofKey.reason(), ofKey.by());
    node.writer().submit(write.operation(), write.bytes()).join();
  }
}

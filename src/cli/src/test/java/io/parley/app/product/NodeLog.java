package io.parley.app.product;

import io.parley.cli.statement.Gap;
import io.parley.cli.statement.SignedLog;
import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import io.parley.node.group.PollService.Item;
import io.parley.node.state.WholeLog;
import io.parley.replica.CellKinds;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.OriginState;
import io.parley.replica.StreamPattern;
import io.parley.replica.internal.Provenance;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A log as a node serves it, with its archived part. Nothing checks its signatures.
 *
 * @param first the sequence at which it begins
 */
record NodeLog(Origin origin, long first, List<Entry> entries) implements SignedLog {
  static List<NodeLog> all(Server node) {
    return node.state().origins().values().stream()
        .filter(one -> one.log().size() > 0)
        .map(one -> of(node, one))
        .toList();
  }

  /** The sales and corrections whose bodies a node of this cluster has. */
  static Map<Model.Copy, Entry> sales(Server node, String cluster, Model model) {
    Map<Model.Copy, Entry> all = new HashMap<>();
    for (NodeLog log : all(node)) {
      for (Entry entry : log.entries()) {
        if (entry.hasBody() && entry.stream().startsWith("sales.") && !standsForErased(entry)) {
          Provenance from = entry.attributes().from();
          all.put(
              (from == null
                      ? model.find(cluster, entry.timestamp())
                      : model.find(from.site(), from.timestamp()))
                  .orElseThrow(),
              entry);
        }
      }
    }
    return all;
  }

  /**
   * The sales that a view at this node of headquarters can read. A restore brings back the bodies
   * of expired entries until the cleaner has run.
   */
  static Set<Model.Copy> unexpired(Server node, Model model) {
    Map<Model.Copy, Entry> kept = sales(node, Company.HQ, model);
    var expiries = node.views.removals().expiries();
    kept.values().removeIf(entry -> expiries.covers(EntryRef.of(entry), entry.stream()));
    return kept.keySet();
  }

  /** Whether it is the void that a link stores in place of an erased correction. */
  static boolean standsForErased(Entry entry) {
    return entry.attributes().from() == null
        && String.valueOf(entry.attributes().writer()).startsWith("site:");
  }

  private static NodeLog of(Server node, OriginState state) {
    WholeLog log = node.data.wholeLog();
    Origin origin = state.origin();
    long first = log.firstSequence(origin);
    long cut = state.pruning().firstSequence();
    List<Entry> entries =
        new ArrayList<>(first < cut ? log.cutHeaders(origin, first, cut) : List.of());
    entries.addAll(
        node.disk.store().entries(origin, 0, Long.MAX_VALUE, Integer.MAX_VALUE, Long.MAX_VALUE));
    entries.replaceAll(one -> one.stream().equals(World.FILLER) ? one : log.resolve(one));
    return new NodeLog(origin, first, entries);
  }

  @Override
  public long size() {
    return first + entries.size();
  }

  @Override
  public Optional<Hash> rootAt(long size) {
    return first > 0
        ? Optional.empty()
        : Optional.of(MerkleTree.root(entries.stream().limit(size).map(Entry::leaf).toList()));
  }

  @Override
  public long headers(Consumer<Entry> action) {
    entries.forEach(one -> action.accept(header(one)));
    return first;
  }

  @Override
  public long read(List<StreamPattern> streams, long from, long to, Consumer<Item> action) {
    EntryFilter filter = EntryFilter.ALL.inStreams(streams);
    entries.stream()
        .filter(one -> from <= one.sequence() && one.sequence() < to)
        .filter(one -> filter.matchesStream(one.stream()))
        .map(one -> one.hasBody() ? new Item(one, null) : new Item(header(one), gap(one)))
        .forEach(action);
    return first > from ? first : 0;
  }

  private static Entry header(Entry entry) {
    return new Entry(entry.stamp(), entry.header(), null);
  }

  private static Gap gap(Entry entry) {
    return Gap.valueOf(entry.absence().cause().name());
  }

  static long keptHashes(Server node) {
    var records = CellKinds.records();
    return node.disk.store().all(records.kind()).stream()
        .filter(one -> one.name().matches("(content|trace)/.*") && records.value(one).length > 0)
        .count();
  }
}

package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.replica.Entry;
import io.parley.replica.ErasureCell;
import io.parley.replica.ExpiryCell;
import io.parley.replica.NamedCell;
import io.parley.replica.Store;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** What some records erase or expire. It takes entries with their bodies. */
final class RemovalLedger {
  private final Map<Origin, Map<String, Long>> expired = new HashMap<>();
  private final Set<ErasureCell> erasures = new LinkedHashSet<>();

  static RemovalLedger of(Store store) {
    RemovalLedger ledger = new RemovalLedger();
    store.all(ExpiryCell.KIND).forEach(ledger::add);
    store.all(ErasureCell.KIND).forEach(ledger::add);
    return ledger;
  }

  void add(NamedCell cell) {
    if (cell instanceof ExpiryCell expiry) {
      expired
          .computeIfAbsent(expiry.upTo().origin(), origin -> new HashMap<>())
          .merge(expiry.name(), expiry.upTo().version(), Math::max);
    } else if (cell instanceof ErasureCell erasure) {
      erasures.add(erasure);
    }
  }

  boolean expires(Entry entry) {
    return entry.version()
        <= expired.getOrDefault(entry.origin(), Map.of()).getOrDefault(entry.stream(), 0L);
  }

  boolean removes(Entry entry) {
    return expires(entry) || erasures.stream().anyMatch(one -> one.covers(entry));
  }
}

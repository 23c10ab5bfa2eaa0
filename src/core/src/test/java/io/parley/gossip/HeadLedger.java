package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.head.Head;
import io.parley.merkle.Frontier;
import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.LogStart;
import io.parley.replica.Store;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** Sees every head that any node shows or sends, as an auditor of all nodes would (I17). */
final class HeadLedger {
  private final Set<String> texts = new HashSet<>();

  /** By size, the roots of the prefixes of each log that heads have covered. */
  private final Map<Origin, NavigableMap<Long, Hash>> signed = new HashMap<>();

  /** A head is first seen at its signer, whose store has the leaves from its cut on. */
  void see(Head head, Store store) {
    if (!texts.add(head.text())) {
      return;
    }
    Frontier log = store.start(head.origin()).map(LogStart::frontier).orElse(Frontier.EMPTY);
    Map<Long, Hash> roots = new HashMap<>(Map.of(log.size(), log.root()));
    for (Entry entry :
        store.entries(head.origin(), 0, Long.MAX_VALUE, (int) head.size(), Long.MAX_VALUE)) {
      if (log.size() < head.size()) {
        log = log.append(entry.leaf());
        roots.put(log.size(), log.root());
      }
    }
    Violation.unless(
        log.root().equals(head.root()), "I17 %s is not its signer's log %s", head, log);
    Map<Long, Hash> before = signed.computeIfAbsent(head.origin(), origin -> new TreeMap<>());
    roots.forEach(
        (size, root) ->
            Violation.unless(
                before.computeIfAbsent(size, same -> root).equals(root),
                "I17 %s contradicts an earlier head",
                head));
  }

  long size(Origin origin) {
    return signed.containsKey(origin) ? signed.get(origin).lastKey() : 0;
  }

  long trace() {
    return texts.hashCode();
  }
}

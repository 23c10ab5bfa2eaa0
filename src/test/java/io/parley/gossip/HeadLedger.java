package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.head.Head;
import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import io.parley.replica.Entry;
import io.parley.replica.Store;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Sees every head that any node shows or sends, as an auditor of all nodes would (I17). */
final class HeadLedger {
  private final Set<String> texts = new HashSet<>();

  /** The leaves under the largest head of each log. */
  private final Map<Origin, List<Hash>> signed = new HashMap<>();

  /** A head is first seen at its signer, whose store has the leaves. */
  void see(Head head, Store store) {
    if (!texts.add(head.text())) {
      return;
    }
    List<Hash> leaves =
        store.entries(head.origin(), 0, Long.MAX_VALUE, (int) head.size(), Long.MAX_VALUE).stream()
            .map(Entry::leaf)
            .toList();
    Violation.unless(
        MerkleTree.root(leaves).equals(head.root()), "I17 %s is not its signer's log", head);
    List<Hash> before = signed.getOrDefault(head.origin(), List.of());
    int common = Math.min(before.size(), leaves.size());
    Violation.unless(
        before.subList(0, common).equals(leaves.subList(0, common)),
        "I17 %s contradicts an earlier head",
        head);
    if (leaves.size() > common) {
      signed.put(head.origin(), leaves);
    }
  }

  long size(Origin origin) {
    return signed.getOrDefault(origin, List.of()).size();
  }

  long trace() {
    return texts.hashCode();
  }
}

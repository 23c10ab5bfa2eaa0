package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.crdt.PnCounter;
import io.parley.crdt.VersionVector;
import io.parley.local.MemoryStore;
import io.parley.merkle.Frontier;
import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import io.parley.merkle.SetHash;
import io.parley.replica.Cell;
import io.parley.replica.Changes;
import io.parley.replica.CheckpointCell;
import io.parley.replica.CounterCell;
import io.parley.replica.Counters;
import io.parley.replica.Delta;
import io.parley.replica.Entry;
import io.parley.replica.LogStart;
import io.parley.replica.MaxCell;
import io.parley.replica.NamedCell;
import io.parley.replica.OriginState;
import io.parley.replica.RegisterCell;
import io.parley.replica.ReplicaState;
import io.parley.replica.UserCell;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Checks each node's state against the {@link History}. */
class Checker {
  private static final int ALL = 1 << 20;

  private final History history;
  private final IdentityHashMap<Cell, Hash> leafOf = new IdentityHashMap<>();
  private final IdentityHashMap<Cell, SetHash> hashOf = new IdentityHashMap<>();
  private final Map<Hash, List<String>> stateOf = new HashMap<>();
  private final Map<List<String>, Hash> digestOf = new HashMap<>();

  Checker(History history) {
    this.history = history;
  }

  /** A restarted process must read everything committed to its disk (I1). */
  void reopened(SimulatedNode node, ReplicaState read) {
    ReplicaState durable = node.durable();
    Violation.unless(
        durable == null
            ? read.origins().isEmpty() && read.checkpoints().all().isEmpty()
            : read.equals(durable),
        "I1 an answered write is missing at %s: read %s, committed %s",
        node.id(),
        read.version(),
        node.vector());
  }

  /** A message may describe only committed data (I1). */
  void sending(SimulatedNode node, Message message) {
    if (message instanceof RepairMessage.Entries entries) {
      entries.delta().cells().forEach(cell -> isAsWritten(node, cell));
    } else if (message instanceof RepairMessage.Cells cells) {
      cells.delta().cells().stream()
          .filter(cell -> !(cell instanceof CheckpointCell))
          .forEach(cell -> isAsWritten(node, cell));
    } else if (message instanceof DigestMessage digest) {
      sends(node, digest.digest().vector());
    } else if (message instanceof BriefMessage brief) {
      sends(node, brief.digest().listed().vector());
    } else if (message instanceof Ack ack) {
      sends(node, ack.committed());
    } else if (message instanceof PushMessage push) {
      sends(node, push.seen());
      sends(node, VersionVector.of(Map.of(push.delta().origin(), push.delta().to())));
    } else if (message instanceof PageMessage page) {
      for (Delta delta : page.deltas()) {
        sends(node, VersionVector.of(Map.of(delta.origin(), delta.to())));
      }
    }
  }

  private static void sends(SimulatedNode node, VersionVector what) {
    Violation.unless(
        node.vector().covers(what), "I1 %s sends %s, has %s", node.id(), what, node.vector());
  }

  /** After each transaction. */
  void committed(SimulatedNode node, ReplicaState before, Changes changes) {
    ReplicaState after = node.durable();
    Violation.unless(
        before == null || after.version().covers(before.version()),
        "I2 %s goes back from %s to %s",
        node.id(),
        before == null ? "" : before.version(),
        after.version());
    changes.entries().forEach(entry -> isAsWritten(node, entry));
    changes.put().stream()
        .filter(cell -> !(cell instanceof CheckpointCell))
        .forEach(cell -> isAsWritten(node, cell));
    for (OriginState changed : changes.origins()) {
      Origin origin = changed.origin();
      Violation.unless(
          changed.version() <= history.size(origin)
              && changed.log().size()
                  == history.entries(
                      origin, Math.max(changed.version(), changed.pruning().cutVersion())),
          "I2 %s has %d entries of %s at version %d, want %d",
          node.id(),
          changed.log().size(),
          origin,
          changed.version(),
          changed.version() <= history.size(origin)
              ? history.entries(origin, changed.version())
              : -1);
    }
    entriesAreCausal(node, after);
    if (node.complete()) {
      everythingIsCausal(node, after);
      followsFromVector(node);
    }
  }

  /** No node stops in the middle of another node's commit (I13). */
  void commitsAreWhole(SimulatedNode node, Changes changes) {
    for (OriginState origin : changes.origins()) {
      Violation.unless(
          !history.isContinued(origin.origin(), origin.version()),
          "I13 %s shows a commit of %s only up to version %d",
          node.id(),
          origin.origin(),
          origin.version());
    }
  }

  void isAsWritten(SimulatedNode node, Cell cell) {
    Violation.unless(
        history.write(cell.origin(), cell.version()).cell().equals(cell),
        "%s has %s, written was %s",
        node.id(),
        cell,
        history.write(cell.origin(), cell.version()).cell());
  }

  /** Whether the last entry up to this version may have been cut. */
  boolean hasExpired(Origin origin, long version) {
    return false;
  }

  /** No entry is visible before those that its writer had (I10). */
  private void entriesAreCausal(SimulatedNode node, ReplicaState state) {
    for (OriginState origin : state.origins().values()) {
      History.Write last = history.lastEntry(origin.origin(), origin.version());
      if (last != null) {
        last.seen()
            .asMap()
            .forEach(
                (of, version) ->
                    Violation.unless(
                        state.of(of).log().size() >= history.entries(of, version)
                            || hasExpired(of, version),
                        "I10 at %s %s is visible, but not all entries of %s up to %d",
                        node.id(),
                        last.cell(),
                        of,
                        version));
      }
    }
  }

  /** Checks causality for all cells once an exchange's pages have arrived (I10). */
  private void everythingIsCausal(SimulatedNode node, ReplicaState state) {
    VersionVector have = state.version();
    have.asMap()
        .forEach(
            (origin, version) ->
                Violation.unless(
                    have.covers(history.write(origin, version).seen()),
                    "I10 at %s version %d of %s is visible, its writer had %s, here is %s",
                    node.id(),
                    version,
                    origin,
                    history.write(origin, version).seen(),
                    have));
  }

  /** Registers and counters must match the version vector, with no losses or duplicates. */
  void followsFromVector(SimulatedNode node) {
    if (node.durable() == null || node.rows().hasDamagedCells()) {
      return;
    }
    VersionVector have = node.vector();
    MemoryStore store = node.store();
    for (String name : history.names()) {
      String bare = name.substring(name.indexOf(' ') + 1);
      if (name.startsWith("register")) {
        Optional<RegisterCell> want = Optional.ofNullable(history.winner(bare, have));
        Optional<RegisterCell> got = store.only(RegisterCell.KIND, bare);
        Violation.unless(
            got.equals(want), "I3/I4 %s of %s is %s, want %s", name, node.id(), got, want);
      } else if (name.startsWith("user")) {
        Cell want = history.lastWrite(name, have);
        Cell got = store.only(UserCell.KIND, bare).orElse(null);
        Violation.unless(
            Objects.equals(got, want), "I3/I4 %s of %s is %s, want %s", name, node.id(), got, want);
      } else if (name.startsWith("maximum")) {
        Optional<MaxCell> want = history.maximum(bare, have);
        Optional<MaxCell> got = store.only(MaxCell.KIND, bare);
        Violation.unless(
            got.equals(want), "I3 %s of %s is %s, want %s", name, node.id(), got, want);
      } else {
        List<CounterCell> want = new ArrayList<>();
        BigInteger value = BigInteger.ZERO;
        for (Map.Entry<Origin, Long> one : have.asMap().entrySet()) {
          CounterCell share = history.share(bare, one.getKey(), one.getValue());
          if (share != null) {
            want.add(share);
            value =
                value.add(
                    BigInteger.valueOf(share.share().increments() - share.share().decrements()));
          }
          if (bare.equals(Counters.ACTIVITY)) {
            value = value.add(BigInteger.valueOf(history.entries(one.getKey(), one.getValue())));
          }
        }
        PnCounter counter = Counters.of(bare, store.named(CounterCell.KIND, bare), node.durable());
        Violation.unless(
            store.named(CounterCell.KIND, bare).equals(want) && counter.value().equals(value),
            "I2/I3 %s of %s counts %s, want %s = %s",
            name,
            node.id(),
            store.named(CounterCell.KIND, bare),
            want,
            value);
      }
    }
  }

  /**
   * Recomputes all hashes from the store and compares them with memory. Throughout the run, digests
   * must be equal exactly when states are equal (I6).
   */
  void rebuild(SimulatedNode node) {
    ReplicaState state = node.durable();
    if (state == null || node.rows().hasDamagedCells()) {
      return;
    }
    List<String> cells = new ArrayList<>();
    for (OriginState origin : state.origins().values()) {
      SetHash hash = SetHash.empty();
      List<Hash> leaves = new ArrayList<>();
      cells.add(origin.origin() + " " + origin.version() + " " + origin.isBeforeCut());
      for (Cell cell :
          node.store().cells(origin.origin(), 0, Long.MAX_VALUE, ALL, Long.MAX_VALUE)) {
        if (cell instanceof Entry) {
          leaves.add(leafOf.computeIfAbsent(cell, c -> MerkleTree.leafHash(c.canonical())));
        } else if (((NamedCell) cell).live()) {
          hash =
              hash.combine(hashOf.computeIfAbsent(cell, c -> SetHash.empty().add(c.canonical())));
          cells.add(cell.toString());
        }
      }
      Frontier log =
          node.store()
              .start(origin.origin())
              .map(LogStart::frontier)
              .orElse(Frontier.EMPTY)
              .appendAll(leaves);
      Violation.unless(
          log.equals(origin.log()) && hash.equals(origin.cells()),
          "I6 hashes of %s at %s are not those of what is stored",
          origin.origin(),
          node.id());
    }
    Hash digest = state.digest().stateDigest();
    List<String> known = stateOf.putIfAbsent(digest, cells);
    Violation.unless(
        known == null || known.equals(cells), "I6 equal digests, %s and %s", known, cells);
    Hash knownDigest = digestOf.putIfAbsent(cells, digest);
    Violation.unless(
        knownDigest == null || knownDigest.equals(digest),
        "I6 equal state, two digests: %s",
        cells);
  }
}

package io.parley.gossip.internal.head;

import io.parley.crdt.Origin;
import io.parley.crdt.OriginMap;
import io.parley.head.CheckedHeads;
import io.parley.head.Head;
import io.parley.head.HeadSignature.Role;
import io.parley.head.HeadStore;
import io.parley.head.NodeKeys;
import io.parley.head.SignedLog;
import io.parley.merkle.Frontier;
import io.parley.replica.OriginState;
import io.parley.replica.ReplicaState;
import io.parley.replica.StoreException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Decides which heads this node signs (I17). A head is the size and root hash of a log, and a node
 * signs in three roles.
 *
 * <ul>
 *   <li>As the <b>writer</b>, it signs only entries that it appended itself, because a peer could
 *       have invented any that come back to it.
 *   <li>As a <b>custodian</b>, it signs entries whose writer will sign no more, as after that node
 *       was lost.
 *   <li>As a <b>witness</b>, it cosigns the latest head of another node's log, which matches the
 *       copy here.
 * </ul>
 */
public final class HeadSigner {
  /** The writer has this long to sign before custodians do. */
  public static final int CUSTODY_TICKS = 5;

  /** Spreads the work after an upgrade. This node's own log does not count. */
  private static final int LOGS_PER_TICK = 16;

  private final NodeKeys keys;
  private final CheckedHeads heads;
  private final HeadStore store;
  private final LongSupplier time;
  private final String node;

  /**
   * The logs that may lack a signature, with the tick from which this node may act as custodian.
   */
  private final Map<Origin, Long> due = new TreeMap<>();

  /** This node's ended incarnations, as it had written them. */
  private final Map<Origin, Frontier> ended = new TreeMap<>();

  /** The logs as they were when their heads were last checked. */
  private final Map<Origin, Frontier> checked = new HashMap<>();

  /** The origins at the last tick, from which the changed logs are found. */
  private OriginMap<OriginState> seen = OriginMap.of(Map.of());

  private long ticks;

  /** Whether the store has been flushed in this tick. Once is enough for the tick's state. */
  private boolean forced;

  /**
   * @param opened the state before any message was received
   */
  public HeadSigner(
      NodeKeys keys, CheckedHeads heads, HeadStore store, LongSupplier time, ReplicaState opened) {
    this.keys = keys;
    this.heads = heads;
    this.store = store;
    this.time = time;
    this.node = opened.current().node();
    heads
        .state()
        .logs()
        .forEach(
            (origin, log) -> {
              changed(origin);
              if (log.writing() && origin.node().equals(node) && !origin.equals(opened.current())) {
                ended(opened.of(origin));
              }
            });
  }

  public void ended(OriginState written) {
    ended.put(written.origin(), written.log());
    changed(written.origin());
  }

  void changed(Origin origin) {
    due.putIfAbsent(origin, ticks + CUSTODY_TICKS);
  }

  /** The log's writer has signed more of it, so it needs no custodian yet. */
  public void postpone(Origin origin) {
    due.put(origin, ticks + CUSTODY_TICKS);
  }

  /**
   * Signs what is due. A log that cannot be read does not hold up the others.
   *
   * @param needsCustodian whether this node should vouch for a log's unsigned entries
   */
  public void tick(
      ReplicaState state, Predicate<Origin> needsCustodian, Consumer<StoreException> failed) {
    ticks++;
    forced = false;
    state.states().differences(seen).forEach(one -> changed(one.getKey()));
    seen.differences(state.states()).forEach(one -> changed(one.getKey()));
    seen = state.states();
    int signed = 0;
    for (Origin origin : List.copyOf(due.keySet())) {
      OriginState log = state.of(origin);
      try {
        if (!log.log().equals(checked.get(origin))) {
          heads.withdrawOutdated(log);
          checked.put(origin, log.log());
        }
        signAsWriter(log, origin.equals(state.current()));
        if (signed < LOGS_PER_TICK && signAsHolder(log, needsCustodian)) {
          signed++;
        }
      } catch (StoreException e) {
        failed.accept(e);
      }
    }
  }

  private void signAsWriter(OriginState log, boolean isCurrent) {
    Frontier written = isCurrent ? log.log() : ended.get(log.origin());
    if (written != null && written.size() > 0) {
      sign(written, log, Role.WRITER);
    }
    ended.remove(log.origin());
    heads.writing(log.origin(), isCurrent && log.log().size() > 0);
  }

  /** Signs a log as its custodian and witness, where due. Returns whether it signed anything. */
  private boolean signAsHolder(OriginState log, Predicate<Origin> needsCustodian) {
    Origin origin = log.origin();
    long byWriter = heads.state().log(origin).latestByWriter().map(Head::size).orElse(0L);
    boolean unsigned = byWriter < log.log().size();
    boolean vouches =
        unsigned && ticks >= due.getOrDefault(origin, 0L) && needsCustodian.test(origin);
    boolean signed = vouches && sign(log.log(), log, Role.CUSTODIAN);
    signed |= cosign(log);
    if (vouches || !unsigned) {
      due.remove(origin);
    }
    return signed;
  }

  private boolean sign(Frontier entries, OriginState log, Role role) {
    Head head = new Head(log.origin(), entries.size(), entries.root(), List.of());
    if (heads.state().log(log.origin()).heads().stream()
            .anyMatch(one -> one.size() == head.size() && keys.hasSigned(one, role))
        || !heads.matches(head, log)) {
      return false;
    }
    force();
    heads.add(keys.sign(head, role, 0), log);
    return true;
  }

  /**
   * Flushes the log before it is signed. Otherwise a power cut could lose signed entries, and
   * others would take their place.
   */
  private void force() {
    if (!forced) {
      store.force();
      forced = true;
    }
  }

  /** Cosigns the latest head of another node's log, unless it has already. */
  public boolean cosign(OriginState log) {
    Head latest = heads.state().log(log.origin()).latest().orElse(null);
    if (latest == null || log.origin().node().equals(node) || keys.hasSigned(latest, Role.PEER)) {
      return false;
    }
    SignedLog before = heads.state().log(log.origin());
    // A cosignature states its time. Verifiers refuse a negative one, which a wrong clock could
    // give.
    long seconds = Math.max(1, TimeUnit.MICROSECONDS.toSeconds(time.getAsLong()));
    heads.add(keys.sign(latest, Role.PEER, seconds), log);
    // A head that has the most signatures allowed takes no further one, and stays unchanged.
    return !heads.state().log(log.origin()).equals(before);
  }
}

package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.gossip.internal.repair.RepairRequests;
import io.parley.gossip.internal.repair.RepairResponder;
import io.parley.replica.Absence;
import io.parley.replica.CellRepair;
import io.parley.replica.Damage;
import io.parley.replica.Delta;
import io.parley.replica.Entry;
import io.parley.replica.LogStart;
import io.parley.replica.MissingPasswords;
import io.parley.replica.OriginState;
import io.parley.replica.RepairStore;
import io.parley.replica.Replica;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Repairs damaged rows of this node's database with copies from peers. Only the writer may use it.
 *
 * <p>Reads report suspected damage to the store. Each {@link #tick} reads the suspects again to
 * confirm them, asks random peers for copies, and stores the copies that this node's own hashes
 * prove ({@link CellRepair} for named cells). Nothing about a repair is stored: after a restart,
 * the damage is found again.
 *
 * <p>There are three kinds of damage. An {@code ENTRY} is a damaged row of a log, and a {@code
 * CELL} one of a named cell, such as a register. A {@code CELL_SET} means that an origin's named
 * cells no longer give its hash, as when a row has vanished.
 */
public final class Repairs {
  /** The most damage that is tracked. Reads report the rest again after these repairs. */
  private static final int MAX_KNOWN = 1024;

  private static final int MAX_QUEUED_RESPONSES = 2 * RepairRequests.PER_TICK;

  private static final int ORIGINS_HASHED_PER_TICK = 256;

  private static final long MAX_BLOCKS_PER_RESPONSE = 16;

  /** The longest backoff of a repair that reads all named cells of an origin, in ticks. */
  private static final int MAX_BACKOFF = 512;

  /** The repair of one origin's named cells, with the tick from which it may try to finish. */
  private static final class Attempt {
    final CellRepair repair;
    long due;
    int backoff = 1;

    Attempt(CellRepair repair) {
      this.repair = repair;
    }
  }

  private final Replica replica;
  private final RepairStore store;
  private final Gossip gossip;
  private final Committer committer;
  private final Transport transport;
  private final RepairRequests requests;
  private final MissingPasswords passwords;
  private final Set<Damage> known = new TreeSet<>();

  /** What reads have reported since the last tick. */
  private final Set<Damage> suspects = new LinkedHashSet<>();

  private final Map<Origin, Attempt> attempts = new TreeMap<>();
  private final Deque<RepairMessage> responses = new ArrayDeque<>();

  /** The origins whose named cells are still to be hashed; see {@link #mayLackCells}. */
  private final Deque<Origin> unhashed = new ArrayDeque<>();

  private boolean hashingBegun;

  private long ticks;
  private long repaired;

  /** All arguments belong to one node. Pass {@link #receive} to {@link Gossip#onRepair}. */
  public Repairs(
      Replica replica,
      RepairStore store,
      Gossip gossip,
      Committer committer,
      Transport transport,
      Random random) {
    this.replica = replica;
    this.store = store;
    this.gossip = gossip;
    this.committer = committer;
    this.transport = transport;
    this.requests = new RepairRequests(replica, gossip, gossip.cluster().trips, transport, random);
    this.passwords = new MissingPasswords(replica);
    gossip.cluster().cellDamage = this::mayLackCells;
    gossip.cluster().foundCellDamage = this::hasFoundCellDamage;
  }

  /**
   * Whether a named cell may be damaged or gone. Only hashing all cells shows that a row has
   * vanished. That is expensive, so it is done once per process, from the first call on.
   */
  private boolean mayLackCells() {
    if (!hashingBegun) {
      hashingBegun = true;
      unhashed.addAll(replica.state().origins().keySet());
    }
    return !unhashed.isEmpty() || hasFoundCellDamage();
  }

  private boolean hasFoundCellDamage() {
    collectSuspects();
    return Stream.concat(known.stream(), suspects.stream())
        .anyMatch(damage -> damage.part() != Damage.Part.ENTRY);
  }

  private void collectSuspects() {
    store.takeSuspects().stream()
        .filter(suspect -> suspects.size() < MAX_KNOWN && !known.contains(suspect))
        .forEach(suspects::add);
  }

  private void hashCells() {
    for (int i = 0; i < ORIGINS_HASHED_PER_TICK && !unhashed.isEmpty(); i++) {
      committer.refresh();
      Damage set = Damage.cellSet(unhashed.element());
      if (isDamaged(set)) {
        known.add(set);
      }
      unhashed.remove();
    }
  }

  /** The confirmed damage that is not repaired yet. */
  public List<Damage> damage() {
    return List.copyOf(known);
  }

  /** How much damage was repaired. */
  public long repaired() {
    return repaired;
  }

  /** Responds to a request, or keeps a response for the next tick. */
  public void receive(RepairMessage message) {
    if (message instanceof RepairMessage.Cells cells) {
      passwords.offer(cells.delta());
    }
    if (message instanceof RepairMessage.Request request) {
      // Stay silent if a row has vanished here. The peer would conclude that it was replaced.
      boolean incomplete = !request.entries() && known.contains(Damage.cellSet(request.origin()));
      // Also stay silent amid an import: the peer would count a body as lost whose erasure or
      // expiry is still to come in the file.
      incomplete |=
          request.entries()
              && gossip.cluster().isImporting()
              && replica.state().unverified().get(request.origin()) > 0;
      if (!gossip.restamping() && !incomplete) {
        RepairResponder.respond(request, replica, store)
            .ifPresent(response -> transport.send(request.sender().node(), response));
      }
      return;
    }
    requests.responded(message.sender().node());
    if (!known.isEmpty() && responses.size() < MAX_QUEUED_RESPONSES) {
      responses.add(message);
    }
  }

  /**
   * Stores the copies that have arrived and asks for more. Call it about once a second, between
   * turns. Without damage it only runs {@link MissingPasswords} now and then.
   *
   * @throws io.parley.replica.StoreException if the store fails
   */
  public void tick() {
    ticks++;
    requests.tick();
    // Users from an export lack their password hashes, which are fetched like damaged cells.
    if (passwords.tick()) {
      committer.refresh();
      requests
          .pick(passwords.search(this::write))
          .forEach(user -> requests.ask(user.origin(), false, user.version() - 1));
    }
    hashCells();
    collectSuspects();
    dropIfRepaired(known.stream().filter(this::isCut).toList());
    if (suspects.isEmpty() && known.isEmpty()) {
      return;
    }
    committer.refresh();
    while (!responses.isEmpty()) {
      apply(responses.remove());
    }
    collectSuspects();
    for (Damage suspect : List.copyOf(suspects)) {
      suspects.remove(suspect);
      if (known.size() < MAX_KNOWN && isDamaged(suspect)) {
        known.add(suspect);
      }
    }
    List.copyOf(attempts.keySet()).forEach(this::finish);
    request();
  }

  private boolean isCut(Damage damage) {
    return damage.part() == Damage.Part.ENTRY
        && damage.number() < replica.state().of(damage.origin()).pruning().firstSequence();
  }

  private boolean isDamaged(Damage damage) {
    Origin origin = damage.origin();
    long number = damage.number();
    return switch (damage.part()) {
      case ENTRY -> !isCut(damage) && store.entries(origin, number, 1).contains(Optional.empty());
      case CELL ->
          store.rows(origin, Math.max(0, number - 1), number, 1).stream()
              .anyMatch(row -> !row.intact());
      case CELL_SET -> new CellRepair(replica, store, origin).isIncomplete();
    };
  }

  private void dropIfRepaired(List<Damage> some) {
    for (Damage damage : some) {
      if (!isDamaged(damage) && known.remove(damage)) {
        repaired++;
      }
    }
  }

  private List<Damage> known(Origin origin, Predicate<Damage> wanted) {
    return known.stream().filter(damage -> damage.origin().equals(origin)).filter(wanted).toList();
  }

  private void apply(RepairMessage response) {
    if (response instanceof RepairMessage.Entries entries) {
      Entry first = entries.copies().get(0);
      List<Entry> copies =
          known.contains(Damage.entry(first.origin(), first.sequence()))
              ? storable(entries.copies())
              : List.of();
      if (!copies.isEmpty()) {
        store.restore(copies, entries.leaves());
        dropIfRepaired(
            known(
                first.origin(),
                damage ->
                    damage.part() == Damage.Part.ENTRY
                        && damage.number() / RepairStore.BLOCK
                            == first.sequence() / RepairStore.BLOCK));
      }
    } else if (response instanceof RepairMessage.Cells notice && notice.delta().start() != null) {
      onCutAtPeer(Objects.requireNonNull(notice.delta().start()));
    } else if (response instanceof RepairMessage.Cells cells
        && attempts.containsKey(cells.delta().origin())) {
      Delta delta = cells.delta();
      attempt(delta.origin())
          .repair
          .offer(cells.sender().node(), delta, cells.has(), cells.hash())
          .ifPresent(
              rewrite -> {
                write(rewrite);
                dropIfRepaired(
                    known(
                        delta.origin(),
                        damage ->
                            damage.part() == Damage.Part.CELL
                                && damage.number() > delta.from()
                                && damage.number() <= delta.to()));
                // Damage often goes on in the next rows, and reading them reports it.
                store.rows(
                    delta.origin(),
                    delta.to(),
                    replica.state().version(delta.origin()),
                    RepairResponder.BYTES);
              });
    }
  }

  /**
   * The copies to store, without erased or expired bodies. They end before the first copy that
   * lacks its body for no known reason (I19).
   */
  private List<Entry> storable(List<Entry> copies) {
    List<Entry> storable = new ArrayList<>();
    for (Entry copy : copies) {
      Optional<Absence> absence = replica.removals().absence(copy);
      if (absence.isEmpty() && !copy.hasBody()) {
        break;
      }
      storable.add(absence.map(copy::without).orElse(copy));
    }
    return storable;
  }

  /**
   * Handles a peer's response that it has cut the requested entries. Suppose that entry 300 is
   * damaged here, and n2's log now begins at 1024. n2 has no copy, so the damage ends only when
   * this node cuts its log too. That takes the hashes (<b>leaves</b>) of the entries before the
   * cut, which may be damaged as well. So this restores a limited number of their blocks, and tells
   * the cleaner how far they are intact ({@link CutDamage}).
   */
  private void onCutAtPeer(LogStart start) {
    Origin origin = start.origin();
    List<Damage> below =
        known(
            origin, damage -> damage.part() == Damage.Part.ENTRY && damage.number() < start.size());
    if (below.isEmpty()) {
      return;
    }
    OriginState log = replica.state().of(origin);
    long proved = log.pruning().firstSequence();
    long end =
        Math.min(
            Math.min(start.size(), log.log().size()),
            proved + MAX_BLOCKS_PER_RESPONSE * RepairStore.BLOCK);
    while (proved + RepairStore.BLOCK <= end && store.restoreLeaves(origin, proved)) {
      proved += RepairStore.BLOCK;
    }
    gossip.cluster().cutDamage.put(origin, new CutDamage(start, store, proved));
    dropIfRepaired(below);
  }

  private Attempt attempt(Origin origin) {
    return attempts.computeIfAbsent(
        origin, same -> new Attempt(new CellRepair(replica, store, origin)));
  }

  /** Tries to end the repair of an origin's named cells, once responses cover all its damage. */
  private void finish(Origin origin) {
    Attempt attempt = attempt(origin);
    List<Damage> open = known(origin, damage -> damage.part() != Damage.Part.ENTRY);
    if (open.isEmpty()) {
      attempts.remove(origin);
    } else if (ticks >= attempt.due && open.stream().allMatch(attempt.repair::covers)) {
      attempt.due = ticks + attempt.backoff;
      attempt.backoff = Math.min(MAX_BACKOFF, 2 * attempt.backoff);
      attempt
          .repair
          .finish(open.contains(Damage.cellSet(origin)))
          .ifPresent(
              rewrite -> {
                attempts.remove(origin);
                write(rewrite);
                dropIfRepaired(open);
              });
    }
  }

  private void write(RepairStore.Rewrite rewrite) {
    // The rewrite bypasses the replica, so make it read its state again, even if this throws.
    committer.abandon();
    store.rewrite(rewrite);
    committer.refresh();
  }

  private void request() {
    List<Damage> some = requests.pick(known);
    // A row may have been replaced or removed since. Checking a CELL_SET would hash all cells of
    // its origin, so that is left to finish(), which backs off.
    dropIfRepaired(some.stream().filter(damage -> damage.part() != Damage.Part.CELL_SET).toList());
    some.retainAll(known);
    for (Damage damage : some) {
      if (damage.part() == Damage.Part.CELL) {
        attempt(damage.origin()).repair.checkObsolete(damage.number());
      }
      boolean entry = damage.part() == Damage.Part.ENTRY;
      long from = entry ? damage.number() : attempt(damage.origin()).repair.position(damage);
      requests.ask(damage.origin(), entry, from);
    }
  }
}

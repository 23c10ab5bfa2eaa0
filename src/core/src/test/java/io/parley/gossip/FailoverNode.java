package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.FailoverClient.Request;
import io.parley.gossip.FailoverClient.Response;
import io.parley.gossip.FailoverLine.Applied;
import io.parley.local.MemoryStore;
import io.parley.replica.LocalRecord;
import io.parley.replica.OriginState;
import io.parley.replica.StoreException;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.lane.Attempt;
import io.parley.replica.internal.lane.ClockBehindException;
import io.parley.replica.internal.lane.DeadlineMissedException;
import io.parley.replica.internal.lane.LaneWrite;
import io.parley.retention.Cleaner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A node of a {@link FailoverWorld}. Its turns are those of a server's writer. */
final class FailoverNode {

  private static final Cleaner.Options AT_ONCE =
      new Cleaner.Options(Duration.ZERO, Duration.ZERO, () -> 1);

  /** The cells, and the last response of each lane, which commits with them. */
  record Disk(MemoryStore store, Map<String, Response> responses) {
    static Disk empty() {
      return new Disk(new MemoryStore(), new HashMap<>());
    }

    Disk copy() {
      return new Disk(store.copy(), new HashMap<>(responses));
    }
  }

  /** Where in its next commit the process dies. */
  enum Crash {
    NONE,
    BEFORE_COMMIT,
    AFTER_COMMIT
  }

  final String id;
  Disk disk = Disk.empty();
  @Nullable Disk backup;
  Server server;
  Crash crash = Crash.NONE;

  /** Whether it has yet to write since its disk was restored. */
  boolean restored;

  /** Whether it freezes after its next commit, before anything is sent. */
  boolean freezesSoon;

  private final FailoverWorld world;
  private final long skew;
  private final List<Message> messages = new ArrayList<>();
  private final List<Request> requests = new ArrayList<>();
  private final List<Response> responses = new ArrayList<>();
  private Cleaner cleaner;
  private Repairs repairs;
  private int process;
  private boolean up;
  private boolean frozen;

  FailoverNode(FailoverWorld world, String id, long skew) {
    this.world = world;
    this.id = id;
    this.skew = skew;
  }

  /** Changes when the node stops or starts, which closes all its connections. */
  int process() {
    return process;
  }

  boolean isUp() {
    return up;
  }

  VersionVector versions() {
    return server.replica.state().version();
  }

  void start() {
    disk.store().beforeCommit(_ -> {});
    disk.store().afterCommit(_ -> {});
    server = new Server(id, disk.store(), world.random.nextLong());
    server.skew = skew;
    // A restored node asks its peers for their cells, to find those that were deleted.
    SimulatedDisk rows = new SimulatedDisk(disk.store()::write);
    rows.use(disk.store());
    repairs =
        new Repairs(server.replica, rows, server.gossip, server.committer, server, world.random);
    server.gossip.onRepair(repairs::receive);
    cleaner =
        new Cleaner(
            server.replica, server.gossip, disk.store().index(), _ -> Optional.empty(), AT_ONCE);
    process++;
    up = true;
  }

  void stop() {
    process++;
    up = false;
    frozen = false;
    crash = Crash.NONE;
    messages.clear();
    requests.clear();
    responses.clear();
  }

  void freeze(long micros) {
    frozen = true;
    world.after(micros, this::thaw);
  }

  void thaw() {
    frozen = false;
    if (up) {
      send();
      work();
    }
  }

  void arrived(Message message, int to) {
    if (up && to == process) {
      messages.add(message);
      work();
    }
  }

  void arrived(Request request, int to) {
    if (up && to == process) {
      requests.add(request);
      work();
    }
  }

  void round() {
    if (up && !frozen) {
      server.elapsed = world.now();
      server.round();
      repairs.tick();
      maintain(batch -> cleaner.step(batch, batch.now()));
    }
  }

  /** Runs a turn without requests. */
  void maintain(Consumer<WriteBatch> work) {
    if (up && !frozen && server.gossip.writable()) {
      turn(List.of(), List.of(), work);
    } else if (up && !frozen) {
      send();
    }
  }

  private void work() {
    if (!frozen && !(messages.isEmpty() && requests.isEmpty())) {
      List<Message> arrived = List.copyOf(messages);
      List<Request> asked = List.copyOf(requests);
      messages.clear();
      requests.clear();
      turn(arrived, asked, _ -> {});
    }
  }

  private void turn(List<Message> arrived, List<Request> asked, Consumer<WriteBatch> maintenance) {
    server.elapsed = world.now();
    Map<String, Response> stored = new HashMap<>();
    VersionVector before = versions();
    List<Applied> earlier = restored ? world.model.copies() : List.of();
    List<Runnable> records = new ArrayList<>();
    disk.store().beforeCommit(_ -> dieAt(Crash.BEFORE_COMMIT));
    disk.store()
        .afterCommit(
            changes -> {
              Origin own = changes.current();
              if (restored
                  && changes.origins().stream()
                      .anyMatch(
                          one -> one.origin().equals(own) && one.version() > before.get(own))) {
                restored = false;
                world.model.continues(own, before.get(own), earlier);
              }
              records.forEach(Runnable::run);
              disk.responses().putAll(stored);
              dieAt(Crash.AFTER_COMMIT);
            });
    try {
      server.turn(
          batch -> {
            arrived.forEach(message -> server.gossip.receive(message, batch));
            records.add(world.model.watch(batch, () -> server.committer.takeBack(batch)));
            if (server.gossip.writable()) {
              asked.forEach(request -> stage(request, batch, stored));
            }
            records.add(
                world.model.watch(
                    batch,
                    () -> {
                      maintenance.accept(batch);
                      server.committer.takeBack(batch);
                    }));
          });
    } catch (StoreException died) {
      if (crash == Crash.BEFORE_COMMIT) {
        stored.values().forEach(response -> response.items().forEach(FailoverItem::abandoned));
      }
      world.crashed(this);
      return;
    }
    if (process == 1 && !arrived.isEmpty()) {
      // A node that has restarted may take no writes yet, and then leaves the work to its cleaner.
      world.model.checkTakenBackAtOnce(server);
    }
    if (freezesSoon && !asked.isEmpty()) {
      freezesSoon = false;
      freeze(world.pause());
    } else {
      send();
    }
  }

  private void dieAt(Crash point) {
    if (crash == point) {
      throw new StoreException("The process has died", null);
    }
  }

  private void stage(Request request, WriteBatch batch, Map<String, Response> stored) {
    Attempt attempt = request.attempt();
    String key = attempt.lane() + "/" + attempt.ordinal();
    Response last = stored.getOrDefault(key, disk.responses().get(key));
    if (last != null && last.request().attempt().number() >= attempt.number()) {
      if (last.request().attempt().number() == attempt.number()) {
        responses.add(new Response(request, last.items(), 0));
      }
      return;
    }
    List<FailoverItem> items =
        request.items().stream()
            .map(lines -> new FailoverItem(lines, attempt.ordinal(), refusedLine(lines)))
            .toList();
    try {
      LaneWrite.stage(batch, attempt, items, server.gossip.status().lanes());
    } catch (ClockBehindException e) {
      world.transmit(() -> request.client().repeatLater(request));
      return;
    } catch (DeadlineMissedException e) {
      responses.add(new Response(request, null, 0));
      return;
    }
    Response response = new Response(request, items, 0);
    items.forEach(item -> item.staged(batch.result().version()));
    // A server always has something to commit, because it stores the response.
    batch.attach(new LocalRecord(key, ""));
    stored.put(key, response);
    responses.add(response);
  }

  private int refusedLine(List<FailoverLine> lines) {
    return world.random.nextInt(12) == 0 ? world.random.nextInt(lines.size()) : -1;
  }

  private void send() {
    server.take().forEach(sent -> world.send(this, sent.to(), sent.message()));
    long time =
        server.replica.state().latestWritten().stream()
            .mapToLong(OriginState::timestamp)
            .reduce(server.gossip.time(), Math::max);
    for (Response one : responses) {
      Response timed = new Response(one.request(), one.items(), time);
      world.transmit(() -> one.request().client().arrived(timed));
    }
    responses.clear();
  }
}

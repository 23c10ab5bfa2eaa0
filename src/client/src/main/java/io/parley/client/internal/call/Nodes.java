package io.parley.client.internal.call;

import io.parley.client.Parley;
import io.parley.client.PartialResultException;
import io.parley.client.RefusedException;
import io.parley.client.ReplicationLevel;
import io.parley.client.UnavailableException;
import io.parley.client.internal.http.Attempt;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Request;
import io.parley.client.internal.http.Threads;
import io.parley.client.internal.http.Versions;
import io.parley.client.internal.operation.ItemType;
import io.parley.client.internal.operation.Result;
import io.parley.client.internal.watch.Watches;
import io.parley.client.internal.write.Endpoint;
import io.parley.client.internal.write.Endpoints;
import io.parley.client.internal.write.Write;
import io.parley.text.internal.PathNames;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The internal side of a {@link Parley} client, through which every public class sends its calls.
 * It chooses the node for each call: the first one that is up, in the order in which they were
 * named. Thread-safe.
 *
 * <p>A call takes one of three paths. A {@linkplain #write(Write) write} or a read of {@linkplain
 * #items items} goes to the {@link Backend}. Any other change is a {@link SingleCall}, with a
 * request of its own. Any other read is a {@link FailoverRead}.
 *
 * <p>{@link #withLevel}, {@link #at}, {@link #withTimeout} and {@link #after} return <b>views</b>,
 * which differ in one setting and share everything else.
 */
public final class Nodes {
  /** A longer cursor travels in a body, because servers limit the size of headers. */
  private static final int MAX_URL_CURSOR = 2000;

  /** How long one node may take for a read, before the next one is asked. */
  private static final Duration READ = Duration.ofSeconds(5);

  /** How often the read timeout may double in later rounds. */
  static final int MAX_DOUBLINGS = 10;

  /**
   * A call's time is divided among this many nodes, or among the given addresses if those are more.
   */
  private static final int TURNS = 3;

  /** For how long a node that has missed a majority is asked last for another. */
  private static final Duration CUT_OFF = Duration.ofSeconds(10);

  private final List<URI> addresses;
  private final Calls calls;
  private final Endpoints endpoints;
  private final Duration timeout;

  /** What reads must see besides the session's versions. */
  private final Versions after;

  /** The client of which this is a view, or else this. */
  private final Nodes client;

  /** Whether a {@link #check} is under way. */
  private final AtomicBoolean checking;

  private final WriteRoom room;
  private final Backend backend;
  private final Watches watches;
  private final Watches liveMaps;
  private final Closing closing;

  /**
   * Whether this view belongs to a call that began before {@link #close}, and may go on writing.
   */
  private final boolean finishing;

  /** The ends of the queues of contended updates, by map and key. */
  private final Map<List<String>, CompletableFuture<Void>> updateQueues;

  /** When a node has last missed a majority, by its id and {@link System#nanoTime}. */
  private final Map<String, Long> missedMajority;

  public final LossWarnings losses;
  final NodeWarnings warnings;

  /** Each level has its own endpoints, so that writes that wait for peers hold up no others. */
  private final Map<ReplicationLevel, Endpoints> levels;

  /** The key of the endpoints that {@link #at} creates for one node and level. */
  private record Pin(String node, ReplicationLevel level) {}

  /** The endpoints of the writes that only one node may get. */
  private final Map<Pin, Endpoints> pinned;

  /**
   * @param timeout the longest that a call may take
   * @param capacity bytes that may wait
   */
  public Nodes(
      List<URI> addresses, Endpoints endpoints, Calls calls, Duration timeout, int capacity) {
    this(addresses, endpoints, calls, timeout, capacity, http -> http);
  }

  /**
   * @param backend chooses the backend, given the one that uses HTTP
   */
  public Nodes(
      List<URI> addresses,
      Endpoints endpoints,
      Calls calls,
      Duration timeout,
      int capacity,
      UnaryOperator<Backend> backend) {
    this.addresses = addresses;
    this.calls = calls;
    this.endpoints = endpoints;
    this.timeout = timeout;
    this.after = Versions.NONE;
    this.client = this;
    this.checking = new AtomicBoolean();
    this.room = new WriteRoom(capacity);
    this.watches = Watches.forCallbacks(calls, new StreamNodes());
    this.liveMaps = Watches.forLiveMaps(calls, new StreamNodes());
    this.closing = new Closing();
    this.finishing = false;
    this.updateQueues = new ConcurrentHashMap<>();
    this.missedMajority = new ConcurrentHashMap<>();
    this.losses = new LossWarnings();
    this.warnings = new NodeWarnings();
    this.levels = new ConcurrentHashMap<>(Map.of(endpoints.level(), endpoints));
    this.pinned = new ConcurrentHashMap<>();
    this.backend = backend.apply(new HttpBackend(this));
  }

  private Nodes(
      Nodes client, Endpoints endpoints, Duration timeout, Versions after, boolean finishing) {
    this.client = client;
    this.after = after;
    this.checking = client.checking;
    this.addresses = client.addresses;
    this.calls = client.calls;
    this.endpoints = endpoints;
    this.timeout = timeout;
    this.room = client.room;
    this.watches = client.watches;
    this.liveMaps = client.liveMaps;
    this.closing = client.closing;
    this.finishing = finishing;
    this.updateQueues = client.updateQueues;
    this.missedMajority = client.missedMajority;
    this.losses = client.losses;
    this.warnings = client.warnings;
    this.levels = client.levels;
    this.pinned = client.pinned;
    this.backend = client.backend;
  }

  /** The same client with another level for its writes. */
  public Nodes withLevel(ReplicationLevel level) {
    Endpoints ofLevel =
        levels.computeIfAbsent(level, added -> endpoints.withLevel(addresses, added));
    // Endpoints that were added during or after close() would otherwise go on probing.
    if (closing.isFinished()) {
      ofLevel.close();
    }
    return new Nodes(client, ofLevel, timeout, after, finishing);
  }

  /** The same client, whose writes go only to the node with this id. */
  public Nodes at(String node) {
    Endpoints only =
        pinned.computeIfAbsent(new Pin(node, level()), _ -> endpoints.at(node, addresses));
    if (closing.isFinished()) {
      only.close();
    } else if (only.all().get(0).route().target() == null) {
      // The other nodes tell where it is, if its address was not given.
      endpoints().forEach(endpoint -> endpoint.route().refresh());
    }
    return new Nodes(client, only, timeout, after, finishing);
  }

  /** The same client, whose reads see these versions too. */
  public Nodes after(Versions versions) {
    return new Nodes(client, endpoints, timeout, versions.merge(after), finishing);
  }

  /** The same client with another timeout for its calls. */
  public Nodes withTimeout(Duration max) {
    return new Nodes(client, endpoints, max, after, finishing);
  }

  /**
   * Makes a call of several steps, unless the client is closed. The call gets a view that takes
   * writes until the call has ended, even if the client is closed meanwhile.
   */
  public <T> CompletableFuture<T> finishing(Function<Nodes, CompletableFuture<T>> call) {
    if (!closing.enter()) {
      return refusedAsClosed();
    }
    CompletableFuture<T> result;
    try {
      result = call.apply(new Nodes(client, endpoints, timeout, after, true));
    } catch (RuntimeException | Error e) {
      closing.leave();
      throw e;
    }
    var _ = result.whenComplete((_, _) -> closing.leave());
    return result;
  }

  /**
   * Starts work of a {@linkplain #finishing call} that is open. The work may outlast the call's
   * result, and the client is finished only after it.
   */
  public void finishInBackground(Runnable work) {
    closing.enterAgain();
    Threads.startVirtual(
        () -> {
          try {
            work.run();
          } finally {
            closing.leave();
          }
        });
  }

  private static <T> CompletableFuture<T> refusedAsClosed() {
    return CompletableFuture.failedFuture(
        new UnavailableException(
            "this client is closed. Create a new client with Parley.at(...)", null));
  }

  /** For each queue of updates, a future that completes when all of them have ended. */
  public Map<List<String>, CompletableFuture<Void>> updateQueues() {
    return updateQueues;
  }

  /** Records that a node has not reached a majority of the cluster in time. */
  public void missedMajority(Endpoint endpoint) {
    String node = endpoint.route().node();
    if (!node.isEmpty()) {
      missedMajority.put(node, System.nanoTime());
    }
  }

  /** As {@link #choice}, but the nodes that have lately missed a majority come last. */
  public List<Endpoint> choiceForMajority() {
    long now = System.nanoTime();
    missedMajority.values().removeIf(time -> now - time > CUT_OFF.toNanos());
    Map<Boolean, List<Endpoint>> byMissed =
        client.choice().stream()
            .collect(
                Collectors.partitioningBy(
                    endpoint -> missedMajority.containsKey(endpoint.route().node())));
    return Stream.of(false, true).map(byMissed::get).flatMap(List::stream).toList();
  }

  /** The nodes that are nearer than this one, but have lately missed a majority. */
  public List<Endpoint> passedOverFor(Endpoint chosen) {
    return client.endpoints().stream()
        .takeWhile(endpoint -> !endpoint.equals(chosen))
        .filter(endpoint -> missedMajority.containsKey(endpoint.route().node()))
        .toList();
  }

  /** What reads must see besides the session's versions. */
  public Versions demanded() {
    return after;
  }

  /** A cursor for another process, which covers what reads see here. */
  public String cursor() {
    return calls.cursor(backend.seen().merge(after));
  }

  /** Records that a node has not responded to a call. */
  public void failedToAnswer(Endpoint endpoint) {
    if (mayFailAlone()) {
      client.check(endpoint);
    } else {
      endpoint.failedToAnswer();
    }
  }

  /**
   * Records that no node has served a call, and that one lacked the writes that it demanded. Those
   * may be lost or out of reach, so the client stops demanding what it has seen.
   */
  public void allBehind() {
    if (mayFailAlone()) {
      client.check(choice().getFirst());
    } else {
      calls.resetSession();
    }
  }

  /**
   * Whether this view's calls may fail where the client's succeed, because they give a node less
   * time, or make it wait for a forged cursor. Such a failure must not mark a node as down or reset
   * the session for everyone.
   */
  private boolean mayFailAlone() {
    return !after.isEmpty() || timeout.compareTo(client.timeout) < 0;
  }

  /**
   * Finds out in the background whether a view's failure concerns the client too. An ordinary read
   * does that, because it marks silent nodes as down, and resets a session that no node can serve.
   */
  private void check(Endpoint suspect) {
    if (!isClosed() && checking.compareAndSet(false, true)) {
      List<Endpoint> order =
          Stream.concat(Stream.of(suspect), choice().stream()).distinct().toList();
      var _ =
          readUntil("status", order, read -> read.isFinal() || isClosed())
              .whenComplete((_, _) -> checking.set(false));
    }
  }

  public Calls calls() {
    return calls;
  }

  public ReplicationLevel level() {
    return endpoints.level();
  }

  public Duration timeout() {
    return timeout;
  }

  /** The pause after all nodes have failed a call. A short timeout gets a shorter one. */
  public Duration pause() {
    return Duration.ofNanos(Math.min(Calls.PAUSE.toNanos(), timeout.toNanos() / 10));
  }

  /** Whether there is time before a deadline for a pause, and as much again for an attempt. */
  public boolean hasTime(long end) {
    return end - System.nanoTime() >= 2 * pause().toNanos();
  }

  /** Returns the stream that serves the application's callbacks. */
  public Watches watches() {
    return watches;
  }

  /** Reads counters, maxima, registers, members or keys. */
  public Items items(ItemType type) {
    return new Items(this, backend, type);
  }

  /** Returns the stream that serves the live maps, which no callback can hold up. */
  public Watches liveMaps() {
    return liveMaps;
  }

  /** Lets the streams of {@link Watches} follow the client's calls. */
  private final class StreamNodes implements Watches.Source {
    @Override
    public List<URI> choice() {
      return Nodes.this.choice().stream().map(Endpoint::node).toList();
    }

    @Override
    public void opening(URI node) {
      endpointsAt(node).forEach(endpoint -> endpoint.route().refresh());
    }

    @Override
    public void failedToAnswer(URI node) {
      avoid(node);
    }
  }

  /** All nodes, the nearest first. */
  public List<Endpoint> endpoints() {
    return endpoints.all();
  }

  /**
   * A client for only one node, for writes that no other node may get.
   *
   * @param node its id; empty for whichever responds at the address
   * @param address where it was last seen, perhaps from another machine
   */
  public Nodes only(String node, URI address) {
    List<URI> search =
        node.isEmpty()
            ? List.of(address)
            : Stream.concat(Stream.of(address), addresses.stream()).toList();
    return new Nodes(
        search,
        Endpoints.only(node, search, calls, endpoints.level()),
        calls,
        timeout,
        room.capacity());
  }

  /** Returns the nodes that are up, or all nodes if none is. */
  public List<Endpoint> choice() {
    return endpoints.choice();
  }

  /** Returns the number of nodes among which a call's time is divided. */
  private int turns() {
    return Math.min(endpoints().size(), Math.max(TURNS, addresses.size()));
  }

  private void avoid(URI node) {
    endpointsAt(node).forEach(Endpoint::failedToAnswer);
  }

  private Stream<Endpoint> endpointsAt(URI node) {
    return endpoints().stream().filter(endpoint -> endpoint.node().equals(node));
  }

  /** Makes a call that only one node may take. It has a number in a lane. */
  public CompletableFuture<HttpResponse<byte[]>> call(Request request) {
    return call(request, /* numbered= */ true);
  }

  /** As {@link #call(Request)}, for a route that is idempotent by itself, and so refuses a lane. */
  public CompletableFuture<HttpResponse<byte[]>> callIdempotent(Request request) {
    return call(request, /* numbered= */ false);
  }

  private CompletableFuture<HttpResponse<byte[]>> call(Request request, boolean numbered) {
    long end = System.nanoTime() + timeout.toNanos();
    return finishing(_ -> new SingleCall(this, request, numbered, end, new Progress()).start())
        .thenApply(warnings::logged);
  }

  /** Queues a write; fails at once if the queue is full. */
  public CompletableFuture<Result> write(Write write) {
    return isClosed() && !finishing ? refusedAsClosed() : backend.write(this, write, room);
  }

  /** The nodes that may get this view's writes. */
  Endpoints writeEndpoints() {
    return endpoints;
  }

  /** The id of the node that {@link #at} has chosen for this view's writes, if any. */
  public Optional<String> pinnedNode() {
    return endpoints.onlyNode();
  }

  /** Encodes a name as a path segment. */
  public static String segment(String name) {
    return PathNames.segment(name);
  }

  /** Adds a query parameter, unless its value is empty. */
  public static String withParameter(String path, String name, String value) {
    return value.isEmpty()
        ? path
        : path + (path.contains("?") ? "&" : "?") + name + "=" + PathNames.encoded(value);
  }

  /** As {@link #read}; empty if there is nothing of this name. */
  public CompletableFuture<Optional<HttpResponse<byte[]>>> find(String path) {
    return ifKnown(read(path));
  }

  /** Empty if the read fails because there is nothing of its name. */
  public static <T> CompletableFuture<Optional<T>> ifKnown(CompletableFuture<T> read) {
    return read.handle(
        (answer, failure) -> {
          if (failure == null) {
            return Optional.of(answer);
          }
          if (Calls.cause(failure) instanceof RefusedException refusal
              && refusal.type().equals(Calls.UNKNOWN_NAME)) {
            return Optional.<T>empty();
          }
          throw new CompletionException(Calls.cause(failure));
        });
  }

  /** Reads from the first node that answers. */
  public CompletableFuture<HttpResponse<byte[]>> read(String path) {
    return newRead(path, "", false).start(Attempt::isFinal, choice());
  }

  /**
   * Like {@link #read(String)}, for a read that has begun.
   *
   * @param attempts how many of the chosen nodes were asked already
   */
  CompletableFuture<HttpResponse<byte[]>> read(
      String path, List<Endpoint> choice, int attempts, long end, Progress progress) {
    return new FailoverRead(this, path, "", false, end, progress)
        .until(Attempt::isFinal, choice, attempts);
  }

  /** Asks one node once. */
  CompletableFuture<Attempt> attempt(Endpoint endpoint, String path, String body, long end) {
    return new FailoverRead(this, path, body, false, end, new Progress()).ask(endpoint, 0);
  }

  /** Like {@link #read(String)}, after a cursor of the feed. An empty one is the beginning. */
  public CompletableFuture<HttpResponse<byte[]>> readAfter(String path, String cursor) {
    if (cursor.length() > MAX_URL_CURSOR) {
      return newRead(path, cursor, false).start(Attempt::isFinal, choice());
    }
    return read(withParameter(path, "after", cursor));
  }

  /** Like {@link #read(String)}, but an answer that has begun may take the rest of the time. */
  public CompletableFuture<HttpResponse<byte[]>> download(String path) {
    return newRead(path, "", true).start(Attempt::isFinal, choice());
  }

  /** Like {@link #read(String)}, but the caller decides which result is final. */
  CompletableFuture<HttpResponse<byte[]>> readUntil(
      String path, List<Endpoint> choice, Predicate<Attempt> isFinal) {
    return newRead(path, "", false).start(isFinal, choice);
  }

  /**
   * Returns how long one node may take for a read, which leaves time for the others. Later rounds
   * allow more, for slow links.
   */
  public Duration turn(int round) {
    return Duration.ofNanos(Math.min(READ.toNanos() << round, timeout.toNanos() / turns()));
  }

  private FailoverRead newRead(String path, String body, boolean large) {
    return new FailoverRead(
        this, path, body, large, System.nanoTime() + timeout.toNanos(), new Progress());
  }

  public boolean isClosed() {
    return closing.isClosed();
  }

  /** Waits for some time, but only until the client is closed. */
  public void awaitClose(Duration max) {
    closing.await(max);
  }

  /** Runs a task once the client is closed, and its {@linkplain #finishing calls} have ended. */
  public void whenFinished(Runnable task) {
    closing.whenFinished(task);
  }

  /** Stops accepting writes. */
  public void close() {
    closing.close();
    whenFinished(
        () -> {
          levels.values().forEach(Endpoints::close);
          pinned.values().forEach(Endpoints::close);
        });
    watches.close();
    liveMaps.close();
  }

  /**
   * Waits after {@link #close} until the open writes have ended, but no longer than the timeout. A
   * callback does not wait, because its thread may be the one that has to end them.
   */
  public void awaitWrites() {
    if (Threads.isCurrent()) {
      return;
    }
    long end = System.nanoTime() + timeout.toNanos();
    try {
      if (closing.awaitFinished(timeout)) {
        room.awaitEmpty(end);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Turns the node's refusal of an incomplete result into a {@link PartialResultException}. */
  public static <T> CompletableFuture<T> ifIncomplete(CompletableFuture<T> call) {
    return call.exceptionally(
        failure -> {
          throw new CompletionException(
              Calls.cause(failure) instanceof RefusedException refusal
                      && refusal.type().equals("urn:parley:problem:incomplete")
                  ? new PartialResultException(
                      refusal
                          .detail()
                          .replace("repeat the request with ?partial=true", "call allowPartial()"))
                  : Calls.cause(failure));
        });
  }
}

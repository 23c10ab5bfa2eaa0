package io.parley.client;

import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;

/**
 * Chooses the node for each call: the first one that is up, in the order in which they were named.
 * Thread-safe.
 */
final class Nodes {
  /** A longer cursor travels in a body, because servers limit the size of headers. */
  private static final int MAX_URL_CURSOR = 2000;

  /** The memory that a write takes in addition to its bytes. */
  private static final int OVERHEAD = 512;

  /** How long one node may take for a read, before the next one is asked. */
  private static final Duration READ = Duration.ofSeconds(5);

  /** How often the read timeout may double in later rounds. */
  private static final int MAX_DOUBLINGS = 10;

  static final Duration PAUSE = Duration.ofMillis(100);

  private final Calls calls;
  private final List<Lane> lanes;
  private final Duration timeout;
  private final Semaphore room;
  private final int capacity;

  private final Watches watches;
  private volatile boolean closed;

  /** Writes that wait for any node to come up. */
  private final Queue<Line> parked = new ConcurrentLinkedQueue<>();

  /**
   * @param timeout the longest that a call may take
   * @param capacity bytes that may wait
   */
  Nodes(List<URI> nodes, Calls calls, Duration timeout, int capacity) {
    this.calls = calls;
    this.timeout = timeout;
    this.capacity = capacity;
    this.room = new Semaphore(capacity);
    this.lanes =
        nodes.stream().map(node -> new Lane(node, calls, this::dispatch, this::unpark)).toList();
    this.watches = new Watches(calls, this::choose);
  }

  /** What the application watches. */
  Watches watches() {
    return watches;
  }

  /** The first node that is up, moving on by one node per failure. */
  private URI choose(int failures) {
    List<Lane> choice = choice();
    return choice.get(failures % choice.size()).node();
  }

  /** All nodes, the nearest first. */
  List<URI> addresses() {
    return lanes.stream().map(Lane::node).toList();
  }

  /** Whether a node says that it takes writes; waits some seconds for that. */
  boolean isReady(URI node) {
    return Health.ready(calls, node).exceptionally(failure -> false).join();
  }

  /** A client for only one node, for writes that no other node may get. */
  Nodes only(URI node) {
    return new Nodes(List.of(node), calls, timeout, capacity);
  }

  private List<Lane> choice() {
    List<Lane> up = lanes.stream().filter(Lane::isUp).toList();
    return up.isEmpty() ? lanes : up;
  }

  /** Writes a line; fails at once if the queue is full. */
  CompletableFuture<String> write(String json, Line.Repetition repetition) {
    return write(json, repetition, timeout);
  }

  /** Like {@link #write}, but each node gets only a part of the time to confirm it. */
  CompletableFuture<String> writeAtLeastOnce(String json, Line.Repetition repetition) {
    if (lanes.size() == 1) {
      return write(json, repetition);
    }
    long turn = Math.min(READ.toNanos(), timeout.toNanos() / lanes.size());
    return new AtLeastOnce(
            patience -> write(json, repetition, patience),
            this::avoid,
            turn,
            System.nanoTime() + timeout.toNanos())
        .write();
  }

  private void avoid(URI node) {
    lanes.stream().filter(lane -> lane.node().equals(node)).forEach(Lane::failedToAnswer);
  }

  /** Makes a call that only one node may take. */
  CompletableFuture<HttpResponse<byte[]>> call(SingleCall.Request request) {
    return closed
        ? CompletableFuture.failedFuture(new UnavailableException("it was closed", null))
        : new SingleCall(calls, request, this::choice, System.nanoTime() + timeout.toNanos())
            .make();
  }

  private CompletableFuture<String> write(
      String json, Line.Repetition repetition, Duration patience) {
    byte[] bytes = (json + "\n").getBytes(StandardCharsets.UTF_8);
    int size = Math.min(bytes.length + OVERHEAD, capacity);
    if (closed) {
      return CompletableFuture.failedFuture(new UnavailableException("it was closed", null));
    }
    if (!room.tryAcquire(size)) {
      return CompletableFuture.failedFuture(
          new UnavailableException(
              "more than " + capacity + " bytes wait to be written already", null));
    }
    Line line = new Line(bytes, repetition);
    CompletableFuture<String> answer = line.answer(patience);
    var unused = answer.whenComplete((body, failure) -> room.release(size));
    dispatch(line);
    return answer;
  }

  private void dispatch(Line line) {
    if (line.isDone() || lanes.stream().anyMatch(lane -> lane.offer(line))) {
      return;
    }
    // Drop timed-out writes from the head, because they still hold their bytes.
    for (Line head = parked.peek(); head != null && head.isDone(); head = parked.peek()) {
      parked.remove(head);
    }
    parked.add(line);
    unpark();
  }

  private void unpark() {
    while (!parked.isEmpty() && lanes.stream().anyMatch(Lane::isUp)) {
      Line line = parked.poll();
      if (line != null && !line.isDone() && lanes.stream().noneMatch(lane -> lane.offer(line))) {
        parked.add(line);
      }
    }
  }

  /** Encodes a name as a path segment or a parameter value. */
  static String segment(String name) {
    return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /** As {@link #read}; empty if there is nothing of this name. */
  CompletableFuture<Optional<HttpResponse<byte[]>>> find(String path) {
    return read(path)
        .handle(
            (answer, failure) -> {
              if (failure == null) {
                return Optional.of(answer);
              }
              if (Calls.cause(failure) instanceof RefusedException refusal
                  && refusal.type().equals(Calls.UNKNOWN_NAME)) {
                return Optional.<HttpResponse<byte[]>>empty();
              }
              throw new CompletionException(Calls.cause(failure));
            });
  }

  /** Reads from the first node that answers. */
  CompletableFuture<HttpResponse<byte[]>> read(String path) {
    return read(path, "", false, choice(), 0, System.nanoTime() + timeout.toNanos());
  }

  /** Like {@link #read(String)}, after a cursor of the feed. An empty one is the beginning. */
  CompletableFuture<HttpResponse<byte[]>> readAfter(String path, String cursor) {
    if (cursor.length() > MAX_URL_CURSOR) {
      return read(path, cursor, false, choice(), 0, System.nanoTime() + timeout.toNanos());
    }
    return read(
        cursor.isEmpty()
            ? path
            : path + (path.contains("?") ? "&" : "?") + "after=" + segment(cursor));
  }

  /** Like {@link #read(String)}, but an answer that has begun may take the rest of the time. */
  CompletableFuture<HttpResponse<byte[]>> download(String path) {
    return read(path, "", true, choice(), 0, System.nanoTime() + timeout.toNanos());
  }

  /**
   * @param choice the nodes to ask in turn
   * @param attempt how many attempts came before
   */
  private CompletableFuture<HttpResponse<byte[]>> read(
      String path, String body, boolean large, List<Lane> choice, int attempt, long end) {
    Lane lane = choice.get(attempt % choice.size());
    int round = Math.min(attempt / choice.size(), MAX_DOUBLINGS);
    // A silent node must leave time for the others. Later rounds allow more, for slow links.
    long turn = Math.min(READ.toNanos() << round, timeout.toNanos() / lanes.size());
    long left = end - System.nanoTime();
    Duration patience = Duration.ofNanos(Math.max(1_000_000, Math.min(turn, left)));
    return calls
        .read(lane.node(), path, body, patience, large ? Duration.ofNanos(left) : patience)
        .handle(
            (answer, failure) -> {
              if (answer != null) {
                calls.shown(answer);
                lane.hasRead();
              } else if (left >= turn || Calls.neverArrived(failure)) {
                lane.failedToAnswer();
              }
              return new Read(answer, failure);
            })
        .thenCompose(
            read -> {
              if (read.isOver()) {
                return read.outcome();
              }
              if (System.nanoTime() - end > 0) {
                return CompletableFuture.failedFuture(
                    new UnavailableException("no node has answered in time", read.trouble()));
              }
              boolean all = (attempt + 1) % choice.size() == 0;
              if (all && read.isBehind()) {
                calls.forget();
              }
              return calls
                  .after(all ? PAUSE : Duration.ZERO)
                  .thenCompose(later -> read(path, body, large, choice, attempt + 1, end));
            });
  }

  boolean isClosed() {
    return closed;
  }

  /** Stops accepting writes. */
  void close() {
    closed = true;
    lanes.forEach(Lane::close);
    watches.close();
  }
}

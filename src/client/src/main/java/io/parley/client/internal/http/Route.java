package io.parley.client.internal.http;

import io.parley.client.internal.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Finds one node, and remembers where it is. Thread-safe.
 *
 * <p>An address may lead to several nodes, as a load balancer's does, but only one node knows a
 * write's lane. So a route stays with the first node that it finds, and changes its address to
 * follow that node. A <b>probe</b> asks the candidate addresses for their status until the right
 * node responds. Requests name the node in the header {@link #TARGET}, and any other node refuses
 * them, which is a <b>miss</b>.
 */
public final class Route {
  static final String TARGET = "Parley-Target";
  static final String SERVED_BY = "Parley-Served-By";

  /** A node counts as silent after this long without an answer. */
  public static final Duration SILENT = Duration.ofSeconds(2);

  /** The first request also pays for a handshake, and for the node's check of the password. */
  private static final Duration FIRST_CONTACT = Duration.ofSeconds(5);

  /** How long a search waits for one address, before it tries the next one too. */
  private static final Duration STAGGER = Duration.ofMillis(400);

  /** How often a route in use asks for the members and their addresses. */
  private static final Duration REFRESH = Duration.ofMinutes(1);

  /**
   * Where a request goes.
   *
   * @param name the origin that alone may take the request; empty if any node may
   */
  public record Target(URI address, String name) {}

  private final Calls calls;
  private final Directory directory;
  private final List<URI> given;
  private final Runnable onProbed;

  private volatile String node;
  private volatile @Nullable Target target;
  private volatile Versions versions = Versions.NONE;
  private @Nullable CompletableFuture<Boolean> probing;
  private volatile long nextRefresh = System.nanoTime();

  /** Requests in a row that have reached other nodes. */
  private int misses;

  /**
   * Whether a request has ever reached another node. Only the first miss brings a probe forward.
   */
  private boolean hasMissed;

  /**
   * @param node the node's id; empty for whichever responds first
   * @param given the addresses to try first, at least one
   * @param onProbed called when the directory may have changed
   */
  public Route(Calls calls, String node, List<URI> given, Runnable onProbed) {
    this.calls = calls;
    this.directory = calls.directory();
    this.node = node;
    this.given = given;
    this.onProbed = onProbed;
  }

  /** The node's id; empty while it is unknown. */
  public String node() {
    return node;
  }

  /** Null until a probe has found the node. */
  public @Nullable Target target() {
    return target;
  }

  /** What the node had at its last probe. */
  Versions versions() {
    return versions;
  }

  public URI address() {
    Target now = target;
    return now == null ? given.get(0) : now.address();
  }

  /** Names the node in messages. */
  public String description() {
    return (node.isEmpty() ? "" : node + " at ") + Addresses.text(address());
  }

  /** Probes in the background, unless that was done lately. */
  public void refresh() {
    if (System.nanoTime() - nextRefresh >= 0) {
      var _ = probe();
    }
  }

  /** As {@link #probe()}, but the result fails after this time, while the search goes on. */
  public CompletableFuture<Boolean> probe(Duration timeout) {
    return calls.within(timeout, probe().copy());
  }

  /** Searches for the node. The result says whether it is ready; it fails if it is not found. */
  public CompletableFuture<Boolean> probe() {
    CompletableFuture<Boolean> result = new CompletableFuture<>();
    synchronized (this) {
      if (probing != null && !probing.isDone()) {
        return probing;
      }
      probing = result;
      nextRefresh = System.nanoTime() + REFRESH.toNanos();
    }
    var _ =
        search(node.isEmpty() ? given : directory.candidates(node, given))
            .whenComplete(
                (ready, failure) -> {
                  onProbed.run();
                  if (failure == null) {
                    result.complete(ready);
                  } else {
                    result.completeExceptionally(failure);
                  }
                });
    return result;
  }

  private CompletableFuture<Boolean> search(List<URI> addresses) {
    CompletableFuture<Boolean> first = ask(addresses.get(0), 1);
    if (addresses.size() == 1) {
      return first;
    }
    CompletableFuture<Boolean> found = new CompletableFuture<>();
    // The first address may lead to another node, which is frozen.
    CompletableFuture<Void> nextTurn = calls.ifOpenAfter(STAGGER, first);
    var _ =
        first.handle(
            (ready, failure) -> failure == null ? found.complete(ready) : nextTurn.complete(null));
    var _ =
        nextTurn
            .thenCompose(_ -> search(addresses.subList(1, addresses.size())))
            .exceptionallyCompose(
                last -> first.exceptionallyCompose(_ -> CompletableFuture.failedFuture(last)))
            .handle(
                (ready, failure) ->
                    failure == null ? found.complete(ready) : found.completeExceptionally(failure));
    return found;
  }

  /**
   * Asks one address for the node's status, and returns whether the node is ready. If another node
   * responds, a shared address is asked again, as often as {@link Directory#attempts} allows.
   */
  private CompletableFuture<Boolean> ask(URI address, int attempt) {
    return calls
        .status(address, node, target == null ? FIRST_CONTACT : SILENT)
        .thenCompose(
            response -> {
              if (response.statusCode() == 200) {
                JsonObject status = Calls.object(response);
                // Before the node becomes the target, because a write needs its time.
                calls.clocks().record(response);
                if (adopt(address, status)) {
                  versions = Versions.of(response.headers());
                  return CompletableFuture.completedFuture(status.json("ready").equals("true"));
                }
              } else if (calls.isWrongNode(response)) {
                servedBy(response).ifPresent(origin -> directory.found(nodeOf(origin), address));
              } else {
                return CompletableFuture.failedFuture(calls.failure(response));
              }
              return attempt < directory.attempts(node, address)
                  ? ask(address, attempt + 1)
                  : CompletableFuture.failedFuture(
                      new IOException(address + " does not lead to node " + node));
            });
  }

  /**
   * Records in the directory what a status says. If the status is that of this route's node, it
   * also makes the address the target, and returns true.
   */
  private synchronized boolean adopt(URI address, JsonObject status) {
    String found = status.text("node");
    if (node.isEmpty()) {
      node = found;
    }
    directory.listed(status, address);
    directory.found(found, address);
    if (!found.equals(node)) {
      return false;
    }
    target = new Target(address, status.text("origin"));
    misses = 0;
    return true;
  }

  /** Records that a request has reached the node. */
  public synchronized void hit() {
    misses = 0;
  }

  /**
   * Records that another node, or another incarnation of this one, has refused a request.
   *
   * @return whether to try again at once
   */
  public synchronized boolean missed(Target tried, HttpResponse<byte[]> response) {
    String origin = servedBy(response).orElse(tried.name());
    directory.found(nodeOf(origin), tried.address());
    // If the right node has refused, it has a new incarnation, which later requests must name.
    if (nodeOf(origin).equals(node)) {
      target = new Target(tried.address(), origin);
    } else if (!hasMissed) {
      // The address leads to several nodes. The next refresh() probes at once, because the node may
      // have an address of its own.
      hasMissed = true;
      nextRefresh = System.nanoTime();
    }
    return misses++ < directory.attempts(node, tried.address());
  }

  /** The origin that has responded; empty for a response from elsewhere, such as a proxy. */
  public static Optional<String> servedBy(HttpResponse<byte[]> response) {
    return response.headers().firstValue(SERVED_BY);
  }

  public static String nodeOf(String origin) {
    int incarnation = origin.lastIndexOf('~');
    return incarnation < 0 ? origin : origin.substring(0, incarnation);
  }
}

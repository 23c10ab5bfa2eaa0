package io.parley.client.internal.http;

import io.parley.client.internal.json.Json;
import io.parley.client.internal.json.JsonObject;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The addresses at which the client has found each node, and those that nodes advertise. A {@link
 * Route} consults it to search for its node. Thread-safe.
 */
public final class Directory {
  /**
   * How often to ask a shared address, for each member of the cluster. A balancer that picks at
   * random then misses a node in fewer than 2 % of the searches.
   */
  private static final int ATTEMPTS_PER_NODE = 4;

  private final Set<String> members = new LinkedHashSet<>();
  private final Map<String, URI> advertised = new HashMap<>();
  private final Map<String, URI> lastAddress = new HashMap<>();
  private final Map<URI, String> lastNode = new HashMap<>();

  /** Addresses that have led to several nodes, such as a load balancer's. */
  private final Set<URI> shared = new LinkedHashSet<>();

  /** The nodes that get calls only if no other is up, because they lack a claim's outcome. */
  private final Set<String> passedOver = ConcurrentHashMap.newKeySet();

  /** Returns false if the node is passed over already. */
  public boolean passOver(String node) {
    return passedOver.add(node);
  }

  public void readmit(String node) {
    passedOver.remove(node);
  }

  /** Takes no lock, because each call asks. */
  public boolean passesOverAny() {
    return !passedOver.isEmpty();
  }

  /** A route that has yet to find its node is judged by its address. */
  public synchronized boolean passesOver(Route route) {
    return passedOver.contains(
        route.node().isEmpty() ? lastNode.getOrDefault(route.address(), "") : route.node());
  }

  /** Records that a node has responded at an address. */
  synchronized void found(String node, URI address) {
    members.add(node);
    lastAddress.put(node, address);
    String before = lastNode.put(address, node);
    if (before != null && !before.equals(node)) {
      shared.add(address);
    }
  }

  /** Records the members that a status lists. Old addresses stay, because a node may return. */
  public synchronized void listed(JsonObject status, URI source) {
    if (!status.has("nodes")) {
      return;
    }
    members.clear();
    for (String item : Json.items(status.json("nodes"))) {
      JsonObject member = Json.members(item);
      String node = member.text("node");
      members.add(node);
      if (member.has("address")) {
        usable(member.text("address"), source).ifPresent(address -> advertised.put(node, address));
      }
    }
  }

  /**
   * Parses an advertised address. A plain one is ignored if it came over HTTPS, so that credentials
   * never go unencrypted.
   */
  private static Optional<URI> usable(String text, URI source) {
    try {
      return Optional.of(URI.create(text))
          .filter(address -> address.getHost() != null)
          .filter(a -> "https".equals(a.getScheme()) || source.getScheme().equals(a.getScheme()));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** An address for each member that has one. */
  public synchronized Map<String, URI> members() {
    Map<String, URI> addresses = new LinkedHashMap<>();
    for (String node : members) {
      URI address = lastAddress.getOrDefault(node, advertised.get(node));
      if (address != null) {
        addresses.put(node, address);
      }
    }
    return addresses;
  }

  /** Where to search for a node: at the given addresses first, but at shared ones last. */
  synchronized List<URI> candidates(String node, List<URI> given) {
    List<URI> all = new ArrayList<>(given);
    all.add(advertised.get(node));
    all.add(lastAddress.get(node));
    all.removeAll(shared);
    all.addAll(shared);
    return all.stream().filter(Objects::nonNull).distinct().toList();
  }

  /** How many requests in a row may reach other nodes before an address is given up. */
  synchronized int attempts(String node, URI address) {
    return shared.contains(address) && members.contains(node)
        ? ATTEMPTS_PER_NODE * members.size()
        : 1;
  }
}

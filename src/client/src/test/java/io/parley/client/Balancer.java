package io.parley.client;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** One address for three fake nodes, which it picks in turn. */
final class Balancer implements AutoCloseable {
  private final List<UnreliableNode> nodes = new ArrayList<>();
  private final Map<InetSocketAddress, UnreliableNode> connections = new HashMap<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final HttpServer server;
  private final boolean perRequest;
  private int turn;

  /**
   * @param perRequest whether it picks for each request instead of each connection
   * @param advertised whether the nodes tell their own addresses
   */
  Balancer(boolean perRequest, boolean advertised) throws IOException {
    this.perRequest = perRequest;
    for (int i = 1; i <= 3; i++) {
      nodes.add(new UnreliableNode(i, 0).named("n" + i));
    }
    nodes.forEach(node -> node.join(nodes, advertised));
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", exchange -> pick(exchange).answer(exchange));
    server.setExecutor(threads);
    server.start();
  }

  private synchronized UnreliableNode pick(HttpExchange exchange) {
    UnreliableNode node = perRequest ? null : connections.get(exchange.getRemoteAddress());
    for (int i = 0; node == null || (node.isClosed() && i < nodes.size()); i++) {
      node = nodes.get(turn++ % nodes.size());
    }
    connections.put(exchange.getRemoteAddress(), node);
    return node;
  }

  URI uri() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  UnreliableNode node(int index) {
    return nodes.get(index);
  }

  /** The writes of all nodes, sorted. */
  List<String> entries() {
    return nodes.stream().flatMap(node -> node.entries().stream()).sorted().toList();
  }

  @Override
  public synchronized void close() {
    server.stop(0);
    threads.shutdownNow();
    nodes.forEach(UnreliableNode::close);
  }
}

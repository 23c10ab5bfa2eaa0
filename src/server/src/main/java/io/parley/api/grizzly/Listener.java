package io.parley.api.grizzly;

import java.lang.reflect.Method;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.glassfish.grizzly.Connection;
import org.glassfish.grizzly.ConnectionProbe;
import org.glassfish.grizzly.filterchain.FilterChain;
import org.glassfish.grizzly.http.HttpCodecFilter;
import org.glassfish.grizzly.http.HttpProbe;
import org.glassfish.grizzly.memory.MemoryManager;
import org.glassfish.grizzly.nio.NIOConnection;
import org.glassfish.grizzly.nio.NIOTransport;
import org.glassfish.grizzly.nio.SelectorRunner;
import org.glassfish.grizzly.nio.transport.TCPNIOServerConnection;

/**
 * Puts Parley's limits on one port of the server, by adding probes, which are Grizzly's event
 * listeners. It closes each new connection that exceeds a limit, and replaces the port's buffers
 * with {@link TightBuffers}. Thread-safe.
 */
final class Listener {
  private final NIOTransport transport;
  private final MemoryManager<?> originalBuffers;
  private final List<SelectorRunner> runners;
  private final List<NIOConnection> listeningSockets;
  private final ConnectionProbe limit;
  private final List<HttpCodecFilter> parsers;
  private final HttpProbe heads;
  private final ConnectionProbe[] probes;

  /** Applies the limit and those of {@code strangers} until {@link #release}. */
  Listener(NIOTransport transport, int maxConnections, Strangers strangers)
      throws ReflectiveOperationException {
    // Grizzly has no public list of its connections, so they are found through its selectors.
    Method selectorRunners = NIOTransport.class.getDeclaredMethod("getSelectorRunners");
    selectorRunners.setAccessible(true);
    this.runners = Arrays.asList((SelectorRunner[]) selectorRunners.invoke(transport));
    this.listeningSockets = registered().filter(Listener::listens).toList();
    this.probes = new ConnectionProbe[] {strangers, new IdleTimers()};
    this.limit =
        new ConnectionProbe.Adapter() {
          @Override
          @SuppressWarnings("rawtypes")
          public void onAcceptEvent(Connection port, Connection accepted) {
            int open = count();
            if (open >= maxConnections || strangers.areTooMany(transport, open)) {
              accepted.terminateSilently();
            } else {
              ((Connection<?>) accepted).getMonitoringConfig().addProbes(probes);
            }
          }
        };
    this.heads = new RequestHeads(strangers);
    this.parsers =
        ((FilterChain) transport.getProcessor())
            .stream()
                .filter(HttpCodecFilter.class::isInstance)
                .map(HttpCodecFilter.class::cast)
                .toList();
    listeningSockets.forEach(port -> port.getMonitoringConfig().addProbes(limit));
    parsers.forEach(parser -> parser.getMonitoringConfig().addProbes(heads));
    connections().forEach(connection -> connection.getMonitoringConfig().addProbes(probes));
    this.transport = transport;
    this.originalBuffers = transport.getMemoryManager();
    transport.setMemoryManager(new TightBuffers());
  }

  /** All connections, including those that have sent no request. */
  Stream<NIOConnection> connections() {
    return registered().filter(connection -> !listens(connection));
  }

  /** Undoes all changes, so that the server no longer refers to this application. */
  void release() {
    transport.setMemoryManager(originalBuffers);
    listeningSockets.forEach(port -> port.getMonitoringConfig().removeProbes(limit));
    parsers.forEach(parser -> parser.getMonitoringConfig().removeProbes(heads));
    connections().forEach(connection -> connection.getMonitoringConfig().removeProbes(probes));
  }

  private int count() {
    return keys().mapToInt(Set::size).sum() - listeningSockets.size();
  }

  /** Grizzly treats a listening socket as a connection, too. */
  private static boolean listens(NIOConnection connection) {
    return connection instanceof TCPNIOServerConnection;
  }

  private Stream<NIOConnection> registered() {
    return keys()
        .flatMap(Set::stream)
        .map(SelectionKey::attachment)
        .filter(NIOConnection.class::isInstance)
        .map(NIOConnection.class::cast);
  }

  private Stream<Set<SelectionKey>> keys() {
    return runners.stream().filter(Objects::nonNull).map(Listener::keys);
  }

  private static Set<SelectionKey> keys(SelectorRunner runner) {
    Selector selector = runner.getSelector();
    try {
      return selector == null ? Set.of() : selector.keys();
    } catch (ClosedSelectorException e) {
      // The server is replacing the selector, or stopping.
      return Set.of();
    }
  }
}

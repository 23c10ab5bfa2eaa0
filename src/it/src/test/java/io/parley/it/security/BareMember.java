package io.parley.it.security;

import static io.parley.it.support.Eventually.eventually;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.parley.hazelcast.HazelcastTransport;
import io.parley.identity.MemberIdentity;
import io.parley.identity.SecretFile;
import io.parley.it.cluster.Cluster;
import io.parley.it.server.Ports;
import io.parley.it.server.Server;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A member that has the cluster's secret, and no node behind it. */
public final class BareMember implements AutoCloseable {
  private final Cluster cluster;
  private final String node;
  private final int port;
  private final ExecutorService executor = Executors.newCachedThreadPool();
  private final HazelcastTransport transport;

  /** Joins the cluster. Returns when this member and every server know each other. */
  BareMember(Cluster cluster, String node) {

    this.cluster = cluster;
    this.node = node;
    this.port = Ports.reserved();
    List<String> members = cluster.servers().stream().map(Server::memberAddress).toList();
    transport =
        new HazelcastTransport(Forger.settings(node, port, members), identity(node), executor);
    transport.start();
    transport.listen();
    for (Server server : cluster.servers()) {
      eventually(
          server + " and " + node + " know each other",
          () -> server.client().call("GET", "/peers/" + node, null, null).status(),
          status -> status == 200 && transport.httpAddresses().containsKey(server.name()));
    }
  }

  static MemberIdentity identity(String node) {
    return MemberIdentity.ofSecrets(node, new SecretFile(Server.secret()), InstantSource.system());
  }

  public HazelcastTransport transport() {
    return transport;
  }

  /** Returns the underlying Hazelcast instance. */
  HazelcastInstance instance() {
    return Hazelcast.getHazelcastInstanceByName("parley-" + node + "-" + port);
  }

  /** Returns an executor that stops with this member. */
  ExecutorService executor() {
    return executor;
  }

  /** Leaves the cluster and removes itself from all peer lists. */
  @Override
  public void close() {
    transport.close();
    executor.shutdownNow();
    for (Server server : cluster.servers()) {
      server.client().call("DELETE", "/peers/" + node + "?confirm=true", null, null).expect(200);
    }
  }
}

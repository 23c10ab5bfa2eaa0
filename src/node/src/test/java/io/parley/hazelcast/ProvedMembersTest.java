package io.parley.hazelcast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.hazelcast.cluster.ClusterState;
import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.BuildInfoProvider;
import io.parley.gossip.Message;
import io.parley.hazelcast.TransportFixture.Seen;
import io.parley.hazelcast.tls.Connections;
import io.parley.identity.CertificateFiles;
import io.parley.identity.ClusterSecret;
import io.parley.identity.MemberIdentity;
import io.parley.it.Tier;
import io.parley.it.support.Eventually;
import java.io.IOException;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** I12: tests members that prove their identity and members that do not. */
class ProvedMembersTest {
  private static final ClusterSecret SECRET =
      ClusterSecret.of("0123456789abcdefghijklmnopqrstuvwxyz");
  private static final ClusterSecret OTHER =
      ClusterSecret.of("zyxwvutsrqponmlkjihgfedcba9876543210");

  private static MemberIdentity identity(String node, ClusterSecret... secrets) {
    return MemberIdentity.ofSecrets(node, () -> List.of(secrets), InstantSource.system());
  }

  private static void begin(HazelcastTransport transport) {
    transport.start();
    transport.listen();
  }

  private static int answer(Socket socket) throws IOException {
    try {
      return socket.getInputStream().readAllBytes().length;
    } catch (SocketException e) {
      return 0;
    }
  }

  /** Waits until the other side closes the socket. */
  private static void end(Socket socket) {
    try {
      answer(socket);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<Message> await(HazelcastTransport transport, int count) {
    List<Message> heard = new ArrayList<>();
    TransportFixture.await(
        count + " messages",
        () -> {
          heard.addAll(transport.drain(1000, Long.MAX_VALUE));
          return heard.size() >= count;
        });
    return heard;
  }

  @Test
  void membersWithTheSecretJoinAndHearOneAnother() {
    try (TransportFixture cluster = new TransportFixture("tls", 2)) {
      Seen first = new Seen();
      Seen second = new Seen();
      HazelcastTransport n1 =
          cluster.transport(cluster.settings("n1", 0), identity("n1", SECRET), first);
      HazelcastTransport n2 =
          cluster.transport(cluster.settings("n2", 1), identity("n2", SECRET), second);
      begin(n1);
      begin(n2);
      TransportFixture.await(
          "both are up", () -> first.up.contains("n2") && second.up.contains("n1"));
      for (int i = 0; i < 20; i++) {
        n1.broadcast(TransportFixture.push("n1", 700_000));
      }
      n2.send("n1", TransportFixture.push("n2", 10));
      assertEquals(20, await(n2, 20).size());
      assertEquals("n2", await(n1, 1).get(0).sender().node());
    }
  }

  @Test
  void ofMoreConnectionsThanANodeHasAnOldOneIsClosed() throws IOException {
    try (TransportFixture cluster = new TransportFixture("tls", 1)) {
      begin(cluster.transport(cluster.settings("n1", 0), identity("n1", SECRET), new Seen()));
      List<Socket> sockets = new ArrayList<>();
      try {
        for (int i = 0; i <= Connections.MAX_OF_NODE; i++) {
          Socket socket = connect(identity("n2", SECRET), cluster.port(0));
          sockets.add(socket);
          socket.getOutputStream().write(new byte[32]);
        }
        List<Socket> old = sockets.subList(0, Connections.MAX_OF_NODE);
        CompletableFuture.anyOf(
                old.stream()
                    .map(one -> CompletableFuture.runAsync(() -> end(one), cluster.executor))
                    .toArray(CompletableFuture[]::new))
            .join();
      } finally {
        for (Socket socket : sockets) {
          socket.close();
        }
      }
    }
  }

  @Test
  @Tag(Tier.FULL)
  void whoHasAnotherSecretOrNoneStaysOutAndHearsNothing() throws IOException {
    try (TransportFixture cluster = new TransportFixture("tls", 3)) {
      Seen first = new Seen();
      HazelcastTransport n1 =
          cluster.transport(cluster.settings("n1", 0), identity("n1", SECRET), first);
      begin(n1);
      Seen strangers = new Seen();
      // Start both at once, because each spends seconds looking for members.
      Stream.of(
              cluster.transport(cluster.settings("n2", 1), identity("n2", OTHER), strangers),
              cluster.transport(cluster.settings("n3", 2), null, strangers))
          .map(stranger -> CompletableFuture.runAsync(() -> begin(stranger), cluster.executor))
          .toList()
          .forEach(CompletableFuture::join);
      try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), cluster.port(0))) {
        socket.setSoTimeout((int) Eventually.DEADLINE.toMillis());
        socket.getOutputStream().write("HZC".getBytes(StandardCharsets.US_ASCII));
        assertTrue(answer(socket) < 20, "bytes of the answer, want an alert at most");
      }
      assertEquals(List.of(), first.events);
      assertEquals(List.of(), strangers.events);
      assertEquals(1, cluster.instance("n1", 0).getCluster().getMembers().size());
    }
  }

  @Test
  void membersWithCertificatesOfTheirOwnMeet(@TempDir Path folder) throws Exception {
    CertificateFiles files =
        new CertificateFiles(folder, "an authority of the administrator's own");
    try (TransportFixture cluster = new TransportFixture("tls", 2)) {
      Seen first = new Seen();
      HazelcastTransport n1 =
          cluster.transport(cluster.settings("n1", 0), files.identity("n1"), first);
      HazelcastTransport n2 =
          cluster.transport(cluster.settings("n2", 1), files.identity("n2"), new Seen());
      begin(n1);
      begin(n2);
      TransportFixture.await("n2 is up", () -> first.up.contains("n2"));
      n2.send("n1", TransportFixture.push("n2", 10));
      assertEquals("n2", await(n1, 1).get(0).sender().node());
    }
  }

  @Test
  void whoStatesAnotherIdThanThatOfTheCertificateIsNoNode() {
    try (TransportFixture cluster = new TransportFixture("tls", 2)) {
      Seen first = new Seen();
      HazelcastTransport n1 =
          cluster.transport(cluster.settings("n1", 0), identity("n1", SECRET), first);
      begin(n1);
      Seen second = new Seen();
      HazelcastTransport liar =
          cluster.transport(cluster.settings("n9", 1), identity("n2", SECRET), second);
      begin(liar);
      HazelcastInstance member = cluster.instance("n9", 1);
      TransportFixture.await("it has joined", () -> member.getCluster().getMembers().size() == 2);
      liar.send("n1", TransportFixture.push("n9", 10));
      liar.broadcast(TransportFixture.push("n9", 10));
      member.getTopic(MemberConfig.TOPICS + "node.n1").publish(new byte[100]);
      TransportFixture.await(
          "what it publishes is dropped",
          () -> n1.statistics().dropped().values().stream().anyMatch(count -> count > 0));
      assertEquals(List.of(), first.events);
      assertEquals(List.of(), n1.drain(10, Long.MAX_VALUE));
    }
  }

  @Test
  void membersThatRunTakeAnotherSecretAndMeetAgainByIt() {
    AtomicReference<List<ClusterSecret>> one = new AtomicReference<>(List.of(SECRET));
    AtomicReference<List<ClusterSecret>> two = new AtomicReference<>(List.of(SECRET));
    try (TransportFixture cluster = new TransportFixture("tls", 3)) {
      Seen first = new Seen();
      Seen second = new Seen();
      HazelcastTransport n1 =
          cluster.transport(
              cluster.settings("n1", 0),
              MemberIdentity.ofSecrets("n1", one::get, InstantSource.system()),
              first);
      HazelcastTransport n2 =
          cluster.transport(
              cluster.settings("n2", 1),
              MemberIdentity.ofSecrets("n2", two::get, InstantSource.system()),
              second);
      begin(n1);
      begin(n2);
      TransportFixture.await(
          "both are up", () -> first.up.contains("n2") && second.up.contains("n1"));
      one.set(List.of(OTHER));
      two.set(List.of(OTHER));
      HazelcastTransport n3 =
          cluster.transport(cluster.settings("n3", 2), identity("n3", OTHER), new Seen());
      begin(n3);
      TransportFixture.await("the third is up", () -> first.up.contains("n3"));
      TransportFixture.await(
          "both hear one another",
          () -> {
            n1.broadcast(TransportFixture.push("n1", 10));
            return n2.drain(10, Long.MAX_VALUE).size() > 0;
          });
    }
  }

  @Test
  void connectionsThatWereMadeWithTheOldSecretEndWithIt() throws IOException {
    AtomicReference<List<ClusterSecret>> secrets = new AtomicReference<>(List.of(SECRET));
    MemberIdentity n1 = MemberIdentity.ofSecrets("n1", secrets::get, InstantSource.system());
    try (TransportFixture cluster = new TransportFixture("tls", 1)) {
      begin(cluster.transport(cluster.settings("n1", 0), n1, new Seen()));
      try (Socket member = connect(identity("n2", SECRET), cluster.port(0));
          Socket late = connect(identity("n3", SECRET), cluster.port(0))) {
        member.getOutputStream().write(new byte[32]);
        secrets.set(List.of(OTHER));
        assertEquals(0, answer(member));
        // This one has finished TLS before the change, and sends its key only now.
        late.getOutputStream().write(new byte[32]);
        // Less than the time until the node checks all connections again.
        late.setSoTimeout(20_000);
        assertEquals(0, answer(late));
      }
    }
  }

  /** Finishes TLS, and reads the key that the member sends first. */
  private static Socket connect(MemberIdentity identity, int port) throws IOException {
    Socket socket =
        identity.context().getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout((int) Eventually.DEADLINE.toMillis());
    assertEquals(32, socket.getInputStream().readNBytes(32).length);
    return socket;
  }

  @Test
  @Tag(Tier.FULL)
  void aMemberThatHasEndedByItselfIsStartedAgain() {
    try (TransportFixture cluster = new TransportFixture("tls", 2)) {
      Seen first = new Seen();
      HazelcastTransport n1 =
          cluster.transport(cluster.settings("n1", 0), identity("n1", SECRET), first);
      HazelcastTransport n2 =
          cluster.transport(cluster.settings("n2", 1), identity("n2", SECRET), new Seen());
      begin(n1);
      begin(n2);
      TransportFixture.await("n2 is up", () -> first.up.contains("n2"));
      n1.revive();
      cluster.instance("n1", 0).getLifecycleService().terminate();
      assertFalse(n1.joined());
      TransportFixture.await(
          "it hears again",
          () -> {
            n1.revive();
            n2.send("n1", TransportFixture.push("n2", 10));
            return n1.joined() && !n1.drain(10, Long.MAX_VALUE).isEmpty();
          });
    }
  }

  /** Else the next deployment finds its port taken. */
  @Test
  void aTransportThatWasClosedStartsNoMemberAgain() throws IOException {
    try (TransportFixture cluster = new TransportFixture("tls", 1)) {
      BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
      HazelcastTransport n1 =
          new HazelcastTransport(
              cluster.settings("n1", 0), identity("n1", SECRET), tasks::add, Duration.ofSeconds(5));
      begin(n1);
      cluster.instance("n1", 0).getLifecycleService().terminate();
      n1.revive();
      assertEquals(1, tasks.size());
      CompletableFuture<Void> closing = CompletableFuture.runAsync(n1::close);
      TransportFixture.await(
          "it is closed",
          () -> {
            n1.broadcast(TransportFixture.push("n1", 10));
            return n1.statistics().dropped().containsKey(DropReason.NOT_RUNNING);
          });
      CompletableFuture<Void> late = CompletableFuture.runAsync(tasks.remove());
      do {
        assertThrows(
            ConnectException.class,
            () -> new Socket(InetAddress.getLoopbackAddress(), cluster.port(0)).close());
      } while (!late.isDone());
      closing.join();
    }
  }

  /** Runs on the receiver, if it gets there. */
  static final class Mark implements Runnable, Serializable {
    private static final long serialVersionUID = 1;
    static final AtomicInteger RUNS = new AtomicInteger();

    @Override
    public void run() {
      RUNS.incrementAndGet();
    }
  }

  @Test
  void aMemberUsesNothingOfAnotherButMembershipAndTopics() {
    try (TransportFixture cluster = new TransportFixture("tls", 2)) {
      Seen first = new Seen();
      HazelcastTransport n1 =
          cluster.transport(cluster.settings("n1", 0), identity("n1", SECRET), first);
      begin(n1);
      // A custom member that has the secret and can send anything.
      HazelcastTransport n2 =
          cluster.transport(cluster.settings("n2", 1), identity("n2", SECRET), new Seen());
      begin(n2);
      TransportFixture.await("n2 is up", () -> first.up.contains("n2"));
      AtomicInteger heard = new AtomicInteger();
      HazelcastInstance intruder = cluster.instance("n2", 1);
      Member target =
          intruder.getCluster().getMembers().stream()
              .filter(member -> !member.localMember())
              .findFirst()
              .orElseThrow();
      for (Runnable attempt :
          List.<Runnable>of(
              () -> intruder.getExecutorService("x").executeOnMember(new Mark(), target),
              () -> intruder.getMap("x").putAsync("key", new Mark()),
              () -> intruder.getReliableTopic("parley.live").publish("x"),
              () -> intruder.getTopic("parley.node.n1").publish(new Mark()),
              () -> intruder.getCluster().changeClusterState(ClusterState.FROZEN))) {
        // Some attempts wait a long time for an answer that never comes.
        cluster.executor.execute(attempt);
      }
      TransportFixture.await(
          "n1 goes on, and hears what comes behind it",
          () -> {
            n2.send("n1", TransportFixture.push("n2", 10));
            return heard.addAndGet(n1.drain(10, Long.MAX_VALUE).size()) > 50;
          });
      TransportFixture.await(
          "each was dropped and counted",
          () ->
              n1.statistics().dropped().getOrDefault(DropReason.FORBIDDEN, 0L) >= 2
                  && n1.statistics().dropped().getOrDefault(DropReason.MALFORMED, 0L) >= 1);
      assertEquals(0, Mark.RUNS.get());
      assertEquals(ClusterState.ACTIVE, cluster.instance("n1", 0).getCluster().getClusterState());
      assertTrue(n1.joined());
    }
  }

  @Test
  void aMemberLeavesNothingInTheMemoryOfAnother() {
    try (TransportFixture cluster = new TransportFixture("tls", 2)) {
      Seen first = new Seen();
      HazelcastTransport n1 =
          cluster.transport(cluster.settings("n1", 0), identity("n1", SECRET), first);
      begin(n1);
      HazelcastTransport n2 =
          cluster.transport(cluster.settings("n2", 1), identity("n2", SECRET), new Seen());
      begin(n2);
      TransportFixture.await("n2 is up", () -> first.up.contains("n2"));
      HazelcastInstance intruder = cluster.instance("n2", 1);
      AtomicInteger copies = new AtomicInteger();
      for (int i = 0; i < 20; i++) {
        intruder.getTopic("a name".repeat(1000) + i).addMessageListener(heard -> {});
        intruder
            .getTopic(MemberConfig.LIVE_TOPIC)
            .addMessageListener(heard -> copies.incrementAndGet());
      }
      for (int i = 1; i <= 5; i++) {
        int before = copies.get();
        n1.broadcast(TransportFixture.push("n1", 10));
        TransportFixture.await("it has come", () -> copies.get() > before);
      }
      assertTrue(copies.get() <= 5 * 8, "copies of 5 messages that it made n1 send: " + copies);
      assertTrue(
          cluster.instance("n1", 0).getDistributedObjects().stream()
              .allMatch(object -> object.getName().startsWith(MemberConfig.TOPICS)),
          "n1 has none of its topics");
    }
  }

  /** The member would keep that state after the sender left, and would let nobody join. */
  @Test
  void aMemberTakesNoStateOfTheClusterFromAnotherOne() {
    try (TransportFixture cluster = new TransportFixture("tls", 2)) {
      begin(cluster.transport(cluster.settings("n9", 0), identity("n9", SECRET), new Seen()));
      cluster.instance("n9", 0).getCluster().changeClusterState(ClusterState.NO_MIGRATION);
      HazelcastTransport n1 =
          cluster.transport(cluster.settings("n1", 1), identity("n1", SECRET), new Seen());
      begin(n1);
      assertTrue(n1.joined());
      assertEquals(ClusterState.ACTIVE, cluster.instance("n1", 1).getCluster().getClusterState());
    }
  }

  /** How many objects of a class are in use. */
  private static long inUse(String type) throws JMException {
    Object histogram =
        ManagementFactory.getPlatformMBeanServer()
            .invoke(
                new ObjectName("com.sun.management:type=DiagnosticCommand"),
                "gcClassHistogram",
                new Object[] {new String[0]},
                new String[] {String[].class.getName()});
    return histogram
        .toString()
        .lines()
        .map(line -> line.strip().split("\\s+"))
        .filter(columns -> columns.length >= 4 && columns[3].equals(type))
        .mapToLong(columns -> Long.parseLong(columns[1]))
        .sum();
  }

  @Test
  void ofStrangersThatHaveGoneNothingStays() throws Exception {
    try (TransportFixture cluster = new TransportFixture("tls", 1)) {
      HazelcastTransport n1 =
          cluster.transport(cluster.settings("n1", 0), identity("n1", SECRET), new Seen());
      begin(n1);
      int strangers = 300;
      for (int i = 0; i < strangers; i++) {
        new Socket(InetAddress.getLoopbackAddress(), cluster.port(0)).close();
      }
      TransportFixture.await("they have gone", () -> n1.refusedConnections() == strangers);
      long kept = inUse("io.parley.hazelcast.tls.TlsSession");
      assertTrue(kept < strangers / 3, "sessions that are kept: " + kept);
    }
  }

  @Test
  @Tag(Tier.FULL)
  void strangersThatHoldConnectionsOpenKeepNobodyOut() throws IOException {
    List<Socket> strangers = new ArrayList<>();
    try (TransportFixture cluster = new TransportFixture("tls", 2)) {
      Seen first = new Seen();
      HazelcastTransport n1 =
          cluster.transport(cluster.settings("n1", 0), identity("n1", SECRET), first);
      begin(n1);
      for (int i = 0; i < 200; i++) {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), cluster.port(0));
        socket.setSoTimeout((int) Eventually.DEADLINE.toMillis());
        strangers.add(socket);
      }
      HazelcastTransport n2 =
          cluster.transport(cluster.settings("n2", 1), identity("n2", SECRET), new Seen());
      begin(n2);
      TransportFixture.await("a node joins beside them", () -> first.up.contains("n2"));
      for (Socket stranger : strangers) {
        assertEquals(0, answer(stranger), "each is closed, and has got nothing");
      }
    } finally {
      for (Socket stranger : strangers) {
        stranger.close();
      }
    }
  }

  /**
   * We use the internal types of one Hazelcast version. Review the TLS package before upgrading.
   */
  @Test
  void hazelcastIsOfTheVersionWhoseInternalTypesAreUsed() {
    assertEquals("5.7.0", BuildInfoProvider.getBuildInfo().getVersion());
  }
}

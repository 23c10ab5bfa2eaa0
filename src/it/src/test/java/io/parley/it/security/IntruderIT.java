package io.parley.it.security;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.hazelcast.cluster.ClusterState;
import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.nio.Packet;
import com.hazelcast.internal.nio.PacketIOHelper;
import com.hazelcast.internal.serialization.impl.HeapData;
import com.hazelcast.internal.serialization.impl.SerializationConstants;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.PageMessage;
import io.parley.it.Tier;
import io.parley.it.cluster.ClusterTest;
import io.parley.it.server.Ports;
import io.parley.it.server.Server;
import io.parley.it.support.Eventually;
import io.parley.replica.Delta;
import io.parley.replica.RegisterCell;
import io.parley.replica.Stamp;
import jakarta.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.rmi.Remote;
import java.rmi.server.UnicastRemoteObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** I12: a member has the cluster's secret and abuses Hazelcast. */
@Tag(Tier.FULL)
class IntruderIT extends ClusterTest {
  private static final String INTRUDER = "intruder";

  /** The number of origins that the intruder may introduce through each node. */
  private static final int MAX_ORIGINS = 256;

  /** Work for another member. */
  static final class Task implements Runnable, Serializable {
    private static final long serialVersionUID = 1;

    @Override
    public void run() {}
  }

  private static void connect(int port) throws IOException {
    new Socket(InetAddress.getLoopbackAddress(), port).close();
  }

  /** Sends an object and a 1.9 GB packet over a separate, authenticated connection. */
  private static void send(Server server, byte[] object) throws IOException {
    int port = Ports.of(server.name(), "hazelcast");
    try (Socket socket =
        BareMember.identity(INTRUDER)
            .context()
            .getSocketFactory()
            .createSocket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout((int) Eventually.DEADLINE.toMillis());
      byte[] key = new byte[32];
      byte[] protocol = "HZC".getBytes(StandardCharsets.US_ASCII);
      byte[] header = ByteBuffer.allocate(11).put((byte) 4).putInt(7, 1_900_000_000).array();
      for (byte[] part : List.of(key, protocol, packets(object), header)) {
        socket.getOutputStream().write(part);
      }
      int answer = socket.getInputStream().readAllBytes().length;
      assertTrue(answer < 100, "bytes: got " + answer + " before the end");
    } catch (IOException e) {
      // Which of them it is depends on whether the server closes before the last write.
      // The C library may translate the message of a plain SocketException.
      assertTrue(
          e.getClass() == SocketException.class
              || String.valueOf(e.getMessage()).matches("Connection reset.*|Broken pipe"),
          e::toString);
    }
  }

  /** Wraps the object in an operation packet and an event packet. */
  static byte[] packets(byte[] object) {
    ByteBuffer packets = ByteBuffer.allocate(2 * object.length + 100);
    for (Packet.Type type : List.of(Packet.Type.OPERATION, Packet.Type.EVENT)) {
      new PacketIOHelper().writeTo(new Packet(object).setPacketType(type), packets);
    }
    return Arrays.copyOf(packets.array(), packets.position());
  }

  static byte[] heapData(byte[] serialized) {
    ByteBuffer object = ByteBuffer.allocate(HeapData.DATA_OFFSET + serialized.length);
    object.putInt(HeapData.TYPE_OFFSET, SerializationConstants.JAVA_DEFAULT_TYPE_SERIALIZABLE);
    object.put(HeapData.DATA_OFFSET, serialized);
    return object.array();
  }

  /** Returns a page from invented nodes that all made the same deletion. */
  private static PageMessage invented(int count) {
    List<Delta> deltas = new ArrayList<>();
    for (int i = 1; i <= count; i++) {
      Stamp stamp = new Stamp(new Origin(INTRUDER + i, i), 1, i);
      RegisterCell deletion = new RegisterCell(stamp, INTRUDER, null, null);
      deltas.add(new Delta(stamp.origin(), 0, 1, List.of(deletion), null));
    }
    return new PageMessage(new Origin(INTRUDER, 1), VersionVector.empty(), deltas, false);
  }

  private static long invented(Server server) {
    return server.client().replica().getJsonArray("origins").getValuesAs(JsonObject.class).stream()
        .filter(origin -> origin.getString("origin").startsWith(INTRUDER))
        .count();
  }

  /** Publishes the given object and a task instead of messages. */
  private static void publish(HazelcastInstance intruder, byte[] object) {
    for (String topic : List.of("live", "node.n1", "node.n2", "node.n3")) {
      intruder.getTopic("parley." + topic).publish(new HeapData(object));
      intruder.getTopic("parley." + topic).publish(new Task());
    }
  }

  /** Returns commands that try to run work on the other members or change their state. */
  private static List<Runnable> commands(HazelcastInstance intruder) {
    List<Member> others =
        intruder.getCluster().getMembers().stream().filter(one -> !one.localMember()).toList();
    assertEquals(3, others.size(), "members beside it");
    return List.of(
        () -> intruder.getExecutorService("x").executeOnMembers(new Task(), others),
        () -> IntStream.range(0, 20).forEach(i -> intruder.getMap("x").putAsync(i, new Task())),
        () -> intruder.getCluster().changeClusterState(ClusterState.FROZEN),
        () -> intruder.getCluster().changeClusterState(ClusterState.PASSIVE),
        () -> intruder.getCluster().shutdown());
  }

  @Test
  void itRunsNothingEndsNobodyAndFillsNothing() throws Exception {
    int port = Ports.reserved();
    byte[] opener = PortOpener.bytes(port);
    Remote built = (Remote) new ObjectInputStream(new ByteArrayInputStream(opener)).readObject();
    connect(port);
    UnicastRemoteObject.unexportObject(built, true);

    List<Double> forbidden =
        cluster.servers().stream().map(server -> server.client().dropped("forbidden")).toList();
    List<Double> malformed =
        cluster.servers().stream().map(server -> server.client().dropped("malformed")).toList();
    try (BareMember member = new BareMember(cluster, INTRUDER)) {
      cluster.servers().forEach(server -> member.transport().send(server.name(), invented(2048)));
      HazelcastInstance intruder = member.instance();
      publish(intruder, heapData(opener));
      for (Runnable command : commands(intruder)) {
        // Some commands wait a long time for an answer that never comes.
        var _ = member.executor().submit(command);
      }
      for (int i = 0; i < 3; i++) {
        Server server = cluster.server(i);
        double refused = forbidden.get(i);
        double unread = malformed.get(i);
        send(server, heapData(opener));
        eventually(server + " takes few", () -> invented(server), count -> count > 0);
        eventually(
            server + " refuses", () -> server.client().dropped("forbidden"), n -> n > refused);
        eventually(
            server + " reads none",
            () -> server.client().dropped("malformed"),
            n -> n >= unread + 4);
        // Check now. Later the port may close by itself when the deserialized object goes away.
        assertThrows(ConnectException.class, () -> connect(port));
      }
    }
    assertThrows(ConnectException.class, () -> connect(port));
    try (BareMember guest = new BareMember(cluster, "guest")) {
      eventually(
          "the three let others in",
          () -> guest.instance().getCluster().getMembers().size(),
          members -> members == 4);
    }
    for (Server server : cluster.servers()) {
      assertEquals(200, server.client().health("live").status(), server + " is live");
      assertEquals("", server.client().problems(), server + " is ready");
      server.client().append("{\"behind\":\"an intruder\"}");
    }
    cluster.awaitEqual();
    long taken = invented(cluster.server(0));
    assertTrue(taken <= 3 * MAX_ORIGINS, "origins: " + taken);
  }
}

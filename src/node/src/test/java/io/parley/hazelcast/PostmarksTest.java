package io.parley.hazelcast;

import static io.parley.hazelcast.TransportFixture.await;
import static io.parley.hazelcast.TransportFixture.push;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.internal.cluster.impl.operations.OnJoinOp;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.impl.eventservice.impl.EventEnvelope;
import com.hazelcast.spi.impl.eventservice.impl.operations.SendEventOperation;
import com.hazelcast.topic.impl.TopicService;
import io.parley.hazelcast.TransportFixture.Seen;
import io.parley.identity.ClusterSecret;
import io.parley.identity.MemberIdentity;
import io.parley.wire.WireCodec;
import java.lang.reflect.Constructor;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** I12 on real members: a message counts only if it came by its sender's own connection. */
class PostmarksTest {
  private static final String SYNC_FREQUENCY = "hazelcast.event.sync.frequency";

  private static HazelcastTransport join(TransportFixture cluster, int index, Seen seen) {
    String node = "n" + index;
    List<ClusterSecret> secrets = List.of(ClusterSecret.of("0123456789abcdefghijklmnopqrstuvwxyz"));
    HazelcastTransport transport =
        cluster.transport(
            cluster.settings(node, index),
            MemberIdentity.ofSecrets(node, () -> secrets, InstantSource.system()),
            seen);
    transport.start();
    transport.listen();
    return transport;
  }

  /** A message as this node would publish it for n0. */
  private static byte[] of(String node) {
    WireCodec codec = new WireCodec(TransportFixture.MAX_MESSAGE);
    return new MessageAuthenticator(node, other -> List.of())
        .seal(List.of("n0"), codec.encode(push(node, 10)));
  }

  @Test
  void aMemberCanSpeakForItselfAndForNobodyElse() {
    try (TransportFixture cluster = new TransportFixture("postmarks", 3)) {
      Seen seen = new Seen();
      HazelcastTransport n0 = join(cluster, 0, seen);
      join(cluster, 1, new Seen());
      join(cluster, 2, new Seen());
      await("all are up", () -> seen.up.size() == 2);
      var topic = cluster.instance("n2", 2).<byte[]>getTopic(MemberConfig.LIVE_TOPIC);
      topic.publish(of("n1"));
      topic.publish(of("n2"));
      await("one is taken", () -> n0.statistics().messagesReceived() > 0);
      assertEquals(
          List.of("n2"),
          n0.drain(10, Long.MAX_VALUE).stream().map(one -> one.sender().node()).toList());
      assertEquals(Map.of(DropReason.UNPROVED, 1L), n0.statistics().dropped());
    }
  }

  /**
   * The master passes such operations on, so a postmark would let any member speak as the master.
   */
  @Test
  void anEventWithinAnotherOperationProvesNothing() throws ReflectiveOperationException {
    try (TransportFixture cluster = new TransportFixture("postmarks", 2)) {
      Seen seen = new Seen();
      HazelcastTransport n0 = join(cluster, 0, seen);
      join(cluster, 1, new Seen());
      await("both are up", () -> seen.up.size() == 1);
      NodeEngineImpl sender = engine(cluster.instance("n1", 1));
      NodeEngineImpl receiver = engine(cluster.instance("n0", 0));
      UUID listener =
          receiver
              .getEventService()
              .getRegistrations(TopicService.SERVICE_NAME, MemberConfig.NODE_TOPIC + "n0")
              .iterator()
              .next()
              .getId();
      Object event =
          create(
              Class.forName("com.hazelcast.topic.impl.TopicEvent"),
              MemberConfig.NODE_TOPIC + "n0",
              sender.toData(of("n1")),
              sender.getThisAddress());
      EventEnvelope envelope =
          create(EventEnvelope.class, listener, TopicService.SERVICE_NAME, sender.toData(event));
      OnJoinOp wrapped = new OnJoinOp(List.of(new SendEventOperation(envelope, 0)));
      sender.getOperationService().invokeOnTarget(null, wrapped, receiver.getThisAddress()).join();
      await(
          "it has arrived",
          () -> n0.statistics().messagesReceived() > 0 || !n0.statistics().dropped().isEmpty());
      assertEquals(Map.of(DropReason.UNPROVED, 1L), n0.statistics().dropped());
    }
  }

  private static NodeEngineImpl engine(HazelcastInstance member) {
    return ((HazelcastInstanceProxy) member).getOriginal().node.getNodeEngine();
  }

  private static <T> T create(Class<T> type, Object... arguments)
      throws ReflectiveOperationException {
    Constructor<?> constructor =
        Stream.of(type.getDeclaredConstructors())
            .filter(one -> one.getParameterCount() == arguments.length)
            .findFirst()
            .orElseThrow();
    constructor.setAccessible(true);
    return type.cast(constructor.newInstance(arguments));
  }

  /** Hazelcast sends one event of 100,000 that way, and this test every second one. */
  @Test
  void anEventThatTravelsAsAnOperationIsProvedToo() {
    System.setProperty(SYNC_FREQUENCY, "2");
    try (TransportFixture cluster = new TransportFixture("postmarks", 2)) {
      Seen seen = new Seen();
      HazelcastTransport n0 = join(cluster, 0, new Seen());
      HazelcastTransport n1 = join(cluster, 1, seen);
      await("both are up", () -> seen.up.size() == 1);
      for (int i = 0; i < 10; i++) {
        n1.send("n0", push("n1", 10));
      }
      await("all are taken", () -> n0.statistics().messagesReceived() == 10);
    } finally {
      System.clearProperty(SYNC_FREQUENCY);
    }
  }
}

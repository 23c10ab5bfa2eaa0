package io.parley.hazelcast.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.hazelcast.cluster.Address;
import com.hazelcast.spi.impl.eventservice.impl.Registration;
import com.hazelcast.spi.impl.eventservice.impl.TrueEventFilter;
import com.hazelcast.spi.impl.eventservice.impl.operations.RegistrationOperation;
import com.hazelcast.topic.impl.TopicService;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A member invents listeners, for itself and for others. */
class StatedTopicsTest {
  private final Map<UUID, Registration> present = new LinkedHashMap<>();

  private final StatedTopics topics =
      new StatedTopics(
          Set.of("parley.live"),
          new StatedTopics.Listeners() {
            @Override
            public Collection<Registration> all() {
              return List.copyOf(present.values());
            }

            @Override
            public void forget(Registration one) {
              present.remove(one.getId());
            }

            @Override
            public void restore(Registration one) {
              present.put(one.getId(), one);
            }
          });

  private static Registration listener(String topic, int port) {
    Address address = new Address("n", InetAddress.getLoopbackAddress(), port);
    UUID id = UUID.randomUUID();
    return new Registration(
        id, TopicService.SERVICE_NAME, topic, TrueEventFilter.INSTANCE, address, null, false);
  }

  private void invent(int count) {
    List<Registration> invented = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      invented.add(listener("parley.live", 1 + i / 4));
    }
    topics.known(invented).forEach(one -> present.put(one.getId(), one));
  }

  /** Handles a registration as Hazelcast does after reading it. */
  private boolean takes(Registration one, Address sender) {
    RegistrationOperation operation = new RegistrationOperation(one, 1, 1);
    return operation.equals(topics.bounded(operation, sender))
        && StatedTopics.listener(operation).equals(one);
  }

  @Test
  void whoSpeaksForItselfIsHeardHoweverManyOthersInvent() {
    invent(10_000);
    assertEquals(StatedTopics.MAX_LISTENERS, present.size());
    Registration node = listener("parley.node.n2", 5701);
    assertTrue(takes(node, node.getSubscriber()));
    assertTrue(!takes(listener("parley.node.n3", 5702), node.getSubscriber()));
    assertTrue(!takes(listener("a name".repeat(100), 5701), node.getSubscriber()));
  }

  @Test
  void whatIsOfNoMemberIsForgottenWhenItIsSeenAgain() {
    Registration member = listener("parley.live", 5701);
    present.put(member.getId(), member);
    invent(100);
    Set<Address> members = Set.of(member.getSubscriber());
    topics.forgetStrangers(() -> members);
    assertTrue(present.size() > 1, "one of them may be about to join");
    topics.forgetStrangers(() -> members);
    assertEquals(Set.of(member.getId()), present.keySet());
  }
}

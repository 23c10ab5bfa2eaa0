package io.parley.hazelcast.tls;

import com.hazelcast.cluster.Address;
import com.hazelcast.core.DistributedObjectEvent.EventType;
import com.hazelcast.spi.impl.eventservice.impl.Registration;
import com.hazelcast.spi.impl.eventservice.impl.operations.OnJoinRegistrationOperation;
import com.hazelcast.spi.impl.eventservice.impl.operations.RegistrationOperation;
import com.hazelcast.spi.impl.proxyservice.impl.DistributedObjectEventPacket;
import com.hazelcast.spi.impl.proxyservice.impl.operations.PostJoinProxyOperation;
import com.hazelcast.topic.impl.TopicService;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits the topics and listeners that members announce to what nodes need. Hazelcast keeps an
 * object for each name and listener, without a limit. A member could otherwise fill the others'
 * memory.
 *
 * <p>{@link GuardedService} passes each deserialized object through {@link #bounded}, which edits
 * Hazelcast's private fields or substitutes a harmless object. A <b>stranger</b> is a listener
 * whose address belongs to no member; {@link #forgetStrangers} removes those.
 */
final class StatedTopics {
  /** The limit on all listeners: about twice what the largest cluster needs, at two per node. */
  static final int MAX_LISTENERS = 4096;

  /** A member has two listeners, plus those of earlier runs not yet known to have ended. */
  private static final int MAX_OF_MEMBER = 8;

  private static final int MAX_NAME_LENGTH = 128;

  private static final Class<?> EVENT = type("com.hazelcast.topic.impl.TopicEvent");
  private static final VarHandle NAME = field(EVENT, "name", String.class);
  private static final VarHandle LISTENER =
      field(RegistrationOperation.class, "registration", Registration.class);
  private static final VarHandle LISTENERS =
      field(OnJoinRegistrationOperation.class, "registrations", Collection.class);

  /** Who listens to topics, as far as this member knows. */
  interface Listeners {
    Collection<Registration> all();

    void forget(Registration one);

    void restore(Registration one);
  }

  /** The topics that this member listens to. */
  private final Set<String> heard;

  private final Listeners listeners;

  /**
   * The listeners that their own member announced, as opposed to those that another member relayed.
   */
  private final Set<UUID> selfRegistered = ConcurrentHashMap.newKeySet();

  /** The listeners that belonged to no member at the last check. */
  private Set<UUID> strangers = Set.of();

  /**
   * Creates the limits for one member.
   *
   * @param heard the topics that this member listens to
   */
  StatedTopics(Set<String> heard, Listeners listeners) {
    this.heard = heard;
    this.listeners = listeners;
  }

  /**
   * Returns the object or a harmless replacement.
   *
   * @param sender the member that sent it directly; null for a nested object
   */
  @SuppressWarnings("unchecked") // Of the same class.
  <T> T bounded(T built, @Nullable Address sender) {
    if (EVENT.isInstance(built)) {
      if (!heard.contains((String) NAME.get(built))) {
        // Hazelcast finds the listener by id, and uses the name only for statistics, which it keeps
        // for each name. So an unknown name is replaced by a known one.
        NAME.set(built, heard.iterator().next());
      }
    } else if (built instanceof RegistrationOperation operation) {
      if (!takes(listener(operation), sender)) {
        // The operation cannot be dropped, because the sender waits for an answer. It is made to
        // register an existing listener again, which changes nothing.
        listeners.all().stream().findFirst().ifPresent(one -> LISTENER.set(built, one));
      }
    } else if (built instanceof OnJoinRegistrationOperation) {
      Collection<Registration> stated = (Collection<Registration>) LISTENERS.get(built);
      LISTENERS.set(built, known(stated == null ? List.of() : stated));
    } else if (built instanceof PostJoinProxyOperation) {
      // This would create every object that the sender names. An empty one creates none.
      return (T) new PostJoinProxyOperation();
    } else if (built instanceof DistributedObjectEventPacket packet) {
      // Substitute an event that destroys nothing. Each member creates its topics on first use.
      return (T)
          new DistributedObjectEventPacket(EventType.DESTROYED, "none", "none", packet.getSource());
    }
    return built;
  }

  /**
   * Whether to accept a listener. A member may always register its own, even if others filled its
   * quota.
   */
  private boolean takes(Registration one, @Nullable Address sender) {
    Address member = one.getSubscriber();
    if (!isOfTopic(one) || !member.equals(sender)) {
      return !known(List.of(one)).isEmpty();
    }
    List<Registration> its =
        listeners.all().stream().filter(other -> member.equals(other.getSubscriber())).toList();
    if (its.size() >= MAX_OF_MEMBER && !its.contains(one)) {
      // The member's quota is full. Make room by dropping the listeners that only others have
      // claimed for it, or else all its earlier ones.
      List<Registration> relayed =
          its.stream().filter(other -> !selfRegistered.contains(other.getId())).toList();
      (relayed.isEmpty() ? its : relayed).forEach(listeners::forget);
    }
    selfRegistered.add(one.getId());
    return true;
  }

  private static boolean isOfTopic(Registration one) {
    return one.getServiceName().equals(TopicService.SERVICE_NAME)
        && one.getTopic().length() <= MAX_NAME_LENGTH;
  }

  /**
   * Filters announced listeners. It keeps those that are registered already for the same topic, and
   * new listeners of topics as long as they fit within the limits.
   */
  Collection<Registration> known(Collection<Registration> stated) {
    Map<UUID, Registration> all = new HashMap<>();
    Map<Address, Integer> ofMember = new HashMap<>();
    for (Registration one : listeners.all()) {
      all.put(one.getId(), one);
      ofMember.merge(one.getSubscriber(), 1, Integer::sum);
    }
    List<Registration> known = new ArrayList<>();
    for (Registration one : stated) {
      Registration before = all.get(one.getId());
      if (before != null) {
        if (before.getTopic().equals(one.getTopic())) {
          known.add(one);
        }
      } else if (isOfTopic(one)
          && all.size() < MAX_LISTENERS
          && ofMember.getOrDefault(one.getSubscriber(), 0) < MAX_OF_MEMBER) {
        all.put(one.getId(), one);
        ofMember.merge(one.getSubscriber(), 1, Integer::sum);
        known.add(one);
      }
    }
    return known;
  }

  static Registration listener(RegistrationOperation operation) {
    return (Registration) LISTENER.get(operation);
  }

  /**
   * Removes listeners whose address belonged to no member in both this check and the last.
   *
   * @param members the addresses of the current members
   */
  synchronized void forgetStrangers(Supplier<Set<Address>> members) {
    Set<Address> before = members.get();
    Set<UUID> now = new HashSet<>();
    List<Registration> forgotten = new ArrayList<>();
    for (Registration one : List.copyOf(listeners.all())) {
      if (before.contains(one.getSubscriber())) {
        continue;
      }
      if (strangers.contains(one.getId())) {
        listeners.forget(one);
        forgotten.add(one);
      } else {
        now.add(one.getId());
      }
    }
    strangers = now;
    selfRegistered.retainAll(listeners.all().stream().map(Registration::getId).toList());
    // Restore the listeners of members that joined meanwhile. Nobody announces them again.
    Set<Address> after = members.get();
    forgotten.stream()
        .filter(one -> after.contains(one.getSubscriber()))
        .forEach(listeners::restore);
  }

  /** Resets the strangers while joining, because they may have joined other members meanwhile. */
  synchronized void joining() {
    strangers = Set.of();
  }

  private static Class<?> type(String name) {
    try {
      return Class.forName(name);
    } catch (ClassNotFoundException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  private static VarHandle field(Class<?> type, String name, Class<?> of) {
    try {
      return MethodHandles.privateLookupIn(type, MethodHandles.lookup())
          .findVarHandle(type, name, of);
    } catch (ReflectiveOperationException e) {
      throw new ExceptionInInitializerError(e);
    }
  }
}

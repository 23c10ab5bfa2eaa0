package io.parley.hazelcast.tls;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.ClusterState;
import com.hazelcast.cluster.Member;
import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.instance.impl.DefaultNodeContext;
import com.hazelcast.instance.impl.DefaultNodeExtension;
import com.hazelcast.instance.impl.HazelcastInstanceFactory;
import com.hazelcast.instance.impl.HazelcastManagedContext;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.instance.impl.NodeExtension;
import com.hazelcast.internal.cluster.impl.VersionMismatchException;
import com.hazelcast.internal.networking.Channel;
import com.hazelcast.internal.networking.ChannelInitializer;
import com.hazelcast.internal.networking.InboundHandler;
import com.hazelcast.internal.serialization.InternalSerializationService;
import com.hazelcast.internal.serialization.impl.CodebaseClusterVersionAware;
import com.hazelcast.internal.server.ServerConnection;
import com.hazelcast.internal.server.ServerContext;
import com.hazelcast.partition.strategy.DefaultPartitioningStrategy;
import com.hazelcast.spi.impl.eventservice.impl.EventServiceImpl;
import com.hazelcast.spi.impl.eventservice.impl.EventServiceSegment;
import com.hazelcast.spi.impl.eventservice.impl.Registration;
import com.hazelcast.spi.properties.ClusterProperty;
import com.hazelcast.topic.impl.TopicService;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collection;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A Hazelcast member whose connections all use mutual TLS, so that it knows which node is at the
 * other end of each.
 *
 * <p>It hooks into Hazelcast through a node extension, which adds the TLS handlers, a {@link
 * BoundedPacketDecoder} and the checks of {@link GuardedSerialization}.
 */
public final class TlsMember {
  private static final Logger LOG = System.getLogger(TlsMember.class.getName());

  /** The interval between checks for listeners of non-members. It is longer than a join takes. */
  private static final Duration STRANGER_CHECK_INTERVAL = Duration.ofSeconds(10);

  /** Unread packets may fill an eighth of the heap, and so may partly received packets. */
  private static final int SHARE = 8;

  private static final long MIN_PACKETS = 4;

  private final Connections connections;
  private final StatedTopics topics;
  private final int maxBytes;
  private final ArrivingPackets<ServerConnection> arriving;
  private final PacketBudget budget;
  private final Runnable refused;
  private final Runnable full;
  private final HazelcastInstance instance;
  private volatile @Nullable Node node;

  private TlsMember(
      Config config,
      Connections connections,
      Set<String> heard,
      int maxBytes,
      Runnable refused,
      Runnable full) {
    this.connections = connections;
    this.topics = new StatedTopics(heard, new KnownListeners());
    this.maxBytes = maxBytes;
    // Even a small heap must fit a few of the largest packets.
    long packets = Math.max(Runtime.getRuntime().maxMemory() / SHARE, MIN_PACKETS * maxBytes);
    this.arriving =
        new ArrivingPackets<>(
            packets,
            ServerConnection::getInetAddress,
            one ->
                one.close(
                    "Partly received packets exceed their memory limit of "
                        + (packets >> 20)
                        + " MiB",
                    null));
    this.budget = new PacketBudget(packets, System::nanoTime);
    this.refused = refused;
    this.full = full;
    instance =
        HazelcastInstanceFactory.newHazelcastInstance(
            config, config.getInstanceName(), new Context());
    connections.after(STRANGER_CHECK_INTERVAL, this::forgetStrangers);
  }

  /**
   * Starts a member of this configuration, whose connections are {@code connections}.
   *
   * @param heard the topics that it will listen to, one at least
   * @param maxBytes the packet size limit
   * @param refused called for each packet of a forbidden type; must not block
   * @param full called for each packet that is dropped because too much waits to be read
   */
  public static TlsMember start(
      Config config,
      Connections connections,
      Set<String> heard,
      int maxBytes,
      Runnable refused,
      Runnable full) {
    return new TlsMember(config, connections, heard, maxBytes, refused, full);
  }

  /** The Hazelcast instance. */
  public HazelcastInstance instance() {
    return instance;
  }

  /** Periodically removes the listeners of non-members, until the member ends. */
  private void forgetStrangers() {
    try {
      if (Objects.requireNonNull(node).getClusterService().isJoined()) {
        topics.forgetStrangers(
            () ->
                instance.getCluster().getMembers().stream()
                    .map(Member::getAddress)
                    .collect(Collectors.toSet()));
      } else {
        topics.joining();
      }
      connections.after(STRANGER_CHECK_INTERVAL, this::forgetStrangers);
    } catch (HazelcastInstanceNotActiveException e) {
      LOG.log(Level.DEBUG, "Has ended", e);
    }
  }

  /** The id that the member at this address has proved; null while it has not. */
  public @Nullable String provedAt(Address address) {
    ServerConnection connection =
        Objects.requireNonNull(node)
            .getServer()
            .getConnectionManager(EndpointQualifier.MEMBER)
            .get(address);
    return connection != null
            && connection.attributeMap().get(TlsSession.class) instanceof TlsSession session
        ? session.node()
        : null;
  }

  @SuppressWarnings("unchecked") // Hazelcast has its attributes without types.
  static void put(Channel channel, TlsSession session) {
    channel.attributeMap().put(TlsSession.class, session);
  }

  private final class KnownListeners implements StatedTopics.Listeners {
    private EventServiceSegment<?> segment() {
      return ((EventServiceImpl) Objects.requireNonNull(node).getNodeEngine().getEventService())
          .getSegment(TopicService.SERVICE_NAME, true);
    }

    @Override
    public Collection<Registration> all() {
      return segment().getRegistrationIdMap().values();
    }

    @Override
    public void forget(Registration one) {
      segment().removeRegistration(one.getTopic(), one.getId());
    }

    @Override
    public void restore(Registration one) {
      segment().addRegistration(one.getTopic(), one);
    }
  }

  private final class Context extends DefaultNodeContext {
    @Override
    public NodeExtension createNodeExtension(Node created) {
      node = created;
      return new Extension(created);
    }
  }

  private final class Extension extends DefaultNodeExtension {
    Extension(Node node) {
      super(node);
    }

    @Override
    public Function<EndpointQualifier, ChannelInitializer> createChannelInitializerFn(
        ServerContext context) {
      Function<EndpointQualifier, ChannelInitializer> inner =
          super.createChannelInitializerFn(context);
      return qualifier -> new TlsChannelInitializer(inner.apply(qualifier), connections);
    }

    /**
     * Refuses a cluster that is not active. The first member sets the cluster state. Most states
     * block joins, even long after that member has left.
     */
    @Override
    public void onInitialClusterState(ClusterState state) {
      if (state != ClusterState.ACTIVE) {
        // Only this exception ends the member, so it can start alone. Others cause a retry.
        throw new VersionMismatchException("cluster: got " + state + ", want ACTIVE");
      }
      super.onInitialClusterState(state);
    }

    @Override
    @SuppressWarnings("rawtypes") // As Hazelcast has it.
    public InboundHandler[] createInboundHandlers(
        EndpointQualifier qualifier, ServerConnection connection, ServerContext context) {
      return new InboundHandler[] {
        new BoundedPacketDecoder(
            connection,
            node.nodeEngine.getPacketDispatcher(),
            maxBytes,
            arriving,
            budget,
            refused,
            full)
      };
    }

    @Override
    public InternalSerializationService createSerializationService() {
      FailureReader failures =
          new FailureReader(
              node.getConfig().getSerializationConfig().getJavaSerializationFilterConfig());
      GuardedSerialization builder = new GuardedSerialization(topics, budget, failures);
      builder
          .setClassLoader(node.getConfigClassLoader())
          .setConfig(node.getConfig().getSerializationConfig())
          .setManagedContext(new HazelcastManagedContext(node.hazelcastInstance, null))
          .setPartitioningStrategy(new DefaultPartitioningStrategy())
          .setHazelcastInstance(node.hazelcastInstance)
          .setVersion((byte) node.getProperties().getInteger(ClusterProperty.SERIALIZATION_VERSION))
          .setSchemaService(node.getSchemaService())
          .setNotActiveExceptionSupplier(HazelcastInstanceNotActiveException::new)
          .setVersionedSerializationEnabled(true)
          .setClusterVersionAware(new CodebaseClusterVersionAware())
          .setProperties(node.getProperties());
      return builder.guarded();
    }
  }
}

package io.parley.hazelcast;

import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.cluster.MembershipListener;
import com.hazelcast.core.HazelcastInstance;
import io.parley.checkpoint.TransferMessage;
import io.parley.checkpoint.TransferTransport;
import io.parley.gossip.Message;
import io.parley.gossip.PushMessage;
import io.parley.gossip.Transport;
import io.parley.identity.MemberIdentity;
import io.parley.wire.WireCodec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Carries messages between nodes over topics of an embedded Hazelcast member. There are two kinds:
 * <b>gossip</b> replicates writes, and <b>transfers</b> copy the chunks of large states. Pushes,
 * which send a new write to all peers, use a shared topic. Other messages use one topic per node.
 *
 * <p>Sending never throws. One task at a time encodes and publishes what gossip sends, and another
 * what transfers send. A message that a write waits for goes out on the caller's thread if the task
 * is idle, which saves a hand-off. Each received message is decoded, checked and put in the inbox
 * of its kind, for {@link #drain} and {@link #drainTransfers}. All queues are bounded; drops are
 * counted by {@link DropReason}. Thread-safe.
 */
public final class HazelcastTransport implements Transport, TransferTransport, AutoCloseable {

  private final HazelcastSettings settings;
  private final Publisher publisher;
  private final TransportCounters counters = new TransportCounters();
  private final SendWindow window = new SendWindow();
  private final Members members;
  private final Inbox<Message> inbox;
  private final PushBatcher batcher;
  private final OutboundQueue<QueuedMessage> outbox;
  private final TransferLane transfers;
  private final Receiver receiver;
  private final EmbeddedMember member;

  private final MemberKeeper keeper;
  private boolean hasMember = true;

  /** Ends the sender's pause. */
  private final Semaphore hurry = new Semaphore(0);

  /**
   * Creates the transport without starting it.
   *
   * @param identity this node's credentials and trust; if null, anyone may connect and nothing is
   *     encrypted
   * @param executor runs the sending, two tasks at a time; not in the caller's thread
   */
  public HazelcastTransport(
      HazelcastSettings settings, @Nullable MemberIdentity identity, Executor executor) {
    this(settings, identity, executor, MemberConfig.JOIN);
  }

  /**
   * Creates the transport with another timeout for joining.
   *
   * @param join how long to wait for members that do not answer
   */
  HazelcastTransport(
      HazelcastSettings settings,
      @Nullable MemberIdentity identity,
      Executor executor,
      Duration join) {
    this.settings = settings;
    WireCodec codec = new WireCodec(settings.maxMessageBytes());
    this.members = new Members(settings.nodeId());
    this.inbox = new Inbox<>(settings.inbox(), counters);
    this.member =
        new EmbeddedMember(
            settings,
            identity,
            join,
            () -> counters.dropped(DropReason.FORBIDDEN),
            () -> counters.dropped(DropReason.INBOX_FULL));
    this.keeper = new MemberKeeper(member, executor, this::listen);
    MessageAuthenticator seals = member.seals();
    this.publisher = new Publisher(settings, codec, members, window, keeper, seals);
    this.batcher =
        new PushBatcher(one -> publisher.publish(one, counters), this::pause, System::nanoTime);
    this.outbox = new OutboundQueue<>(settings.outbox(), executor, batcher);
    this.transfers = new TransferLane(executor, publisher);
    this.receiver = new Receiver(codec::decode, inbox, transfers.inbox(), window, counters, seals);
  }

  /** Creates the transport of a node that nobody can join. It opens no port, and sends nothing. */
  public static HazelcastTransport withoutMember(HazelcastSettings settings, Executor executor) {
    HazelcastTransport transport = new HazelcastTransport(settings, null, executor);
    transport.hasMember = false;
    return transport;
  }

  /**
   * Registers the callbacks for membership changes and received messages. Call it before {@link
   * #listen}.
   *
   * @param wakeUp called by a thread of Hazelcast after a message was put in the inbox of gossip;
   *     must not block or throw
   * @param transferWakeUp the same for the inbox of transfers
   */
  public void subscribe(MembershipObserver observer, Runnable wakeUp, Runnable transferWakeUp) {
    members.subscribe(observer);
    inbox.subscribe(wakeUp);
    transfers.inbox().subscribe(transferWakeUp);
  }

  /**
   * Starts the member. Returns once it has joined the others or runs alone. This takes seconds, or
   * a minute if others accept connections but do not answer. Nothing is received before {@link
   * #listen}.
   *
   * @throws IllegalStateException if the port is taken, the address is not this machine's, or the
   *     transport was started before; then nothing runs
   */
  public void start() {
    if (hasMember) {
      keeper.start();
    }
  }

  /**
   * Starts receiving messages and membership changes, in Hazelcast's threads.
   *
   * @throws IllegalStateException if it was not started, or is closed
   */
  public void listen() {
    if (hasMember) {
      keeper.listen();
    }
  }

  private void listen(HazelcastInstance started) {
    started.getTopic(MemberConfig.NODE_TOPIC + settings.nodeId()).addMessageListener(receiver);
    started.getTopic(MemberConfig.LIVE_TOPIC).addMessageListener(receiver);
    // Listening comes first, so that no change is lost.
    started.getCluster().addMembershipListener(new MembershipChanges(started));
    started.getLifecycleService().addLifecycleListener(event -> update(started));
    update(started);
  }

  private void update(HazelcastInstance source) {
    if (source.getLifecycleService().isRunning()) {
      members.update(member.proved(source.getCluster().getMembers(), () -> update(source)));
    }
  }

  private final class MembershipChanges implements MembershipListener {
    private final HazelcastInstance source;

    MembershipChanges(HazelcastInstance source) {
      this.source = source;
    }

    @Override
    public void memberAdded(MembershipEvent event) {
      changed(event);
    }

    @Override
    public void memberRemoved(MembershipEvent event) {
      changed(event);
    }

    private void changed(MembershipEvent event) {
      String node = event.getMember().getAttribute(Members.NODE_ATTRIBUTE);
      if (node != null) {
        window.forget(node);
      }
      update(source);
    }
  }

  @Override
  public void send(String node, Message message) {
    offer(new QueuedMessage(node, message));
  }

  @Override
  public void broadcast(PushMessage message) {
    offer(new QueuedMessage(null, message));
  }

  /**
   * Whether the member runs and is the oldest with its node id. A second member with that id must
   * stay silent, because peers would take its messages for the original's.
   */
  private boolean maySend() {
    return keeper.instance() != null && !members.second();
  }

  /**
   * Sends a message on this thread if it is urgent and the outbox is idle, and otherwise queues it.
   */
  private void offer(QueuedMessage outgoing) {
    Message message = outgoing.message();
    if (!hasMember) {
      return;
    }
    if (!maySend()) {
      counters.dropped(DropReason.NOT_RUNNING);
    } else if (!batcher.isUrgent(message) || !outbox.sendHere(() -> batcher.send(outgoing))) {
      DropReason dropped = outbox.offer(outgoing, Message.ENVELOPE_BYTES + message.weight());
      if (dropped != null) {
        counters.dropped(dropped);
      } else if (PushBatcher.endsPause(message) && hurry.availablePermits() == 0) {
        hurry.release();
      }
    }
  }

  private void pause(long nanos) {
    try {
      var _ = hurry.tryAcquire(nanos, TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void send(String node, TransferMessage message) {
    if (!maySend()) {
      transfers.counters().dropped(DropReason.NOT_RUNNING);
    } else {
      transfers.offer(node, message);
    }
  }

  /**
   * Takes the oldest received messages, up to {@code max} and a total weight of {@code bytes}.
   * Always takes the first, whatever its weight.
   */
  public List<Message> drain(int max, long bytes) {
    return inbox.drain(max, bytes);
  }

  /** The same for messages of transfers. */
  public List<ReceivedTransfer> drainTransfers(int max, long bytes) {
    return transfers.inbox().drain(max, bytes);
  }

  /**
   * Starts the member again if it has ended without {@link #close}. Hazelcast ends a member that
   * runs out of memory, or on another member's request. Returns at once. Call it periodically.
   */
  public void revive() {
    keeper.revive();
  }

  /** Whether the member runs and belongs to a cluster, even a cluster of one, or is not needed. */
  public boolean joined() {
    HazelcastInstance running = keeper.instance();
    return !hasMember || (running != null && running.getLifecycleService().isRunning());
  }

  /** The least number of nodes that the configured members stand for, including this one. */
  public int configuredNodes() {
    return member.configuredNodes();
  }

  /** The configured members if no other member is present; otherwise empty. */
  public List<String> missed() {
    return members.others().isEmpty() ? member.configuredOthers() : List.of();
  }

  /** Whether an older member has this node's id. */
  public boolean secondOfItsId() {
    return members.second();
  }

  /** The API addresses that the other members advertise, by node id; empty text for none. */
  public Map<String, String> httpAddresses() {
    return members.httpAddresses();
  }

  /** The nodes whose messages are dropped to simulate a network split. */
  public Set<String> splitFrom() {
    return receiver.splitFrom();
  }

  @Override
  public void ignore(String node) {
    receiver.ignore(node);
  }

  /** Drops messages from these nodes for ten minutes. Replaces any earlier split. */
  public void splitFrom(Set<String> nodes) {
    receiver.splitFrom(Set.copyOf(nodes));
  }

  /** Why arriving messages cannot be read, though they may be good; null while they can. */
  public @Nullable String deafness() {
    return receiver.deafness();
  }

  /** Gossip statistics. They also count messages of any kind that were dropped before decoding. */
  public TransportStatistics statistics() {
    return counters.statistics(outbox.size(), inbox.size(), members.duplicates());
  }

  /** How often this node's credentials changed while it ran. */
  public long credentialChanges() {
    return member.credentialChanges();
  }

  /** How many incoming connections ended without authenticating. */
  public long refusedConnections() {
    return member.refusedConnections();
  }

  /** Transfer statistics. */
  public TransportStatistics transferStatistics() {
    return transfers.statistics(members.duplicates());
  }

  /**
   * Leaves the cluster and ends the member's threads; returns when they have ended and its port is
   * free.
   */
  @Override
  public void close() {
    outbox.close();
    inbox.close();
    transfers.close();
    keeper.close();
  }
}

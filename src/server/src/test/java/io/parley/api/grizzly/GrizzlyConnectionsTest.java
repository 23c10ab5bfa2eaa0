package io.parley.api.grizzly;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.Machine;
import io.parley.it.support.Eventually;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.glassfish.grizzly.Buffer;
import org.glassfish.grizzly.filterchain.BaseFilter;
import org.glassfish.grizzly.filterchain.FilterChainBuilder;
import org.glassfish.grizzly.filterchain.FilterChainContext;
import org.glassfish.grizzly.filterchain.NextAction;
import org.glassfish.grizzly.filterchain.TransportFilter;
import org.glassfish.grizzly.http.HttpServerFilter;
import org.glassfish.grizzly.memory.Buffers;
import org.glassfish.grizzly.memory.MemoryManager;
import org.glassfish.grizzly.nio.NIOConnection;
import org.glassfish.grizzly.nio.transport.TCPNIOTransport;
import org.glassfish.grizzly.nio.transport.TCPNIOTransportBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Real sockets on a real Grizzly, with a clock that the test moves. */
class GrizzlyConnectionsTest {
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  /** More than the system's buffers hold. */
  private static final byte[] ANSWER = new byte[64 << 20];

  private record Client(Socket socket, NIOConnection connection) {
    boolean isCutOff() {
      return connection.getCloseReason() != null;
    }
  }

  private final TCPNIOTransport transport = TCPNIOTransportBuilder.newInstance().build();
  private final GrizzlyConnections connections =
      new GrizzlyConnections(() -> List.of(transport), Runnable::run);
  private final BlockingQueue<NIOConnection> accepted = new LinkedBlockingQueue<>();

  /** For each read, the size of the array that it keeps. */
  private final BlockingQueue<Integer> pieces = new LinkedBlockingQueue<>();

  private final List<Socket> sockets = new ArrayList<>();
  private SocketAddress address;
  private InetAddress from = InetAddress.getLoopbackAddress();
  private int max;
  private long now;

  @BeforeEach
  void listen() throws IOException {
    BaseFilter accepting =
        new BaseFilter() {
          @Override
          public NextAction handleAccept(FilterChainContext context) {
            accepted.add((NIOConnection) context.getConnection());
            return context.getStopAction();
          }

          @Override
          public NextAction handleRead(FilterChainContext context) {
            pieces.add(context.<Buffer>getMessage().array().length);
            return context.getInvokeAction();
          }
        };
    transport.setProcessor(
        FilterChainBuilder.stateless()
            .add(new TransportFilter())
            .add(accepting)
            .add(parser())
            .build());
    address =
        transport
            .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .getLocalAddress();
    transport.start();
  }

  @SuppressWarnings("deprecation") // Grizzly has no other constructor.
  private static HttpServerFilter parser() {
    return new HttpServerFilter();
  }

  @AfterEach
  void close() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
    transport.shutdownNow();
  }

  @Test
  void aCallerThatReadsNothingIsClosedThoughTheServerWouldWaitForIt() throws Exception {
    Client silent = answered(caller());
    silent.connection().closeSilently();
    lookAfter(Duration.ZERO);
    lookAfter(PATIENCE.minusSeconds(1));
    assertFalse(silent.isCutOff());
    lookUntil(silent, PATIENCE);
    eventually("its socket is closed", silent.connection().getChannel()::isOpen, open -> !open);
  }

  @Test
  void aCallerThatKeepsReadingOrHasNothingToReadStays() throws Exception {
    Client idle = caller();
    Client reading = answered(caller());
    for (int i = 0; i < 4; i++) {
      lookAfter(PATIENCE);
      reading.socket().getInputStream().skipNBytes(ANSWER.length / 5);
    }
    assertFalse(reading.isCutOff());
    assertFalse(idle.isCutOff());
  }

  @Test
  void clientsOfOtherApplicationsAreClosedOnlyWhereThereIsALimit() throws Exception {
    Client other = answered(client());
    lookUntil(answered(caller()), PATIENCE);
    assertFalse(other.isCutOff());
    max = 10;
    lookUntil(other, PATIENCE);
  }

  @Test
  void inACrowdOfStalledCallersTheHostWithMostOfThemLosesOneEarly() throws Exception {
    Client honest = answered(caller());
    lookAfter(Duration.ZERO);
    from = Machine.assumeLoopback("127.0.0.2");
    List<Client> crowd = new ArrayList<>();
    for (int i = 0; i < Stalls.MAX_STALLED; i++) {
      crowd.add(answered(caller()));
    }
    while (crowd.stream().noneMatch(Client::isCutOff) && now < PATIENCE.dividedBy(2).toNanos()) {
      lookAfter(Duration.ofMillis(1));
    }
    assertEquals(1, crowd.stream().filter(Client::isCutOff).count());
    assertFalse(honest.isCutOff());
  }

  @Test
  void tooManyStrangersLoseTheirOldestConnectionAndThoseWhoLoggedInLoseNone() throws Exception {
    max = 2 * Strangers.MAX;
    Client caller = caller();
    Client oldest = client();
    lookAfter(Duration.ZERO);
    List<Client> later = new ArrayList<>();
    for (int i = 0; i < Strangers.MAX; i++) {
      later.add(client());
    }
    lookAfter(Duration.ofSeconds(1));
    assertTrue(oldest.isCutOff());
    assertFalse(caller.isCutOff());
    assertTrue(later.stream().noneMatch(Client::isCutOff));
  }

  @Test
  void aDrippedByteKeepsOneByteAndOnlyAStrangerIsClosedForIt() throws Exception {
    max = 10;
    Client caller = caller();
    lookAfter(Duration.ZERO);
    Client stranger = client();
    for (int i = 0; i < Strangers.MAX_READS; i++) {
      assertEquals(1, drip(caller));
      assertEquals(1, drip(stranger));
    }
    assertEquals(1, drip(caller));
    assertFalse(stranger.isCutOff());
    stranger.socket().getOutputStream().write('x');
    eventually("the stranger is closed", stranger::isCutOff, is -> is);
    assertFalse(caller.isCutOff());
  }

  @Test
  void aTrimmedBufferKeepsOnlyItsBytesUntilTheApplicationEnds() throws Exception {
    MemoryManager<?> own = transport.getMemoryManager();
    max = 10;
    lookAfter(Duration.ZERO);
    Buffer record = transport.getMemoryManager().allocate(25_000);
    record.toByteBuffer().put(new byte[] {7, 8});
    record.position(2).trim();
    assertArrayEquals(new byte[] {7, 8}, record.array());
    assertEquals(ByteBuffer.wrap(new byte[] {7, 8}), record.toByteBuffer());
    connections.release();
    assertSame(own, transport.getMemoryManager());
  }

  @Test
  void strangersAreBoundedBetweenTwoLooksToo() throws Exception {
    max = 2 * Strangers.MAX_AT_ONCE;
    lookAfter(Duration.ZERO);
    caller();
    for (int i = 0; i < Strangers.MAX_AT_ONCE; i++) {
      client();
    }
    assertEquals(-1, connect().getInputStream().read());
  }

  @Test
  void aLoginMakesRoomOnlyOnItsOwnPort() throws Exception {
    Strangers strangers = new Strangers();
    strangers.loggedIn(client().connection());
    TCPNIOTransport other = TCPNIOTransportBuilder.newInstance().build();
    assertFalse(strangers.areTooMany(transport, Strangers.MAX_AT_ONCE));
    assertTrue(strangers.areTooMany(other, Strangers.MAX_AT_ONCE));
  }

  @Test
  void headsThatStayUnfinishedAreBoundedInNumberAndTimeDespiteALogin() throws Exception {
    max = 2 * UnfinishedRequests.MAX;
    Client idle = caller();
    Client oldest = unfinished(caller());
    lookAfter(Duration.ZERO);
    List<Client> later = new ArrayList<>();
    for (int i = 0; i < UnfinishedRequests.MAX; i++) {
      later.add(unfinished(caller()));
    }
    lookAfter(Duration.ofSeconds(1));
    assertTrue(oldest.isCutOff());
    lookAfter(PATIENCE.minusSeconds(1));
    assertTrue(later.stream().noneMatch(Client::isCutOff));
    lookAfter(Duration.ofSeconds(1));
    assertTrue(later.stream().allMatch(Client::isCutOff));
    assertFalse(idle.isCutOff());
  }

  /** The parser may get the first piece after it was counted, but before the second is read. */
  private Client unfinished(Client client) throws Exception {
    drip(client);
    drip(client);
    return client;
  }

  private int drip(Client client) throws Exception {
    client.socket().getOutputStream().write('x');
    return Objects.requireNonNull(pieces.poll(Eventually.DEADLINE.toSeconds(), TimeUnit.SECONDS));
  }

  @Test
  void aPortTakesSoManyConnectionsUntilOneEndsOrTheApplicationDoes() throws Exception {
    max = 2;
    Client first = caller();
    client();
    lookAfter(Duration.ZERO);
    assertEquals(-1, connect().getInputStream().read());
    first.socket().close();
    eventually("the first has gone", first.connection().getChannel()::isRegistered, is -> !is);
    client();
    assertEquals(-1, connect().getInputStream().read());
    connections.release();
    assertFalse(client().isCutOff());
  }

  private void lookAfter(Duration time) throws ReflectiveOperationException {
    now += time.toNanos();
    connections.look(max, PATIENCE, now);
  }

  /** The system may still take a few bytes after the first look, and that counts as progress. */
  private void lookUntil(Client client, Duration step) throws ReflectiveOperationException {
    for (int i = 0; i < 10_000 && !client.isCutOff(); i++) {
      lookAfter(step);
    }
    assertTrue(client.isCutOff());
  }

  private Client answered(Client client) {
    var _ = client.connection().write(Buffers.wrap(transport.getMemoryManager(), ANSWER));
    return client;
  }

  private Client caller() throws Exception {
    Client client = client();
    connections.called(client.connection(), true);
    return client;
  }

  private Client client() throws Exception {
    Socket socket = connect();
    NIOConnection connection = accepted.poll(Eventually.DEADLINE.toSeconds(), TimeUnit.SECONDS);
    return new Client(socket, Objects.requireNonNull(connection, "an accepted connection"));
  }

  private Socket connect() throws IOException {
    Socket socket = new Socket();
    sockets.add(socket);
    socket.setReceiveBufferSize(65_536);
    socket.setSoTimeout((int) Eventually.DEADLINE.toMillis());
    socket.bind(new InetSocketAddress(from, 0));
    socket.connect(address);
    return socket;
  }
}

package io.parley.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.parley.client.internal.HostServer;
import io.parley.client.testing.InMemoryCluster;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import javax.management.AttributeChangeNotification;
import javax.management.NotificationBroadcasterSupport;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.parallel.Isolated;

/** The client in a JVM that has an imitation of WildFly's state MBean. */
@Isolated
public class HostServerTest {
  private static final String PROPERTY = "jboss.server.base.dir";
  private static final String NAME = "jboss.root:type=state";

  private final Server server = new Server();

  public interface ServerMBean {
    String getProcessState();
  }

  static class Server extends NotificationBroadcasterSupport implements ServerMBean {
    private volatile String state = "starting";

    @Override
    public String getProcessState() {
      return state;
    }

    void enter(String next) {
      sendNotification(new AttributeChangeNotification(this, 0, 0, "", "", "", state, next));
      state = next;
    }
  }

  private static class ShutdownHook {
    static void run(Server server) {
      server.enter("suspending");
    }
  }

  @BeforeEach
  void register() throws Exception {
    ManagementFactory.getPlatformMBeanServer().registerMBean(server, new ObjectName(NAME));
    System.setProperty(PROPERTY, "standalone");
  }

  @AfterEach
  void unregister() throws Exception {
    System.clearProperty(PROPERTY);
    ManagementFactory.getPlatformMBeanServer().unregisterMBean(new ObjectName(NAME));
  }

  @Test
  void aCallNamesTheBootOnlyWhileItLasts() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Parley parley =
            Parley.at(URI.create("http://127.0.0.1:" + silent.getLocalPort()))
                .login("user", "password")
                .timeout(Duration.ofMillis(50))
                .connect()) {
      List<Executable> calls =
          List.of(
              () -> parley.counter("c").value(),
              () -> parley.counter("c").add(1),
              () -> parley.checkpoints().open("c", Set.of("a")));
      for (String state : List.of("starting", "ok")) {
        server.enter(state);
        for (Executable call : calls) {
          String message = assertThrows(ParleyException.class, call).getMessage();
          assertEquals(state.equals("starting"), message.contains("ParleyReady"), message);
        }
      }
    }
  }

  @Test
  void aProcessorOutlastsASuspensionAndLeavesBeforeAShutdown() {
    try (InMemoryCluster cluster = InMemoryCluster.start(1);
        Processor processor = cluster.client().processor("g").start((entry, partition) -> {})) {
      server.enter("suspending");
      processor.awaitCaughtUp(Duration.ofMinutes(1));
      ShutdownHook.run(server);
      assertEquals(0, cluster.client().group("g").status().members().size());
    }
  }

  @Test
  void aReloadClosesWhatIsNotCancelledDespiteAFailure() {
    List<String> closed = new ArrayList<>();
    HostServer.closeBeforeStop(
        () -> {
          throw new IllegalStateException();
        });
    HostServer.closeBeforeStop(() -> closed.add("cancelled")).run();
    HostServer.closeBeforeStop(() -> closed.add("kept"));
    server.enter("stopping");
    assertEquals(List.of("kept"), closed);
  }
}

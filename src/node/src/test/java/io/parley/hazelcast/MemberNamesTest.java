package io.parley.hazelcast;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.Machine;
import io.parley.concurrent.QueueBounds;
import io.parley.hazelcast.TransportFixture.Seen;
import io.parley.it.Tier;
import io.parley.it.support.Eventually;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests members addressed by host name instead of IP address. */
@Tag(Tier.FULL)
class MemberNamesTest {
  private static final QueueBounds BOUNDS = new QueueBounds(100, 1 << 20);

  private static HazelcastSettings settings(String node, String bind, int port, String... members) {
    return new HazelcastSettings(
        node, "names", bind, port, "", List.of(members), 1 << 20, BOUNDS, BOUNDS);
  }

  @Test
  void aNameStandsForAllItsAddressesAndIsLookedUpAnew() throws Exception {
    Map<String, InetAddress[]> names = new HashMap<>();
    MemberAddresses.Resolver resolver =
        name -> {
          if (!names.containsKey(name)) {
            throw new UnknownHostException(name);
          }
          return names.get(name);
        };
    names.put("192.0.2.1", InetAddress.getAllByName("192.0.2.1"));
    names.put("2001:db8::1", InetAddress.getAllByName("2001:db8::1"));
    MemberAddresses addresses =
        new MemberAddresses(
            settings("n1", "192.0.2.1", 5701, "192.0.2.1:5701", "[2001:db8::1]:7", "dns:all"),
            resolver);
    assertEquals(List.of("192.0.2.1:5701", "[2001:db8:0:0:0:0:0:1]:7"), addresses.getMembers());
    assertEquals(List.of("[2001:db8::1]:7", "dns:all"), addresses.others());

    names.put(
        "all",
        new InetAddress[] {InetAddress.getByName("192.0.2.1"), InetAddress.getByName("192.0.2.2")});
    assertEquals(
        List.of("192.0.2.1:5701", "[2001:db8:0:0:0:0:0:1]:7", "192.0.2.2:5701"),
        addresses.getMembers());
    assertEquals(2, addresses.nodes(), "the IPv6 address may be one of the same two nodes");
    addresses.hide(true);
    assertEquals(List.of(), addresses.getMembers());
  }

  /** A member that resolves names from a file and prints what it sees. */
  static final class Named {
    public static void main(String[] arguments) throws Exception {
      ExecutorService executor = Executors.newCachedThreadPool();
      Seen seen = new Seen();
      HazelcastTransport transport =
          new HazelcastTransport(
              settings(arguments[0], arguments[1], Integer.parseInt(arguments[2]), arguments[3]),
              null,
              executor,
              Duration.ofSeconds(5));
      transport.subscribe(seen, () -> {}, () -> {});
      transport.start();
      transport.listen();
      System.out.println("alone " + transport.missed());
      TransportFixture.await("another one is up", () -> !seen.up.isEmpty());
      System.out.println("with " + seen.up + transport.missed());
      // Run until the parent stops this process or dies.
      System.in.read();
      System.exit(0);
    }
  }

  /**
   * One member looks up all members under one name, as containers do. The other looks up a single
   * member.
   */
  @Test
  void membersFindOneAnotherByNamesThatAreKnownLater(@TempDir Path folder) throws Exception {
    Machine.assumeLoopback("127.0.0.2");
    Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost\n");
    int port = TransportFixture.freePorts(1).get(0);
    List<Process> members = new ArrayList<>();
    List<Path> output = new ArrayList<>();
    List<String> others = List.of("dns:parley", "n1.parley:" + port);
    try {
      for (int i = 0; i < 2; i++) {
        String node = "n" + (i + 1);
        output.add(folder.resolve(node));
        members.add(member(node, "127.0.0." + (i + 1), port, others.get(i), hosts, output.get(i)));
      }
      for (int i = 0; i < 2; i++) {
        awaitLine(output.get(i), "alone [" + others.get(i) + "]");
      }
      Files.writeString(
          hosts, "127.0.0.1 localhost\n127.0.0.1 parley n1.parley\n127.0.0.2 parley\n");
      awaitLine(output.get(0), "with [n2][]");
      awaitLine(output.get(1), "with [n1][]");
    } finally {
      members.forEach(Process::destroyForcibly);
    }
  }

  private static Process member(
      String node, String bind, int port, String others, Path hosts, Path output)
      throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx128m",
            "-XX:TieredStopAtLevel=1",
            "-Djdk.net.hosts.file=" + hosts,
            "-Dsun.net.inetaddr.ttl=0",
            "-Dsun.net.inetaddr.negative.ttl=0",
            "-cp",
            System.getProperty("java.class.path"),
            Named.class.getName(),
            node,
            bind,
            Integer.toString(port),
            others)
        .redirectErrorStream(true)
        .redirectOutput(output.toFile())
        .start();
  }

  private static void awaitLine(Path output, String line) {
    Eventually.eventually(
        line, () -> Files.readString(output), text -> text.lines().anyMatch(line::equals));
  }
}

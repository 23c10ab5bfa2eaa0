package io.parley.it.deploy;

import static io.parley.it.support.Eventually.eventually;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.parley.it.ClusterOperationSuite;
import io.parley.it.Tier;
import io.parley.it.cluster.ClusterTest;
import io.parley.it.server.Server;
import io.parley.it.support.EventStream;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Redeploying the WAR on a running server leaves nothing behind. */
@Tag(ClusterOperationSuite.TAG)
@Tag(Tier.FULL)
class RedeploymentIT extends ClusterTest {
  /** Matches the WAR's threads, except the one that stops the server after the tests. */
  private static final String OWN = "hz\\..*|parley-(?!parent-watch).*";

  private static final Pattern THREAD = Pattern.compile("^\"(.*?)\" #", Pattern.MULTILINE);

  /** Enough to exceed the limit of class loaders, if each redeployment leaks one. */
  private static final int REDEPLOYMENTS = 2;

  private Leftovers leftovers;

  @ParameterizedTest
  @EnumSource
  void redeployingLeavesNoThreadTimerOrClassLoader(Leftovers of) throws Exception {
    leftovers = of;
    Server server = cluster.on(of.product());
    assertNotEquals(0, classLoaders(server), "the running application's class loader is counted");
    server.deployments().undeploy("parley.war");
    Map<String, Long> before = awaitOwnThreadsGone(server);
    long limit = leftovers.classLoaders(classLoaders(server));
    for (int i = 0; i < REDEPLOYMENTS; i++) {
      server.deploy();
      server.client().append("{\"id\":\"redeployed\"}");
      if (leftovers.hasStream(i)) {
        try (EventStream events = server.client().events(null)) {
          events.next();
        }
      }
      server.deployments().undeploy("parley.war");
      Map<String, Long> left = awaitOwnThreadsGone(server);
      left.entrySet().removeIf(e -> e.getValue() <= before.getOrDefault(e.getKey(), 0L));
      assertEquals(Map.of(), left, "threads more than after undeploying before");
    }
    awaitClassLoadersGone(server, limit);
    server.deploy();
    cluster.awaitEqual();
    // Limits that an earlier deployment left on the port would take this client for a stranger.
    for (int i = 0; i < 20; i++) {
      server.client().replica();
    }
    assertFalse(server.log().contains("WELD-000019"), "a bean failed while it was destroyed");
  }

  /** Idle threads hold references until the server ends them after a minute. */
  private void awaitClassLoadersGone(Server server, long limit) {
    eventually(
        "class loaders of applications are at most " + limit,
        () -> classLoaders(server),
        count -> count <= limit);
  }

  private Map<String, Long> awaitOwnThreadsGone(Server server) {
    return eventually(
        "the WAR's threads are gone",
        () -> threads(server),
        threads -> threads.keySet().stream().noneMatch(name -> name.matches(OWN)));
  }

  private long classLoaders(Server server) throws IOException, InterruptedException {
    server.process().jcmd("GC.run");
    return server
        .process()
        .jcmd("VM.classloaders fold=false")
        .lines()
        .filter(line -> line.contains(leftovers.classLoader()))
        .count();
  }

  /** Counts threads by name, ignoring numbers and the server's pools. */
  private Map<String, Long> threads(Server server) throws IOException, InterruptedException {
    Matcher names = THREAD.matcher(server.process().jcmd("Thread.print"));
    return names
        .results()
        .map(name -> name.group(1).replaceAll("[0-9]+", "#"))
        .filter(name -> name.matches(OWN) || !leftovers.owns(name))
        .collect(groupingBy(name -> name, TreeMap::new, counting()));
  }
}

package io.parley.it.deploy;

import static io.parley.it.support.Eventually.eventually;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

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

  private Leftovers leftovers;

  @ParameterizedTest
  @EnumSource
  void redeployingLeavesNoThreadTimerOrClassLoader(Leftovers of) throws Exception {
    leftovers = of;
    Server server = cluster.on(of.product());
    server.deployments().undeploy("parley.war");
    Map<String, Long> before = awaitOwnThreadsGone(server);
    for (int i = 0; i < leftovers.redeployments(); i++) {
      server.deploy();
      server.client().append("{\"id\":\"redeployed\"}");
      try (EventStream events = server.client().events(null)) {
        events.next();
      }
      server.deployments().undeploy("parley.war");
      Map<String, Long> left = awaitOwnThreadsGone(server);
      left.entrySet().removeIf(e -> e.getValue() <= before.getOrDefault(e.getKey(), 0L));
      assertEquals(Map.of(), left, "threads more than after undeploying before");
    }
    awaitClassLoadersGone(server);
    server.deploy();
    cluster.awaitEqual();
    // Limits that an earlier deployment left on the port would take this client for a stranger.
    for (int i = 0; i < 20; i++) {
      server.client().replica();
    }
    assertFalse(server.log().contains("WELD-000019"), "a bean failed while it was destroyed");
  }

  /** Idle threads hold references until the server ends them after a minute. */
  private void awaitClassLoadersGone(Server server) {
    eventually(
        "class loaders of applications are at most " + leftovers.classLoaders(),
        () -> {
          server.process().jcmd("GC.run");
          return classLoaders(server);
        },
        count -> count <= leftovers.classLoaders());
  }

  private Map<String, Long> awaitOwnThreadsGone(Server server) {
    return eventually(
        "the WAR's threads are gone",
        () -> threads(server),
        threads -> threads.keySet().stream().noneMatch(name -> name.matches(OWN)));
  }

  private long classLoaders(Server server) throws IOException, InterruptedException {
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

package io.parley.bench.state;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ddata.DistributedData;
import org.apache.pekko.cluster.ddata.ORSet;
import org.apache.pekko.cluster.ddata.ORSetKey;
import org.apache.pekko.cluster.ddata.Replicator;
import org.apache.pekko.cluster.ddata.SelfUniqueAddress;
import org.apache.pekko.pattern.Patterns;

/**
 * Pekko's {@code ORSet} with its durable store. Pekko has no client, so the callers run in the
 * first member, and their calls cross no network.
 */
public final class PekkoState implements StateClient {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private static final String SETTINGS =
      """
      pekko.loglevel = OFF
      pekko.stdout-loglevel = OFF
      pekko.actor.provider = cluster
      pekko.remote.artery.canonical { hostname = "127.0.0.1", port = %1$s }
      pekko.cluster.seed-nodes = ["pekko://sets@127.0.0.1:%2$s"]
      pekko.cluster.min-nr-of-members = 3
      pekko.cluster.distributed-data.durable {
        keys = ["*"]
        lmdb { dir = "%3$s", write-behind-interval = %4$s }
      }
      """;

  private final ActorRef replicator;
  private final SelfUniqueAddress self;

  private PekkoState(ActorSystem system) {
    replicator = DistributedData.get(system).replicator();
    self = DistributedData.get(system).selfUniqueAddress();
  }

  /** Takes its port, the first member's port, the store's folder, and its write-behind interval. */
  public static void main(String[] arguments) {
    Config config = ConfigFactory.parseString(SETTINGS.formatted((Object[]) arguments));
    ActorSystem system = ActorSystem.create("sets", ConfigFactory.load(config));
    PekkoState state = new PekkoState(system);
    CompletableFuture<Boolean> up = new CompletableFuture<>();
    Runnable joined = () -> up.complete(true);
    Cluster.get(system).registerOnMemberUp(joined);
    up.join();
    if (arguments[0].equals(arguments[1])) {
      new LoadGenerator(state, state).serve();
    }
  }

  @Override
  public void addMember(String set, String member) {
    update(set, members -> members.add(self, member));
  }

  @Override
  public void removeMember(String set, String member) {
    update(set, members -> members.remove(self, member));
  }

  private void update(String set, UnaryOperator<ORSet<String>> change) {
    Replicator.Update<ORSet<String>> update =
        new Replicator.Update<>(
            ORSetKey.create(set), ORSet.create(), Replicator.writeLocal(), change);
    Object response = Patterns.ask(replicator, update, TIMEOUT).toCompletableFuture().join();
    if (!(response instanceof Replicator.UpdateSuccess)) {
      throw new AssertionError("The update has failed: " + response);
    }
  }
}

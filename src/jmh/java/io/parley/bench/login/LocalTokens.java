package io.parley.bench.login;

import io.parley.access.Users;
import io.parley.gossip.GossipStatus;
import io.parley.head.NodeKeys;
import io.parley.local.LocalNetwork;
import io.parley.local.LocalNode;
import io.parley.local.MemoryStore;
import io.parley.node.config.Settings;
import io.parley.node.state.CellService;
import io.parley.node.state.StorageLimits;
import io.parley.node.token.Tokens;
import io.parley.node.view.DefinitionService;
import io.parley.node.writer.NodeClock;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Writes;
import io.parley.replica.ReplicaState;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/** A node's tokens on a store in memory. A cached login reads no store on a server either. */
@NullMarked
public final class LocalTokens {
  private record Direct(LocalNode node) implements Writes {
    @Override
    public ReplicaState state() {
      return node.state();
    }

    @Override
    public GossipStatus status() {
      return node.status();
    }

    @Override
    public <T> CompletableFuture<T> submit(Operation<T> operation, int bytes) {
      return write(operation, bytes);
    }

    @Override
    public <T> CompletableFuture<T> write(Operation<T> operation, int bytes) {
      return CompletableFuture.completedFuture(node.write(operation::stage));
    }
  }

  private LocalTokens() {}

  public static Tokens of(Users users) {
    NodeClock clock = NodeClock.system();
    MemoryStore store = new MemoryStore();
    LocalNode node = new LocalNetwork(clock.time(), 1).join("n1", store);
    Writes writer = new Direct(node);
    CellService cells =
        new CellService(
            writer, store, StorageLimits.of(Settings.read(name -> Optional.empty(), "n1")));
    DefinitionService definitions = new DefinitionService(cells, store, store.index()::generation);
    store.afterCommit(definitions::committed);
    return new Tokens(
        new Tokens.Parts(
            definitions,
            cells,
            writer,
            new NodeKeys("n1", new byte[NodeKeys.SEED_BYTES]),
            node::heads,
            users,
            users,
            false,
            clock::instant));
  }
}

package io.parley.node.token;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Caller;
import io.parley.access.Disclosure;
import io.parley.access.Login;
import io.parley.access.PasswordHash;
import io.parley.access.Rights;
import io.parley.access.RightsFormat;
import io.parley.access.Role;
import io.parley.access.Scope;
import io.parley.access.User;
import io.parley.access.Users;
import io.parley.gossip.Gossip;
import io.parley.gossip.GossipStatus;
import io.parley.head.HeadsState;
import io.parley.head.NodeKeys;
import io.parley.local.MemoryStore;
import io.parley.node.admin.ClusterUsers;
import io.parley.node.config.Settings;
import io.parley.node.state.CellService;
import io.parley.node.state.DefinitionConflicts;
import io.parley.node.state.DefinitionService;
import io.parley.node.state.StorageLimits;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Writes;
import io.parley.replica.ReplicaState;
import io.parley.replica.UserCell;
import io.parley.replica.WriteBatch;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A node's tokens and users, on a core that the test drives. */
public final class TokenHost implements Writes, Users {
  public static final Duration YEAR = Duration.ofDays(365);
  private static final PasswordHash PASSWORD =
      PasswordHash.of("a good password", new SecureRandom());

  static final Scope.Display DISPLAY =
      new Scope.Display(Disclosure.TOTALS, Map.of("sales", Set.of("n")), "", "");

  public final Tokens tokens;
  final Map<String, User> ownUsers = new HashMap<>();
  final DefinitionService definitions;
  private final ClusterUsers clusterUsers;
  private final Gossip gossip;
  private final Consumer<Consumer<WriteBatch>> turn;
  private final boolean usersFile;

  public TokenHost(
      MemoryStore store,
      Gossip gossip,
      Consumer<Consumer<WriteBatch>> turn,
      NodeKeys keys,
      Supplier<HeadsState> heads,
      LongSupplier micros,
      boolean usersFile) {
    this.gossip = gossip;
    this.turn = turn;
    this.usersFile = usersFile;
    CellService cells =
        new CellService(
            this, store, StorageLimits.of(Settings.read(name -> Optional.empty(), "n1")));
    definitions = new DefinitionService(cells, store, store.index()::generation);
    clusterUsers =
        new ClusterUsers(
            () -> List.copyOf(store.all(UserCell.KIND)),
            definitions::writeUser,
            name -> DefinitionConflicts.ofUser(store, name),
            store.index()::generation);
    store.afterCommit(
        changes -> {
          definitions.committed(changes);
          clusterUsers.committed(changes);
        });
    tokens =
        new Tokens(
            new Tokens.Parts(
                definitions,
                cells,
                this,
                keys,
                heads,
                this,
                clusterUsers,
                usersFile,
                micros.getAsLong(),
                () -> Instant.EPOCH.plus(micros.getAsLong(), ChronoUnit.MICROS)));
  }

  public Caller ownUser(String name, Role role, @Nullable String rights) {
    ownUsers.put(
        name, new User(name, Set.of(role), RightsFormat.parse(rights), PASSWORD, User.Scope.NODE));
    return logIn(name);
  }

  /** Writes only the user's cell, as an earlier release does. */
  public Caller clusterUser(String name, Role role, @Nullable String rights) {
    turn.accept(
        batch ->
            batch.write(
                stamp ->
                    new UserCell(stamp, name, PASSWORD.encoded(), List.of(role.label()), rights)));
    return logIn(name);
  }

  /** Changes a user with the record that detects conflicts. A null hash removes the user. */
  void setClusterUser(String name, @Nullable String hash, Role role, @Nullable String rights) {
    definitions.writeUser(
        name, stamp -> new UserCell(stamp, name, hash, List.of(role.label()), rights));
  }

  void removeClusterUser(String name) {
    turn.accept(batch -> batch.write(stamp -> new UserCell(stamp, name, null, List.of())));
    tokens.review(name);
  }

  Caller logIn(String name) {
    User user = find(name).orElseThrow();
    return new Caller(
        name, user.roles(), user.rights(), () -> true, null, new Caller.Password(user));
  }

  public Issued create(Caller caller, Role role) {
    return tokens.create(caller, "gateway", Set.of(role), caller.rights(), YEAR);
  }

  Issued session(String name, Role role, boolean lastingLinks) {
    return tokens.session(name, "", Set.of(role), Rights.ALL, Duration.ofMinutes(30), lastingLinks);
  }

  public Issued link(Caller caller) {
    return tokens.link(
        caller, List.of("sales"), List.of("acme"), List.of(), DISPLAY, Duration.ofHours(1));
  }

  public void revoke(Caller caller, String id) {
    turn.accept(tokens.revoking(caller, TokenId.parse(id)).operation()::stage);
  }

  public Caller accepts(Issued token) {
    Login login = tokens.check(token.token());
    return assertInstanceOf(Login.Accepted.class, login, login::toString).caller();
  }

  public void refuses(Issued token, String reason) {
    refuses(token.token(), reason);
  }

  void refuses(String token, String reason) {
    String why = assertInstanceOf(Login.Refused.class, tokens.check(token)).why();
    assertTrue(why.contains(reason), why);
  }

  Set<String> listed(Caller caller) {
    return tokens.list(caller).stream()
        .map(one -> one.claims().id().text())
        .collect(Collectors.toSet());
  }

  @Override
  public Optional<User> find(String name) {
    return usersFile || ownUsers.containsKey(name)
        ? Optional.ofNullable(ownUsers.get(name))
        : clusterUsers.find(name);
  }

  @Override
  public List<User> all() {
    return List.copyOf(ownUsers.values());
  }

  @Override
  public ReplicaState state() {
    return gossip.state();
  }

  @Override
  public GossipStatus status() {
    return gossip.status();
  }

  @Override
  public <T> CompletableFuture<T> submit(Operation<T> operation, int bytes) {
    return write(operation, bytes);
  }

  @Override
  public <T> CompletableFuture<T> write(Operation<T> operation, int bytes) {
    CompletableFuture<T> result = new CompletableFuture<>();
    turn.accept(batch -> result.complete(operation.stage(batch)));
    return result;
  }
}

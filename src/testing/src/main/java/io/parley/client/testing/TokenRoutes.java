package io.parley.client.testing;

import io.parley.access.Caller;
import io.parley.access.Rights;
import io.parley.access.Role;
import io.parley.access.User;
import io.parley.access.Users;
import io.parley.api.http.JsonFields;
import io.parley.api.local.Call;
import io.parley.api.local.Reply;
import io.parley.api.text.Json;
import io.parley.api.token.TokenRequests;
import io.parley.app.view.http.LinkWarnings;
import io.parley.app.view.http.ViewType;
import io.parley.head.NodeKeys;
import io.parley.node.token.Tokens;
import io.parley.replica.EntryFilter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Issues and revokes links as a server does. This cluster has no logins, so nothing checks them.
 */
final class TokenRoutes {
  private static final Caller CALLER =
      new Caller(
          "", Set.of(Role.ADMIN), Rights.ALL, () -> true, null, new Caller.External(Instant.MAX));

  private static final Users NOBODY =
      new Users() {
        @Override
        public Optional<User> find(String name) {
          return Optional.empty();
        }

        @Override
        public List<User> all() {
          return List.of();
        }
      };

  private TokenRoutes() {}

  static Reply issue(MemoryNode node, Call call) {
    JsonFields fields = JsonFields.parse(call.body(), TokenRequests.FIELDS);
    ViewType views = new ViewType(node.views(), node.statements(), EntryFilter.ALL);
    LinkWarnings warnings =
        new LinkWarnings(node.views(), node.statements(), node.data().wholeLog(), EntryFilter.ALL);
    return Reply.json(
            Json.bytes(
                requests(node)
                    .issue(
                        fields,
                        views::linkColumns,
                        link -> warnings.of(link, Supplier::get),
                        call.base().resolve("../../"))))
        .withStatus(201);
  }

  static Reply revoke(MemoryNode node, Call call) {
    requests(node)
        .revoke(call.segment(1))
        .commit(call.idempotencyKey(), node.data())
        .toCompletableFuture()
        .join();
    return Reply.json(new byte[0]).withStatus(204);
  }

  private static TokenRequests requests(MemoryNode node) {
    // Nothing checks a link's signature here, so a seed of zeros will do.
    NodeKeys keys = new NodeKeys(node.local().id(), new byte[NodeKeys.SEED_BYTES]);
    return new TokenRequests(
        new Tokens(
            new Tokens.Parts(
                node.views().definitions(),
                node.data().cells(),
                node.writer(),
                keys,
                node.local()::heads,
                /* users= */ NOBODY,
                /* clusterUsers= */ NOBODY,
                /* usersFile= */ false,
                /* run= */ 0,
                () -> Instant.EPOCH.plus(node.time(), ChronoUnit.MICROS))),
        CALLER);
  }
}

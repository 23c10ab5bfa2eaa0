package io.parley.node.token;

import static io.parley.access.Role.ADMIN;
import static io.parley.access.Role.WRITER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.parley.Trials;
import io.parley.access.Caller;
import io.parley.access.Login;
import io.parley.node.state.DefinitionService;
import io.parley.replica.internal.kind.Definition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Issues, rewrites and revokes at random nodes, while messages are lost, repeated and late. */
class RevocationRacesTest {
  /** A token, with its own id and those of the tokens above it. */
  private record Known(Issued token, List<String> chain) {}

  static IntStream seeds() {
    return IntStream.range(0, Trials.of(30));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void exactlyTheRevokedTokensEndAndNoneComesBack(int seed) {
    TokenCluster cluster = new TokenCluster(seed);
    Random random = cluster.random;
    List<TokenHost> nodes = Stream.of("n1", "n2", "n3").map(cluster::start).toList();
    Caller admin = nodes.get(0).clusterUser("admin", ADMIN, null);
    cluster.run(2);
    cluster.faulty = true;
    List<Known> known = new ArrayList<>();
    Set<String> revoked = new HashSet<>();
    Set<List<Object>> refused = new HashSet<>();
    for (int step = 0; step < 60; step++) {
      TokenHost node = nodes.get(random.nextInt(nodes.size()));
      int action = known.isEmpty() ? 0 : random.nextInt(6);
      if (action == 0) {
        Issued token = node.create(admin, WRITER);
        known.add(new Known(token, List.of(token.id())));
      }
      Known some = known.get(random.nextInt(known.size()));
      if (action == 1) {
        node.revoke(admin, some.token().id());
        revoked.add(some.token().id());
        node.refuses(some.token(), "revoked");
      } else if (action == 2) {
        writeRecordsAgain(node);
      } else if (action == 3) {
        cluster.cutOff.clear();
        cluster.cutOff.add("n" + random.nextInt(4));
      } else if (some.chain().size() < 3
          && node.tokens.check(some.token().token()) instanceof Login.Accepted login
          && login.caller().scope() == null) {
        Issued child =
            action == 4 ? node.link(login.caller()) : node.create(login.caller(), WRITER);
        known.add(
            new Known(child, Stream.concat(some.chain().stream(), Stream.of(child.id())).toList()));
      }
      cluster.run(random.nextInt(5));
      for (TokenHost at : nodes) {
        for (Known one : known) {
          if (Collections.disjoint(one.chain(), revoked)) {
            at.accepts(one.token());
          } else if (at.tokens.check(one.token().token()) instanceof Login.Refused) {
            refused.add(List.of(at, one));
          } else {
            assertFalse(refused.contains(List.of(at, one)), "a revoked token came back");
          }
        }
      }
    }
    cluster.faulty = false;
    cluster.cutOff.clear();
    cluster.run(120);
    for (TokenHost at : nodes) {
      assertEquals(nodes.get(0).listed(admin), at.listed(admin));
      for (Known one : known) {
        assertEquals(
            Collections.disjoint(one.chain(), revoked),
            at.tokens.check(one.token().token()) instanceof Login.Accepted);
      }
    }
  }

  /** As the resolution of a fork does. */
  private static void writeRecordsAgain(TokenHost node) {
    for (Definition one : node.definitions.all(Records.TOKEN)) {
      node.write(batch -> DefinitionService.record(batch, one.kind(), one.name(), one.json()), 0)
          .join();
    }
  }
}

package io.parley.node.token;

import static io.parley.access.Role.READER;
import static io.parley.access.Role.WRITER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Caller;
import io.parley.access.PasswordHash;
import io.parley.access.Role;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two nodes change a user in a split. The change at n2 is the later one. */
class LockedUsersTest {
  private static final String OLD = hash('A');
  private static final String NEW = hash('B');

  private final TokenCluster cluster = new TokenCluster(1);
  private final TokenHost n1 = cluster.start("n1");
  private final TokenHost n2 = cluster.start("n2");

  private static String hash(char salt) {
    return "pbkdf2-sha256$600000$" + String.valueOf(salt).repeat(16) + "$" + "A".repeat(43) + "=";
  }

  private void split() {
    n1.setClusterUser("ann", OLD, WRITER, null);
    cluster.run(15);
    cluster.cutOff.add("n2");
  }

  private void heal() {
    cluster.cutOff.clear();
    cluster.run(15);
  }

  @ParameterizedTest
  @CsvSource({
    "removed, WRITER, , READER, , true",
    "new, WRITER, , READER, , true",
    "old, READER, , CORRECTOR, , true",
    "old, WRITER, readStreams=a, READER, , true",
    "old, WRITER, readStreams=a, WRITER, readStreams=b, true",
    "old, CORRECTOR, , READER, , false",
    "old, READER, readStreams=a.*, READER, readStreams=a.b, false",
    "old, READER, , READER, , false"
  })
  void aChangeThatGivesAccessBackLocksTheUser(
      String password,
      Role lostRole,
      @Nullable String lostRights,
      Role role,
      @Nullable String rights,
      boolean locked) {
    split();
    String hash = password.equals("removed") ? null : password.equals("new") ? NEW : OLD;
    n1.setClusterUser("ann", hash, lostRole, lostRights);
    cluster.run(2);
    n2.setClusterUser("ann", OLD, role, rights);
    Caller ann = n2.logIn("ann");
    Issued token = n2.create(ann, READER);
    Issued link = n2.link(ann);
    heal();
    TokenHost restarted = cluster.start("n1", cluster.members.get("n1").store, 0, false);
    for (TokenHost node : List.of(restarted, n2, cluster.start("n3"))) {
      assertEquals(locked, node.find("ann").orElseThrow().needsPassword());
      for (Issued one : List.of(token, link)) {
        if (locked) {
          node.refuses(one, "until an administrator sets that user again");
        } else {
          node.accepts(one);
        }
      }
    }
    restarted.setClusterUser("ann", OLD, role, rights);
    heal();
    assertFalse(n2.find("ann").orElseThrow().needsPassword());
    n2.accepts(token);
  }

  @Test
  void aChangeThatHasNotSeenTheRemovalDoesNotUnlock() {
    split();
    n1.setClusterUser("ann", null, READER, null);
    for (Role role : List.of(READER, WRITER)) {
      cluster.run(2);
      n2.setClusterUser("ann", NEW, role, null);
    }
    heal();
    for (TokenHost node : List.of(n1, n2)) {
      assertTrue(node.find("ann").orElseThrow().needsPassword());
    }
  }

  @Test
  void theTokensOfAUserWhomARestoreHasLockedWait() {
    Issued shared = n1.create(n1.clusterUser("ann", WRITER, null), WRITER);
    Issued own = n1.create(n1.ownUser("bob", WRITER, null), WRITER);
    n1.setClusterUser("ann", PasswordHash.LOCKED, WRITER, null);
    n1.ownUser("ann", WRITER, null);
    n1.ownUsers.computeIfPresent("bob", (name, user) -> user.withoutPassword());
    List.of(shared, own).forEach(one -> n1.refuses(one, "until an administrator"));
    n1.ownUser("bob", WRITER, null);
    n1.accepts(own);
  }
}

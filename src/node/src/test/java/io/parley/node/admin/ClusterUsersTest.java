package io.parley.node.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.parley.access.PasswordHash;
import io.parley.access.Role;
import io.parley.access.User;
import io.parley.replica.Changes;
import io.parley.replica.Damage;
import io.parley.replica.DamagedException;
import io.parley.replica.NamedCell;
import io.parley.replica.StoreException;
import io.parley.replica.UserCell;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ClusterUsersTest {
  private static final String HASH =
      PasswordHash.of("a good password", new SecureRandom()).encoded();

  private final UserReplica replica = new UserReplica();
  private Supplier<List<NamedCell>> stored = replica::live;
  private final ClusterUsers users =
      new ClusterUsers(
          () -> stored.get(),
          (name, cell) -> replica.write(cell),
          name -> Optional.empty(),
          () -> 0);

  private Changes write(String name, String hash) {
    return replica.write(
        stamp -> new UserCell(stamp, name, hash, List.of("parley-reader", "unknown-role")));
  }

  private List<String> names() {
    return users.all().stream().map(User::name).toList();
  }

  @Test
  void aReloadFindsMissedCommitsAndKeepsLoginsValid() {
    users.committed(write("ann", HASH));
    users.committed(write("bob", HASH));
    User ann = users.find("ann").orElseThrow();
    write("bob", null);
    write("cy", HASH);
    write("dee", "unknown-algorithm");
    users.reload();
    assertEquals(List.of("ann", "cy"), names());
    assertSame(ann, users.find("ann").orElseThrow());
    assertEquals(Set.of(Role.READER), ann.roles());
  }

  @Test
  void aRemovalDuringAReloadWins() {
    users.committed(write("ann", HASH));
    stored =
        () -> {
          List<NamedCell> outdated = replica.live();
          users.committed(write("ann", null));
          return outdated;
        };
    users.reload();
    assertEquals(List.of(), names());
  }

  @Test
  void anOutageLocksOutNoUserAndDamageOnlyItsOwn() {
    users.committed(write("ann", HASH));
    users.committed(write("bob", HASH));
    stored =
        () -> {
          throw new StoreException("unreachable", null);
        };
    users.reload();
    assertEquals(List.of("ann", "bob"), names());

    NamedCell ann = replica.live().get(0);
    stored =
        () -> {
          throw new DamagedException(List.of(Damage.cell(ann.origin(), 2)), List.of(ann));
        };
    users.reload();
    assertEquals(List.of("ann"), names());
  }

  @Test
  void aLoggedCommitShowsNoHash() {
    assertFalse(write("ann", HASH).toString().contains(HASH));
  }

  @Test
  void rightsOfALaterReleaseLockTheUserOut() {
    users.committed(write("ann", HASH));
    users.committed(
        replica.write(stamp -> new UserCell(stamp, "ann", HASH, List.of(), "readGroups=a")));

    assertEquals(List.of(), names());
  }

  @Test
  void anAuditorReplicatesAndARoleOfALaterReleaseAllowsNothing() {
    users.committed(
        replica.write(stamp -> new UserCell(stamp, "ann", HASH, List.of("parley-auditor"))));
    users.committed(
        replica.write(stamp -> new UserCell(stamp, "bob", HASH, List.of("parley-later"))));
    assertEquals(Set.of(Role.AUDITOR), users.find("ann").orElseThrow().roles());
    assertEquals(Set.of(), users.find("bob").orElseThrow().roles());
  }
}

package io.parley.node.admin;

import static io.parley.access.Role.ADMIN;
import static io.parley.access.Role.READER;
import static io.parley.access.Role.WRITER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.PasswordHash;
import io.parley.access.Rights;
import io.parley.access.RightsFormat;
import io.parley.access.User;
import io.parley.crdt.InvalidInputException;
import io.parley.node.state.DefinitionConflict;
import io.parley.node.state.DefinitionConflict.Change;
import io.parley.persistence.Database;
import io.parley.persistence.LocalTransactions;
import io.parley.persistence.admin.StoredUsers;
import io.parley.replica.Stamp;
import io.parley.replica.UserCell;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an administrator gets who sets a locked user again. */
class UserConflictTest {
  private static final PasswordHash HASH = PasswordHash.of("a good password", new SecureRandom());

  private final UserReplica replica = new UserReplica();
  private @Nullable DefinitionConflict conflict;
  private final ClusterUsers users =
      new ClusterUsers(
          replica::live,
          (name, cell) -> write(cell),
          name -> Optional.ofNullable(conflict),
          () -> 0);

  private void write(Function<Stamp, UserCell> cell) {
    conflict = null;
    users.committed(replica.write(cell));
  }

  private static Change change(String role, String password, String rights) {
    return new Change(
        "n1",
        1,
        "{\"roles\":[\"%s\"],\"password\":\"%s\",\"rights\":\"%s\"}"
            .formatted(role, password, rights));
  }

  private void loseToAnAdministrator(Change lost) {
    users.put(new User("ann", Set.of(ADMIN), Rights.ALL, HASH, User.Scope.CLUSTER));
    Change kept = change("parley-admin", "old", "unrestricted");
    conflict = new DefinitionConflict(DefinitionConflict.USER, "ann", kept, List.of(lost));
    assertTrue(users.find("ann").orElseThrow().needsPassword());
  }

  @Test
  void aChangeKeepsOnlyWhatAllSidesAgreeOn(@TempDir Path folder) throws Exception {
    try (Database database = Database.h2(folder)) {
      var stored = new StoredUsers(database.factory(), new LocalTransactions(database.factory()));
      Accounts accounts = new Accounts(stored, users, new SecureRandom());

      loseToAnAdministrator(new Change("n1", 1, null));
      assertFalse(accounts.all().stream().anyMatch(Accounts::isAdministrator));
      accounts.put("ann", null, Set.of(WRITER), null, User.Scope.CLUSTER);
      assertEquals(HASH.encoded(), accounts.find("ann").orElseThrow().password().encoded());

      loseToAnAdministrator(change("parley-reader", "new", "readStreams=a"));
      for (User.Scope scope : User.Scope.values()) {
        assertThrows(
            InvalidInputException.class,
            () -> accounts.put("ann", null, Set.of(READER), null, scope));
      }
      accounts.put("ann", "another password", null, null, User.Scope.CLUSTER);
      User ann = accounts.find("ann").orElseThrow();
      assertFalse(ann.needsPassword());
      assertEquals(Set.of(READER), ann.roles());
      assertEquals(RightsFormat.parse("readStreams=a"), ann.rights());
    }
  }

  @Test
  void thePasswordThatBothSidesSetHasOneHash() {
    PasswordHash next = HASH.next("a good password");
    assertEquals(next.encoded(), HASH.next("a good password").encoded());
    assertNotEquals(HASH.encoded(), next.encoded());
    assertTrue(next.matches("a good password"));
  }
}

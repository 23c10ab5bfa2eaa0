package io.parley.node.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Logged;
import io.parley.access.PasswordHash;
import io.parley.access.Rights;
import io.parley.access.RightsFormat;
import io.parley.access.Role;
import io.parley.access.User;
import io.parley.crdt.InvalidInputException;
import io.parley.it.Tier;
import io.parley.node.config.Settings;
import io.parley.node.error.LimitReachedException;
import io.parley.node.error.MergeConflictException;
import io.parley.node.error.UnknownNameException;
import io.parley.persistence.Database;
import io.parley.persistence.LocalTransactions;
import io.parley.persistence.admin.StoredUsers;
import io.parley.replica.UserCell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AccessTest {
  private static final String PASSWORD = "a good password";

  /** The property that names WildFly's data folder. */
  private static final String SERVERS_FOLDER = "jboss.server.data.dir";

  @TempDir private Path folder;

  private final UserReplica cluster = new UserReplica();

  private Access start(Database database, Map<String, String> values) {
    return Access.open(
        Settings.read(name -> Optional.ofNullable(values.get(name)), "n1"),
        new StoredUsers(database.factory(), new LocalTransactions(database.factory())),
        cluster.users,
        InstantSource.system());
  }

  private Map<String, String> file(String setting, String line) throws IOException {
    Path file = Files.writeString(folder.resolve(setting), line);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    return Map.of(setting, file.toString());
  }

  private static List<String> names(Access access) {
    return access.users().all().stream().map(User::name).toList();
  }

  @AfterEach
  void forgetTheServersFolder() {
    System.clearProperty(SERVERS_FOLDER);
  }

  @Test
  void theFirstStartMakesAPasswordThatOneFileAloneShows() throws Exception {
    Set<String> passwords = new HashSet<>();
    for (String node : List.of("n1", "n2")) {
      Path own = Files.createDirectory(folder.resolve(node));
      System.setProperty(SERVERS_FOLDER, own.toString());
      try (Database database = Database.h2(own);
          Logged log = new Logged()) {
        User admin = start(database, Map.of()).users().find("admin").orElseThrow();
        Path file = own.resolve("parley-admin-password");
        String password = Files.readString(file).strip();
        assertEquals(128 / 8, Base64.getUrlDecoder().decode(password).length);
        assertEquals(
            "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        assertTrue(admin.password().matches(password));
        assertEquals(Set.of(Role.ADMIN), admin.roles());
        assertEquals(
            List.of("WARNING The first user is admin; its password is in " + file),
            log.lines().stream().filter(line -> line.contains("admin")).toList());

        User later = start(database, Map.of()).users().find("admin").orElseThrow();
        assertEquals(admin.password().encoded(), later.password().encoded());
        assertEquals(password, Files.readString(file).strip());
        assertFalse(log.lines().toString().contains(password));
        passwords.add(password);
      }
    }
    assertEquals(2, passwords.size());
  }

  @Test
  void aPasswordThatIsGivenIsTakenInstead() throws Exception {
    System.setProperty(SERVERS_FOLDER, folder.toString());
    try (Database database = Database.h2(folder)) {
      Access access = start(database, file("parley.admin-password-file", PASSWORD));
      assertTrue(access.users().find("admin").orElseThrow().password().matches(PASSWORD));
      assertTrue(Files.notExists(folder.resolve("parley-admin-password")));
    }
  }

  @Test
  @Tag(Tier.FULL)
  void changesToAdminSurviveARestartAndANewFileSetsOnlyThePassword() throws Exception {
    Map<String, String> given = file("parley.admin-password-file", PASSWORD);
    try (Database database = Database.h2(folder)) {
      Access first = start(database, given);
      first.accounts().put("ann", PASSWORD, Set.of(Role.ADMIN));
      first.accounts().remove("admin", User.Scope.NODE);
      assertEquals(List.of("ann"), names(start(database, given)));

      first.accounts().put("admin", "another password", Set.of(Role.READER));
      User admin = start(database, given).users().find("admin").orElseThrow();
      assertEquals(Set.of(Role.READER), admin.roles());
      assertTrue(admin.password().matches("another password"));

      given = file("parley.admin-password-file", "a third password");
      admin = start(database, given).users().find("admin").orElseThrow();
      assertEquals(Set.of(Role.READER), admin.roles());
      assertTrue(admin.password().matches("a third password"));
    }
  }

  @Test
  void whereAFileHasTheUsersThereAreNoOthersAndNoneIsMadeElsewhere() throws Exception {
    try (Database database = Database.h2(folder)) {
      start(database, file("parley.admin-password-file", PASSWORD))
          .accounts()
          .put("bob", PASSWORD, Set.of(), null, User.Scope.CLUSTER);
      String hash = PasswordHash.of(PASSWORD, new SecureRandom()).encoded();
      Access access = start(database, file("parley.users-file", "ann parley-admin " + hash));
      assertEquals(List.of("ann"), names(access));
      assertEquals(
          "users: they come from the file of parley.users-file, want them changed there",
          assertThrows(MergeConflictException.class, access::accounts).getMessage());
    }
  }

  @Test
  @Tag(Tier.FULL)
  void aUserBeyondTheLimitIsRefusedUntilAnotherIsRemoved() throws Exception {
    try (Database database = Database.h2(folder)) {
      Map<String, String> given = file("parley.admin-password-file", PASSWORD);
      User admin = start(database, given).users().find("admin").orElseThrow();
      StoredUsers stored =
          new StoredUsers(database.factory(), new LocalTransactions(database.factory()));
      for (int i = 1; i < User.MAX; i++) {
        stored.put(new User("user" + i, Set.of(Role.READER), admin.password()));
      }
      Accounts accounts = start(database, given).accounts();
      assertThrows(
          LimitReachedException.class, () -> accounts.put("ann", PASSWORD, Set.of(Role.READER)));
      accounts.remove("user1", User.Scope.NODE);
      assertTrue(accounts.put("ann", PASSWORD, Set.of(Role.READER)));
    }
  }

  @Test
  @Tag(Tier.FULL)
  void aUserOfTheNodeOverridesTheClustersAndCanBecomeOne() throws Exception {
    try (Database database = Database.h2(folder)) {
      Map<String, String> given = file("parley.admin-password-file", PASSWORD);
      Accounts accounts = start(database, given).accounts();
      accounts.put("ann", PASSWORD, Set.of(Role.WRITER));
      assertFalse(accounts.put("ann", null, null, null, User.Scope.CLUSTER).created());
      assertTrue(cluster.users.find("ann").orElseThrow().password().matches(PASSWORD));
      assertEquals(User.Scope.CLUSTER, start(database, given).accounts().scopeOf("ann"));

      accounts.put("ann", null, Set.of(Role.READER), null, User.Scope.NODE);
      assertEquals(Set.of(Role.READER), accounts.find("ann").orElseThrow().roles());
      assertEquals(2, accounts.all().size());
      accounts.remove("ann", User.Scope.NODE);
      assertEquals(Set.of(Role.WRITER), accounts.find("ann").orElseThrow().roles());
      assertThrows(UnknownNameException.class, () -> accounts.remove("ann", User.Scope.NODE));
    }
  }

  @Test
  void aRestartBringsAdminBackOnlyIfNoAdministratorIsLeft() throws Exception {
    System.setProperty(SERVERS_FOLDER, folder.toString());
    try (Database database = Database.h2(folder)) {
      Accounts accounts = start(database, Map.of()).accounts();
      accounts.put("ann", PASSWORD, Set.of(Role.ADMIN), null, User.Scope.CLUSTER);
      accounts.put("bob", PASSWORD, Set.of(Role.READER));
      accounts.remove("admin", User.Scope.NODE);
      assertThrows(MergeConflictException.class, () -> accounts.remove("ann", User.Scope.CLUSTER));
      assertEquals(List.of("ann", "bob"), names(start(database, Map.of())));

      // As another node would, which has an administrator of its own.
      cluster.users.remove("ann");
      String first = Files.readString(folder.resolve("parley-admin-password"));
      assertEquals(List.of("admin", "bob"), names(start(database, Map.of())));
      assertNotEquals(first, Files.readString(folder.resolve("parley-admin-password")));
    }
  }

  @Test
  @Tag(Tier.FULL)
  void aPasswordFileSavedOnWindowsLogsInWithAndWithoutItsMark() throws Exception {
    try (Database database = Database.h2(folder)) {
      Access access =
          start(database, file("parley.admin-password-file", "\uFEFF" + PASSWORD + " \r\n\r\n"));
      User admin = access.users().find("admin").orElseThrow();
      assertTrue(admin.password().matches(PASSWORD));
      assertTrue(admin.password().matches("\uFEFF" + PASSWORD));
    }
  }

  @Test
  @Tag(Tier.FULL)
  void rightsSurviveRestartsAndUpdatesThatOmitThem() throws Exception {
    Map<String, String> given = file("parley.admin-password-file", PASSWORD);
    Rights rights = RightsFormat.parse("appendStreams=orders.* readNames=köln%20");
    try (Database database = Database.h2(folder)) {
      Accounts accounts = start(database, given).accounts();
      accounts.put("ann", PASSWORD, Set.of(Role.READER), rights, User.Scope.NODE);
      for (User.Scope scope : User.Scope.values()) {
        accounts.put("ann", null, Set.of(Role.WRITER), null, scope);
        assertThrows(
            InvalidInputException.class,
            () -> accounts.put("ann", null, Set.of(Role.ADMIN), null, scope));
        assertEquals(rights, start(database, given).users().find("ann").orElseThrow().rights());
      }
      accounts.put("ann", null, null, Rights.ALL, User.Scope.CLUSTER);
      assertEquals(Rights.ALL, accounts.find("ann").orElseThrow().rights());

      accounts.put("ann", null, null, rights, User.Scope.NODE);
      assertThrows(
          InvalidInputException.class,
          () -> accounts.put("ann", null, null, null, User.Scope.CLUSTER));
      assertEquals(rights, accounts.find("ann").orElseThrow().rights());
    }
  }

  @Test
  @Tag(Tier.FULL)
  void anImportedUserNeedsAPasswordAndIsNoAdministratorUntilThen() throws Exception {
    System.setProperty(SERVERS_FOLDER, folder.toString());
    String hash = PasswordHash.of(PASSWORD, new SecureRandom()).encoded();
    cluster.write(stamp -> new UserCell(stamp, "ann", hash, List.of("parley-admin")));
    cluster.write(stamp -> new UserCell(stamp, "ann", hash, List.of("parley-admin")).redacted());
    User ann = cluster.users.find("ann").orElseThrow();
    assertTrue(ann.needsPassword());
    assertFalse(ann.password().matches(PASSWORD));
    try (Database database = Database.h2(Files.createDirectory(folder.resolve("other")))) {
      assertEquals(List.of("admin", "ann"), names(start(database, Map.of())));
    }
    try (Database database = Database.h2(folder)) {
      Accounts accounts = start(database, file("parley.admin-password-file", PASSWORD)).accounts();
      assertThrows(MergeConflictException.class, () -> accounts.remove("admin", User.Scope.NODE));
      for (User.Scope scope : User.Scope.values()) {
        assertThrows(
            InvalidInputException.class, () -> accounts.put("ann", null, Set.of(), null, scope));
      }
      accounts.put("ann", PASSWORD, null, null, User.Scope.CLUSTER);
      accounts.remove("admin", User.Scope.NODE);
      assertTrue(accounts.find("ann").orElseThrow().password().matches(PASSWORD));
    }
  }
}

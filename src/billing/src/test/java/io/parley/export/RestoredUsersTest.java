package io.parley.export;

import static io.parley.export.ContinuousBackupTest.rows;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.parley.app.ServerApplications;
import io.parley.app.site.proto.SiteAccess;
import io.parley.app.site.service.transfer.SharedRecords;
import io.parley.persistence.Database;
import io.parley.replica.UserCell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Going back in time gives nobody an earlier password or earlier rights. */
class RestoredUsersTest {
  private static final List<Database> DATABASES = new ArrayList<>();
  private static final String ADMIN = "parley-admin";

  @TempDir Path home;
  private BackedUpNode node;
  private BackedUpNode back;

  @BeforeAll
  static void open(@TempDir Path shared) throws IOException {
    for (int i = 0; i < 2; i++) {
      DATABASES.add(Database.h2(Files.createDirectory(shared.resolve("h2-" + i))));
    }
  }

  @AfterAll
  static void close() {
    DATABASES.forEach(Database::close);
  }

  @BeforeEach
  void create() throws IOException {
    Site.World world = new Site.World(1);
    Path folder = Files.createDirectory(home.resolve("backups"));
    node = new BackedUpNode(world, DATABASES.get(0), folder);
    back = new BackedUpNode(world, DATABASES.get(1), folder);
    back.applications = new ServerApplications();
  }

  @AfterEach
  void stop() {
    List.of(back, node).forEach(BackedUpNode::close);
  }

  private void ownUser(String name, String role, String hash) {
    node.database.execute(
        "merge into parley_user (name, roles, password) values ('%s', '%s', '%s')"
            .formatted(name, role, hash));
  }

  private void clusterUser(String name, String role, String hash) {
    node.site.turn(batch -> batch.write(stamp -> new UserCell(stamp, name, hash, List.of(role))));
  }

  private List<String> usersAfterRestore(Instant until) {
    node.sell("later");
    var _ = node.full.start();
    node.pass(5);
    back.restore("until=" + until);
    String sql = "select concat(name, ' ', roles, ' ', password) from parley_user order by name";
    List<String> all = new ArrayList<>();
    List<?> own =
        rows(back.database).reads().read(sql, em -> em.createNativeQuery(sql).getResultList());
    own.forEach(row -> all.add(row.toString()));
    back.store.all(UserCell.KIND).stream()
        .map(one -> String.join(" ", one.name(), one.roles().get(0), one.passwordHash()))
        .sorted()
        .forEach(all::add);
    return all;
  }

  @Test
  void aChangedUserHasTheLaterRolesAndNoPassword() {
    ownUser("admin", ADMIN, "old");
    ownUser("bob", ADMIN, "old");
    node.start();
    clusterUser("cleo", ADMIN, "old");
    clusterUser("dora", ADMIN, "old");
    Instant before = node.sell("ann");
    ownUser("admin", ADMIN, "new");
    ownUser("bob", "parley-reader", "old");
    ownUser("later", ADMIN, "new");
    clusterUser("dora", "parley-reader", "old");
    assertEquals(
        List.of(
            "admin parley-admin locked",
            "bob parley-reader locked",
            "cleo parley-admin old",
            "dora parley-reader locked"),
        usersAfterRestore(before));
    assertTrue(back.restoreWarning().contains("Give 3 users a password"), back::restoreWarning);
  }

  @Test
  void theLastAdministratorsHaveTheirLastPasswords() {
    ownUser("admin", ADMIN, "old");
    ownUser("leaver", ADMIN, "old");
    Instant before = node.start().sell("ann");
    ownUser("admin", ADMIN, "new");
    node.database.execute("delete from parley_user where name = 'leaver'");
    clusterUser("successor", ADMIN, "new");
    assertEquals(
        List.of("admin parley-admin new", "successor parley-admin new"), usersAfterRestore(before));
  }

  @Test
  void aLostUsersFileIsTheLastOne() throws IOException {
    Path file = Files.writeString(home.resolve("users"), "ann and leaver");
    Path restored = home.resolve("restored-users");
    node.settings.put("parley.users-file", file.toString());
    back.settings.put("parley.users-file", restored.toString());
    Instant before = node.start().sell("ann");
    Files.writeString(file, "ann");
    assertEquals(List.of(), usersAfterRestore(before));
    assertEquals("ann", Files.readString(restored));
  }

  @Test
  void aSitesTokenStaysUsed() {
    SiteAccess issued = SiteAccess.newBuilder().setTokenHash(ByteString.copyFromUtf8("t")).build();
    node.start().site.turn(batch -> SharedRecords.write(batch, "access/berlin", issued));
    Instant before = node.sell("ann");
    SiteAccess used = issued.toBuilder().setCredentialHash(ByteString.copyFromUtf8("c")).build();
    node.site.turn(batch -> SharedRecords.write(batch, "access/berlin", used));
    assertEquals(List.of(), usersAfterRestore(before));
    var access = new SharedRecords(back.store, () -> 0).read("access/berlin", SiteAccess.parser());
    assertFalse(access.latest().orElseThrow().getCredentialHash().isEmpty());
  }
}

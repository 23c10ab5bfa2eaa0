package io.parley.export;

import static io.parley.access.Role.ADMIN;
import static io.parley.access.Role.WRITER;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Caller;
import io.parley.head.NodeKeys;
import io.parley.local.MemoryStore;
import io.parley.node.token.Issued;
import io.parley.node.token.TokenHost;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExportedTokensTest {
  private final Site.World world = new Site.World(1);

  private TokenHost host(Site site, int key) {
    return new TokenHost(
        (MemoryStore) site.store,
        site.gossip,
        site::turn,
        new NodeKeys(site.id, Arrays.copyOf(new byte[] {(byte) key}, NodeKeys.SEED_BYTES)),
        site::heads,
        world::now,
        false);
  }

  @Test
  void anImportAdmitsNoTokenOfAnotherCluster() {
    Site hq = world.site("n1");
    TokenHost ours = host(hq, 1);
    Caller admin = ours.ownUser("admin", ADMIN, null);
    Issued own = ours.create(admin, ADMIN);
    for (String id : List.of("n1", "n2")) {
      Site shop = world.site(id);
      TokenHost theirs = host(shop, 2);
      Caller manager = theirs.ownUser("admin", ADMIN, null);
      List<Issued> foreign = List.of(theirs.create(manager, ADMIN), theirs.link(manager));
      hq.merge(shop.export(), true);
      for (int i = 0; i < 3; i++) {
        ours.tokens.sweep(Instant.EPOCH);
        foreign.forEach(one -> ours.refuses(one, "not signed"));
      }
    }
    ours.accepts(own);
    assertEquals(2, ours.tokens.list(admin).stream().filter(one -> one.problem() != null).count());
  }

  @Test
  void aFileCarriesRecordsAndRevocationsButNoSecret() {
    Site source = world.site("a");
    TokenHost before = host(source, 1);
    Caller ann = before.clusterUser("ann", WRITER, null);
    Issued token = before.create(ann, WRITER);
    Issued revoked = before.create(ann, WRITER);
    Issued link = before.link(ann);
    byte[] earlier = source.export();
    before.revoke(ann, revoked.id());
    byte[] file = source.export();
    String text = new String(file, UTF_8);
    assertTrue(text.contains(token.id()));
    assertFalse(text.contains(token.token().substring(token.token().indexOf('.') + 1)));
    assertFalse(text.contains("acme"));

    // The replacement has the same id and key file.
    Site target = world.site("a");
    TokenHost after = host(target, 1);
    target.merge(file);
    target.merge(earlier);
    after.refuses(token, "its issuer");
    after.clusterUser("ann", WRITER, null);
    after.accepts(token);
    after.refuses(revoked, "revoked");
    after.accepts(link);
    assertEquals(1, after.tokens.revocations());
  }
}

package io.parley.export;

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
import org.junit.jupiter.api.Test;

class ExportedTokensTest {
  private final Site.World world = new Site.World(1);

  private TokenHost host(Site site) {
    return new TokenHost(
        (MemoryStore) site.store,
        site.gossip,
        site::turn,
        new NodeKeys(site.id, new byte[NodeKeys.SEED_BYTES]),
        site::heads,
        world::now,
        false);
  }

  @Test
  void aFileCarriesRecordsAndRevocationsButNoSecret() {
    Site source = world.site("a");
    TokenHost before = host(source);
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

    Site target = world.site("b");
    TokenHost after = host(target);
    target.merge(file);
    target.merge(earlier);
    after.refuses(token, "its issuer");
    after.clusterUser("ann", WRITER, null);
    after.accepts(token);
    after.refuses(revoked, "not signed");
    after.refuses(link, "not signed");
    assertEquals(1, after.tokens.revocations());
  }
}

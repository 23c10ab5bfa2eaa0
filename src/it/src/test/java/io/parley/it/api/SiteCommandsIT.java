package io.parley.it.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.parley.cli.Run;
import io.parley.it.Tier;
import io.parley.it.support.Admin;
import io.parley.it.support.Tokens;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands for sites, against a real node to which no site connects. */
@NullMarked
@Tag(Tier.DEFAULT)
class SiteCommandsIT extends ApiTest {
  @TempDir Path folder;
  private final String name = "cli" + UUID.randomUUID();

  private Run sites(String command, Object... more) {
    return parley("sites", command, name, more);
  }

  private Run parley(Object... arguments) {
    return Run.in(
        Map.of(
            "PARLEY_URL",
            server.url(),
            "PARLEY_USER",
            Admin.NAME,
            "PARLEY_PASSWORD_FILE",
            Admin.file().toString()),
        false,
        arguments);
  }

  @Test
  void aSiteIsDefinedRevokedReplacedAndDeleted() throws IOException {
    Path file = folder.resolve("token");
    parley("sites", "templates", "define", name, "--up", "sales.{site}", "--quota", "5MB")
        .expect(0, "Created");
    try {
      sites("define", "--template", name, "-o", file).expect(0, "Created", "parley.link.url=");
      sites("token", "--url", server.url().replace("127.0.0.1", "localhost"))
          .expect(0, "link.url=" + server.url() + "/parley");
      String first = Files.readString(file);
      assertTrue(first.startsWith(name + "."));
      sites("define", "--template", name).expect(0, "unchanged");
      sites("show").expect(0, "invited", "sales." + name, "5.0 MB a day");
      parley("sites", "--state", "invited").expect(0, name);
      parley("sites", "templates").expect(0, name, "sales.{site}");
      parley("sites", "templates", "delete", name).expect(6, name);
      sites("resync").expect(6, "not forked");
      assertEquals(1, sites("keys").expect(0).out().lines().count());

      sites("revoke").expect(0);
      assertFalse(parley("sites", "--state", "invited").expect(0).out().contains(name));
      sites("token", "-o", file, "--force").expect(0, "Replaced");
      assertNotEquals(first, Files.readString(file));
      sites("define", "--registers", "price/").expect(0, "Replaced");
    } finally {
      sites("delete");
      parley("sites", "templates", "delete", name);
    }
    sites("show").expect(6, name);
    parley("sites", "templates", "show", name).expect(6, name);
  }

  @Test
  void aPolicyWithSitesNeedsTheRightToTheirStreams() {
    String view = "/views/" + name;
    byte[] definition = "{\"streams\":[\"till.a\",\"till.b\"]}".getBytes(UTF_8);
    api.call("PUT", view, definition, "Content-Type", "application/json").is(201);
    try {
      Map.of("till.*", 200, "till.a", 403, "", 404)
          .forEach(
              (streams, status) -> {
                String caller = Tokens.restricted("readStreams=" + streams);
                api.call("GET", view + "/policy", null, Admin.HEADER, caller).is(status);
                api.call("GET", "/tlog/policy?sites=true", null, Admin.HEADER, caller).is(403);
              });
      parley("policy", "--sites", "--quorum", "none").expect(0, "quorum none");
    } finally {
      api.call("DELETE", view + "?confirm=true", null).is(204);
    }
  }

  @Test
  void aNodeThatIsNoSiteHasNoLink() {
    parley("link").expect(6, "parley.link.url");
    parley("link", "pause").expect(6, "parley.link.url");
  }
}

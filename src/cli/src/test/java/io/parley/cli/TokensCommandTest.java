package io.parley.cli;

import static io.parley.client.testing.LoopbackCluster.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.parley.cli.remote.Fields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class TokensCommandTest extends ScriptedFixture {
  private static final String ISSUED =
      "{'id':'t1','token':'parley_a.b','url':'https://a/#token=parley_a.b','expires':'2027-01-01T00:00:00.000000Z'}";

  @Test
  void onlyTheSecretGoesToStandardOutput() {
    cluster.next("/tokens", recorded(json(201, ISSUED)), recorded(json(201, ISSUED)));
    Run created = parley("tokens create gateway --role writer --append-streams usage.*");
    assertEquals("parley_a.b\n", created.expect(0, "Issued t1", "2027-01-01T00:00:00Z").out());
    assertEquals(List.of("usage.*"), lastBody().object("rights").texts("appendStreams"));
    assertEquals(
        "https://a/#token=parley_a.b\n",
        parley("tokens link --view a,b --key acme,inc --expires-in 7d").expect(0).out());
    assertEquals(fields("{'views':['a','b'],'keys':['acme,inc'],'expiresIn':'7d'}"), lastBody());
  }

  @Test
  void aSavedTokenIsNotPrintedAndAnUnusableFileIssuesNone() throws IOException {
    cluster.next("/tokens", recorded(json(201, ISSUED)), recorded(json(201, ISSUED)));
    Path file = folder.resolve("token");
    String command = "tokens create gateway --role reader --json -o";
    assertFalse(parley(command, file).expect(0).out().contains("parley_"));
    assertEquals("parley_a.b\n", Files.readString(file));
    parley(command, file).expect(2, "already exists");
    parley(command, folder.resolve("missing/token")).expect(2);
    assertEquals(1, requests.size());
  }

  @Test
  void tokensAreListedAndRevoked() {
    String common = "'issuer':'ann','roles':['parley-reader'],'expires':'2027-01-01T00:00:00.0Z'";
    cluster.next(
        "/tokens",
        json(
            200,
            "{'items':[{'id':'g1',%s,'rights':{'readStreams':['a']}},{'id':'t1','name':'bi',%s,'problem':'expired'}]}"
                .formatted(common, common)));
    assertEquals(
        List.of(
            "NAME|ID|ISSUER|EXPIRES|ROLES|RIGHTS|PROBLEM",
            "(links)|g1|ann|2027-01-01T00:00:00Z|reader|readStreams=a|-",
            "bi|t1|ann|2027-01-01T00:00:00Z|reader|unrestricted|expired"),
        rows(parley("tokens")));
    cluster.next("/tokens/t1", recorded(exchange -> exchange.sendResponseHeaders(204, -1)));
    parley("tokens revoke t1").expect(0);
    assertEquals(List.of("DELETE /tokens/t1"), requests);
    cluster.next("/tokens", json(200, "{'revoked':2}"));
    parley("tokens revoke-all sso:ann").expect(0, "sso:ann (2 in the list)");
    cluster.next("/tokens", json(200, "{'revoked':0}"));
    parley("tokens revoke-all sso:anm").expect(0, "Found no token or link of sso:anm");
  }

  @Test
  void theWarningInAHeaderIsPrinted() {
    cluster.next(
        "/tokens/t1",
        exchange -> {
          exchange
              .getResponseHeaders()
              .add("Parley-Warning", "peers-unreached: This node does not reach n2");
          exchange.sendResponseHeaders(204, -1);
        });
    parley("tokens revoke t1").expect(0, "This node does not reach n2");
  }

  @Test
  void aNarrowLinkHasNames() {
    cluster.next("/tokens", recorded(json(201, ISSUED)));
    parley(
            "tokens link --view a --key acme --key acne --shows totals --values n,m --fields f --seller-name N --customer-name A")
        .expect(0);
    assertEquals(
        fields(
            "{'views':['a'],'keys':['acme','acne'],'values':['n','m'],'fields':['f'],'expiresIn':'1h','shows':'totals','sellerName':'N','customerName':'A'}"),
        lastBody());
  }

  @Test
  void theNodeTellsTheIssuerWhichKeysAndFieldsAreUnknown() {
    piped("{\"n\":1}\n", "append s --key acme").expect(0);
    piped(
            "{\"streams\":\"s\",\"fields\":{\"item\":\"/i\"},\"values\":{\"margin\":{\"sum\":\"/n\"}}}",
            "views define a")
        .expect(0);
    Run narrow = parley("tokens link --view a --key acme --key acne --shows totals");
    narrow.expect(0, "warning: found no entry with the key \"acne\"");
    assertFalse(narrow.err().contains("acme") || narrow.err().contains("payloads"), narrow.err());
    Run wide = parley("tokens link --view a --site york --json").expect(0);
    assertEquals(
        List.of("link-unknown-site"), Fields.parse(wide.out()).orElseThrow().texts("warningCodes"));
    parley("tokens link --view a --key acme --fields note").expect(2, "want one of [item]");
    parley("tokens link --view a --key acne -o", folder.resolve("link"))
        .expect(0, "check its spelling");
  }

  @Test
  void mistakesAreUsageErrors() {
    parley("tokens create gateway").expect(2, "give --role");
    parley("tokens link --view sales").expect(2, "give --key or --site");
    parley("tokens revoke parley_a.b").expect(2, "give the id");
  }
}

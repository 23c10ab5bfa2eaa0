package io.parley.cli;

import static io.parley.client.testing.LoopbackCluster.json;
import static io.parley.client.testing.LoopbackCluster.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.sun.net.httpserver.HttpHandler;
import io.parley.cli.remote.Fields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** How {@code sites define} and {@code sites token} hand out a token. */
@NullMarked
class SiteTokenTest extends ScriptedFixture {
  private static final String SITE = "/sites/berlin";
  private static final String DEFINE = "sites define berlin --template shop";
  private static final String TOKEN = "berlin.s3cret";
  private static final HttpHandler UNKNOWN = problem(404, "unknown-name", "no site berlin");
  private static final HttpHandler ISSUED =
      json(201, "{'name':'berlin','token':'%s'}".formatted(TOKEN));
  private static final HttpHandler LOST = exchange -> {};

  private static HttpHandler is(String state) {
    return json(200, "{'name':'berlin','state':'%s'}".formatted(state));
  }

  private Path tokenFile() {
    return folder.resolve("token");
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.toList();
    }
  }

  @Test
  void aNewSiteIsPrintedWithItsTokenAndSettings() {
    cluster.next(SITE, UNKNOWN, ISSUED, UNKNOWN, ISSUED);
    parley(DEFINE)
        .expect(
            0,
            "Created the site berlin",
            TOKEN,
            "parley.link.url=" + cluster.url("n1") + "/parley" + System.lineSeparator(),
            "parley.link.token-file=",
            "parley-server --link " + cluster.url("n1") + "/parley --token-file",
            "needs an https URL");
    assertEquals(TOKEN, fields(parley(DEFINE, "--json").expect(0).out()).text("token"));
  }

  @Test
  void aSavedTokenIsPrivateAndNotPrinted() throws IOException {
    cluster.next(SITE, UNKNOWN, ISSUED);
    Run run = parley(DEFINE, "-o", tokenFile()).expect(0, "is in " + tokenFile(), "link.url=");
    assertFalse((run.out() + run.err()).contains(TOKEN));
    assertEquals(TOKEN + "\n", Files.readString(tokenFile()));
    assertEquals(
        "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(tokenFile())));

    cluster.next(SITE + "/token", json(200, "{'name':'berlin','token':'berlin.next'}"));
    assertEquals(
        Fields.of("name", "berlin", "tokenFile", tokenFile().toString()),
        fields(parley("sites token berlin -y --json --force -o", tokenFile()).expect(0).out()));
    assertEquals("berlin.next\n", Files.readString(tokenFile()));
    assertEquals(List.of(tokenFile()), files());
  }

  @Test
  void nothingIsRequestedUnlessTheFileCanBeCreated() throws IOException {
    Path taken = file("old");
    for (Path wrong : List.of(taken, folder, folder.resolve("absent/token"))) {
      cluster.next(SITE, UNKNOWN, recorded(ISSUED));
      cluster.next(SITE + "/token", recorded(ISSUED));
      parley(DEFINE, "-o", wrong).expect(2, wrong + ": ");
      parley("sites token berlin --yes -o", wrong).expect(2, wrong + ": ");
    }
    assertEquals(List.of(), requests);
    assertEquals("old", Files.readString(taken));
  }

  @Test
  void withoutATokenNoFileIsLeftOrReplaced() throws IOException {
    cluster.next(SITE, UNKNOWN, problem(400, "invalid", "template: got shop"));
    parley(DEFINE, "-o", tokenFile()).expect(2, "template: got shop");
    assertEquals(List.of(), files());

    Path earlier = file("old");
    cluster.next(SITE, is("connected"), is("connected"));
    parley(DEFINE, "--force", "-o", earlier).expect(0, "unchanged", "no token was saved");
    assertEquals("old", Files.readString(earlier));
  }

  @Test
  void aSiteThatIsDeletedMeanwhileGetsItsToken() {
    cluster.next(SITE, is("invited"), ISSUED);
    parley(DEFINE).expect(0, "Created", TOKEN);
  }

  @Test
  void aTokenThatIsLostOnTheWayIsReported() throws IOException {
    cluster.next(SITE, UNKNOWN, problem(503, "unconfirmed", "no majority"), is("invited"));
    parley(DEFINE, "-o", tokenFile()).expect(6, "sent no token", "parley sites token berlin");
    assertEquals(List.of(), files());

    cluster.next(
        SITE,
        UNKNOWN,
        exchange -> {
          Files.writeString(tokenFile(), "another");
          ISSUED.handle(exchange);
        });
    Run run = parley(DEFINE, "-o", tokenFile()).expect(2, "already exists", "sites token berlin");
    assertFalse((run.out() + run.err()).contains(TOKEN));
    assertEquals("another", Files.readString(tokenFile()));
  }

  @Test
  void aLostResponseIsRetriedForAnotherToken() {
    cluster.next(SITE, is("invited"));
    cluster.next(
        SITE + "/token",
        LOST,
        exchange ->
            (exchange.getRequestHeaders().containsKey("Idempotency-Key") ? is("invited") : ISSUED)
                .handle(exchange));
    parley("sites token berlin").expect(0, "Replaced the token", TOKEN);
  }

  @Test
  void cuttingOffAnEnrolledSiteNeedsConfirmation() {
    cluster.next(SITE, is("connected"), is("offline"), is("connected"), is("revoked"));
    cluster.next(SITE + "/token", recorded(ISSUED), ISSUED);
    piped("y\n", "sites token berlin").expect(6, "is connected", "--yes");
    typed("\n", "sites token berlin").expect(6, "[y/N]");
    assertEquals(List.of(), requests);
    typed("y\n", "sites token berlin").expect(0, TOKEN);
    assertEquals(List.of("POST " + SITE + "/token"), requests);
    parley("sites token berlin").expect(0, TOKEN);
  }
}

package io.parley.cli;

import static io.parley.client.testing.LoopbackCluster.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import com.sun.net.httpserver.HttpHandler;
import io.parley.cli.remote.EntryName;
import io.parley.cli.remote.Fields;
import io.parley.client.testing.LoopbackCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@NullMarked
class GroupsCommandTest extends CommandFixture {
  private final HttpClient http = HttpClient.newHttpClient();

  @BeforeEach
  void threeOfFourEntriesAreParked() throws Exception {
    piped(numbers(1, 4), "append orders --key ann").expect(0);
    call("PUT", "", Fields.of("streams", List.of("orders"), "partitions", 1, "maxTries", 1));
    call("PUT", "/members/w1", Fields.of());
    Fields page = call("POST", "/members/w1/poll", Fields.of());
    for (Fields item : page.objects("items").subList(0, 3)) {
      call(
          "POST",
          "/members/w1/failures",
          Fields.of(
              "epoch", page.text("epoch"), "ref", item.text("ref"), "error", "no \u202email"));
    }
  }

  private Fields call(String method, String path, Fields body)
      throws IOException, InterruptedException {
    HttpResponse<String> response =
        http.send(
            HttpRequest.newBuilder(
                    URI.create(cluster.url("n1") + "/parley/api/v1/groups/mailer" + path))
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(body.toString()))
                .build(),
            BodyHandlers.ofString());
    assertEquals(2, response.statusCode() / 100, response.body());
    return Fields.parse(response.body()).orElseThrow();
  }

  private List<Fields> parked() {
    return Fields.parse(parley("groups parked mailer --json").expect(0).out())
        .orElseThrow()
        .objects("items");
  }

  @Test
  void aGroupIsShownWithItsLagMembersAndParkedEntries() {
    Fields groups = Fields.parse(parley("groups list --json").out()).orElseThrow();
    assertEquals(4, groups.objects("items").get(0).object("lag").number("entries"));
    parley("groups").expect(0, "MEMBERS  LAG", "mailer  orders         1    4");
    parley("groups show mailer").expect(0, "parked     3", "w1 at n1", "0  w1       4");
    parley("groups parked mailer")
        .expect(0, EntryName.textOf(parked().get(0)) + "  orders  ann", "no <U+202E>mail");
    parley("groups show nobody").expect(6, "nobody");
  }

  @Test
  void anInexactLagAndAnOverrunAreMarked() {
    cluster.next(
        "/groups",
        json(
            200,
            "{'items':[{'name':'g','overrun':true,'lag':{'entries':130000,'seconds':5400.5,'exact':false}}]}"));
    parley("groups").expect(0, "130,000+", "1h30m+", "entries expired");
  }

  @Test
  void onlyTheNamedEntriesAreReplayedOrDiscarded() {
    List<Fields> parked = parked();
    parley("groups replay mailer", EntryName.textOf(parked.get(1))).expect(0, "of 1 entry");
    assertEquals(
        List.of(false, true, false), parked().stream().map(one -> one.flag("replay")).toList());
    parley("groups parked mailer").expect(0, "pending");
    parley("groups discard mailer", parked.get(0).text("ref"), EntryName.textOf(parked.get(2)))
        .expect(0, "Discarded 2 entries");
    assertEquals(
        List.of(parked.get(1).text("ref")), parked().stream().map(one -> one.text("ref")).toList());
  }

  @Test
  void aMistakeChangesNothing() {
    String first = EntryName.textOf(parked().get(0));
    parley("groups discard mailer").expect(2, "either");
    parley("groups discard mailer --all", first).expect(2, "either");
    parley("groups discard mailer", first, first + "9").expect(6, "not parked");
    parley("groups discard mailer --all").expect(6, "3 entries of mailer", "--yes");
    typed("n\n", "groups discard mailer --all").expect(6, "for good. Continue?");
    assertEquals(3, parked().size());
  }

  @Test
  void allAreReplayedOrAfterAConfirmationDiscarded() {
    parley("groups replay mailer --all --json").expect(0, "{\"count\":3}");
    typed("y\n", "groups discard mailer --all").expect(0, "Discarded 3 entries");
    assertEquals(List.of(), parked());
    parley("groups discard mailer --all").expect(0, "Discarded 0 entries");
  }

  @Test
  void aRetryHasTheSameKey() {
    List<String> keys = new CopyOnWriteArrayList<>();
    HttpHandler lost =
        exchange -> keys.add(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
    cluster.next("/groups/mailer/parked/discard", lost, lost);
    parley("groups discard mailer", parked().get(0).text("ref")).expect(0, "Discarded 1 entry");
    assertNotNull(keys.get(0));
    assertEquals(List.of(keys.get(0), keys.get(0)), keys);
  }

  @Test
  void aSavepointBringsBackTheParkedEntriesOnceDespiteALostResponse() {
    Path file = folder.resolve("mailer.savepoint");
    parley("groups save mailer", file).expect(0, "Saved mailer", "3 entries parked");
    parley("groups save mailer", file).expect(2, "--force");
    parley("groups discard mailer --all --yes").expect(0);

    List<String> keys = new CopyOnWriteArrayList<>();
    HttpHandler lost =
        exchange -> {
          keys.add(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
          cluster.swallow(exchange);
        };
    cluster.next("/groups/mailer/savepoint", lost, lost);
    parley("groups load mailer", file).expect(0, "Loaded mailer as of", "3 entries parked");
    assertNotNull(keys.get(0));
    assertEquals(List.of(keys.get(0), keys.get(0)), keys);
    assertEquals(3, parked().size());
  }

  @Test
  void aDamagedSavepointIsNeitherKeptNorSent() throws IOException {
    Path file = folder.resolve("mailer.savepoint");
    parley("groups save mailer", file).expect(0);
    byte[] truncated = Arrays.copyOf(Files.readAllBytes(file), 100);
    Path other = folder.resolve("other");
    cluster.next(
        "/groups/mailer/savepoint", exchange -> LoopbackCluster.send(exchange, 200, truncated));
    parley("groups save mailer", other).expect(3, "nothing was saved");
    assertFalse(Files.exists(other));

    parley("groups load mailer", other).expect(2, "other");
    parley("groups load mailer", Files.write(other, truncated)).expect(2, "ends too early");
    parley("groups load mailer", file("text")).expect(2, "not a savepoint");
  }
}

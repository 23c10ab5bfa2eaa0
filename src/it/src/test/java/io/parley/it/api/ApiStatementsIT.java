package io.parley.it.api;

import static io.parley.it.support.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.PayaraShortSuite;
import io.parley.it.Tier;
import io.parley.it.api.ApiClient.Answer;
import io.parley.tlog.Policy;
import io.parley.tlog.Receipt;
import io.parley.tlog.Tile;
import jakarta.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.UUID;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Statements over HTTP. */
@Tag(Tier.DEFAULT)
@Tag(PayaraShortSuite.TAG)
class ApiStatementsIT extends ApiTest {
  private final String id = "s" + UUID.randomUUID();
  private final String view = "/views/" + id;
  private final String statements = view + "/periods/2020-01/statements";

  @AfterEach
  void deleteTheView() {
    api.call("DELETE", view + "?confirm=true", null);
  }

  @Test
  void aMonthIsClosedAuditedAndGivenToACustomer() throws IOException {
    removeAbsentMembers();
    String definition =
        "{'streams':['%s'],'time':'/at','key':'/k','period':'month','values':{'n':{'sum':'/n'}}}"
            .formatted(id);
    String lines =
        """
        {"at":"2020-01-05T10:00:00Z","k":"acme","n":1.5}
        {"at":"2020-01-06T10:00:00Z","k":"zeta","n":2}
        """;
    api.post("/streams/" + id + "/entries", LINES, lines).is(201);
    api.call("PUT", view, bytes(definition.replace('\'', '"')), "Content-Type", JSON).is(201);
    eventually("the view is filled", () -> api.get(view + "/periods").is(200));
    assertNull(
        fault(api.call("POST", view + "/periods/2200-01/statements", null), 409, "period-open"));

    Answer created = api.call("POST", statements, null).is(201);
    assertTrue(created.header("Location").endsWith("/api/v1" + statements + "/1"));
    assertEquals("final", created.json().getString("status"));
    assertEquals(created.json(), api.call("POST", statements, null).is(200).json());
    String csv = api.get(statements + "/1", "Accept", "text/csv").is(200).text();
    assertTrue(csv.endsWith(",zeta,2\r\n"), csv);
    assertNull(fault(api.get(statements + "/1?key="), 400, "invalid-request"));

    Policy policy = Policy.parse(api.get("/tlog/policy").is(200).text());
    Answer file = api.get(statements + "/1/receipt?key=acme").is(200);
    assertTrue(file.header("Content-Disposition").contains(id + "-2020-01-1.statement.json"));
    String line = file.json().getJsonObject("receipts").getString("line");
    assertTrue(new String(Receipt.parse(line).verify(policy).payload(), UTF_8).contains("\"1.5\""));
    JsonObject whole = api.get(statements + "/1/receipt?key=acme&entries=true").is(200).json();
    assertEquals(1, whole.getJsonArray("entryReceipts").size());
    Answer gzip =
        api.get(statements + "/1/receipt?key=acme&entries=true", "Accept-Encoding", "gzip").is(200);
    assertEquals("gzip", gzip.header("Content-Encoding"));
    byte[] plain = new GZIPInputStream(new ByteArrayInputStream(gzip.body())).readAllBytes();
    assertTrue(new String(plain, UTF_8).endsWith("\"\n  ]\n}\n"));

    long summary = created.json().getJsonNumber("sequence").longValue();
    Tile tile = new Tile(0, summary / Tile.WIDTH, (int) (summary % Tile.WIDTH) + 1);
    String bodies =
        "/tlog/%s/%s?stream=_statements.%s"
            .formatted(
                created.json().getString("origin"),
                tile.bundlePath().replace("entries", "bodies"),
                id);
    assertTrue(
        api.get(bodies).is(200).text().contains("{\"sequence\":" + summary + ",\"prefix\":"));

    assertTrue(api.get("/metrics").text().contains("parley_view_unbilled_entries{view=\"" + id));
    eventually("the audit", () -> api.get("/audit").text(), text -> text.contains(statements));
  }
}

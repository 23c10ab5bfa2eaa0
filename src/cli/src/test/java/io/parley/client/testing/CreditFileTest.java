package io.parley.client.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.parley.api.local.Call;
import io.parley.api.local.Reply;
import io.parley.cli.Run;
import io.parley.cli.SampleLog;
import io.parley.cli.signer.SiteProofs;
import io.parley.cli.statement.FileCheck;
import io.parley.tlog.Policy;
import io.parley.tlog.Receipt;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command proves the file that a node serves after a correction. */
@NullMarked
class CreditFileTest {
  private static final String STATEMENTS = "views/sales/periods/2020-01/statements";

  private final MemoryNodes nodes = new MemoryNodes(List.of("n1", "n2"));

  @AfterEach
  void close() {
    nodes.close();
  }

  private String call(String method, String path, String body) throws IOException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(MemoryNodes.address("n1") + "/parley/api/v1/" + path))
            .method(method, HttpRequest.BodyPublishers.noBody())
            .header("Content-Type", "application/json")
            .build();
    Reply reply = nodes.serve(new Call(request, body.replace('\'', '"').getBytes(UTF_8)));
    String text = new String(reply.body(), UTF_8);
    assertEquals(2, reply.statusCode() / 100, text);
    return text;
  }

  @Test
  void aCreditVerifies(@TempDir Path folder) throws IOException {
    String sale = "'json':{'at':'2020-01-05','n':%s}";
    call(
        "PUT",
        "views/sales",
        "{'streams':'sales','time':'/at','period':'month','values':{'n':{'sum':'/n'}}}");
    call(
        "POST",
        "batch",
        "{'op':'append','stream':'sales','id':'1','entryKey':'acme',%s}"
            .formatted(sale.formatted("91.00")));
    call("POST", STATEMENTS, "");
    call(
        "POST",
        "streams/sales/corrections",
        "{'id':'1','reason':'typo',%s}".formatted(sale.formatted("19.00")));
    call("POST", STATEMENTS, "");

    String file = call("GET", STATEMENTS + "/2/receipt?key=acme&entries=true", "");
    assertTrue(file.contains("\"rules of a later release\": 4,\n  \"credited\": 1"), file);
    String report =
        FileCheck.verify(
                Path.of("acme.json"),
                new ByteArrayInputStream(file.getBytes(UTF_8)),
                Policy.parse(call("GET", "tlog/policy?quorum=1", "")),
                new SiteProofs(Map.of(), false))
            .report()
            .toString();
    assertTrue(report.contains("n = -72.00 (19.00 billed, 91.00 credited)"), report);
    assertTrue(report.contains("yes: the file has the 1 entry and 1 credit"), report);
    assertFalse(file.contains("correctionReceipts"), file);

    String query = "/receipt?key=acme&entries=true&corrections=true";
    Path whole =
        Files.writeString(folder.resolve("file"), call("GET", STATEMENTS + "/2" + query, ""));
    String keys = call("GET", "tlog/policy?quorum=1", "") + "site berlin " + SampleLog.NODE_KEY;
    JsonObject json = JsonParser.parseString(Files.readString(whole)).getAsJsonObject();
    Receipt cause = Receipt.parse(json.get("correctionReceipts").getAsString());
    assertNull(cause.verify(Policy.parse(keys)).payload());
    Path till = Files.writeString(folder.resolve("till"), json.get("creditReceipts").getAsString());
    Path policy = Files.writeString(folder.resolve("policy"), keys);
    Run.of("verify", whole, "--policy", policy, "--includes", till)
        .expect(1, "1 credit signed only by headquarters", "till: replaced");
    Run.of("verify", whole, till, "--policy", policy).expect(0, "--includes");
    Run.of("verify", Files.writeString(folder.resolve("bare"), file), "--policy", policy)
        .expect(0, "made with --corrections", "parley recompute checks that");

    String move = "{'id':'1','reason':'typo','key':'zeta',%s}".formatted(sale.formatted("19.00"));
    call("POST", "streams/sales/corrections", move);
    call("POST", STATEMENTS, "");
    assertTrue(call("GET", STATEMENTS + "/3" + query, "").contains("correctionReceipts\": [\n  ]"));
  }
}

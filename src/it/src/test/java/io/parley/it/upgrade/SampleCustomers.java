package io.parley.it.upgrade;

import static io.parley.it.support.Eventually.eventually;
import static io.parley.it.upgrade.Calls.get;
import static io.parley.it.upgrade.Calls.items;
import static io.parley.it.upgrade.Calls.send;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.support.Admin;
import io.parley.it.support.NodeClient;
import io.parley.released.SavedFiles;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The part of {@link SampleData} that has tokens, customers' links and thresholds. */
@NullMarked
record SampleCustomers(NodeClient node, String url, SavedFiles saved) {
  private static final String THRESHOLDS = "/views/quota/thresholds";
  private static final String NOTICES = "/log/entries?stream=_thresholds.quota";
  private static final String TOTALS = "/views/bill/totals?by=key";
  private static final List<String> NARROW = List.of("totals", "fields");

  static final List<String> PATHS = List.of("/tokens", THRESHOLDS, NOTICES);

  void write() throws IOException {
    String token =
        "{'name':'%s','roles':['parley-reader'],'rights':{'readStreams':['invoices']},'expiresIn':'3650d'}";
    String link = "{'views':['bill'],'keys':['acme'],'shows':'everything','expiresIn':'90d'}";
    issue("valid", token.formatted("valid"));
    issue("link", link);
    for (String id :
        List.of(issue("revoked", token.formatted("revoked")), issue("revoked-link", link))) {
      node.call("DELETE", "/tokens/" + id, null, null).expect(204);
    }
    send(node, "PUT", "/views/quota", "{'streams':['quota'],'period':'quarter'}").expect(201);
    send(node, "PUT", THRESHOLDS + "/all", "{'value':'count','at':'2'}").expect(201);
    send(node, "PUT", THRESHOLDS + "/trial", "{'value':'count','at':'1','key':'zeta'}").expect(201);
    send(node, "PUT", THRESHOLDS + "/deleted", "{'value':'count','at':'3'}").expect(201);
    node.call("DELETE", THRESHOLDS + "/deleted", null, null).expect(204);
    use("acme");
    use("acme");
    assertNotices("all acme");
  }

  /** Call it after {@link SampleCosts#write}. */
  void writeNarrowLinks() throws IOException {
    String link =
        """
        {'views':['bill','costs'],'keys':['acme'],'expiresIn':'90d','shows':'%s',
         'sellerName':'Northwind','customerName':'Acme Ltd'}
        """;
    for (String shows : NARROW) {
      issue(shows + "-link", link.formatted(shows));
    }
    assertNarrowLinksHideTheRest();
  }

  /** Links expire, so the node's clock must be that of the recording. */
  void assertNarrowLinksHideTheRest() throws IOException {
    String entries = "/views/bill/entries";
    String file = "/views/bill/periods/2020-01/statements/1/receipt";
    // Only a payload has the price, as a link that shows everything proves.
    assertTrue(getWith("link", entries).expect(200).body().contains("\"price\""));
    String fields = getWith("fields-link", entries).expect(200).body();
    assertTrue(fields.contains("Tee") && !fields.contains("\"price\""), fields);
    getWith("totals-link", entries).expect(403);
    for (String shows : NARROW) {
      String link = shows + "-link";
      assertShowsOnlyAcme(link);
      JsonObject index = getWith(link, "").expect(200).json();
      JsonObject scope = index.getJsonObject("caller").getJsonObject("scope");
      assertEquals("Northwind", index.getString("issuer"));
      assertEquals("Acme Ltd", scope.getString("customerName"));
      assertEquals(
          "parley-statement-totals@v1", getWith(link, file).expect(200).json().getString("format"));
      getWith(link, file + "?entries=true").expect(403);
      getWith(link, "/views/bill/totals?q=tee").expect(403);
      getWith(link, SampleCosts.VIEW + "/totals?values=price").expect(400);
      String view = getWith(link, "/views/bill").expect(200).body();
      assertFalse(view.contains("qty * price"), view);
    }
  }

  void assertTokensKeepTheirRights() throws IOException {
    getWith("valid", "/streams/invoices").expect(200);
    getWith("valid", "/streams/people").expect(403);
    getWith("revoked", "/streams/invoices").expect(401);
  }

  /** Links expire, so the node's clock must be that of the recording. */
  void assertLinksKeepTheirScope() throws IOException {
    assertShowsOnlyAcme("link");
    getWith("revoked-link", TOTALS).expect(401);
  }

  private void assertShowsOnlyAcme(String link) throws IOException {
    List<JsonObject> shown = items(getWith(link, TOTALS).expect(200).json());
    assertEquals(List.of("acme"), shown.stream().map(item -> item.getString("key")).toList());
  }

  /** A released threshold gives its notice, and the released notice is not written again. */
  void assertThresholdsContinue() {
    use("acme");
    use("zeta");
    assertNotices("all acme", "trial zeta");
  }

  /** Saves the secret, and returns the id. */
  private String issue(String name, String request) throws IOException {
    JsonObject issued = send(node, "POST", "/tokens", request).expect(201).json();
    Files.writeString(saved.token(name), issued.getString("token"));
    return issued.getString("id");
  }

  private NodeClient.Answer getWith(String token, String path) throws IOException {
    String login = "Bearer " + Files.readString(saved.token(token));
    return node.call("GET", url + "/parley/api/v1" + path, null, null, Admin.HEADER, login);
  }

  private void use(String key) {
    send(node, "POST", "/streams/quota/entries", "{}", "Parley-Key", key).expect(201);
  }

  /** Reads the feed, which skips the copy that a second node may have written. */
  private void assertNotices(String... wanted) {
    List<String> notices =
        eventually(
            "the last notice",
            () ->
                items(get(node, "/log/feed?stream=_thresholds.quota")).stream()
                    .map(
                        item ->
                            item.getJsonObject("json").getString("name")
                                + " "
                                + item.getString("key"))
                    .toList(),
            all -> all.contains(wanted[wanted.length - 1]));
    assertEquals(List.of(wanted), notices);
  }
}

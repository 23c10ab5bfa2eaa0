package io.parley.it.upgrade;

import static io.parley.it.support.Eventually.eventually;

import io.parley.app.site.Wire;
import io.parley.app.site.proto.DownRequest;
import io.parley.app.site.proto.Report;
import io.parley.it.Tier;
import io.parley.it.api.ApiClient;
import io.parley.it.api.ApiTest;
import io.parley.it.api.SiteRequests;
import io.parley.it.support.Admin;
import io.parley.it.support.Tokens;
import jakarta.json.JsonObject;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** As {@link ReleasedApiIT}, for rights, sites, exports, backups and draining. */
@NullMarked
@Tag(Tier.DEFAULT)
class ReleasedAdministrationApiIT extends ApiTest {
  private static final String BYTES = "application/octet-stream";
  private static final String RIGHTS = "readStreams=a appendStreams=a readNames=a writeNames=a";

  @Test
  void everyResponseHasWhatTheReleaseHad() throws Exception {
    ResponseShapes shapes = new ResponseShapes(server, RUN + ".released-administration");
    rights(shapes);
    tokens(shapes);
    exports(shapes);
    backups(shapes);
    drain(shapes);
    unfinishedErasure(shapes);
    sites(shapes);
    shapes.assertCover("responses-of-administration.txt");
  }

  private static void rights(ResponseShapes shapes) {
    String user =
        """
        {'password':'a password of the tests','roles':['parley-writer'],'rights':
         {'readStreams':['a'],'appendStreams':['a'],'readNames':['a'],'writeNames':['a']}}
        """;
    shapes.json("PUT", "/users/@?scope=cluster", user);
    shapes.get("/users/@");
    shapes.getOwn("/users?limit=1000");
    shapes.call("DELETE", "/users/@?scope=cluster", null, null);
    shapes.get("#restricted", Admin.HEADER, Tokens.restricted(RIGHTS));
    shapes.get("/counters/b#restricted", Admin.HEADER, Tokens.restricted(RIGHTS));
    shapes.get("/status#anonymous", Admin.HEADER, "");
    shapes.get("/status#elsewhere", "Parley-Target", "other");
  }

  /**
   * Some fields exist only while an erasure waits. This one waits for an absent peer, and
   * afterwards for the site of {@link #sites}, which never confirms it.
   */
  private void unfinishedErasure(ResponseShapes shapes) {
    String name = RUN + "-absent";
    Calls.send(server.client(), "POST", "/log/erasures", "{'key':'" + name + "','reason':'asked'}")
        .expect(200);
    api.call("PUT", "/peers/" + name, null).is(200);
    try {
      eventually(
          "the erasure waits for the peer",
          () -> shapes.peek("/status").json().getJsonObject("erasures").toString(),
          erasures -> erasures.contains(name));
      shapes.get("/status#here", "Parley-Target", "n1");
    } finally {
      api.call("DELETE", "/peers/" + name, null).is(200);
    }
  }

  private static void tokens(ResponseShapes shapes) {
    String token = "{'name':'released','roles':['parley-reader'],'rights':{'readStreams':['a']}}";
    shapes.let("token", shapes.json("POST", "/tokens", token).is(201).json().getString("id"));
    shapes.getOwn("/tokens", "released");
    shapes.call("DELETE", "/tokens/{token}", null, null).is(204);
    shapes.call("DELETE", "/tokens?issuer=sso:leaver", null, null).is(200);
  }

  private static void sites(ResponseShapes shapes) {
    shapes.let("site", RUN + "-released");
    try {
      shapes.json("PUT", "/site-templates/{site}", "{'up':{'streams':['@']}}").is(201);
      JsonObject created =
          shapes.json("PUT", "/sites/{site}", "{'template':'{site}'}").is(201).json();
      SiteRequests site = new SiteRequests(created.getString("token"));
      shapes
          .send("POST", "/link/enrol", Wire.MEDIA_TYPE, site.enrol(), Admin.HEADER, site.token())
          .is(200);
      String[] login = {Admin.HEADER, site.credential()};
      shapes
          .send(
              "POST",
              "/link/up",
              Wire.MEDIA_TYPE,
              SiteRequests.up(Report.getDefaultInstance()),
              login)
          .is(200);
      byte[] poll =
          Wire.encode(
              DownRequest.newBuilder().setVersion(Wire.VERSION).setKnowsCorrections(true).build());
      shapes.send("POST", "/link/down", Wire.MEDIA_TYPE, poll, login).is(200);
      for (String path :
          List.of(
              "/site-templates/{site}",
              "/sites/{site}",
              "/sites/{site}/keys",
              "/sites/{site}/policy")) {
        shapes.get(path).is(200);
      }
      shapes.getOwn("/site-templates", "{site}");
      shapes.getOwn("/sites", "{site}");
      shapes.metrics("parley_site");
      setAside(shapes, login);
      shapes.call("POST", "/sites/{site}/resync", null, null).is(409);
      shapes.call("POST", "/sites/{site}/revoke", null, null).is(200);
      shapes.call("POST", "/sites/{site}/token", null, null).is(200);
      shapes.get("/link").is(404);
    } finally {
      shapes.call("DELETE", "/sites/{site}", null, null);
      shapes.call("DELETE", "/site-templates/{site}", null, null);
    }
  }

  private static void setAside(ResponseShapes shapes, String[] login) {
    Report.Builder report = Report.newBuilder();
    report
        .getFailureBuilder()
        .setType("too-large")
        .setMessage("Entry n1~0000000000000001/7 of stream \"s\" is refused: too large");
    shapes
        .send("POST", "/link/up", Wire.MEDIA_TYPE, SiteRequests.up(report.build()), login)
        .is(200);
    shapes
        .json("POST", "/sites/{site}/set-aside", "{'origin':'n1~0000000000000001','sequence':7}")
        .is(200);
  }

  private static void exports(ResponseShapes shapes) {
    shapes.let("cursor", shapes.peek("/replica").json().getString("cursor"));
    shapes.json("POST", "/streams/@/entries", "{}");
    byte[] file = shapes.get("/replica/export?after={cursor}").body();
    shapes.send("POST", "/replica/import", BYTES, file);
    // A damaged header, so that the node does not wait for the rest of an import.
    shapes.send("POST", "/replica/import", BYTES, Arrays.copyOf(file, 4));
    shapes.get("/replica/forks");
    shapes.let("origin", shapes.peek("/replica").json().getString("origin"));
    shapes.json("POST", "/replica/forks/{origin}/resolution", "{}");
  }

  private void backups(ResponseShapes shapes) {
    awaitBackups(api);
    shapes.let("name", shapes.call("POST", "/backups", null, null).json().getString("name"));
    awaitBackups(api);
    shapes.get("/backups/{name}");
    shapes.getOwn("/backups", "{name}");
    shapes.call("POST", "/backups/restore/confirm", null, null).is(204);
  }

  /** A node refuses a backup while another runs. */
  static void awaitBackups(ApiClient api) {
    eventually(
        "no backup is running",
        () -> api.get("/backups").is(200).text(),
        text -> !text.contains("\"running\""));
  }

  private void drain(ResponseShapes shapes) {
    try {
      shapes.call("PUT", "/drain", null, null);
      shapes.get("/drain");
      shapes.json("POST", "/streams/@/entries", "{}");
      // Otherwise the node could turn unready after the wait below.
      eventually("not ready", server.client()::health, health -> health.status() == 503);
    } finally {
      shapes.call("DELETE", "/drain", null, null);
      server.awaitReady();
    }
  }
}

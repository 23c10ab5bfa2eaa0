package io.parley.it.api;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.api.ApiClient.Answer;
import io.parley.it.support.Admin;
import io.parley.it.support.Tokens;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Thresholds over HTTP, with the node's own timer. */
@Tag(Tier.DEFAULT)
class ApiThresholdsIT extends ApiTest {
  private final String id = "t" + UUID.randomUUID();
  private final String view = "/views/" + id;
  private final String notices = "_thresholds." + id;

  @AfterEach
  void deleteTheView() {
    api.call("DELETE", view + "?confirm=true", null);
  }

  private Answer put(String path, String json) {
    return api.call("PUT", path, bytes(json.replace('\'', '"')), "Content-Type", JSON);
  }

  private Answer read(String streams, String path) {
    return api.get(path, Admin.HEADER, Tokens.restricted("readStreams=" + streams));
  }

  @Test
  void aCrossingGivesANoticeToThoseWhoMayReadAllStreams() {
    put(
            view,
            "{'streams':['%s.*'],'key':'/k','period':'quarter','values':{'n':{'sum':'/n'}}}"
                .formatted(id))
        .is(201);
    put(view + "/thresholds/a", "{'value':'n','at':'10'}").is(201);
    put(view + "/thresholds/a", "{'value':'n','at':'10'}").is(200);
    put(view + "/thresholds/b", "{'value':'n','at':'20','key':'acme'}").is(201);
    put(view + "/thresholds/b", "{'value':'n','at':'20','key':'zeta'}").is(409);
    put(view + "/thresholds/c", "{'value':'m','at':'20'}").is(400);
    api.post("/streams/" + id + ".a/entries", JSON, "{\"k\":\"acme\",\"n\":12}").is(201);

    String feed = "/log/feed?stream=*." + id;
    eventually(
        "the notice is written",
        () -> read(notices + "," + id + ".*", feed).is(200).text(),
        text -> text.contains("acme"));
    assertFalse(read(notices + "," + id + ".a", feed).is(200).text().contains("acme"));
    api.post("/streams/" + notices + "/entries", JSON, "{}").is(403);
    for (String path : List.of(view + "/thresholds", view + "/usage?key=acme")) {
      assertEquals(2, read(id + ".*", path).is(200).json().getJsonArray("items").size());
      read(id + ".a", path).is(403);
      read("", path).is(404);
    }
    api.get(view + "/usage").is(400);
    assertEquals("a", api.get(view + "/thresholds?limit=1").is(200).json().getString("next"));
    assertFalse(api.get(view + "/thresholds?limit=1&after=a").is(200).json().getBoolean("more"));
    assertTrue(api.get("/metrics").is(200).text().contains("parley_threshold_notices_total"));
    api.call("DELETE", view + "/thresholds/b", null).is(204);
    api.call("DELETE", view + "/thresholds/b", null).is(404);
  }
}

package io.parley.it.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.Tier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Numbers that only rise. */
@Tag(Tier.DEFAULT)
class ApiMaximumIT extends ApiTest {
  private String raise(String path, String value) {
    return api.post(path, JSON, "{\"value\":" + value + "}").is(200).json().getString("value");
  }

  @Test
  void theGreatestValueIsKept() {
    String path = "/maxima/" + RUN + "%2Fa";
    api.get(path).is(404);
    assertEquals("-7", raise(path, "-7"));
    assertEquals("5", raise(path, "\"5\""));
    assertEquals("5", raise(path, "3"));
    assertEquals("9223372036854775807", raise(path, "9223372036854775807"));
    assertEquals(RUN + "/a", api.get(path).is(200).json().getString("name"));
    api.post(path, JSON, "{\"value\":9223372036854775808}").is(400);
    api.post(path, JSON, "{}").is(400);
    assertEquals(
        "9223372036854775807",
        api.get("/maxima?prefix=" + RUN)
            .is(200)
            .json()
            .getJsonArray("items")
            .getJsonObject(0)
            .getString("value"));
  }
}

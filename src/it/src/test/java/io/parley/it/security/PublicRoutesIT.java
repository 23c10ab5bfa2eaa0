package io.parley.it.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.api.ApiClient.Answer;
import io.parley.it.api.ApiTest;
import io.parley.it.support.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The routes without a login, at a node without a provider. */
@Tag(Tier.DEFAULT)
class PublicRoutesIT extends ApiTest {
  @Test
  void aStrangerLearnsOnlyThatSignOnIsOff() {
    Answer status =
        api.call("GET", "/sign-on", null, Admin.HEADER, "", "Parley-Target", "another").is(200);
    assertEquals("{\"enabled\":false}", status.json().toString());
    assertEquals(null, status.header("Parley-Cursor"));
    assertEquals(null, status.header("Parley-Served-By"));

    assertTrue(post("start").is(404).text().contains("parley.oidc.issuer"));
    assertTrue(post("finish").is(400).text().contains("code is missing"));
    post("other").is(401);
  }

  private Answer post(String step) {
    byte[] body = bytes("{\"redirectUri\":\"http://127.0.0.1/parley/\"}");
    return api.call("POST", "/sign-on/" + step, body, Admin.HEADER, "", "Content-Type", JSON);
  }
}

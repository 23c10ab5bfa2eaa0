package io.parley.it.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the page does with responses that a working provider or node would not give. */
@NullMarked
class SignOnPageTest {
  @RegisterExtension final WebPage page = new WebPage();

  private final StubNode node = new StubNode();
  private final String address = "http://127.0.0.1:" + node.port() + "/index.html";

  SignOnPageTest() throws IOException {
    node.responses.put("uPlot.esm.js", "export default class {}");
    node.responses.put("sign-on", "{\"enabled\":true}");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private void returnWith(String query) {
    node.responses.put(
        "start",
        "{\"url\":\"%s?%s\",\"state\":\"mine\",\"verifier\":\"v\"}".formatted(address, query));
    page.browser().get(address);
    page.press("Log in with single sign-on");
  }

  @ParameterizedTest
  @CsvSource({
    "state=other&code=c, not started in this tab",
    "state=mine&error=access_denied, refused the sign-on: access_denied"
  })
  void aForeignOrFailedResponseIsNotExchanged(String query, String notice) {
    returnWith(query);
    page.see(".login .notice", notice);
    assertEquals(address, page.browser().getCurrentUrl());
    assertFalse(node.requests.contains("POST /api/v1/sign-on/finish"));
  }

  @Test
  void aLogoutSaysIfTheTokenWasNotRevoked() {
    node.responses.put("finish", "{\"id\":\"s1\",\"name\":\"sso:ann\",\"token\":\"t\"}");
    node.responses.put(
        "v1",
        "{\"node\":\"n1\",\"playground\":[],\"caller\":{\"name\":\"sso:ann\",\"roles\":[\"parley-reader\"]}}");
    returnWith("state=mine&code=c");
    page.press("Log out");
    page.see(".login .notice", "The token was not revoked");
    assertTrue(node.requests.contains("DELETE /api/v1/tokens/s1"));
    assertEquals(0L, page.browser().executeScript("return sessionStorage.length"));
  }
}

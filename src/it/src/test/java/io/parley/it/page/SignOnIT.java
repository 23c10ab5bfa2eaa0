package io.parley.it.page;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.identity.PrivateFile;
import io.parley.it.Tier;
import io.parley.it.cluster.Cluster;
import io.parley.it.server.Keycloak;
import io.parley.it.server.Server;
import io.parley.it.server.ServerSetup;
import io.parley.it.support.NodeClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jboss.arquillian.container.test.api.ContainerController;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Single sign-on in a browser, against Keycloak, at a node on WildFly and one on Payara. */
@ExtendWith(ArquillianExtension.class)
@RunAsClient
@Tag(Tier.FULL)
class SignOnIT {
  private static final String BUTTON = "Log in with single sign-on";
  private static final String GROUPS =
      "/it: parley-admin; /finance: parley-reader; /york: parley-writer appendStreams=sales.york";

  @RegisterExtension final WebPage page = new WebPage();
  @ArquillianResource private ContainerController containers;
  @TempDir private Path folder;

  private final Keycloak keycloak = new Keycloak();
  private Cluster cluster;

  @AfterEach
  void stop() {
    keycloak.close();
    if (cluster != null) {
      cluster.stop();
    }
  }

  @Test
  void staffSignOnWithTheRightsOfTheirGroups() throws Exception {
    new PrivateFile("secret", folder.resolve("secret"), 100).create(keycloak.secret());
    Server wildfly = server("n1", "wildfly");
    Server payara = server("n2", "payara");
    cluster = Cluster.started(List.of(wildfly, payara));
    checkLocalLoginWithoutProvider(wildfly);

    keycloak.start(List.of(address(wildfly), address(payara)));
    eventually(
        "the realm is served",
        () ->
            wildfly
                .client()
                .call(
                    "POST",
                    "/sign-on/start",
                    NodeClient.JSON,
                    "{\"redirectUri\":\"" + address(wildfly) + "\"}"),
        response -> response.status() == 200);
    for (Server server : cluster.servers()) {
      checkUserWithoutGroup(server);
      String token = checkUserInSeveralGroups(server);
      checkLogout(token);
      checkRecords(server);
    }
  }

  private Server server(String name, String product) {
    Map<String, String> settings =
        Map.of(
            "parley.oidc.issuer",
            keycloak.issuer(),
            "parley.oidc.client-id",
            "parley",
            "parley.oidc.client-secret-file",
            folder.resolve("secret").toString(),
            "parley.oidc.groups",
            GROUPS);
    return new Server(
        name,
        new ServerSetup(product, ServerSetup.of(product).installation(), settings),
        containers);
  }

  private static String address(Server server) {
    return server.url() + "/parley/";
  }

  private void checkLocalLoginWithoutProvider(Server server) throws IOException {
    page.browser().get(address(server));
    page.press(BUTTON);
    assertNotice("The sign-on provider cannot be used");
    assertEquals(List.of(), page.accessibilityViolations());
    page.logIn(server);
    page.press("Log out");
  }

  private void checkUserWithoutGroup(Server server) {
    signOn(address(server), "bob");
    assertNotice("bob is in no group that may use Parley");
  }

  /** Returns the header that the page sends. */
  private String checkUserInSeveralGroups(Server server) {
    signOn(address(server) + "index.html#counters", "ann");
    String shown = page.text("header .user, .login .notice");
    assertTrue(shown.startsWith("ann") && shown.contains("Log out"), shown);
    assertEquals(address(server) + "#counters", page.browser().getCurrentUrl());
    String token =
        (String) page.browser().executeScript("return sessionStorage['parley.authorization']");
    for (Server any : cluster.servers()) {
      any.client().append("{}");
      eventually(
          "the token works at " + any,
          () -> call(any, token, "GET", "streams/default").expect(200));
      call(any, token, "POST", "streams/sales.york/entries").expect(201);
      call(any, token, "POST", "streams/sales.leeds/entries").expect(403);
      call(any, token, "GET", "users").expect(403);
    }
    return token;
  }

  private void checkLogout(String token) {
    page.press("Log out");
    for (Server any : cluster.servers()) {
      eventually(
          "the token is revoked at " + any, () -> call(any, token, "GET", "status").expect(401));
    }
    // Keycloak still has ann's session, but must ask the next person for a password.
    page.press(BUTTON);
    assertEquals(
        "password", page.find("#password, header:not([hidden]) .user").getDomAttribute("id"));
  }

  private static void checkRecords(Server server) {
    List<String> signOns =
        server
            .client()
            .call("GET", "/audit", null, null)
            .expect(200)
            .json()
            .getJsonArray("items")
            .stream()
            .map(item -> item.asJsonObject())
            .filter(item -> item.getString("path").contains("/sign-on/finish"))
            .map(item -> item.getString("caller") + " " + item.getInt("status"))
            .toList();
    String subject = "sso:00000000-0000-4000-8000-00000000000";
    assertEquals(List.of(subject + "a 200", subject + "b 403"), signOns);
    String metrics = server.client().call("GET", "/metrics", null, null).expect(200).body();
    for (String outcome : List.of("accepted", "refused")) {
      assertTrue(metrics.contains("parley_sign_ons_total{outcome=\"" + outcome + "\"} 1"), metrics);
    }
  }

  private void signOn(String address, String user) {
    page.browser().executeCdpCommand("Network.clearBrowserCookies", Map.of());
    page.browser().get(address);
    page.press(BUTTON);
    assertEquals("", page.text("#username, .login .notice"));
    page.find("#username").sendKeys(user);
    page.find("#password").sendKeys(keycloak.secret());
    page.click("#kc-login");
  }

  private void assertNotice(String text) {
    String shown = page.text(".login .notice");
    assertTrue(shown.contains(text), shown);
  }

  private static NodeClient.Answer call(Server server, String token, String method, String path) {
    String body = method.equals("POST") ? "{}" : null;
    return server
        .client()
        .call(
            method,
            address(server) + "api/v1/" + path,
            NodeClient.JSON,
            body,
            "Authorization",
            token);
  }
}

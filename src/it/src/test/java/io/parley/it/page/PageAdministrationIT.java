package io.parley.it.page;

import static io.parley.it.page.WebPage.keyed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.parley.it.Tier;
import io.parley.it.api.ApiTest;
import io.parley.it.support.Admin;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the page's user management, on a node that keeps its users in the database. */
@Tag(Tier.FULL)
class PageAdministrationIT extends ApiTest {
  private static final String NAME = "page-user";
  private static final String FIRST = "the first password";
  private static final String SECOND = "the second password";

  @RegisterExtension final WebPage page = new WebPage();

  @Test
  void aUserIsAddedToTheClusterPromotedGivenANewPasswordAndDeleted() {
    administerAs(Admin.NAME, Admin.password());
    page.press("Add user");
    page.fill("dialog", "Username", NAME);
    page.fill("dialog", "Password", FIRST);
    page.click("[name=restricted]");
    page.find("[name=readStreams]").sendKeys("orders.*\n\naudit\n");
    page.press("dialog", "Add");
    page.see(keyed(NAME), "restricted");
    page.see(keyed(NAME), "All nodes");
    api.get("/users", Admin.HEADER, Admin.basic(NAME, FIRST)).is(403);

    page.press(keyed(NAME), "Edit access");
    assertEquals("orders.*\naudit", page.find("[name=readStreams]").getDomProperty("value"));
    page.click("[name=restricted]");
    page.click("[value=parley-reader]");
    page.press("dialog", "Save");
    page.see("dialog", "Select at least one role.");
    page.click("[value=parley-admin]");
    page.press("dialog", "Save");
    page.see(keyed(NAME), "parley-admin");

    page.press("Log out");
    administerAs(NAME, FIRST);
    page.press(keyed(NAME), "Change password");
    page.fill("dialog", "New password", SECOND);
    page.fill("dialog", "Confirm password", FIRST);
    page.press("dialog", "Save");
    page.see("dialog", "The passwords do not match.");
    page.fill("dialog", "Confirm password", SECOND);
    page.press("dialog", "Save");
    // The session outlasts the change of its own password.
    page.open("audit", "PUT /users/" + NAME);
    assertEquals(
        "cluster",
        api.get("/users/" + NAME, Admin.HEADER, Admin.basic(NAME, SECOND))
            .is(200)
            .json()
            .getString("scope"));

    page.press("Log out");
    administerAs(Admin.NAME, Admin.password());
    page.press(keyed(NAME), "Delete");
    page.press("dialog", "Delete");
    page.seeMatch(keyed("Users"), "(?!.*" + NAME + ").*");
    api.get("/users/" + NAME).is(404);
  }

  @Test
  void anAuditorSeesOnlySignedLogsAndVerifiesHeaders() {
    String auditor = "page-auditor";
    String origin =
        api.post("/log/entries", "text/plain", "confidential").is(201).json().getString("origin");
    administerAs(Admin.NAME, Admin.password());
    page.press("Add user");
    page.fill("dialog", "Username", auditor);
    page.fill("dialog", "Password", FIRST);
    page.click("[value=parley-reader]");
    page.click("[value=parley-auditor]");
    page.press("dialog", "Add");
    page.see(keyed(auditor), "parley-auditor");
    try {
      page.press("Log out");
      page.logIn(server, auditor, FIRST);
      page.seeMatch("nav", "\\s*Cluster\\s+Signed logs\\s*");
      page.see(".user", auditor);
      page.press(keyed(origin), "Verify entry");
      page.press("dialog", "Verify");
      page.seeMatch(".receipt", ".*header is in the signed log.*not in this receipt.*");
      assertFalse(page.find(".banner").isDisplayed());
    } finally {
      api.call("DELETE", "/users/" + auditor, null).is(204);
    }
  }

  @Test
  void aTokenIsShownOnceAndRevoked() throws IOException {
    page.logIn(server, Admin.NAME, Admin.password());
    page.open("tokens", "All tokens");
    page.press("Create token");
    page.fill("dialog", "Name", "page-token");
    page.click("[name=restricted]");
    page.find("[name=readStreams]").sendKeys("orders.*");
    page.press("dialog", "Create");
    page.see(keyed("/token"), "parley_");
    String token = "Bearer " + page.text(keyed("/token"));
    page.press("dialog", "Done");
    String id =
        api.get("/tokens", Admin.HEADER, token)
            .is(200)
            .json()
            .getJsonArray("items")
            .getJsonObject(0)
            .getString("id");
    page.seeMatch(keyed(id), ".*page-token.*Active.*readStreams: orders.*");
    assertEquals(List.of(), page.accessibilityViolations());

    page.press("Revoke a link");
    page.fill("dialog", "Link ID", "parley_a.b");
    page.press("dialog", "Revoke");
    page.see("dialog", "not the link itself");
    page.press("dialog", "Cancel");
    page.press(keyed(id), "Revoke");
    page.press("dialog", "Revoke");
    page.seeMatch(keyed("All tokens"), "(?!.*page-token).*");
    api.get("/tokens", Admin.HEADER, token).is(401);
    page.press("Revoke by issuer");
    page.fill("dialog", "Issuer", "sso:leaver");
    page.press("dialog", "Revoke");
    page.see("dialog", "Found no token or link of “sso:leaver”");
  }

  private void administerAs(String name, String password) {
    page.logIn(server, name, password);
    page.open("administration", "Add user");
  }
}

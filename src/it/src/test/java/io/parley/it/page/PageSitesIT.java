package io.parley.it.page;

import static io.parley.it.page.WebPage.keyed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.site.Secret;
import io.parley.it.Tier;
import io.parley.it.api.ApiTest;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.By;

/** Tests the page's Sites view. */
@NullMarked
@Tag(Tier.DEFAULT)
class PageSitesIT extends ApiTest {
  /** Gives the page what a function in {@code routes} returns, in place of the node's response. */
  private static final String INTERCEPT =
      """
      const routes = {};
      const real = window.fetch;
      window.fetch = async (url, options) => {
        const route = routes[`${options?.method} ${String(url).split('/api/v1/')[1]}`];
        return route ? Response.json(await route(() => real(url, options))) : real(url, options);
      };
      """;

  private static final String SHOP =
      """
      window.link = {
        url: 'https://hq.example.org/parley', site: 'berlin', state: 'connected', node: 'n1',
        lastContact: new Date().toISOString(), lag: {entries: 0}, skewSeconds: 0,
        rules: {up: {streams: ['sales.berlin']}, down: {streams: [], registers: ['price/']}},
        sent: {entries: 7, conflicts: 0}, received: {entries: 1}};
      routes['GET link'] = () => link;
      routes['POST link/pause'] =
        () => Object.assign(link, {state: 'paused', lag: {entries: 12, seconds: 30}});
      routes['POST link/resume'] = () => Object.assign(link, {state: 'connected'});
      """;

  private static final String THOUSAND_SITES =
      """
      const time = new Date().toISOString();
      const items = Array.from({length: 1000}, (_, i) => ({
        name: `shop-${String(i).padStart(3, '0')}`, state: i % 10 === 5 ? 'offline' : 'connected',
        defined: time, lastContact: time, lag: {entries: 0}, erasures: {unconfirmed: 0, spared: 0}}));
      const forked = Object.assign(items[999],
        {state: 'forked', error: {type: 'site-forked', message: 'Its log differs', since: time},
         listedUntil: time, omissions: [{cause: 'not-taken', from: time, message: 'entry n1~a/7'}]});
      routes['GET sites'] = () => ({items});
      routes['GET sites/shop-999'] = () => forked;
      routes['GET sites/shop-999/keys'] =
        () => ({items: [{signer: 'n1', key: 'parley/n1+0a1b2c3d+AQ', since: time}]});
      routes['POST sites/shop-999/resync'] =
        () => Object.assign(forked, {state: 'connected', error: undefined});
      routes['GET status'] = async ask => {
        const status = await (await ask()).json();
        status.erasures.sites = {confirmed: 900, unconfirmed: items.slice(900).map(one => one.name)};
        return status;
      };
      """;

  private static final String ROWS = keyed("Sites") + " tbody tr";

  @RegisterExtension final WebPage page = new WebPage();

  /** Of the site and its template. */
  private final String name = "shop-" + System.nanoTime();

  private final String site = "/sites/" + name;
  private final String template = "/site-templates/" + name;

  @AfterEach
  void deleteTheSiteAndItsTemplate() {
    api.call("DELETE", site, null);
    api.call("DELETE", template, null);
  }

  @Test
  void anAdministratorCreatesChangesRevokesAndDeletesASite() {
    page.logIn(server);
    page.open("sites", "New template");
    page.press("New template");
    page.fill("dialog", "Name", name);
    page.fill("dialog", "Streams up", "sales.{site}");
    page.press("dialog", "Create");
    page.see(keyed("Templates"), name);

    page.press("New site");
    page.fill("dialog", "Name", name);
    page.click("dialog option[value='" + name + "']");
    page.press("dialog", "Create");
    String first = takeToken();
    page.see(keyed("Sites") + keyed(name), "Invited");

    page.press("New site");
    page.fill("dialog", "Name", name);
    page.fill("dialog", "Streams up", "other");
    page.press("dialog", "Create");
    page.see("dialog", "exists already");
    page.press("dialog", "Cancel");

    page.click(keyed("Sites") + keyed(name) + " a");
    page.see(keyed("Rules"), "sales." + name);
    page.press("Change rules");
    page.click("dialog option[value='']");
    page.fill("dialog", "Streams down", "catalog");
    assertEquals("1.073741824 GB", page.find("[name=quota]").getDomProperty("value"));
    page.press("dialog", "Save");
    page.seeMatch(keyed("Rules"), ".*sales\\." + name + ".*catalog.*1\\.1 GB a day.*");

    page.press("Revoke");
    page.press("dialog", "Revoke");
    page.see(keyed("/state"), "Revoked");
    page.press("New token");
    page.press("dialog", "New token");
    assertNotEquals(first, takeToken());
    page.see(keyed("/state"), "Invited");

    page.press("Delete");
    page.press("dialog", "Delete");
    page.press(keyed("Templates") + keyed(name), "Delete");
    page.press("dialog", "Delete");
    page.see("Deleted the template");
    api.get(site).is(404);
    api.get(template).is(404);
  }

  /** Reads the token from its dialog, and closes that. */
  private String takeToken() {
    String token = page.text(keyed("/token"));
    assertEquals(name, Secret.parse(token).orElseThrow().site());
    page.see("dialog pre", "parley.link.url=" + server.url() + "/parley\n");
    page.press("Done");
    page.seeMatch("main", "(?!.*Copy token).*");
    return token;
  }

  @Test
  void aThousandSitesArePagedAndFilteredWithProblemsFirst() throws IOException {
    logInWith(THOUSAND_SITES);
    page.open("sites", "1–50 of 1,000 sites");
    assertEquals(50, page.browser().findElements(By.cssSelector(ROWS)).size());
    page.seeMatch(ROWS, "shop-999\\s+Forked.*Its log differs.*");
    page.see(keyed("Offline"), "100");
    assertEquals(List.of(), page.accessibilityViolations());

    page.click("[aria-label=State] [value=offline]");
    page.press("Next");
    page.see("51–100 of 100 sites");
    page.fill("main", "Filter", "P-12");
    page.seeMatch(keyed("Sites") + " tbody", "shop-125\\s+Offline(?!.*shop).*");

    page.open("storage", "100 of 1,000 sites have yet to confirm");
    page.see("shop-919 and 80 more");

    page.open("sites", "shop-999");
    page.click(ROWS + " a");
    page.see(keyed("Keys"), "Download policy");
    page.see(keyed("/omissions"), "Entry n1~a/7");
    page.see("Its manifests reach");
    page.press("Resync");
    page.press("dialog", "Resync");
    page.see(keyed("/state"), "Connected");
  }

  @Test
  void aShopShowsItsLinkAndGoesOffline() {
    logInWith(SHOP);
    page.see(keyed("Link to headquarters"), "Connected");
    page.open("sites", "sales.berlin");
    assertFalse(page.text("main").contains("New site"));
    page.press("Go offline");
    page.see(keyed("/state"), "Paused");
    page.seeMatch(keyed("Waiting"), ".*12 entries.*30 s.*");
    page.press("Go online");
    page.see(keyed("/state"), "Connected");

    page.browser()
        .executeScript(
            """
            Object.assign(link, {state: 'failing', skewSeconds: -600,
              error: {type: 'unauthenticated', message: 'Site berlin is revoked'}});
            link.sent.gap = {time: link.lastContact, latest: link.lastContact};
            link.omissions = [{cause: 'erased', from: link.lastContact, message: 'entry n1~a/7'}];
            """);
    page.seeMatch(keyed("/error"), ".*berlin is revoked.*parley.link.token-file.*");
    page.see(keyed("/skew"), "10 min behind");
    page.see(keyed("/gap"), "Headquarters is missing entries");
    page.see(keyed("/omissions"), "Entry n1~a/7");
    page.emulatePhone();
    assertTrue(page.fitsPhone());
  }

  private void logInWith(String routes) {
    page.browser()
        .executeCdpCommand(
            "Page.addScriptToEvaluateOnNewDocument",
            Map.of("source", "{" + INTERCEPT + routes + "}"));
    page.logIn(server);
  }
}

package io.parley.it.page;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.server.Server;
import io.parley.it.support.Admin;
import io.parley.it.support.Eventually;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;

/** Operates the web page, in a new tab for each test. Each step waits for its element. */
final class WebPage implements BeforeEachCallback, AfterEachCallback {
  private static final String AXE = "/META-INF/resources/webjars/axe-core/4.6.3/axe.min.js";

  /** Finds obstacles for screen readers and keyboards, with an example element for each. */
  private static final String LOOK =
      """
      const [selector, done] = arguments;
      axe.run(selector || document).then(result => done(result.violations
        .filter(one => one.impact === 'serious' || one.impact === 'critical')
        .map(one => `${one.id}: ${one.nodes[0].html}`)));\
      """;

  private static final String IN_SIGHT =
      """
      const all = [...document.querySelectorAll(arguments[0])];
      return all.length > 0 && all.every(one => {
        const {left, right, top, bottom} = one.getBoundingClientRect();
        return [left + 4, right - 4]
          .every(x => one.contains(document.elementFromPoint(x, (top + bottom) / 2)));
      });\
      """;

  /** All tests share one browser, because it takes longer to start than most of them. */
  private record SharedBrowser(NameProxy names, ChromeDriver driver, String blankTab)
      implements AutoCloseable {
    static SharedBrowser start() {
      try {
        NameProxy names = new NameProxy();
        try {
          ChromeDriver driver = Browser.start(names);
          driver.manage().window().setSize(new Dimension(1400, 1200));
          return new SharedBrowser(names, driver, driver.getWindowHandle());
        } catch (RuntimeException e) {
          names.close();
          throw e;
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public void close() throws IOException {
      driver.quit();
      names.close();
    }
  }

  private ChromeDriver browser;
  private String blankTab;

  @Override
  public void beforeEach(ExtensionContext context) {
    SharedBrowser shared =
        context
            .getRoot()
            .getStore(ExtensionContext.Namespace.GLOBAL)
            .computeIfAbsent(
                SharedBrowser.class, key -> SharedBrowser.start(), SharedBrowser.class);
    blankTab = shared.blankTab();
    browser = shared.driver();
    browser.switchTo().newWindow(WindowType.TAB);
  }

  /** The login ends with the tab, but a trusted policy would outlast it. */
  @Override
  public void afterEach(ExtensionContext context) {
    if (browser == null) {
      return;
    }
    try {
      browser.executeScript("if (location.protocol === 'http:') localStorage.clear()");
    } finally {
      browser.close();
      browser.switchTo().window(blankTab);
    }
  }

  ChromeDriver browser() {
    return browser;
  }

  /** The selector of a panel by its title, or of a row by its name. */
  static String keyed(String key) {
    return " [data-key='" + key + "']";
  }

  List<?> accessibilityViolations() throws IOException {
    return accessibilityViolations("");
  }

  /** Checks only one part, for pages on which other tests have left long tables. */
  List<?> accessibilityViolations(String selector) throws IOException {
    if (!isTrue("'axe' in window")) {
      try (InputStream in = WebPage.class.getResourceAsStream(AXE)) {
        browser.executeScript(new String(in.readAllBytes(), StandardCharsets.UTF_8));
      }
    }
    // The default of 30 s is too short on a busy machine.
    browser.manage().timeouts().scriptTimeout(Eventually.DEADLINE);
    return (List<?>) browser.executeAsyncScript(LOOK, selector);
  }

  /** Lets the next write reach the node, and drops its response. */
  void loseNextWrite() {
    browser.executeScript(
        """
        const real = window.fetch;
        window.fetch = async (url, options) => {
          const response = await real(url, options);
          if (options.method === 'GET') return response;
          window.fetch = real;
          throw new TypeError('Failed to fetch');
        };
        """);
  }

  void emulatePhone() {
    emulateWindow(400, 800);
  }

  void emulateWindow(int width, int height) {
    browser.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
  }

  void emulateZone(String zone) {
    browser.executeCdpCommand("Emulation.setTimezoneOverride", Map.of("timezoneId", zone));
  }

  boolean fitsPhone() {
    return isTrue("document.documentElement.scrollWidth <= 400");
  }

  /** Whether there are such elements, and each can be clicked without scrolling. */
  boolean isInSight(String selector) {
    return Boolean.TRUE.equals(browser.executeScript(IN_SIGHT, selector));
  }

  private boolean isTrue(String expression) {
    return Boolean.TRUE.equals(browser.executeScript("return " + expression));
  }

  void logIn(Server server) {
    logIn(server, Admin.NAME, Admin.password());
    see("Overview");
  }

  void logIn(Server server, String name, String password) {
    browser.get(server.url() + "/parley/");
    fill(".login", "Username", name);
    fill(".login", "Password", password);
    press("Log in");
  }

  void open(String view, String text) {
    click("nav a[href='#" + view + "']");
    find("nav a[href='#" + view + "'][aria-current]");
    see(text);
  }

  void see(String text) {
    see("main", text);
  }

  void see(String selector, String text) {
    eventually(text, () -> text(selector), shown -> shown.contains(text));
  }

  void seeMatch(String selector, String regex) {
    eventually(regex, () -> text(selector), shown -> shown.matches("(?s)" + regex));
  }

  String text(String selector) {
    return find(selector).getDomProperty("innerText");
  }

  WebElement find(String selector) {
    return eventually(selector, () -> browser.findElement(By.cssSelector(selector)), found -> true);
  }

  void click(String selector) {
    eventually(selector, () -> click(find(selector)));
  }

  /** The driver does not scroll to an element that lies behind the buttons of a long dialog. */
  private void click(WebElement element) {
    browser.executeScript("arguments[0].scrollIntoView({block: 'nearest'})", element);
    element.click();
  }

  void press(String label) {
    press("body", label);
  }

  void press(String within, String label) {
    eventually(
        label,
        () -> {
          WebElement button = find(within).findElement(By.xpath(".//button[.='" + label + "']"));
          assertTrue(button.isEnabled());
          click(button);
        });
  }

  void choose(String label, String option) {
    String path = ".//label[span='%s']//option[starts-with(., '%s')]".formatted(label, option);
    find("main").findElement(By.xpath(path)).click();
  }

  void fill(String within, String label, String text) {
    WebElement input =
        find(within).findElement(By.xpath(".//label[starts-with(., '" + label + "')]/input"));
    input.clear();
    input.sendKeys(text);
  }
}

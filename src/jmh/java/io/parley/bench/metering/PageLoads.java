package io.parley.bench.metering;

import io.parley.it.page.Browser;
import io.parley.it.page.NameProxy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.openqa.selenium.chrome.ChromeDriver;

/** Times the customer's page in Chromium. */
final class PageLoads {
  private static final String UNTIL_SHOWN =
      """
      const done = arguments[0];
      const parts = ['canvas', ...['Totals by group', 'Statements by period', 'Entries found']
          .map(label => `[aria-label="${label}"] td`)];
      const check = () => parts.every(part => document.querySelector(part))
          ? done(performance.now()) : requestAnimationFrame(check);
      check();
      """;

  private PageLoads() {}

  /** For each URL, the time from the navigation until the chart and all tables are shown. */
  static List<Double> millis(List<String> urls) throws IOException {
    try (NameProxy names = new NameProxy()) {
      ChromeDriver browser = Browser.start(names);
      try {
        List<Double> times = new ArrayList<>();
        for (String url : urls) {
          // A URL that differs only in its fragment would not load the page again.
          browser.get("about:blank");
          browser.get(url);
          times.add(((Number) browser.executeAsyncScript(UNTIL_SHOWN)).doubleValue());
        }
        return times;
      } finally {
        browser.quit();
      }
    }
  }
}

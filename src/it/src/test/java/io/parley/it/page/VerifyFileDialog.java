package io.parley.it.page;

import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** The steps of a customer who has the page check a file. */
@NullMarked
record VerifyFileDialog(WebPage page) {
  static final String RESULT = ".receipt";

  /**
   * @param trusted keys, or a policy
   */
  void open(StubNode node, String trusted) {
    // Only the WAR has the chart library.
    node.responses.put("uPlot.esm.js", "export default {}");
    page.browser().get("http://127.0.0.1:" + node.port() + "/index.html");
    page.press("Verify a file");
    page.press("Trusted keys");
    page.find("[name=trust]").sendKeys(trusted);
    page.press("Save");
  }

  /** Chooses the file, and waits for each text. */
  void check(Path file, String... texts) {
    page.find("[type=file]").sendKeys(file.toString());
    for (String text : texts) {
      page.see(RESULT, text);
    }
  }
}

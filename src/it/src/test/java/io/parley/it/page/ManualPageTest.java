package io.parley.it.page;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.Tier;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.By;

/** The manual as a node serves it. */
@NullMarked
@Tag(Tier.FULL)
class ManualPageTest {
  @RegisterExtension final WebPage page = new WebPage();

  private final StubNode node = new StubNode();

  ManualPageTest() throws IOException {
    Properties marked = new Properties();
    try (InputStream in = resource("maven/org.webjars.npm/marked/pom.properties")) {
      marked.load(in);
    }
    String version = marked.getProperty("version");
    try (InputStream in = resource("resources/webjars/marked/" + version + "/lib/marked.esm.js")) {
      node.responses.put("marked.esm.js", new String(in.readAllBytes(), UTF_8));
    }
  }

  private static InputStream resource(String name) {
    return requireNonNull(ManualPageTest.class.getResourceAsStream("/META-INF/" + name), name);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private String address(String path) {
    return "http://127.0.0.1:" + node.port() + "/page/" + path;
  }

  @Test
  void theContentsLeadToATutorial() throws IOException {
    for (String file : List.of("README.md", "tutorials/replication.md")) {
      Path source = Path.of("src/docs", file);
      node.responses.put(source.getFileName().toString(), Files.readString(source));
    }
    page.browser().get(address("manual.html"));
    page.click("main a[href$='replication.md']");
    page.see("h1", "Tutorial: split a cluster");
    page.see("pre", "mvn -Prun package");
    assertEquals(List.of(), page.accessibilityViolations());
  }

  @Test
  void onlyLinksThatLeadSomewhereRemain() {
    node.responses.put(
        "a.md",
        """
        # A
        ## 1. The node's `log`
        [section](#1-the-nodes-log), [page](../reference/b.md#c), [source](../../main/A.java),
        http://proxy:3128 and %s

        ![A chart](../pictures/a.png)
        """
            .formatted(address("")));
    page.browser().get(address("manual.html?page=guides/a.md"));
    assertEquals("1-the-nodes-log", page.find("h2").getDomAttribute("id"));
    assertEquals(
        List.of(
            address("manual.html?page=guides/a.md#1-the-nodes-log"),
            address("manual.html?page=reference/b.md#c"),
            address("")),
        page.browser().findElements(By.cssSelector("main a")).stream()
            .map(link -> link.getDomProperty("href"))
            .toList());
    assertEquals(
        "src/main/A.java in Parley’s source", page.find(".source").getDomAttribute("title"));
    assertEquals(address("docs/pictures/a.png"), page.find("main img").getDomProperty("src"));
  }

  @Test
  void anAddressOutsideTheManualIsNotRead() {
    page.browser().get(address("manual.html?page=../../api/v1/registers/a.md"));
    page.see("The manual has no page");
    assertEquals(List.of(), node.requests);
  }
}

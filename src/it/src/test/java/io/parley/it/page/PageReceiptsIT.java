package io.parley.it.page;

import static io.parley.it.page.WebPage.keyed;
import static io.parley.it.support.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.Tier;
import io.parley.it.cluster.ClusterTest;
import io.parley.it.support.NodeClient;
import io.parley.tlog.Policy;
import io.parley.tlog.Receipt;
import jakarta.json.JsonObject;
import java.io.FileFilter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Verifies the receipts of running nodes in a browser. {@link VerifyDialogTest} has the bad ones.
 */
@NullMarked
@Tag(Tier.DEFAULT)
class PageReceiptsIT extends ClusterTest {
  private static final String RECEIPT = ".receipt";
  private static final String TRUST = "[aria-label='Trusted keys']";

  @RegisterExtension final WebPage page = new WebPage();

  @Test
  void anEntryIsVerifiedWithTheNodesKeysThenWithRememberedOnes(@TempDir Path downloads)
      throws IOException {
    NodeClient writer = cluster.client(1);
    String payload = "{\"total\": 12345678901234567890,\n \"for\": \"Zoë\"}";
    JsonObject entry =
        writer
            .call("POST", "/streams/receipts/entries", NodeClient.JSON, payload)
            .expect(201)
            .json();
    String path = entry.getString("origin") + "/" + entry.get("sequence");
    eventually(
        "both witnesses",
        () ->
            cluster
                .client(0)
                .call("GET", "/log/entries/" + path + "/receipt?witnesses=2", null, null)
                .expect(200));
    String policy = writer.call("GET", "/tlog/policy?quorum=2", null, null).expect(200).body();

    page.logIn(cluster.server(0));
    verify(path);
    page.seeMatch(
        RECEIPT,
        ".*Verified only with keys from n1.*weaker.*Stream\\s+receipts\\s+Writer\\s+admin.*");
    page.seeMatch(RECEIPT, ".*n2, the log’s writer.*witness/n1 at \\d.*witness/n3 at \\d.*");
    assertEquals(List.of(), page.accessibilityViolations());

    page.press(RECEIPT, "Trusted keys");
    trust("nonsense");
    page.see(TRUST, "Line 1: key: got “nonsense”");
    trust(policy.replace("log parley/n2", "# "));
    page.see(RECEIPT, "Unknown key");
    page.press(RECEIPT, "Trusted keys");
    trust(policy);
    page.see(RECEIPT, "Verified with your trusted keys");

    page.browser().navigate().refresh();
    verify(path);
    page.see(RECEIPT, "Verified with your trusted keys");
    page.browser()
        .executeCdpCommand(
            "Browser.setDownloadBehavior",
            Map.of("behavior", "allow", "downloadPath", downloads.toString()));
    page.press("Download receipt");
    FileFilter complete = one -> one.getName().endsWith(".tlog-proof") && one.length() > 0;
    Path file =
        eventually(
            "the download",
            () -> downloads.toFile().listFiles(complete),
            found -> found.length == 1)[0]
            .toPath();
    assertArrayEquals(
        payload.getBytes(UTF_8),
        Receipt.parse(Files.readString(file)).verify(Policy.parse(policy)).payload());

    page.press(RECEIPT, "Trusted keys");
    trust("");
    page.see(RECEIPT, "Verified only with keys from n1");
  }

  private void verify(String path) {
    // The list of streams moves the entries down when it arrives.
    page.open("streams", "Last write");
    page.click(keyed(path));
    page.press(".details", "Verify");
  }

  private void trust(String text) {
    page.browser()
        .executeScript("arguments[0].value = arguments[1]", page.find("[name=trust]"), text);
    page.press(TRUST, "Save");
  }
}

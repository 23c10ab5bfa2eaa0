package io.parley.it.page;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.cli.SampleLog;
import io.parley.cli.signer.SiteCase;
import io.parley.cli.signer.SiteCases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The page judges the {@link SiteCases} as the commands do. */
@NullMarked
class PageSiteSignaturesTest {
  private static final String VERIFIED = "Verified with your trusted keys";
  private static final String FAILED = "Verification failed";
  private static final String NOT_PROVED = "Not proved";
  private static final String VERIFY =
      """
      const [file, policy, requireSites, trusted] = arguments;
      return import('/page/statement/report.js')
        .then(({verifyStatement}) => verifyStatement(file, policy, {requireSites, trusted}))
        .then(report => report.textContent);
      """;

  @RegisterExtension final WebPage page = new WebPage();

  @Test
  void thePageAgreesWithTheCommands(@TempDir Path folder) throws IOException {
    List<SiteCase> cases = SiteCases.in(folder);
    SiteCase honest = cases.get(0);
    String policy = Files.readString(honest.policy());
    try (StubNode node = new StubNode()) {
      VerifyFileDialog dialog = new VerifyFileDialog(page);
      dialog.open(node, policy);
      assertAll(cases.stream().map(one -> () -> judge(one)));
      expect(honest, report(honest, policy, true, false), "Verified with the issuer’s keys");
      expect(
          honest, report(honest, SampleLog.POLICY, false, true), VERIFIED, "no key of site berlin");
      expect(honest, report(honest, SampleLog.POLICY, true, true), NOT_PROVED, "no key of site");
      String swapped = policy.replace("log ", "site rome ").replace("site berlin", "log");
      expect(honest, report(honest, swapped, false, true), FAILED, "receipts.opening: Unknown key");

      String bare = Files.readString(honest.file()).replaceFirst(",\"entryReceipts\".*", "}");
      dialog.check(
          Files.writeString(folder.resolve("bare.json"), bare), VERIFIED, "7 entries absent");
      page.find("[name=requireSites]").click();
      page.see(VerifyFileDialog.RESULT, "A site’s signature is required");
      page.see(VerifyFileDialog.RESULT, NOT_PROVED);
      dialog.check(honest.file(), VERIFIED, honest.texts().get(0));
      assertEquals(List.of(), page.accessibilityViolations());
    }
  }

  private void judge(SiteCase one) throws IOException {
    String policy = Files.readString(one.policy());
    String title =
        switch (one.outcome()) {
          case SIGNED, NOT_ALL_SIGNED -> VERIFIED;
          case PARTLY_CHECKED -> "Partly verified";
          case FALSE -> FAILED;
        };
    expect(one, report(one, policy, false, true), title, one.texts().toArray(String[]::new));
    String required =
        switch (one.outcome()) {
          case SIGNED -> VERIFIED;
          case PARTLY_CHECKED -> NOT_PROVED;
          case NOT_ALL_SIGNED, FALSE -> FAILED;
        };
    expect(one, report(one, policy, true, true), required);
  }

  private String report(SiteCase one, String policy, boolean required, boolean trusted)
      throws IOException {
    return String.valueOf(
        page.browser()
            .executeScript(VERIFY, Files.readString(one.file()), policy, required, trusted));
  }

  private static void expect(SiteCase one, String report, String title, String... texts) {
    assertTrue(
        report.startsWith(title) && Stream.of(texts).allMatch(report::contains),
        one + ": " + report);
  }
}

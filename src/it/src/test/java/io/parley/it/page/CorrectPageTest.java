package io.parley.it.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.Tier;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The dialog that corrects an entry asks before a changed name stays with the old customer. */
@NullMarked
@Tag(Tier.FULL)
class CorrectPageTest {
  /** Opens the dialog for an entry with the key ann, at a node that wants to be given a key. */
  private static final String OPEN =
      """
      const done = arguments[0];
      window.written = [];
      window.fetch = async (url, {method, body}) => {
        if (method === 'GET') {
          return new Response('{"Customer":"ann"}', {headers: {'Parley-Key': 'ann'}});
        }
        const change = JSON.parse(body);
        if (!String(url).includes('dryRun')) {
          written.push(`${change.key} ${change.text}`);
        }
        const outcome = change.op === 'void' ? 'voided' : 'key' in change ? 'replaced' : 'refused';
        return Response.json({outcome, was: 'original', replaces: {origin: 'n1', sequence: 0}});
      };
      Promise.all([import('/page/view.js'), import('/page/correction/form.js')]).then(([{View}, {correctButton}]) => {
        const main = document.body.appendChild(document.createElement('main'));
        const view = new View(main, {may: () => true, mayAppend: () => true}, () => {});
        view.show(correctButton(view, {stream: 'orders', origin: 'n1', sequence: 0}));
        done();
      });
      """;

  @RegisterExtension final WebPage page = new WebPage();

  private final StubNode node = new StubNode();

  CorrectPageTest() throws IOException {}

  @BeforeEach
  void changeTheCustomer() {
    page.browser().get("http://127.0.0.1:" + node.port() + "/blank.html");
    page.browser().executeAsyncScript(OPEN);
    page.press("Correct");
    page.fill("dialog", "Customer", "bob");
    page.fill("dialog", "Reason", "typo");
    page.press("dialog", "Replace");
    page.see("the event would stay with “ann”");
    assertEquals(List.of(), written());
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private Object written() {
    return page.browser().executeScript("return written");
  }

  @Test
  void theAnswerKeepsTheKey() {
    page.press("Keep the customer");
    page.see("The event is replaced");
    assertEquals(List.of("ann {\"Customer\":\"bob\"}"), written());
  }

  @Test
  void afterCancellingTheEventCanBeMoved() {
    page.press("dialog[aria-label='Keep the customer?']", "Cancel");
    page.fill("dialog", "Key", "bob");
    page.press("dialog", "Replace");
    page.see("The event is replaced");
    assertEquals(List.of("bob {\"Customer\":\"bob\"}"), written());
  }
}

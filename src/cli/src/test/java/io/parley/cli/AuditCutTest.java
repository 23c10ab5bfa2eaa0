package io.parley.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Audits of logs that retention has cut. */
@NullMarked
class AuditCutTest extends AuditFixture {
  @BeforeEach
  void respondAsACutNode() {
    node.missingTile = 410;
  }

  private SampleLog copy() {
    return new SampleLog(folder.resolve("copy"), 1);
  }

  @ParameterizedTest
  @CsvSource({"1300,256,0", "1300,768,1", "1300,1280,1", "1024,1024,1"})
  void whatRemainsIsCheckedAtANodeAPlainServerOrAFolder(int size, int first, int levels)
      throws IOException {
    log.growTo(size, "a").cut(first, levels);
    String[] result = {
      "ok " + log.name,
      "entries 0 to %s are cut and were not checked".formatted(first - 1),
      " %s entries checked; %s cut entries not checked".formatted(size - first, first)
    };
    audit(node.url()).expect(5, "UNCHECKED", result[1], "0 of 1 logs", "--partial");
    audit(node.url()).expect(5);
    audit(node.url(), "--partial").expect(0, result).expect(0, "read from the cut");
    audit(log.folder, "--full").expect(0, result);
    node.missingTile = 404;
    audit(node.url() + "/" + log.origin, "--full").expect(0, result);
    audit(node.url(), "--full").expect(3, "000: not found");
  }

  @Test
  void keptTilesLinkAnEarlierHead() throws IOException {
    audit(log.growTo(300, "a").folder).expect(0);
    log.growTo(900, "a").cut(768, 0);
    audit(node.url(), "--partial").expect(0, "grew from 300", "entries 300 to 767 are cut");
  }

  @Test
  void aPrunedLinkIsReportedUntilAnotherSourceProvesIt() throws IOException {
    audit(log.growTo(800, "a").folder).expect(0);
    log.growTo(1100, "a").cut(1024, 1);
    audit(node.url()).expect(5, "UNLINKED", "768 of the 800");
    audit(node.url()).expect(5, "UNLINKED", "768 of the 800");
    audit(node.url(), "--partial")
        .expect(0, "UNLINKED", "768 of the 800", "768 to 799 may have been rewritten", "had 800");
    audit(node.url()).expect(0, "heads of size [800]", "1 log not fully linked");
    assertFalse(audit(copy().growTo(1100, "a").folder).expect(0).out().contains("linked"));
  }

  @Test
  void aRewriteUnderAPrunedTileIsNamedAsPossibleAndFoundAtAnotherSource() throws IOException {
    audit(log.growTo(300, "a").folder).expect(0);
    audit(copy().growTo(299, "a").growTo(600, "b").cut(512, 1).folder)
        .expect(5, "256 to 299 may have been rewritten");
    audit(copy().growTo(299, "a").growTo(600, "b").folder).expect(1, "CONTRADICTION");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 767})
  void upperTilesExposeARewriteBelowTheCut(int common) throws IOException {
    audit(log.growTo(800, "a").folder).expect(0);
    audit(copy().growTo(common, "a").growTo(1100, "b").cut(1024, 1).folder)
        .expect(1, "CONTRADICTION");
  }

  @Test
  void aNodeThatBeganAtTheCutLinksLess() throws IOException {
    audit(log.growTo(66_000, "a").folder).expect(0);
    log.growTo(131_400, "a").cut(131_328, 2);
    audit(log.folder, "--partial")
        .expect(0, "65536 of the 66000", "66000 to 131327 are cut", " 72 entries checked");
  }

  @Test
  void aLaterFailureDoesNotHideAPrunedLink() throws IOException {
    audit(log.growTo(300, "a").folder).expect(0);
    Files.delete(log.growTo(600, "a").cut(512, 1).folder.resolve("tile/entries/002.p/88"));
    audit(log.folder).expect(5, "UNLINKED", "UNAVAILABLE");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"0/001", "0/001 entries/001", "entries/003", "1/000.p/4", "entries/004.p/76"})
  void onlyAPrefixMayBeGone(String tiles) throws IOException {
    audit(log.growTo(300, "a").folder).expect(0);
    log.growTo(1100, "a");
    for (String tile : tiles.split(" ", -1)) {
      Files.delete(log.folder.resolve("tile/" + tile));
    }
    audit(node.url(), "--retry", "0s").expect(3, "HTTP 410, but not in a cut prefix");
  }

  @Test
  void tamperingWithWhatRemainsFails() throws IOException {
    log.growTo(900, "a").cut(512, 1);
    for (String path : List.of("tile/1/000.p/3", "tile/0/002", "tile/entries/002")) {
      byte[] bytes = Files.readAllBytes(log.folder.resolve(path));
      bytes[9] ^= 1;
      log.write(path, bytes);
      audit(log.folder).expect(1, "FAILED", path);
      bytes[9] ^= 1;
      log.write(path, bytes);
    }
  }

  @ParameterizedTest
  @CsvSource({"1024,1100", "1280,1300"})
  void theLogIsCutDuringTheAuditEvenBeyondItsHead(int first, int auditedSize) {
    log.growTo(1100, "a");
    node.next(
        "/" + log.origin + "/tile/entries/" + (first > 1100 ? "004.p/76" : "002"),
        exchange -> {
          log.growTo(1300, "a").cut(first, 0);
          MockNode.response(410, "{}").handle(exchange);
        });
    audit(node.url(), "--partial")
        .expect(0, ": " + auditedSize + " entries", "to " + (first - 1) + " are cut");
  }

  @Test
  void aStateWithoutSubtreesLinksNothingAndSaysSo() throws IOException {
    audit(log.growTo(300, "a").folder).expect(0);
    editState(stored -> stored.keySet().removeAll(Set.of("subtrees", "unlinked")));
    audit(log.growTo(600, "a").cut(512, 1).folder).expect(5, "Entries 0 to 299 may have");
  }

  @ParameterizedTest
  @ValueSource(strings = {"?", "AAAA", "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA="})
  void damagedSubtreesAreNoContradiction(String roots) throws IOException {
    audit(log.growTo(4, "a").folder).expect(0);
    editState(
        stored -> {
          JsonObject subtrees = stored.getAsJsonObject("subtrees");
          subtrees.addProperty(subtrees.keySet().iterator().next(), roots);
        });
    audit(log.folder).expect(2, "not the state of an audit");
  }

  private void editState(Consumer<JsonObject> change) throws IOException {
    JsonObject json = JsonParser.parseString(Files.readString(state)).getAsJsonObject();
    change.accept(json.getAsJsonObject("logs").getAsJsonObject(log.name));
    Files.writeString(state, json.toString());
  }
}

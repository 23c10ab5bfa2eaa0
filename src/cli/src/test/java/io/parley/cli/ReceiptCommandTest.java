package io.parley.cli;

import static io.parley.client.testing.LoopbackCluster.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.parley.cli.remote.EntryName;
import io.parley.cli.remote.Fields;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@NullMarked
class ReceiptCommandTest extends CommandFixture {
  private String line;
  private String entry;
  private Path saved;

  @BeforeEach
  void append() {
    piped("\"tea\"\n\"cake\"\n", "append orders").expect(0);
    line = parley("tail orders -n 1 --json").expect(0).out();
    entry = EntryName.textOf(Fields.parse(line).orElseThrow());
    saved = folder.resolve("cake.tlog-proof");
  }

  private Run verify() throws IOException {
    Path policy = folder.resolve("policy");
    try (InputStream in =
        URI.create(cluster.url("n1") + "/parley/api/v1/tlog/policy").toURL().openStream()) {
      Files.write(policy, in.readAllBytes());
    }
    return Run.of("verify", saved, "--policy", policy);
  }

  @Test
  void aSavedReceiptVerifies() throws IOException {
    parley("receipt --witnesses 1", entry, "-o", saved).expect(0, "Saved the receipt of " + entry);
    verify().expect(0, "proved", "\"cake\"");
    parley("receipt", entry, "-o", saved).expect(2, "--force");
    parley("receipt --no-payload --force", entry, "-o", saved).expect(0);
    verify().expect(0, "not in this receipt");
  }

  @Test
  void everyFormOfTheEntryPrintsTheSameReceipt() throws IOException {
    String receipt = parley("receipt", entry).expect(0).out();
    Files.writeString(saved, receipt);
    verify().expect(0, "\"cake\"");
    assertEquals(receipt, parley("receipt " + entry.replace('/', ' ')).expect(0).out());
    assertEquals(receipt, parley("receipt", line).expect(0).out());
    assertEquals(receipt, piped(line, "receipt - -o -").expect(0).out());
    assertEquals(receipt, piped(entry + "\r\n", "receipt -").expect(0).out());
    assertEquals(
        receipt, Fields.parse(parley("receipt --json", entry).out()).orElseThrow().text("receipt"));
  }

  @Test
  void anythingButOneEntryIsExplained() {
    parley("receipt 7").expect(2, "ORIGIN/SEQUENCE");
    parley("receipt n1/7").expect(2, "16 lower-case hex digits");
    parley("receipt", entry.replace('/', '~')).expect(2, "ORIGIN/SEQUENCE");
    parley("receipt", "{\"appended\":2}").expect(2, "origin and sequence");
    piped(line + line, "receipt -").expect(2, "several lines");
    piped("", "receipt -").expect(2, "empty");
  }

  @Test
  void withoutAReceiptThereIsNoFile() {
    parley("receipt", entry + "99", "-o", saved).expect(6);
    parley("receipt --witnesses 2 --retry 0s", entry, "-o", saved).expect(7, "of 2 witnesses");
    cluster.next("/log/entries/" + entry + "/receipt", json(200, "<html>"));
    parley("receipt", entry, "-o", saved).expect(3, "not a receipt");
    assertFalse(Files.exists(saved));
  }

  @Test
  void onlyACopyHasAnOriginal() {
    parley("receipt --original", entry, "-o", saved).expect(2, "not a copy");
    assertFalse(Files.exists(saved));
  }
}

package io.parley.it.cluster;

import static io.parley.it.support.Eventually.eventually;

import io.parley.cli.Run;
import io.parley.it.Tier;
import io.parley.it.support.Admin;
import io.parley.it.support.NodeClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command line against real nodes. */
@NullMarked
@Tag(Tier.DEFAULT)
@Order(Integer.MAX_VALUE) // Other tests read the whole log, and count the commits in it.
class AuditorIT extends ClusterTest {
  @TempDir Path folder;

  @Test
  void aReceiptIsVerifiedAndAnotherNodeProvesThatTheLogGrew() throws IOException {
    NodeClient writer = cluster.client(0);
    writer.appendLines(Collections.nCopies(300, "{}"));
    long first = writer.append("{\"tea\":1}").getJsonNumber("sequence").longValue();
    Path receipt = receipt(1, first);
    Run.of("verify", receipt, "--policy", download(1, "/tlog/policy"))
        .expect(0, "proved: entry " + first, "writer     admin", "{\"tea\":1}", "parley/witness/");
    String log = "ok parley/" + writer.origin() + ": ";
    audit(1, "/parley/api/v1/tlog/" + writer.origin(), "")
        .expect(0, log + (first + 1) + " entries");

    writer.append("{\"tea\":2}");
    receipt(2, first + 1);
    // Earlier tests may leave logs of lost databases, which are signed and cosigned later.
    audit(2, "", "?quorum=none")
        .expect(0, log + (first + 2) + " entries, grew from " + (first + 1));
  }

  private Path receipt(int node, long sequence) throws IOException {
    return download(
        node,
        "/log/entries/%s/%s/receipt?witnesses=2".formatted(cluster.client(0).origin(), sequence));
  }

  private Path download(int node, String path) throws IOException {
    String body =
        eventually(
                path,
                () -> cluster.client(node).call("GET", path, null, null),
                response -> response.status() == 200)
            .body();
    return Files.writeString(Files.createTempFile(folder, "", ""), body);
  }

  private Run audit(int node, String path, String quorum) throws IOException {
    return Run.of(
        "audit",
        cluster.server(node).url() + path,
        "--policy",
        download(node, "/tlog/policy" + quorum),
        "--state",
        folder.resolve("state"),
        "--user",
        Admin.NAME,
        "--password-file",
        Admin.file());
  }
}

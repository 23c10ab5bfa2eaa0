package io.parley.it.upgrade;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.cli.Run;
import io.parley.client.Outbox;
import io.parley.client.Parley;
import io.parley.it.server.Server;
import io.parley.it.support.Admin;
import io.parley.it.support.FeedConsumer;
import io.parley.it.support.LogEntry;
import io.parley.it.support.NodeClient;
import io.parley.it.support.SignedHeads;
import io.parley.released.SavedFiles;
import io.parley.tlog.Policy;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullMarked;

/** Today's command line and client go on where the released {@link SamplePrograms} stopped. */
@NullMarked
record ContinuedPrograms(Server server, SavedFiles saved) {

  Run parley(Object... arguments) {
    Map<String, String> login =
        Map.of(
            "PARLEY_URL",
            server.url(),
            "PARLEY_USER",
            Admin.NAME,
            "PARLEY_PASSWORD",
            Admin.password());
    return Run.in(login, false, arguments);
  }

  void assertAppendAndTailContinue() throws IOException {
    String stream = SamplePrograms.STREAM;
    String added = "{\"name\":\"Eve\"}\n";
    Files.writeString(saved.appended(), added, StandardOpenOption.APPEND);
    // The file was recorded under another path, and three rows may be equal by chance.
    parley("append", stream, saved.appended(), "--key-field", "name", "--overlap", "same")
        .expect(0, "skipped 3");
    assertEquals(SamplePrograms.LINES + added, parley("tail", stream, "--raw").expect(0).out());
    assertEquals(
        added, parley("tail", stream, "--raw", "--cursor-file", saved.cursor()).expect(0).out());
  }

  void assertTheProcessorContinues() {
    List<String> handled = new CopyOnWriteArrayList<>();
    try (Parley parley = connect()) {
      SampleApplication.countOrders(parley, entry -> handled.add(entry.key().orElseThrow()));
      assertEquals(List.of("customer-3"), handled);
      assertEquals(
          Map.of("customer-1", 1L, "customer-2", 3L, "customer-3", 1L),
          parley.group("billing").read(SampleApplication.COUNTS));
    }
  }

  void assertTheOutboxIsSent() throws InterruptedException {
    FeedConsumer refunds = new FeedConsumer("stream=refunds");
    try (Parley parley = connect()) {
      Outbox outbox = SampleApplication.outbox(parley, saved.applicationUrl());
      Thread sender = new Thread(outbox, "outbox");
      sender.start();
      try (outbox) {
        eventually(
            "the refund", () -> refunds.drain(server.client()).items(), items -> !items.isEmpty());
      }
      sender.join();
    }
    List<JsonObject> sent = refunds.drain(server.client()).items();
    assertEquals(
        List.of("tea: a refund"),
        sent.stream().map(item -> item.getString("key") + ": " + item.getString("text")).toList());
  }

  /** The old policy also shows that the node still has its signing key. */
  void assertTheAuditContinues() throws IOException {
    NodeClient node = server.client();
    SignedHeads.awaitOwn(node);
    Run audit =
        parley(
                "audit",
                server.url(),
                "--policy",
                saved.policyWithoutWitnesses(),
                "--state",
                saved.auditState())
            .expect(0, "grew from", "unchanged", "3 of 3 logs verified");
    // Only the log of the node's new incarnation is new to the auditor.
    assertEquals(
        1, audit.out().lines().filter(line -> line.contains("read from")).count(), audit.out());
    String recorded =
        node.entries().stream()
            .map(LogEntry::origin)
            .filter(one -> one.startsWith("n1~"))
            .findFirst()
            .orElseThrow();
    Policy policy = Policy.parse(Files.readString(saved.policyWithoutWitnesses()));
    assertEquals(
        "customer-1", SignedHeads.verify(node, recorded, SampleStreams.ARCHIVED, policy).key());
  }

  /** The release made the first two statements, and today's node the third. */
  void assertEveryStatementIsProved() {
    recompute("usage", SampleViews.MONTH)
        .expect(0, "recomputed 5 of its 5", "recomputed 2 of its 2");
    for (int number : List.of(1, 2, 3)) {
      Path file = saved.folder().resolve("today-" + number + ".json");
      Object[] options = {"--key=acme", "--entries", "--receipt", file};
      parley("statement", "usage", SampleViews.MONTH, number, options).expect(0);
      Run.of("verify", file, "--policy", saved.policyWithoutWitnesses())
          .expect(0, "added up   yes");
      Object[] totals = {"--key=acme", "--totals-only", "--force", "--receipt", file};
      parley("statement", "usage", SampleViews.MONTH, number, totals).expect(0);
      Run.of("verify", file, "--policy", saved.policyWithoutWitnesses())
          .expect(0, "signed totals alone");
    }
  }

  Run recompute(String view, String period) {
    SignedHeads.awaitOwn(server.client());
    return parley(
        "recompute",
        server.url(),
        view,
        period,
        "--partial",
        "--policy",
        saved.policyWithoutWitnesses());
  }

  Run requireComplete(String view, String period) {
    SignedHeads.awaitOwn(server.client());
    Object[] options = {"--policy", saved.policyWithSites(), "--partial", "--require-complete"};
    return parley("recompute", server.url(), view, period, options);
  }

  private Parley connect() {
    return Parley.at(URI.create(server.url())).login(Admin.NAME, Admin.password()).connect();
  }
}

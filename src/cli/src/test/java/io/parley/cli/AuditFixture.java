package io.parley.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A mock node with one log, and an auditor's files. */
@NullMarked
abstract class AuditFixture {
  @TempDir Path folder;
  MockNode node;
  SampleLog log;
  Path policy;
  Path state;

  @BeforeEach
  void startNode() throws IOException {
    node = new MockNode(Files.createDirectory(folder.resolve("node")));
    log = new SampleLog(node.folder, 1);
    policy = Files.writeString(folder.resolve("policy"), SampleLog.POLICY);
    state = folder.resolve("state.json");
  }

  @AfterEach
  void stopNode() {
    node.close();
  }

  Run audit(Object source, Object... options) {
    return Run.of(arguments(source), options);
  }

  Object[] arguments(Object source) {
    return new Object[] {"audit", source, "--policy", policy, "--state", state};
  }
}

package io.parley.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.parley.cli.remote.Fields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class PolicyCommandTest extends CommandFixture {
  @Test
  void thePolicyIsPrintedOrSavedButNotReplacedUnasked() throws IOException {
    Path file = folder.resolve("policy");
    String policy = parley("policy").expect(0, "log parley/n1").out();
    assertEquals(policy, Fields.parse(parley("policy --json").out()).orElseThrow().text("policy"));
    parley("policy -o", file).expect(0, "Saved the policy in " + file);
    parley("policy --quorum none -o", file).expect(2, "add --force");
    assertEquals(policy, Files.readString(file));
  }

  @Test
  void theNodeChecksTheQuorum() {
    Path file = folder.resolve("policy");
    parley("policy --quorum none").expect(0, "quorum none");
    parley("policy --quorum most -o", file).expect(2, "quorum", "most");
    assertFalse(Files.exists(file));
  }
}

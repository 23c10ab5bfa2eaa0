package io.parley.cli;

import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.UserFiles;
import io.parley.tlog.Policy;
import io.parley.tlog.VerifierKey;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The keys that the user trusts. A command never takes keys from what it is checking. */
final class TrustOptions {
  @Option(
      names = "--policy",
      paramLabel = "FILE",
      description =
          "The trusted log keys, witnesses and quorum (C2SP tlog-policy). Fetch one with parley policy.")
  @Nullable Path file;

  @Option(
      names = "--key",
      paramLabel = "VKEY",
      description =
          "Instead of a policy: trust this key of a log or a node, and require no witness.")
  @Nullable String key;

  boolean given() {
    return file != null || key != null;
  }

  Policy policy() {
    if (file != null && key == null) {
      return UserFiles.parse(file, Policy::parse);
    }
    if (file != null || key == null) {
      throw CommandException.usage("give either --policy FILE or --key VKEY");
    }
    try {
      return Policy.of(VerifierKey.parse(key.strip()));
    } catch (IllegalArgumentException e) {
      throw new CommandException(Exit.USAGE, "--key: " + e.getMessage(), e);
    }
  }
}

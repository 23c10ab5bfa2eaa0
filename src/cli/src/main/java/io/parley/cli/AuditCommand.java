package io.parley.cli;

import io.parley.archive.store.S3Store;
import io.parley.cli.support.ConnectionOptions;
import io.parley.cli.support.Terminal;
import io.parley.tlog.Policy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/**
 * Parses the options of {@code parley audit}, opens its target and state, and runs an {@link
 * Audit}.
 */
@Command(
    name = "audit",
    customSynopsis = "parley audit URL (--policy=FILE | --key=VKEY) [OPTIONS]",
    description = {
      "Checks whole logs, and proves that they only grew since last time.",
      "Needs the role parley-auditor, and reads no payload from a node.",
      "In an archive it also checks the bodies, and needs no node.%n"
    })
final class AuditCommand implements Callable<Integer> {
  @ParentCommand @Nullable Main main;

  @Parameters(
      paramLabel = "URL",
      description =
          "A node, for all its logs; one log, at /parley/api/v1/tlog/ORIGIN; an archive, as a folder or s3://BUCKET/PREFIX; or the URL or folder of any C2SP tlog-tiles log.")
  String url = "";

  @Mixin TrustOptions trust = new TrustOptions();

  @Option(
      names = "--state",
      paramLabel = "FILE",
      description =
          "Where heads are remembered; one file for each cluster (default: ${DEFAULT-VALUE}).")
  Path stateFile = Path.of("parley-audit.json");

  @Option(names = "--full", description = "Read all entries, not only the new ones.")
  boolean full;

  @Option(
      names = "--no-bodies",
      description = "In an archive, check only headers, and without --full only the new ones.")
  boolean noBodies;

  @Option(
      names = "--partial",
      description = "Accept that retention has removed entries or hashes before they were checked.")
  boolean partial;

  @Option(
      names = "--forget",
      paramLabel = "LOG",
      description = "First drop what is remembered of this log. Evidence files stay.")
  List<String> forget = new ArrayList<>();

  @Option(
      names = "--progress",
      negatable = true,
      description = "Show a progress bar (default: on a terminal).")
  @Nullable Boolean progress;

  @Mixin ConnectionOptions connection = new ConnectionOptions();

  @Mixin BucketOptions bucket = new BucketOptions();

  @Override
  public Integer call() {
    Terminal terminal = Objects.requireNonNull(main).terminal;
    Policy policy = trust.policy();
    boolean bar = Objects.requireNonNullElse(progress, terminal.interactive());
    try (S3Store store = bucket.open(url, connection, terminal)) {
      AuditTarget target =
          store == null
              ? AuditTarget.of(url, () -> connection.connect(terminal, url))
              : AuditTarget.of(store);
      ArchiveSource archive = target.archive();
      try (AuditState state =
          AuditState.open(stateFile, archive == null ? null : archive.objects().name())) {
        state.forget(forget);
        return new Audit(
                policy,
                state,
                terminal,
                full,
                partial,
                bar,
                connection.retry,
                noBodies ? null : archive)
            .run(target)
            .code;
      }
    }
  }
}

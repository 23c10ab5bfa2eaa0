package io.parley.cli;

import static io.parley.cli.support.CommandException.refuse;

import io.parley.archive.store.S3Store;
import io.parley.cli.signer.SiteOptions;
import io.parley.cli.signer.SiteProofs;
import io.parley.cli.statement.Cause;
import io.parley.cli.statement.Recomputation;
import io.parley.cli.statement.SignedLog;
import io.parley.cli.support.Backoff;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.ConnectionOptions;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Http;
import io.parley.cli.support.Terminal;
import io.parley.cli.support.Workspace;
import io.parley.replica.StreamPattern;
import io.parley.replica.internal.stream.StatementStreams;
import io.parley.tlog.Policy;
import io.parley.tlog.TreeHead;
import io.parley.tlog.VerificationException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/**
 * Implements {@code parley recompute}. It opens the signed logs of a node or an archive, verifies
 * their heads, and hands them to a {@link Recomputation}.
 */
@Command(
    name = "recompute",
    customSynopsis =
        "parley recompute URL VIEW PERIOD [NUMBER] (--policy=FILE | --key=VKEY) [OPTIONS]",
    description = {
      "Computes a period's statements again from the signed logs, and compares every line.",
      "At a node, it needs the role parley-reader and the right to read all streams.%n"
    })
final class RecomputeCommand implements Callable<Integer> {
  /** The memory in which one sort collects records before it uses temporary files. */
  private static final int SORT_BYTES = 32 << 20;

  @ParentCommand @Nullable Main main;

  @Parameters(
      index = "0",
      paramLabel = "URL",
      description = "A node, or an archive as a folder or s3://BUCKET/PREFIX.")
  String url = "";

  @Parameters(index = "1", paramLabel = "VIEW", description = "The view's name.")
  String view = "";

  @Parameters(
      index = "2",
      paramLabel = "PERIOD",
      description = "Such as 2027-01 or 2027-01-05, several with commas, or all.")
  String period = "";

  @Parameters(
      index = "3",
      arity = "0..1",
      paramLabel = "NUMBER",
      description = "One statement (default: all of the period).")
  @Nullable Integer number;

  @Mixin TrustOptions trust = new TrustOptions();

  @Mixin SiteOptions sites = new SiteOptions();

  @Option(
      names = "--require-complete",
      description =
          "With --partial: still fail unless the period counts every entry that the policy's sites have listed in their manifests.")
  boolean complete;

  @Option(
      names = "--partial",
      description =
          "Accept less than a full proof: compare only the lines with the entries that remain, and do not read the sites' manifests.")
  boolean partial;

  @Option(
      names = "--accept",
      paramLabel = "CAUSE",
      split = ",",
      description = "Pass despite this cause, which the report names in brackets.")
  List<String> accept = new ArrayList<>();

  @Option(
      names = "--progress",
      negatable = true,
      description = "Show a progress bar (default: on a terminal).")
  @Nullable Boolean progress;

  @Option(
      names = "--temp-dir",
      paramLabel = "FOLDER",
      description = "Where to keep temporary files (default: the system's folder).")
  Path temporary = Path.of(System.getProperty("java.io.tmpdir"));

  @Mixin ConnectionOptions connection = new ConnectionOptions();

  @Mixin BucketOptions bucket = new BucketOptions();

  @Override
  public Integer call() {
    Terminal terminal = Objects.requireNonNull(main).terminal;
    List<String> periods = period.equals("all") ? List.of() : List.of(period.split(",", -1));
    checkArguments(periods);
    Set<Cause> accepted = accepted();
    Policy policy = trust.policy();
    SiteProofs proofs = sites.proofs(policy);
    refuse(
        complete && !proofs.hasKeys(),
        "--require-complete needs a policy with the keys of sites; fetch one with parley policy --sites");
    boolean visible = Objects.requireNonNullElse(progress, terminal.interactive());
    try (Workspace workspace = new Workspace(temporary, SORT_BYTES, terminal, visible);
        S3Store store = bucket.open(url, connection, terminal)) {
      AuditTarget target =
          store == null
              ? AuditTarget.of(url, () -> connection.connect(terminal, url))
              : AuditTarget.of(store);
      var recomputation =
          new Recomputation(logs(target, policy, workspace), view, proofs, workspace, terminal);
      long now = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
      if (!partial && number == null) {
        recomputation.requireFullProof(now, accepted);
      } else if (!partial) {
        recomputation.allowNoDoubt(accepted);
      } else if (complete) {
        recomputation.requireComplete(now);
      }
      Exit exit = recomputation.run(periods, number);
      if (exit == Exit.UNPROVED && !partial) {
        terminal.error(
            "To accept that, add --accept if each doubt names a cause in brackets, or --partial in any case");
      }
      return exit.code;
    } catch (Http.ForbiddenException e) {
      throw new CommandException(
          Exit.UNAVAILABLE,
          "recomputing needs the role parley-reader and the right to read all streams, because only whole logs show that nothing was left out. Use such a login, or the archive. "
              + e.getMessage(),
          e);
    }
  }

  private Set<Cause> accepted() {
    refuse(partial && !accept.isEmpty(), "give either --accept or --partial");
    return accept.stream().map(RecomputeCommand::cause).collect(Collectors.toSet());
  }

  private static Cause cause(String label) {
    String all = Stream.of(Cause.values()).map(Cause::label).collect(Collectors.joining(", "));
    return Cause.labelled(label)
        .orElseThrow(
            () -> CommandException.usage("--accept: got \"%s\", want %s".formatted(label, all)));
  }

  private void checkArguments(List<String> periods) {
    try {
      StreamPattern.requireName(StatementStreams.of(view));
    } catch (IllegalArgumentException e) {
      throw new CommandException(
          Exit.USAGE, "VIEW: got \"%s\", want the name of a view".formatted(view), e);
    }
    String form = "[0-9]{4}-(Q[1-4]|W[0-9]{2}|[0-9]{2}(-[0-9]{2})?)";
    if (!periods.stream().allMatch(name -> name.matches(form))) {
      throw CommandException.usage(
          "PERIOD: got \"%s\", want a period such as 2027-01-05, 2027-W01, 2027-01 or 2027-Q1, several with commas, or all"
              .formatted(period));
    }
    refuse(number != null && periods.size() != 1, "NUMBER needs exactly one PERIOD");
    refuse(
        number != null && complete,
        "--require-complete checks all statements of a period, so leave NUMBER out");
    if (number != null && number < 1) {
      throw CommandException.usage("NUMBER: got %s, want 1 or more".formatted(number));
    }
  }

  private List<SignedLog> logs(AuditTarget target, Policy policy, Workspace workspace) {
    if (!target.whole()) {
      throw CommandException.usage(
          url + ": found neither a node nor an archive; a statement needs all their logs");
    }

    ArchiveSource archive = target.archive();
    List<SignedLog> logs = new ArrayList<>();
    for (LogSource source : target.logs()) {
      Bodies bodies = archive == null ? new Bodies.AtNode(source) : new Bodies.InArchive(archive);
      trustedHead(source, policy)
          .map(head -> new CheckedLog(source, head, bodies, workspace))
          .ifPresent(logs::add);
    }
    return logs;
  }

  /** Waits for the policy's witnesses. Empty if the source has no head of the log. */
  private Optional<TreeHead> trustedHead(LogSource source, Policy policy) {
    Backoff backoff = new Backoff(connection.retry);
    for (Optional<SignedHead> found = source.head(); found.isPresent(); found = source.head()) {
      SignedHead head = found.get();
      if (!head.name().equals(source.name())) {
        throw new VerificationException(
            "%s: got the head of another log, %s".formatted(source.name(), head.name()));
      }
      // A bad signature of the log itself fails at once. Only missing witnesses are worth waiting
      // for.
      policy.withoutQuorum().verify(head.note());
      try {
        return Optional.of(policy.verify(head.note()).head());
      } catch (VerificationException e) {
        if (!backoff.pause(Duration.ZERO)) {
          throw new CommandException(
              Exit.NOT_READY,
              "the head of %s has %s. Try again, or with a longer --retry"
                  .formatted(head.name(), e.getMessage()),
              e);
        }
      }
    }
    return Optional.empty();
  }
}

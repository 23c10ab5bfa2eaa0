package io.parley.cli;

import static io.parley.cli.support.CommandException.refuse;

import io.parley.cli.signer.SiteOptions;
import io.parley.cli.statement.FileCheck;
import io.parley.cli.statement.Inclusion;
import io.parley.cli.statement.Rivals;
import io.parley.cli.statement.StatementFile;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Json;
import io.parley.cli.support.Terminal;
import io.parley.cli.support.UserFiles;
import io.parley.tlog.Policy;
import io.parley.tlog.ProvedEntry;
import io.parley.tlog.Receipt;
import io.parley.tlog.VerificationException;
import io.parley.verify.Verify;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Checks a receipt or a statement file, or hands a checkpoint's proof to {@link Verify}. */
@Command(
    name = "verify",
    customSynopsis = {
      "parley verify RECEIPT|STATEMENT... (--policy=FILE | --key=VKEY) [OPTIONS]",
      "   or: parley verify PROOF --root=HEX (--state=FILE | --chunk=FILE) [--id=ID]"
    },
    description = "Checks a receipt, a statement file or a checkpoint's proof, offline.")
final class VerifyCommand implements Callable<Integer> {
  private static final String NOT_INCLUDED =
      "the files do not show that every receipt's entry is billed";

  @ParentCommand @Nullable Main main;

  @Parameters(
      index = "0",
      paramLabel = "FILE",
      description = "The receipt (.tlog-proof), the statement file or the proof (JSON).")
  Path first = Path.of("");

  @Parameters(
      index = "1..*",
      arity = "0..*",
      paramLabel = "MORE",
      description =
          "More receipts or statement files. It fails if two final statements have one number.")
  List<Path> more = new ArrayList<>();

  @Mixin TrustOptions trust = new TrustOptions();

  @Mixin SiteOptions sites = new SiteOptions();

  @Option(
      names = "--includes",
      paramLabel = "RECEIPT",
      description = "Fail unless the statement files bill this receipt's entry. Repeatable.")
  List<Path> includes = new ArrayList<>();

  @Option(
      names = "--payload",
      paramLabel = "FILE",
      description = "Fail unless the entry's payload equals this file.")
  @Nullable Path expected;

  @Option(
      names = "--extract",
      paramLabel = "FILE",
      description = "Write the proved payload to this new file; - is standard output.")
  @Nullable Path extract;

  @ArgGroup(validate = false, heading = "%nFor a checkpoint's proof:%n")
  CheckpointOptions checkpoint = new CheckpointOptions();

  static final class CheckpointOptions {
    @Option(names = "--root", paramLabel = "HEX", description = "The combined root that you trust.")
    @Nullable String root;

    @Option(names = "--state", paramLabel = "FILE", description = "The node's whole state.")
    @Nullable String state;

    @Option(
        names = "--chunk",
        paramLabel = "FILE",
        description = "Or the chunk that the proof is for.")
    @Nullable String chunk;

    @Option(
        names = "--id",
        paramLabel = "ID",
        description = "Fail unless it is of this checkpoint.")
    @Nullable String id;

    List<String> arguments() {
      return Stream.of(
              option("--root", root),
              option("--state", state),
              option("--chunk", chunk),
              option("--id", id))
          .flatMap(List::stream)
          .toList();
    }

    private static List<String> option(String name, @Nullable String value) {
      return value == null ? List.of() : List.of(name, value);
    }
  }

  @Override
  public Integer call() {
    Terminal terminal = Objects.requireNonNull(main).terminal;
    List<String> arguments = new ArrayList<>(checkpoint.arguments());
    // These options are for receipts and statement files, and exclude those of a checkpoint.
    boolean receipt =
        trust.given()
            || !includes.isEmpty()
            || sites.required
            || expected != null
            || extract != null;
    // Exactly one of the two kinds of options must be given.
    refuse(
        receipt != arguments.isEmpty(),
        "give either the options of a receipt or a statement (--policy or --key) or those of a checkpoint's proof (--root, and --state or --chunk)");
    refuse(
        !more.isEmpty() && (!receipt || expected != null || extract != null),
        "--payload, --extract and a checkpoint's proof need exactly one FILE");
    if (!receipt) {
      arguments.addAll(List.of("--proof", first.toString()));
      return Verify.run(arguments, terminal.out(), terminal.err());
    }
    Policy policy = trust.policy();
    Inclusion[] sought =
        includes.stream()
            .map(one -> UserFiles.parse(one, text -> new Inclusion(one, receipt(text), policy)))
            .toArray(Inclusion[]::new);
    List<FileCheck.Result> statements = new ArrayList<>();
    for (Path file : Stream.concat(Stream.of(first), more.stream()).toList()) {
      if (!more.isEmpty()) {
        terminal.print(file + ":");
      }
      check(file, policy, sought, terminal).ifPresent(statements::add);
    }
    Rivals rivals = Rivals.among(statements);
    rivals.superseded().forEach(one -> terminal.error("warning: " + one));
    if (!rivals.conflicts().isEmpty()) {
      throw new VerificationException(
          String.join("; ", rivals.conflicts())
              + ". The nodes have signed both, as after a restore, so entries may be billed twice");
    }
    // There are more.size() + 1 files, so this means that statements and receipts were mixed.
    if (!statements.isEmpty() && statements.size() <= more.size()) {
      terminal.print("To check that a statement bills a receipt's entry, give it with --includes.");
    }
    List<Inclusion.Verdict> verdicts =
        Stream.of(sought).map(one -> one.verdict(statements)).toList();
    verdicts.forEach(one -> terminal.print(one.text()));
    Exit included = verdicts.stream().map(Inclusion.Verdict::exit).reduce(Exit.OK, Exit::worst);
    if (included == Exit.FAILED) {
      throw new VerificationException(NOT_INCLUDED);
    }
    List<String> doubts = new ArrayList<>();
    statements.forEach(one -> one.doubt().ifPresent(text -> doubts.add(one.path() + ": " + text)));
    if (included == Exit.UNPROVED) {
      doubts.add(NOT_INCLUDED);
    }
    if (doubts.isEmpty()) {
      return Exit.OK.code;
    }
    doubts.forEach(one -> terminal.print("NOT PROVED " + one));
    terminal.print(
        "Nothing contradicts the statements. A file lacks the entries that were erased or have expired, but it cannot prove why one is absent.");
    return Exit.UNPROVED.code;
  }

  /** Prints what a file proves. The result is empty for a receipt. */
  private Optional<FileCheck.Result> check(
      Path file, Policy policy, Inclusion[] sought, Terminal terminal) {
    try (InputStream stored = UserFiles.open(file);
        BufferedInputStream in = UserFiles.unzipped(stored)) {
      if (!StatementFile.isIn(in)) {
        if (sought.length > 0) {
          throw CommandException.usage("--includes needs statement files, but got " + file);
        }
        refuse(
            sites.required,
            "--require-sites needs a statement file; for one entry, use parley receipt --original");
        show(UserFiles.parse(file, in, text -> receipt(text).verify(policy)), terminal);
        return Optional.empty();
      }
      refuse(
          expected != null || extract != null,
          "--payload and --extract need a receipt, not a statement file");
      FileCheck.Result result = FileCheck.verify(file, in, policy, sites.proofs(policy), sought);
      result.report().forEach(terminal::print);
      return Optional.of(result);
    } catch (IOException e) {
      throw CommandException.file(file, e);
    }
  }

  private void show(ProvedEntry entry, Terminal terminal) {
    if (expected != null) {
      compare(payload(entry), expected);
    }
    boolean piped = Path.of("-").equals(extract);
    if (piped) {
      terminal.out().writeBytes(payload(entry));
      refuse(terminal.out().checkError(), "could not write the payload to standard output");
    } else if (extract != null) {
      write(payload(entry), extract);
    }
    ReceiptSummary.of(entry).forEach(piped ? terminal::error : terminal::print);
  }

  private static Receipt receipt(String text) {
    if (text.stripLeading().startsWith("{")) {
      // Without --fail, curl saves an error response like any other.
      throw new IllegalArgumentException(
          Json.problemDetail(text)
              .map(detail -> "not a receipt, but the server's error: " + detail)
              .orElse("got JSON, not a receipt; a checkpoint's proof needs --root"));
    }
    return Receipt.parse(text);
  }

  private static byte[] payload(ProvedEntry entry) {
    byte[] payload = entry.payload();
    if (payload == null) {
      throw new VerificationException(
          "the receipt has no payload; fetch it as a reader, without payload=false. An erased or expired entry has none");
    }
    return payload;
  }

  private static void compare(byte[] payload, Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      // One more byte is read, so that a longer file differs too.
      int at = Arrays.mismatch(payload, in.readNBytes(payload.length + 1));
      if (at >= 0) {
        throw new VerificationException(
            "%s differs from the entry's payload of %s bytes at offset %s"
                .formatted(file, payload.length, at));
      }
    } catch (IOException e) {
      throw CommandException.file(file, e);
    }
  }

  private static void write(byte[] payload, Path file) {
    try {
      Files.write(file, payload, StandardOpenOption.CREATE_NEW);
    } catch (IOException e) {
      throw CommandException.file(file, e);
    }
  }
}

package io.parley.cli;

import io.parley.cli.remote.ApiException;
import io.parley.cli.remote.EntryName;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.OutputFile;
import io.parley.cli.support.OutputOptions;
import io.parley.cli.support.UserFiles;
import io.parley.tlog.Receipt;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Fetches an entry's receipt. */
@Command(name = "receipt", description = "Fetches an entry's receipt, for parley verify.")
final class ReceiptCommand extends NodeCommand {
  @Parameters(
      arity = "1..2",
      paramLabel = "ENTRY",
      description =
          "ORIGIN/SEQUENCE as search prints it, or a line of search --json or tail --json. With -, it is read from standard input.")
  List<String> words = new ArrayList<>();

  @Mixin OutputOptions output = new OutputOptions();

  @Option(
      names = "--witnesses",
      paramLabel = "N",
      description = "Fail unless this many witnesses have cosigned. Give what your policy needs.")
  @Nullable Integer witnesses;

  @Option(names = "--no-payload", description = "Leave out the payload, writer, key and id.")
  boolean headerOnly;

  @Option(
      names = "--original",
      description =
          "For an entry that came from a site: the receipt under that site's key. Verify it with the policy from parley sites policy NAME.")
  boolean original;

  @Override
  protected Exit run() {
    Optional<OutputFile> file = output.file();
    EntryName entry = entry();
    String receipt = fetch(entry);
    if (file.isPresent()) {
      file.get().save(part -> Files.writeString(part, receipt, StandardOpenOption.SYNC));
      print(
          Fields.of("entry", entry.toString(), "file", String.valueOf(output.path)),
          "Saved the receipt of %s in %s".formatted(entry, output.path));
    } else {
      print(
          Fields.of("entry", entry.toString(), "receipt", receipt),
          () ->
              receipt
                  .lines()
                  .forEach(terminal().interactive() ? terminal()::print : terminal()::data));
      terminal().requireOutput();
    }
    return Exit.OK;
  }

  private EntryName entry() {
    if (words.equals(List.of("-"))) {
      return UserFiles.parseInput(
          terminal(),
          "ORIGIN/SEQUENCE, or a line of search --json or tail --json",
          EntryName::parse);
    }
    try {
      return EntryName.parse(String.join(" ", words));
    } catch (IllegalArgumentException e) {
      throw new CommandException(Exit.USAGE, "ENTRY: " + e.getMessage(), e);
    }
  }

  private String fetch(EntryName entry) {
    StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
    if (witnesses != null) {
      query.add("witnesses=" + witnesses);
    }
    if (headerOnly) {
      query.add("payload=false");
    }
    if (original) {
      query.add("of=original");
    }
    try {
      return api().retrying(() -> download("/log/entries/" + entry + "/receipt" + query));
    } catch (ApiException e) {
      if (e.is("not-signed")) {
        throw new CommandException(Exit.NOT_READY, CommandException.reason(e), e);
      }
      throw e;
    }
  }

  private String download(String path) {
    String text = api().text(api().request(path));
    try {
      // The receipt is parsed now, because its holder may not verify it for years.
      Receipt.parse(text);
      return text;
    } catch (IllegalArgumentException e) {
      throw new CommandException(
          Exit.UNAVAILABLE, "the response is not a receipt (%s)".formatted(e.getMessage()), e);
    }
  }
}

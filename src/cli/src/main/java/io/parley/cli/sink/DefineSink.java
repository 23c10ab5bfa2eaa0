package io.parley.cli.sink;

import static io.parley.cli.support.CommandException.refuse;

import io.parley.cli.remote.ConfirmOption;
import io.parley.cli.remote.DefinitionFile;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.StoredDefinitions;
import io.parley.cli.support.Exit;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Stores a sink's definition. */
@Command(
    name = "define",
    description = {
      "Creates a sink from options or from JSON, or replaces its whole definition.",
      "The node's settings must allow the URL or the data source. Examples:",
      "  parley sinks define crm --stream 'orders.*' --secret crm \\",
      "      --webhook https://crm.example.com/hook",
      "  parley sinks define dwh --view usage --data-source jdbc/dwh --table usage",
      "  parley sinks define crm crm.json%n"
    })
final class DefineSink extends OneSink {
  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "FILE",
      description = "The definition in JSON, in place of the options (default: standard input).")
  @Nullable Path file;

  @Mixin DefinitionOptions options = new DefinitionOptions();
  @Mixin ConfirmOption confirm = new ConfirmOption();

  @Override
  protected Exit run() {
    String path = path();
    String text = definition();
    Optional<Fields> before = api().find(path);
    Fields sink = confirm.send(terminal(), path, to -> StoredDefinitions.put(api(), to, text));
    print(
        sink, StoredDefinitions.outcome("sink " + name, before, sink) + SinkTables.ifPaused(sink));
    Fields sent = Fields.parse(text).orElseThrow();
    if (before.isPresent() && (sent.has("start") || sent.has("paused"))) {
      warn("start and paused count only for a new sink; use sinks rewind, pause or resume");
    }
    return Exit.OK;
  }

  private String definition() {
    if (!options.anyGiven()) {
      return DefinitionFile.read(
          Objects.requireNonNullElse(file, DefinitionFile.STANDARD_INPUT),
          terminal(),
          "--stream",
          "--webhook");
    }
    refuse(
        file != null,
        "give the definition either as a file or as options; a file may have \"start\" and \"paused\"");
    return options.definition().toString();
  }
}

package io.parley.cli.correct;

import static io.parley.cli.support.CommandException.refuse;

import com.google.gson.JsonElement;
import io.parley.cli.remote.Api;
import io.parley.cli.remote.DefinitionFile;
import io.parley.cli.remote.EntryName;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.PlainCommand;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Terminal;
import io.parley.cli.support.UserFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Voids or replaces one event, or lists the corrections. */
@Command(
    name = "correct",
    description = {
      "Voids or replaces an event, or lists who has changed what.",
      "Example: parley correct sales --id 100-02 --set Total=19.00 --reason typo",
      "The original stays in the log. Views and tables follow, and the next supplement credits what was billed.%n"
    })
public final class CorrectCommand extends PlainCommand {
  @Parameters(
      index = "0",
      paramLabel = "STREAM",
      description = "The event's stream. With --list, it may be a pattern.")
  String stream = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "FILE",
      description = "The whole new payload, in JSON (default: standard input).")
  @Nullable Path file;

  @Option(names = "--id", paramLabel = "ID", description = "The event with this id.")
  @Nullable String id;

  @Option(
      names = "--source",
      paramLabel = "NAME",
      description = "With --id: the source of a CloudEvent.")
  @Nullable String source;

  @Option(
      names = "--entry",
      paramLabel = "ENTRY",
      description = "The event of this entry: ORIGIN/SEQUENCE, as parley search prints it.")
  @Nullable String entry;

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description = "Why it is corrected. Everyone who reads the stream sees it.")
  @Nullable String reason;

  @Option(names = "--void", description = "Take the event back.")
  boolean voids;

  @Option(
      names = "--set",
      paramLabel = "NAME=VALUE",
      description =
          "Change this member of the payload, and keep the others. A path such as /data/tokens may also add one. It can be repeated.")
  List<String> assignments = new ArrayList<>();

  @Option(
      names = "--key",
      paramLabel = "KEY",
      description =
          "The new key (default: it follows the stream's customer column, or stays). With --list, only corrections of this key.")
  @Nullable String key;

  @Option(names = "--keep-payload", description = "Change only the key.")
  boolean keepsPayload;

  @Option(names = "--text", description = "The new payload is text, and need not be JSON.")
  boolean text;

  @Option(names = "--dry-run", description = "Only say what would happen.")
  boolean dryRun;

  @Option(names = "--list", description = "List the corrections, newest first.")
  boolean list;

  @Option(
      names = {"-n", "--lines"},
      paramLabel = "N",
      description = "With --list: stop after N rows (default: all).")
  @Nullable Integer lines;

  @Override
  protected void execute() {
    if (list) {
      checkListing();
      new CorrectionList(api(), terminal(), wantsJson())
          .print(path(), key, Objects.requireNonNullElse(lines, Integer.MAX_VALUE));
    } else {
      checkCorrection();
      correct();
    }
  }

  private void checkListing() {
    refuse(
        Stream.of(file, id, source, entry, reason).anyMatch(Objects::nonNull)
            || voids
            || keepsPayload
            || text
            || dryRun
            || !assignments.isEmpty(),
        "--list takes only --key and --lines");
    refuse(lines != null && lines < 1, "--lines: got %s, want 1 or more".formatted(lines));
    refuse("".equals(key), "--key: got an empty value");
  }

  private void checkCorrection() {
    refuse(lines != null, "--lines needs --list");
    refuse((id == null) == (entry == null), "name the event with either --id or --entry");
    refuse(source != null && id == null, "--source needs --id");
    refuse(reason == null || reason.isBlank(), "give a --reason");
    List<Boolean> ways = List.of(voids, !assignments.isEmpty(), keepsPayload, file != null || text);
    refuse(
        Collections.frequency(ways, true) > 1,
        "give only one of --void, --set, --keep-payload and a new payload");
    refuse(voids && key != null, "--void takes no --key");
    refuse(keepsPayload && key == null, "--keep-payload needs --key");
  }

  private String path() {
    return "/streams/" + Api.segment("STREAM", stream) + "/corrections";
  }

  private void correct() {
    Fields request = request(voids);
    if (keepsPayload || !assignments.isEmpty()) {
      addChangedPayload(request);
    } else if (!voids && text) {
      request.with("text", readPayload().replaceFirst("\\r?\\n\\z", ""));
    } else if (!voids) {
      String message = "the new payload is not one JSON value; for plain text, add --text";
      JsonElement payload =
          Fields.value(readPayload()).orElseThrow(() -> CommandException.usage(message));
      request.json().add("json", payload);
    }
    request.with("key", key);
    Fields result = dryRun ? trial(request) : api().postOnce(path(), request);
    if (result.has("warning")) {
      warn(result.text("warning"));
    }
    print(result, describe(result));
  }

  /** Names the event and the reason. */
  private Fields request(boolean isVoid) {
    Fields request = Fields.of().with("op", isVoid ? "void" : null);
    if (entry != null) {
      try {
        EntryName name = EntryName.parse(entry);
        request.with("origin", name.origin().toString()).with("sequence", name.sequence());
      } catch (IllegalArgumentException e) {
        throw new CommandException(Exit.USAGE, "--entry: " + CommandException.reason(e), e);
      }
    }
    return request.with("id", id).with("source", source).with("reason", reason);
  }

  private String readPayload() {
    if (file != null && !file.equals(DefinitionFile.STANDARD_INPUT)) {
      return UserFiles.verbatim(file);
    }
    String wanted = "--void, --set NAME=VALUE, --keep-payload, or the new payload";
    refuse(
        file == null && terminal().interactive() && Terminal.console().isPresent(),
        "give " + wanted);
    return UserFiles.verbatimInput(terminal(), wanted);
  }

  private void addChangedPayload(Fields request) {
    List<Assignment> changes = assignments.stream().map(Assignment::parse).toList();
    // The dry run of a void finds the event's current entry.
    CurrentPayload current = CurrentPayload.read(api(), trial(request(true)));
    byte[] payload = keepsPayload ? current.bytes() : current.changed(changes);
    request.with("mediaType", current.mediaType());
    request.with("base64", Base64.getEncoder().encodeToString(payload));
  }

  /** Sends a request as a dry run, and fails if the real request would. */
  private Fields trial(Fields request) {
    Fields result = api().change("POST", path() + "?dryRun=true", request);
    return switch (result.text("outcome")) {
      case "unknown" ->
          throw new CommandException(
              Exit.REFUSED,
              "this node finds no %s in the stream %s%s"
                  .formatted(
                      id == null ? "entry " + entry : "event with the id \"%s\"".formatted(id),
                      stream,
                      id == null ? "" : "; if it is old or archived, name it with --entry"));
      case "refused" -> throw new CommandException(Exit.REFUSED, result.text("detail"));
      default -> result;
    };
  }

  private String describe(Fields result) {
    String event = id != null ? id : EntryName.textOf(result.object("corrects"));
    String outcome = result.text("outcome");
    if (outcome.equals("unchanged")) {
      return "The event %s already %s".formatted(event, voids ? "is void" : "has this content");
    }
    String was = result.text("was");
    String before =
        was.equals("original")
            ? ""
            : ", which was %s before%s"
                .formatted(was, result.has("reason") ? " (" + result.text("reason") + ")" : "");
    return dryRun
        ? "Would %s the event %s%s".formatted(voids ? "void" : "replace", event, before)
        : "%s the event %s%s".formatted(voids ? "Voided" : "Replaced", event, before);
  }
}

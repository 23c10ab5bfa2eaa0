package io.parley.cli.checkpoint;

import io.parley.cli.remote.Fields;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import java.net.http.HttpRequest;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Gives counters, registers and the like the values that they had in a checkpoint. It first shows
 * the differences and asks. The node returns a <b>preview</b>, a token for what was shown, so that
 * exactly those changes are made.
 */
@Command(
    name = "revert",
    description =
        "Gives names the values that they had in a checkpoint. It shows the changes first.")
final class RevertCommand extends ValuesCommand {
  @Option(
      names = {"-y", "--yes"},
      description = "Do not ask before reverting.")
  boolean yes;

  @Option(
      names = "--preview",
      paramLabel = "PREVIEW",
      description = "Revert what an earlier call without --yes has shown, and do not ask.")
  @Nullable String preview;

  @Override
  protected Exit run() {
    if (preview != null) {
      if (name != null || prefix != null || type != null || node != null) {
        throw CommandException.usage(
            "a --preview has its own names, type and snapshot; leave those out");
      }
      return revert(preview);
    }
    if (name == null && prefix == null) {
      throw CommandException.usage("give --name or --prefix; --prefix '' reverts all names");
    }
    HttpRequest.Builder diff = request("/diff", null);
    Fields end = show(diff, any -> true, "IN " + id, "NOW");
    long changes = end.number("items") - skipped(end);
    if (changes > 0 && !yes && !terminal().confirm("Revert " + count(changes) + "?")) {
      throw new CommandException(
          Exit.REFUSED,
          "nothing was changed; to revert %s as shown, run: parley checkpoints revert %s --preview %s"
              .formatted(count(changes), id, end.text("preview")));
    }
    return changes > 0 ? revert(end.text("preview")) : report(end);
  }

  private Exit revert(String shown) {
    String body = Fields.of("preview", shown).toString();
    HttpRequest.Builder post = api().request("POST", path() + "/revert", "application/json", body);
    try {
      return report(show(post, item -> wantsJson() || item.has("skipped"), "IN " + id, "NOW"));
    } catch (CommandException e) {

      if (e.exit != Exit.UNAVAILABLE) {
        throw e;
      }
      throw new CommandException(
          e.exit,
          "the revert was interrupted, and may be partly done. It is safe to repeat: run the command again with --name or --prefix once the node responds. The cause: "
              + e.getMessage(),
          e);
    }
  }

  private Exit report(Fields end) {
    long skipped = skipped(end);
    if (!wantsJson()) {
      String rest = skipped == 0 ? "" : ", and left " + count(skipped) + " alone";
      String reason =
          end.number("items") == 0 ? ", because no selected name differs from the checkpoint" : "";
      terminal().print("Reverted " + count(end.number("items") - skipped) + rest + reason);
    }
    // An expired value would be gone anyway, so only the others are a failure to revert.
    return skipped > end.object("skipped").number("expired") ? Exit.REFUSED : Exit.OK;
  }

  private static long skipped(Fields end) {
    return Stream.of("expired", "changed", "refused")
        .mapToLong(end.object("skipped")::number)
        .sum();
  }
}

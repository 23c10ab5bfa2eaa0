package io.parley.cli.admin;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.ConfirmOption;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.support.Backoff;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.ProgressBar;
import io.parley.cli.support.Table;
import io.parley.cli.support.Units;
import java.time.Duration;
import java.time.ZoneId;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Starts a backup and waits for it. */
@Command(
    name = "backup",
    description = {
      "Takes a full backup of a running node.",
      "The node writes the file to its parley.backup.folder.%n"
    })
public final class BackupCommand extends NodeCommand {
  @Option(names = "--list", description = "Only list the node's backups.")
  boolean list;

  @Option(names = "--confirm-restore", description = "Only end the warning about a restore.")
  boolean confirm;

  @Option(
      names = "--accept-loss",
      description = "Only end the warning about backups that are gone from the folder.")
  boolean acceptsLoss;

  @Mixin ConfirmOption confirmation = new ConfirmOption();

  @Override
  protected Exit run() {
    if (acceptsLoss) {
      confirmation.send(terminal(), "/backups/loss/accept", this::post);
      print(Fields.of(), "No warning of lost backups is left");
      return Exit.OK;
    }
    if (confirm) {
      post("/backups/restore/confirm");
      print(Fields.of(), "The restore is confirmed");
      return Exit.OK;
    }
    Fields backups = api().get("/backups");
    if (list) {
      print(backups, () -> show(LocalTimes.in(ZoneId.systemDefault(), backups)));
      return Exit.OK;
    }
    Fields backup = await(post("/backups"));
    if (!backup.text("state").equals("complete")) {
      throw new CommandException(Exit.UNAVAILABLE, "the backup failed: " + backup.text("error"));
    }
    print(
        backup,
        "The node wrote %s/%s (%s)"
            .formatted(
                backups.text("folder"), backup.text("name"), Units.bytes(backup.number("bytes"))));
    return Exit.OK;
  }

  private Fields post(String path) {
    return api().retrying(() -> api().send(api().post(path))).body();
  }

  private Fields await(Fields started) {
    Fields backup = started;
    Backoff backoff = new Backoff(Backoff.forever());
    try (ProgressBar bar = progress(started.text("name"), 100)) {
      while (backup.text("state").equals("running") && backoff.pause(Duration.ZERO)) {
        backup =
            api()
                .find("/backups/" + Api.encode(started.text("name")))
                .orElseGet(
                    () ->
                        Fields.of(
                            "error",
                            "the node no longer knows it, and may have restarted. Check with parley backup --list, and run it again"));
        long bytes = backup.number("bytes");
        bar.show(backup.number("percent"), () -> Units.bytes(bytes));
      }
    }
    return backup;
  }

  static String summary(Fields backup) {
    return (backup.flag("continuous") ? "continuous, " : "")
        + (backup.has("upTo")
            ? "up to %s (%s s ago)"
                .formatted(
                    Units.time(backup.text("upTo")), Units.number(backup.number("ageSeconds")))
            : "none that can be restored")
        + (backup.has("checkSeconds")
            ? "; damage is found within %d min".formatted((backup.number("checkSeconds") + 59) / 60)
            : "");
  }

  private void show(Fields backups) {
    Table facts = new Table();
    if (backups.has("reason")) {
      facts.row("unavailable", backups.text("reason"));
    }
    facts.row("folder", backups.text("folder"));
    if (backups.flag("continuous")) {
      facts.row("backup", summary(backups));
    }
    facts.row("keep", backups.text("keep"));
    facts.row(
        "next", Units.time(backups.text("next")) + (backups.flag("overdue") ? " (overdue)" : ""));
    backups.texts("warnings").forEach(text -> facts.row("warning", text));
    facts.print(terminal());
    terminal().print("");
    Table table = new Table("BACKUP", "STARTED", ">SIZE", "STATE");
    for (Fields backup : backups.objects("items")) {
      table.row(
          backup.text("name"),
          Units.time(backup.text("started")),
          Units.bytes(backup.number("bytes")),
          backup.text("state") + (backup.has("error") ? ": " + backup.text("error") : ""));
    }
    table.print(terminal());
  }
}

package io.parley.cli.admin;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.ApiException;
import io.parley.cli.remote.ConfirmOption;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.support.Backoff;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Units;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Erases the entries with a key, or one entry. With {@code --wait} polls until no node or archive
 * has the erased bodies any more.
 */
@Command(
    name = "erase",
    description = {
      "Erases the entries with a key, or one entry, on all nodes and in the archive.",
      "This cannot be undone.%n"
    })
public final class EraseCommand extends NodeCommand {
  private static final Duration POLL = Duration.ofMillis(250);

  /** A node needs a while to erase many entries that lack the key, because each gets a record. */
  private static final Duration WORK = Duration.ofMinutes(10);

  @Option(
      names = "--key",
      paramLabel = "KEY",
      description = "Erase all entries of this key or customer.")
  @Nullable String key;

  @Option(names = "--stream", paramLabel = "NAME", description = "Only those of this stream.")
  @Nullable String stream;

  @Option(
      names = "--mentions",
      description = "Also erase the entries that have the key within a longer text.")
  boolean mentions;

  @Option(
      names = "--keep-mentions",
      description = "Leave statement lines and others' entries. Implies --partial.")
  boolean keepMentions;

  @Option(
      names = "--entry",
      paramLabel = "ORIGIN/SEQUENCE",
      description = "Erase one entry, its equal copies and all versions of its event.")
  @Nullable String entry;

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description = "Readers see it for ever, so name no person.")
  @Nullable String reason;

  @Option(names = "--check", description = "Only show whether all erasures are finished.")
  boolean check;

  @Option(
      names = "--dry-run",
      description = "Only show what it would do to bills, totals and statements.")
  boolean dryRun;

  @Mixin ConfirmOption confirm = new ConfirmOption();

  @Option(names = "--partial", description = "Accept an erasure after which data may remain.")
  boolean partial;

  /** Asks for what every unconfirmed erasure gets. */
  @Option(names = "--keep-credits", hidden = true)
  boolean keepCredits;

  @Option(
      names = "--wait",
      arity = "0..1",
      fallbackValue = "1h",
      paramLabel = "DURATION",
      description = "Wait until it is finished everywhere, at most this long (default: 1h).")
  @Nullable Duration limit;

  /** The warnings of the latest status about keys that sites have erased. */
  private List<String> keptFromSites = List.of();

  @Override
  protected Exit run() {
    requireOptions();
    if (check) {
      Fields progress = await(Instant.MAX);
      boolean finished = progress.flag("finished");
      List<String> left = ErasureProgress.incompleteSearches(progress, any -> true);
      print(progress, () -> show(progress, finished, progress.has("incomplete"), left));
      return exit(finished, progress.has("incomplete"));
    }
    if (dryRun) {
      Fields preview = send(path("dryRun=true"));
      String found =
          "Found %s to erase at this node".formatted(Units.entries(preview.number("found")));
      print(
          preview,
          () -> {
            terminal().print("Dry run: nothing was erased");
            terminal().print(found);
            preview.texts("warnings").forEach(terminal()::warn);
          });
      return Exit.OK;
    }
    String path = path(partial || keepMentions ? "partial=true" : "");
    Fields result = confirm.send(terminal(), path, this::send);
    boolean nothing = result.texts("warningCodes").contains("erasure-found-nothing");
    if (!wantsJson()) {
      terminal()
          .print(
              nothing
                  ? "Nothing was erased, because this node has no entry of that key"
                  : erased(result));
    }
    result.texts("warnings").forEach(terminal()::warn);
    if (limit == null) {
      print(
          result,
          () -> {
            if (!nothing) {
              terminal()
                  .print(
                      "To wait until it is finished everywhere, run: parley erase --check --wait");
            }
          });
      return Exit.OK;
    }
    Instant time = Instant.parse(result.text("time"));
    Fields progress = await(time);
    boolean finished = ErasureProgress.isFinished(progress, time);
    result.json().addProperty("finished", finished);
    result.json().add("erasures", progress.json());
    // A retried request has the time of the first try, whose response was lost. That try may have
    // left searches incomplete, so they are looked up in the status by that time.
    List<String> left = ErasureProgress.incompleteSearches(progress, time::equals);
    if (!left.isEmpty()) {
      result.json().addProperty("incomplete", true);
    }
    print(
        result,
        () -> {
          // "Finished" would sound as if somebody had been erased.
          if (!nothing || !finished) {
            show(progress, finished, result.flag("incomplete"), left);
          }
        });
    return exit(finished, result.flag("incomplete"));
  }

  private Exit exit(boolean finished, boolean incomplete) {
    if (finished && incomplete && !partial && !keepMentions) {
      terminal().error("Data may remain. To accept that, run: parley erase --check --partial");
      return Exit.REFUSED;
    }
    return finished ? Exit.OK : Exit.NOT_READY;
  }

  private void requireOptions() {
    if (dryRun && (check || limit != null)) {
      throw CommandException.usage("--dry-run takes neither --check nor --wait");
    }
    if (Stream.of(key != null, entry != null, check).filter(given -> given).count() != 1) {
      throw CommandException.usage("give one of --key, --entry and --check");
    }
    if (stream != null && key == null) {
      throw CommandException.usage("--stream needs --key");
    }
    if ((mentions || keepMentions) && (key == null || (mentions && keepMentions))) {
      throw CommandException.usage(
          "--mentions and --keep-mentions need --key, and exclude each other");
    }
    if (keepCredits && confirm.given()) {
      throw CommandException.usage(
          "--yes accepts a lost credit, and --keep-credits does not. To keep credits, give neither");
    }
    // A reason must not be blank, and only a dry run may omit it.
    if (check ? reason != null : reason == null ? !dryRun : reason.isBlank()) {
      throw CommandException.usage(check ? "--check takes no --reason" : "give a --reason");
    }
    if (entry != null && !entry.matches("[^/]+/[0-9]+")) {
      throw CommandException.usage("--entry: got \"%s\", want ORIGIN/SEQUENCE".formatted(entry));
    }
  }

  private String path(String query) {
    if (entry == null) {
      return "/log/erasures" + (query.isEmpty() ? "" : "?" + query);
    }
    String[] parts = entry.split("/", 2);
    return "/log/entries/%s/%s/payload?reason=%s"
            .formatted(Api.encode(parts[0]), parts[1], Api.encode(reason()))
        + (query.isEmpty() ? "" : "&" + query);
  }

  private String reason() {
    return Objects.requireNonNullElse(reason, "dry run");
  }

  /** Repeats the request for as long as the node is searching its log. */
  private Fields send(String path) {
    // Without the idempotency key, a retry would also erase entries that were written in between.
    HttpRequest.Builder request =
        request(path).header("Idempotency-Key", UUID.randomUUID().toString());
    while (true) {
      try {
        return api().retrying(() -> api().send(request, WORK)).body();
      } catch (ApiException e) {
        if (!e.problem.flag("searching")) {
          throw e;
        }
        terminal().error("still searching the log");
      }
    }
  }

  private HttpRequest.Builder request(String path) {
    if (key == null) {
      return api().request(path).DELETE();
    }
    Fields body = Fields.of("key", key, "reason", reason());
    if (stream != null) {
      body.json().addProperty("stream", stream);
    }
    if (mentions || keepMentions) {
      body.json().addProperty("mentions", mentions);
    }
    return api().request("POST", path, "application/json", body.toString());
  }

  private static String erased(Fields result) {
    return "Erased %s at this node".formatted(Units.entries(result.number("entries")))
        + (result.flag("more") ? "; more may follow in the background" : "");
  }

  /** Reads the progress of erasures from the node's status, and updates {@link #keptFromSites}. */
  private Fields progress() {
    Fields status = api().get("/status");
    keptFromSites =
        status.texts("warnings").stream()
            .filter(one -> one.startsWith("erasure at site "))
            .toList();
    return status.object("erasures");
  }

  /** Returns the last progress when the erasures up to a time are finished, or at the limit. */
  private Fields await(Instant time) {
    Backoff backoff = new Backoff(Objects.requireNonNullElse(limit, Duration.ZERO));
    Set<String> shown = new HashSet<>();
    Fields progress = progress();
    while (!ErasureProgress.isFinished(progress, time) && backoff.pause(POLL)) {
      for (String hold : ErasureProgress.holds(progress)) {
        // A hold reads "nodes: reason". Only the reason is compared, so that it is printed once
        // although the nodes reach it at different times.
        if (shown.add(hold.substring(hold.indexOf(": ")))) {
          terminal().error("waiting for " + hold);
        }
      }
      progress = progress();
    }
    return progress;
  }

  private void show(Fields progress, boolean finished, boolean incomplete, List<String> searches) {
    Optional<String> sites = ErasureProgress.unconfirmedSites(progress);
    boolean linked = progress.flag("linked");
    if (finished && incomplete) {
      terminal().print("Incomplete: what was found and chosen is erased, but data may remain");
    } else if (finished) {
      boolean alone = sites.isEmpty() && !linked && !progress.has("otherBackups");
      terminal().print(alone ? "Finished everywhere" : "Finished in this cluster");
    } else {
      terminal().print(ErasureProgress.summary(progress));
      ErasureProgress.holds(progress).forEach(hold -> terminal().print("  held by " + hold));
    }
    searches.forEach(terminal()::print);
    sites.ifPresent(terminal()::print);
    if (progress.has("backupsUntil")) {
      terminal()
          .print(
              "This node's backups keep erased bodies until about "
                  + Units.time(progress.text("backupsUntil"))
                  + ". Each parley backup brings that forward.");
    }
    progress
        .texts("otherBackups")
        .forEach(where -> terminal().print("Erased bodies may remain in backups: " + where));
    keptFromSites.forEach(warning -> terminal().error("warning: " + warning));
    if (linked) {
      terminal()
          .print("Headquarters may still have copies. Check there after the link has synced.");
      terminal()
          .error(
              "note: headquarters keeps its own thresholds, notices and statement lines of a key until you erase it there");
    }
  }
}

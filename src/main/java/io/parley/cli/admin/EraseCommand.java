package io.parley.cli.admin;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.ApiException;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.support.Backoff;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Units;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Erases the entries with a key, or one entry. It first warns of the effects on bills and totals,
 * and with {@code --wait} polls until no node or archive has the erased bodies any more.
 */
@Command(
    name = "erase",
    description = {
      "Erases the entries with a key, or one entry, on all nodes and in the archive.",
      "This cannot be undone.%n"
    })
public final class EraseCommand extends NodeCommand {
  private static final Duration POLL = Duration.ofMillis(250);

  @Option(names = "--key", paramLabel = "KEY", description = "Erase all entries with this key.")
  @Nullable String key;

  @Option(names = "--stream", paramLabel = "NAME", description = "Only those of this stream.")
  @Nullable String stream;

  @Option(
      names = "--mentions",
      description =
          "Also erase the entries and statement lines that have the key as a view's key or field.")
  boolean mentions;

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

  @Option(
      names = "--yes",
      description = "Do not ask at a terminal if a credit is lost or a total will rise again.")
  boolean yes;

  @Option(names = "--keep-credits", description = "Refuse if a period would lose a credit.")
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
      print(
          progress,
          () ->
              show(
                  progress,
                  progress.flag("finished"),
                  progress.has("incomplete"),
                  ErasureProgress.incompleteSearches(progress, any -> true)));
      return progress.flag("finished") ? Exit.OK : Exit.NOT_READY;
    }
    if (dryRun) {
      Fields preview = preview();
      print(
          preview,
          () -> {
            terminal().print("Dry run: nothing was erased");
            terminal()
                .print(
                    "Found %s to erase at this node"
                        .formatted(Units.entries(preview.number("found"))));
            ErasureImpact.warnings(preview, key).forEach(terminal()::warn);
          });
      return Exit.OK;
    }
    List<String> announced = announceFigures();
    Fields result = erase();
    if (!wantsJson()) {
      showErased(result);
    }
    // Each warning that was printed before the erasure is left out once.
    ErasureImpact.warnings(result, key).stream()
        .filter(one -> !announced.remove(one))
        .forEach(terminal()::warn);
    if (limit == null) {
      print(result, "To wait until it is finished everywhere, run: parley erase --check --wait");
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
    print(result, () -> show(progress, finished, result.flag("incomplete"), left));
    return finished ? Exit.OK : Exit.NOT_READY;
  }

  private Fields preview() {
    HttpRequest.Builder request = request(Objects.requireNonNullElse(reason, "dry run"), true);
    return api().retrying(() -> api().send(request)).body();
  }

  /**
   * Makes a dry run, warns of bills and totals that the erasure would leave too high, and asks at a
   * terminal whether to go on. Returns the warnings that it has printed.
   */
  private List<String> announceFigures() {
    boolean asks = terminal().interactive() && !yes;
    List<String> warnings = new ArrayList<>();
    try {
      Fields preview =
          asks ? preview() : api().send(request(Objects.requireNonNull(reason), true)).body();
      warnings.addAll(ErasureImpact.ofFigures(preview));
    } catch (ApiException e) {
      // A failed dry run must not stop a script. The erasure itself reports any invalid request.
      if (asks) {
        throw e;
      }
    }
    warnings.forEach(terminal()::warn);
    if (asks && !warnings.isEmpty() && !terminal().confirm("Erase anyway?")) {
      throw new CommandException(
          Exit.REFUSED, "nothing was erased. To go on, repeat this with --yes");
    }
    return warnings;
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
    if (mentions && key == null) {
      throw CommandException.usage("--mentions needs --key");
    }
    // --check takes neither option. Otherwise a reason must not be blank, and only a dry run may
    // omit it.
    if (check ? reason != null || keepCredits : reason == null ? !dryRun : reason.isBlank()) {
      throw CommandException.usage(
          check ? "--check takes no --reason or --keep-credits" : "give a --reason");
    }
    if (entry != null && !entry.matches("[^/]+/[0-9]+")) {
      throw CommandException.usage("--entry: got \"%s\", want ORIGIN/SEQUENCE".formatted(entry));
    }
  }

  /**
   * Erases, and returns the merged responses. One request erases a limited number of mentions, so
   * it is repeated for as long as some are left and their number falls.
   */
  private Fields erase() {
    Fields result = eraseOnce();
    long before = Long.MAX_VALUE;
    for (long left = ErasureImpact.erasable(result);
        mentions && left > 0 && left < before;
        left = ErasureImpact.erasable(result)) {
      before = left;
      result = ErasureImpact.sum(result, eraseOnce());
    }
    return result;
  }

  private Fields eraseOnce() {
    // Without the idempotency key, a retry would also erase entries that were written in between.
    HttpRequest.Builder request =
        request(Objects.requireNonNull(reason), false)
            .header("Idempotency-Key", UUID.randomUUID().toString());
    return api().retrying(() -> api().send(request)).body();
  }

  private HttpRequest.Builder request(String why, boolean preview) {
    String option = preview ? "dryRun=true" : keepCredits ? "keepCredits=true" : "";
    if (entry != null) {
      String[] parts = entry.split("/", 2);
      return api()
          .request(
              "/log/entries/%s/%s/payload?reason=%s%s"
                  .formatted(
                      Api.encode(parts[0]),
                      parts[1],
                      Api.encode(why),
                      option.isEmpty() ? "" : "&" + option))
          .DELETE();
    }
    Fields body = Fields.of("key", Objects.requireNonNull(key), "reason", why);
    if (stream != null) {
      body.json().addProperty("stream", stream);
    }
    if (mentions) {
      body.json().addProperty("mentions", true);
    }
    return api()
        .request(
            "POST",
            "/log/erasures" + (option.isEmpty() ? "" : "?" + option),
            "application/json",
            body.toString());
  }

  private void showErased(Fields result) {
    terminal()
        .print(
            "Erased %s at this node%s"
                .formatted(
                    Units.entries(result.number("entries")),
                    result.flag("more") ? "; more may follow in the background" : ""));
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
      terminal().print("Finished, except for what could not be searched");
    } else if (finished) {
      terminal()
          .print(
              sites.isEmpty() && !linked && !progress.has("otherBackups")
                  ? "Finished everywhere"
                  : "Finished in this cluster");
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

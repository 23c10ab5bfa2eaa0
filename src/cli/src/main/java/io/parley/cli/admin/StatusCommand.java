package io.parley.cli.admin;

import io.parley.cli.remote.ApiException;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.site.LinkCommand;
import io.parley.cli.support.Exit;
import io.parley.cli.support.OutputFile;
import io.parley.cli.support.Table;
import io.parley.cli.support.Units;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows a node and its view of the cluster. */
@Command(
    name = "status",
    description = "Shows whether the node is ready, its peers and its warnings.")
public final class StatusCommand extends NodeCommand {
  @Option(
      names = "--bundle",
      paramLabel = "FILE",
      description = "Write a zip file for support, without secrets, keys or payloads.")
  @Nullable Path bundle;

  @Option(names = "--force", description = "With --bundle: replace an existing file.")
  boolean force;

  @Override
  protected Exit run() {
    if (bundle != null) {
      List<String> missing = new OutputFile(bundle, force).save(new SupportBundle(api())::write);
      String without = missing.isEmpty() ? "" : ", without " + String.join(", ", missing);
      print(Fields.of("file", bundle.toString(), "missing", missing), "Wrote " + bundle + without);
      return Exit.OK;
    }
    Fields status = api().get("/status");
    try {
      status.json().add("cluster", api().send(api().request("/cluster")).body().json());
    } catch (ApiException e) {
      // A monitor may not read /cluster (403), and a node that failed to start cannot give it
      // (503).
      if (e.status != 403 && e.status != 503) {
        throw e;
      }
    }
    // The link is read from the database, which may be why the node is not ready.
    if (status.flag("ready") && status.has("cluster")) {
      LinkCommand.find(api()).ifPresent(link -> status.json().add("link", link.json()));
    }
    print(status, () -> show(LocalTimes.in(ZoneId.systemDefault(), status)));
    return status.flag("ready") ? Exit.OK : Exit.NOT_READY;
  }

  private void show(Fields status) {
    Fields cluster = status.object("cluster");
    Table facts = new Table();
    facts.row("node", status.text("node") + (status.flag("ready") ? ", ready" : ", not ready"));
    if (cluster.has("usage")) {
      Fields usage = cluster.object("usage");
      facts.row(
          "stored",
          "%s, %s of %s"
              .formatted(
                  Units.entries(usage.number("entries")),
                  Units.bytes(usage.number("storedBytes")),
                  Units.bytes(usage.number("maxStoredBytes"))));
    }
    Fields disk = status.object("disk");
    if (disk.has("databaseBytes")) {
      facts.row(
          "on disk",
          "%s, of which %s are indexes"
              .formatted(
                  Units.bytes(disk.number("databaseBytes")),
                  Units.bytes(disk.number("indexBytes"))));
    }
    if (status.has("archive")) {
      Fields archive = status.object("archive");
      facts.row(
          "archive",
          "%s, %s, %s in %s"
              .formatted(
                  archive.text("state"),
                  Units.entries(archive.number("entries")),
                  Units.bytes(archive.number("bytes")),
                  archive.text("url")));
    }
    if (status.has("backup")) {
      facts.row("backup", BackupCommand.summary(status.object("backup")));
      if (status.object("backup").flag("testCopy")) {
        facts.row(
            "test copy",
            "restored from another node's backup, with a signing key of its own; its sinks and its link still lead to the real receivers");
      }
    }
    if (status.has("erasures")) {
      Fields erasures = status.object("erasures");
      facts.row("erasures", ErasureProgress.summary(erasures));
      ErasureProgress.holds(erasures).forEach(hold -> facts.row("held by", hold));
      ErasureProgress.unconfirmedSites(erasures).ifPresent(sites -> facts.row("erasures", sites));
    }
    if (status.has("link")) {
      facts.row("link", LinkCommand.summary(status.object("link")));
    }
    if (status.object("link").has("lostAtSite")) {
      facts.row("link", LinkCommand.loss(status.object("link")));
    }
    status.texts("problems").forEach(problem -> facts.row("problem", problem));
    Stream.of(status, cluster)
        .flatMap(source -> source.texts("warnings").stream())
        .distinct()
        .forEach(warning -> facts.row("warning", warning));
    facts.print(terminal());
    if (cluster.has("nodes")) {
      terminal().print("");
      nodes(cluster).print(terminal());
    }
  }

  private static Table nodes(Fields cluster) {
    Table table = new Table("NODE", "STATE", ">LAG", ">WRITES/S", "DIGEST", "RELEASE", "PROBLEM");
    for (Fields node : cluster.objects("nodes")) {
      boolean live = node.text("state").equals("live");
      String digest = node.text("stateDigest");
      table.row(
          node.text("node"),
          state(node) + (live && node.flag("paused") ? ", paused" : ""),
          live ? Units.number(node.number("lacks")) : "",
          live ? Units.number(node.number("writes")) : "",
          digest.substring(0, Math.min(8, digest.length())),
          node.text("release"),
          node.text("problem"));
    }
    return table;
  }

  private static String state(Fields node) {
    return switch (node.text("state")) {
      case "live" -> !node.has("ready") ? "live" : node.flag("ready") ? "ready" : "not ready";
      case "silent", "gone" -> "unreachable";
      default -> node.text("state");
    };
  }
}

package io.parley.run;

import io.parley.node.backup.Restorer;
import io.parley.run.launch.Launch;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;

/** Runs a server only until its node has restored a backup, and shows the node's progress. */
public final class RestoreRun {
  private static final long POLL_MILLIS = 500;
  private static final long STOP_SECONDS = 60;

  private RestoreRun() {}

  /** Returns the steps that the node leaves to a person. */
  public static List<String> run(Launch launch, Properties properties)
      throws IOException, InterruptedException, RunFailure {
    // Another node may be running on the saved ports, and nobody must call this one.
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (var http = new ServerSocket(0, 1, loopback);
        var management = new ServerSocket(0, 1, loopback)) {
      properties.put(RunSettings.HTTP_PORT, Integer.toString(http.getLocalPort()));
      properties.put(RunSettings.MANAGEMENT_PORT, Integer.toString(management.getLocalPort()));
    }
    properties.putAll(
        Map.of(
            RunSettings.NODES,
            "1",
            RunSettings.SITES,
            "0",
            RunSettings.DWH,
            RunSettings.NO_DWH,
            "parley.restore.only",
            "true"));
    RunSettings settings = Cluster.settings(properties, false);
    ServerProduct product = Cluster.product(settings, launch.server(), launch.scripts());
    product.configure(launch.scripts());
    NodeSpec real = new Layout(settings, launch.data()).create().get(0);
    Directories.createPrivate(real.directory());
    Files.createDirectories(real.data());
    // In a folder of its own, the server leaves the node's log and the user's applications alone.
    Path scratch = launch.data().resolve("restore-server");
    Directories.delete(scratch);
    NodeSpec spec = new NodeSpec(real.id(), scratch, real.ports(), real.settings(), false);
    NodeProcess node = new NodeProcess("the server", spec, product, launch, true);
    node.start();
    try {
      return follow(node);
    } finally {
      node.process().destroy();
      node.process().waitFor(STOP_SECONDS, TimeUnit.SECONDS);
      node.process().destroyForcibly().waitFor();
      node.deleteScratch();
      Directories.delete(scratch);
    }
  }

  private static List<String> follow(NodeProcess node) throws InterruptedException, RunFailure {
    List<String> steps = new ArrayList<>();
    for (int shown = 0; ; Thread.sleep(POLL_MILLIS)) {
      NodeProcess.State state = node.state();
      for (List<String> lines = node.logged(Restorer.PROGRESS); shown < lines.size(); shown++) {
        String line = lines.get(shown);
        if (line.equals(Restorer.FINISHED)) {
          return steps;
        }
        if (line.startsWith(Restorer.STEP)) {
          steps.add(line.substring(Restorer.STEP.length()));
        } else {
          (line.startsWith(Restorer.FAULT) ? System.err : System.out).println(line);
        }
      }
      if (state == NodeProcess.State.ENDED || state == NodeProcess.State.REFUSED) {
        // The log is deleted with the rest of a failed restore.
        throw new RunFailure(
            node.refusal()
                .replace(" (see " + node.log() + ")", "")
                .replaceFirst("^the server did not deploy Parley: ", ""));
      }
    }
  }
}

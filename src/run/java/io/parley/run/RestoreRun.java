package io.parley.run;

import io.parley.node.backup.Restorer;
import io.parley.run.launch.Launch;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;

/** Runs a server only until its node has restored a backup, and shows the node's progress. */
public final class RestoreRun {
  private static final long POLL_MILLIS = 500;
  private static final long STOP_SECONDS = 60;

  private RestoreRun() {}

  public static void run(Launch launch, Properties properties)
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
    NodeSpec spec = new Layout(settings, launch.data()).create().get(0);
    NodeProcess node = new NodeProcess("the server", spec, product, launch, true);
    System.out.println(
        "Restoring into " + (settings.databaseInUse() == Database.H2 ? "H2" : "PostgreSQL"));
    node.start();
    try {
      follow(node);
    } finally {
      node.process().destroy();
      node.process().waitFor(STOP_SECONDS, TimeUnit.SECONDS);
      node.process().destroyForcibly().waitFor();
    }
  }

  private static void follow(NodeProcess node) throws InterruptedException, RunFailure {
    for (int shown = 0; ; Thread.sleep(POLL_MILLIS)) {
      NodeProcess.State state = node.state();
      for (List<String> lines = node.logged(Restorer.PROGRESS); shown < lines.size(); shown++) {
        if (lines.get(shown).equals(Restorer.FINISHED)) {
          return;
        }
        System.out.println("  " + lines.get(shown));
      }
      if (state == NodeProcess.State.ENDED || state == NodeProcess.State.REFUSED) {
        // The log is deleted with the rest of a failed restore.
        throw new RunFailure(node.refusal().replace(" (see " + node.log() + ")", ""));
      }
    }
  }
}

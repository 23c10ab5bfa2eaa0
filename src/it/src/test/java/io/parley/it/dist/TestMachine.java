package io.parley.it.dist;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.parley.Machine;
import io.parley.Program;
import io.parley.it.server.Deployments;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/**
 * Runs scripts in a mount namespace, with the functions of {@code machine.sh} and a distribution
 * that has all but the server.
 */
@NullMarked
final class TestMachine {
  private final Path folder;

  TestMachine(Path folder) throws Exception {
    Machine.assumeRootOnLinux();
    assumeTrue(
        Program.works("unshare", "-m", "true"), "needs root on Linux, with the right to mount");
    assumeTrue(Program.works("sudo", "-V"), "needs sudo");
    assumeTrue(Program.works("systemctl", "--version"), "needs systemctl");
    this.folder = folder;
    Path classes = Deployments.WAR.resolveSibling("parley-classes.jar");
    Program.output(
        Path.of("."),
        "sh",
        "-euc",
        """
        umask 022; chmod 755 "$1"; mkdir "$1/parley"
        cp -R src/dist/bin src/dist/lib server-config "$1/parley"
        cp src/it/src/test/resources/service/* "$1"
        cp "$2" "$1/parley/lib/parley-classes.jar"
        chmod -R a+rX "$1"; chmod 755 "$1"/parley/bin/*
        """,
        "sh",
        folder.toString(),
        classes.toString());
  }

  static void assumeFuse() {
    assumeTrue(Files.isWritable(Path.of("/dev/fuse")), "needs root on Linux, with /dev/fuse");
  }

  /** Returns the output of the script, which must succeed. */
  String run(String script) throws IOException, InterruptedException {
    return Program.output(
        folder,
        "env",
        "JAVA_HOME=" + System.getProperty("java.home"),
        "PORTS=" + freePorts(),
        "unshare",
        "-m",
        "--propagation=private",
        "sh",
        "-c",
        ". ./machine.sh\n" + script);
  }

  private static String freePorts() throws IOException {
    try (ServerSocket http = new ServerSocket(0);
        ServerSocket management = new ServerSocket(0);
        ServerSocket members = new ServerSocket(0)) {
      return "-Dparley.run.http.port=%d -Dparley.run.management.port=%d -Dparley.run.hazelcast.port=%d"
          .formatted(http.getLocalPort(), management.getLocalPort(), members.getLocalPort());
    }
  }
}

package io.parley.it.dist;

import io.parley.it.server.Ports;
import java.io.IOException;
import java.nio.file.Path;

/** One node of the distribution, whose files are in the folder {@code data}. */
public final class SingleNode implements AutoCloseable {
  private final int port = Ports.reserved(3);
  private final Host host;
  private Process launcher;

  public SingleNode(Path folder) throws Exception {
    host = new Host(folder);
    String unpack = "mkdir parley; tar -C parley --strip-components=1 -xf \"$1\"";
    host.run(unpack, DistributionIT.archive(host));
  }

  public String url() {
    return "http://127.0.0.1:" + port;
  }

  public void start() throws IOException {
    String options = "-Dparley.run.jvm=-XX:TieredStopAtLevel=1 " + DistributionIT.ports(port);
    launcher = host.start("exec parley/bin/parley-server --data data " + options).ready().process();
  }

  /** Runs a script that may call {@code parley}, and must succeed. */
  public String run(String script, Object... arguments) throws Exception {
    return host.run("export PARLEY_DATA=data PATH=\"$PWD/parley/bin:$PATH\"; " + script, arguments);
  }

  /** Sends SIGTERM, and waits for the exit. */
  public void stop() {
    launcher.destroy();
    launcher.onExit().join();
  }

  /** Sends SIGKILL to the node, and ends its launcher, which would start it again. */
  public void kill() {
    launcher.descendants().forEach(ProcessHandle::destroyForcibly);
    launcher.destroy();
    launcher.onExit().join();
  }

  @Override
  public void close() {
    host.close();
  }
}

package io.parley.it.server;

import io.parley.Machine;
import io.parley.it.support.Eventually;
import io.parley.it.support.NodeWatch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Kills, freezes and thaws a server's process by its id. The process never outlives this JVM. A
 * guard shell kills it when the shell's input closes, however this JVM ends.
 */
public final class ServerProcess {
  private final ProcessHandle handle;
  private final Process guard;
  private final CompletableFuture<Process> guardEnd;

  public ServerProcess(ProcessHandle handle) {
    this.handle = handle;
    try {
      this.guard =
          new ProcessBuilder("sh", "-c", "read -r _; kill -9 \"$0\"", Long.toString(handle.pid()))
              .start();
    } catch (IOException e) {
      handle.destroyForcibly();
      throw new UncheckedIOException(e);
    }
    // A guard must not outlive its server: another process may reuse the process id.
    this.guardEnd = handle.onExit().thenApply(ended -> guard.destroyForcibly());
  }

  public long pid() {
    return handle.pid();
  }

  public boolean isAlive() {
    return handle.isAlive();
  }

  /** SIGKILL; returns when the process is gone. */
  public void kill() {
    NodeWatch.release(handle);
    handle.destroyForcibly();
    // This wait must also finish after another node's death has interrupted the test.
    guardEnd.orTimeout(Eventually.DEADLINE_MINUTES, TimeUnit.MINUTES).join();
  }

  /** SIGSTOP: the process keeps its ports and connections, and does nothing. */
  public void freeze() {
    signal("STOP");
  }

  /** SIGCONT. */
  public void thaw() {
    signal("CONT");
  }

  private void signal(String name) {
    try {
      Machine.signal(pid(), name);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Runs a JVM diagnostic command and returns its output. */
  public String jcmd(String command) throws IOException, InterruptedException {
    String jcmd = System.getProperty("java.home") + "/bin/jcmd";
    Process process =
        new ProcessBuilder(List.of(jcmd, Long.toString(pid()), command))
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (!process.waitFor(Eventually.DEADLINE.toSeconds(), TimeUnit.SECONDS)
        || process.exitValue() != 0) {
      throw new IOException("jcmd " + command + ": " + output);
    }
    return output;
  }
}

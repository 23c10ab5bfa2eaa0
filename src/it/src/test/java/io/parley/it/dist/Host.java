package io.parley.it.dist;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.support.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** A folder outside the checkout, with an ordinary user who has Java but no Maven or openssl. */
@NullMarked
final class Host implements AutoCloseable {
  private final Path folder;
  private final boolean root;
  private final List<Process> started = new ArrayList<>();

  record Job(Process process, Path log) {
    String output() throws IOException {
      return Files.readString(log).strip();
    }

    String expect(int code) throws Exception {
      int actual = process.waitFor();
      assertEquals(code, actual, output());
      return output();
    }

    Job ready() throws IOException {
      eventually(
          "the start", this::output, text -> text.contains("Stop:  Ctrl-C") || !process.isAlive());
      assertTrue(process.isAlive(), output());
      return this;
    }

    /** Sends SIGKILL, first to the process itself, so that it cannot restart a child. */
    void kill() throws InterruptedException {
      List<ProcessHandle> children = process.descendants().toList();
      process.destroyForcibly();
      children.forEach(ProcessHandle::destroyForcibly);
      process.waitFor();
    }

    /** Sends SIGTERM, which must also end all of its children. */
    void stop() throws Exception {
      List<ProcessHandle> children = process.descendants().toList();
      process.destroy();
      assertTrue(process.waitFor(Eventually.DEADLINE_MINUTES, TimeUnit.MINUTES), output());
      assertEquals(List.of(), children.stream().filter(ProcessHandle::isAlive).toList());
    }
  }

  Host(Path folder) throws Exception {
    this.folder = folder;
    this.root = run("id -u").equals("0");
    run(
        "chmod 755 .; mkdir tools 'my home'; ln -s /usr/bin/* tools; ln -sf /bin/* tools; rm -f tools/mvn* tools/openssl tools/java*");
    giveHomeToUser();
  }

  void giveHomeToUser() throws Exception {
    if (root) {
      run("chown -R nobody 'my home'");
    }
  }

  void unpack(Path distribution, String name) throws Exception {
    run("mkdir \"$1\"; tar -C \"$1\" --strip-components=1 -xf \"$2\"", name, distribution);
  }

  Map<String, String> environment() {
    return Map.of(
        "HOME", folder.resolve("my home").toString(), "PATH", folder.resolve("tools").toString());
  }

  /** Runs a script as the user of the tests. It must succeed. */
  String run(String script, Object... arguments) throws Exception {
    return start(script, arguments).expect(0);
  }

  /**
   * Runs a script that calls Maven, with Parley's version as {@code $3}. Its local repository
   * shares the user's artifacts, except for Parley's.
   */
  String maven(String script) throws Exception {
    return run(
        """
        if [ ! -d m2 ]; then
          mkdir -p m2/io
          find "$1"/* -prune ! -name io -exec ln -s {} m2 ';'
          find "$1"/io/* -prune ! -name parley -exec ln -s {} m2/io ';'
        fi
        export PATH="$2/bin:$PATH" MAVEN_OPTS="-Dmaven.repo.local=$PWD/m2" JDK_JAVA_OPTIONS=-XX:TieredStopAtLevel=1
        """
            + script,
        System.getProperty("it.maven.repository"),
        System.getProperty("it.maven.home"),
        System.getProperty("it.version"));
  }

  Job start(String script, Object... arguments) throws IOException {
    return start(shell(script, arguments));
  }

  Job asUser(String script, Object... arguments) throws IOException {
    ProcessBuilder shell = shell(script, arguments);
    if (root) {
      shell
          .command()
          .addAll(0, List.of("setpriv", "--reuid=nobody", "--regid=65534", "--clear-groups"));
    }
    shell.environment().clear();
    shell.environment().putAll(environment());
    return start(shell);
  }

  private static ProcessBuilder shell(String script, Object... arguments) {
    ProcessBuilder shell = new ProcessBuilder("/bin/sh", "-euc", "umask 022; " + script, "sh");
    for (Object argument : arguments) {
      shell.command().add(argument.toString());
    }
    return shell;
  }

  private Job start(ProcessBuilder shell) throws IOException {
    Path log = Files.createTempFile(folder, "job", ".log");
    shell.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process process =
        shell
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    process.getOutputStream().close();
    started.add(process);
    return new Job(process, log);
  }

  @Override
  public void close() {
    for (Process process : started) {
      if (process.isAlive()) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
      }
    }
  }
}

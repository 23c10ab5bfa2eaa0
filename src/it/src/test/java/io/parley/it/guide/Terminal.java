package io.parley.it.guide;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** One bash, which keeps its folder and variables from one block of commands to the next. */
@NullMarked
final class Terminal implements AutoCloseable {
  private static final String END = "end of the block";

  private final Process bash;
  private final Writer input;
  private final BufferedReader output;

  record Result(String output, int failures) {}

  Terminal(Path folder, Map<String, String> environment) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder("bash", "-o", "pipefail")
            .directory(folder.toFile())
            .redirectErrorStream(true);
    builder.environment().put("no_proxy", "127.0.0.1");
    builder
        .environment()
        .merge("PATH", System.getProperty("java.home") + "/bin", (a, b) -> b + ":" + a);
    builder.environment().putAll(environment);
    this.bash = builder.start();
    this.input = bash.outputWriter(UTF_8);
    this.output = bash.inputReader(UTF_8);
    input.write("trap 'failures=$((failures + 1))' ERR\n");
  }

  /** Runs all commands, as a paste does, and counts those that fail. */
  Result run(String commands) throws IOException {
    input.write("failures=0; {\n" + commands + "} < /dev/null; echo; echo " + END + " $failures\n");
    input.flush();
    StringBuilder text = new StringBuilder();
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      if (line.startsWith(END)) {
        return new Result(text.toString(), Integer.parseInt(line.substring(END.length() + 1)));
      }
      text.append(line).append('\n');
    }
    throw new IOException("The shell has ended after:\n" + text);
  }

  @Override
  public void close() {
    bash.descendants().forEach(ProcessHandle::destroyForcibly);
    bash.destroyForcibly();
  }
}

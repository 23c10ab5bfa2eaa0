package io.parley.bench;

import io.parley.run.NodeSpec.JvmOptions;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The process of a {@link SustainedMember}; it ends when its input does. */
final class MemberProcess {
  private final Process process;
  private final PrintWriter commands;
  private final BufferedReader answers;

  MemberProcess(String kind, int number, Path folder, List<Integer> ports) throws IOException {
    // The map keeps all events in the heap.
    String heap = kind.equals("map") ? "3g" : "512m";
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                // A member without heap must end, not hang.
                "-Xms" + heap,
                "-Xmx" + heap,
                "-XX:+ExitOnOutOfMemoryError",
                "-cp",
                System.getProperty("java.class.path"),
                SustainedMember.class.getName(),
                kind,
                Integer.toString(number),
                folder.toString()));
    // All sides get the options of the run command's nodes.
    command.addAll(1, JvmOptions.COMPILATION);
    command.addAll(1, JvmOptions.COLLECTOR);
    command.add(1, JvmOptions.H2);
    ports.forEach(port -> command.add(Integer.toString(port)));
    File log = folder.resolve("log.txt").toFile();
    process = new ProcessBuilder(command).redirectError(log).start();
    commands = new PrintWriter(process.getOutputStream(), true, StandardCharsets.UTF_8);
    answers =
        new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
  }

  void tell(String command) {
    commands.println(command);
  }

  String answer() throws IOException {
    // Ending the process ends the read.
    CompletableFuture<Void> answered = new CompletableFuture<>();
    var unused =
        answered
            .orTimeout(3, TimeUnit.MINUTES)
            .exceptionally(
                late -> {
                  process.destroyForcibly();
                  return null;
                });
    String answer = answers.readLine();
    answered.complete(null);
    if (answer == null) {
      throw new IOException("member: it has ended or was silent for 3 minutes, see its log.txt");
    }
    return answer;
  }

  void end() {
    commands.close();
    try {
      if (!process.waitFor(10, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
    } catch (InterruptedException e) {
      process.destroyForcibly();
    }
  }
}

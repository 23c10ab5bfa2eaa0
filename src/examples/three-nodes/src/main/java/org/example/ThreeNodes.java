package org.example;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Starts three processes with a node each, cuts one off, and shows that they converge. Their data
 * stays in {@code target/data}, so a second run counts on.
 */
public final class ThreeNodes {
  static final Path DATA = Path.of("target/data");
  static final Path SECRET = DATA.resolve("secret");

  private ThreeNodes() {}

  /** Takes the first of three free ports. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    if (Files.notExists(SECRET)) {
      // Only its owner can read a temporary file.
      Path file = Files.createTempFile(Files.createDirectories(DATA), "secret", "");
      Files.move(Files.writeString(file, UUID.randomUUID().toString()), SECRET);
    }
    int port = Integer.parseInt(arguments[0]);
    String members = "127.0.0.1:%d,127.0.0.1:%d,127.0.0.1:%d".formatted(port, port + 1, port + 2);
    try (Node n1 = Node.start("n1", port, members);
        Node n2 = Node.start("n2", port + 1, members);
        Node n3 = Node.start("n3", port + 2, members)) {
      IO.println("Three nodes start, and find each other:");
      show(n1.await("[n2, n3]"), n2.await("[n1, n3]"), n3.await("[n1, n2]"));

      IO.println("Node n3 is cut off, and both sides take a visit:");
      n1.ask("split n3");
      n2.ask("split n3");
      n3.ask("split n1 n2");
      n1.ask("visit ann");
      n3.ask("visit bob");
      show(n1.await("[n2]"), n2.await("[n1]"), n3.await("[]"));

      IO.println("The split ends, and every node has both visits:");
      for (Node node : List.of(n1, n2, n3)) {
        node.ask("split");
      }
      show(n1.await("[n2, n3]"), n2.await("[n1, n3]"), n3.await("[n1, n2]"));
    }
  }

  private static void show(String... lines) {
    for (String line : lines) {
      IO.println("  " + line);
    }
  }

  /** The process of a {@link Member}. */
  private record Node(String id, Process process) implements AutoCloseable {
    static Node start(String id, int port, String members) throws IOException {
      List<String> command = new ArrayList<>();
      command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
      command.addAll(List.of("-cp", System.getProperty("java.class.path"), Member.class.getName()));
      command.addAll(List.of(id, Integer.toString(port), members));
      return new Node(id, new ProcessBuilder(command).redirectError(log(id).toFile()).start());
    }

    private static Path log(String id) {
      return DATA.resolve(id + ".log");
    }

    String ask(String command) throws IOException {
      new PrintWriter(process.outputWriter(), true).println(command);
      String answer = process.inputReader().readLine();
      if (answer == null) {
        throw new IOException("%s has ended:%n%s".formatted(id, Files.readString(log(id))));
      }
      return answer;
    }

    /** Waits until the node is in sync with exactly these peers. */
    String await(String peers) throws IOException, InterruptedException {
      String answer;
      while (!(answer = ask("show")).endsWith("with " + peers)) {
        Thread.sleep(100);
      }
      return id + ": " + answer;
    }

    /** The member ends with its input. */
    @Override
    public void close() throws IOException {
      process.getOutputStream().close();
      process.onExit().join();
    }
  }
}

package io.parley.run.shell;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Saves the classes that short commands load, so that all commands start sooner. Commands only read
 * the archive, so any number of them can run at once.
 */
final class ClassArchive {
  /** The PATH may have another Java, or none. */
  static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();

  private static final String RESPONSE =
      "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 2\r\n\r\n{}";

  /** The classes that other short commands load, besides those of the sample. */
  private static final Pattern NEEDED =
      Pattern.compile(
          "((picocli|com/google/gson|io/parley/(cli|client|merkle|text|tlog|verify|app/load))/.*)\\.class");

  private ClassArchive() {}

  /** Returns the JVM options that use the new archive, or none if it could not be made. */
  static List<String> create(Path jar, Path archive) {
    // A JVM can crash on an archive that is only half written.
    Path part = archive.resolveSibling(archive.getFileName() + ".part");
    try {
      if (!dump(jar, part)) {
        return List.of();
      }
      Files.move(part, archive, StandardCopyOption.REPLACE_EXISTING);
      // A JVM ignores the archive of another jar or JDK, but would say so on standard output.
      return List.of("-XX:SharedArchiveFile=" + archive, "-Xlog:disable");
    } catch (IOException e) {
      return List.of();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return List.of();
    }
  }

  private static boolean dump(Path jar, Path archive) throws IOException, InterruptedException {
    Path list = archive.resolveSibling(archive.getFileName() + ".classes");
    try {
      if (!runSample(jar, list)) {
        return false;
      }
      Files.write(list, neededClasses(jar), StandardOpenOption.APPEND);
      return succeeds(
          new ProcessBuilder(
              JAVA,
              "-Xshare:dump",
              "-XX:SharedClassListFile=" + list,
              "-XX:SharedArchiveFile=" + archive,
              "-cp",
              jar.toString()));
    } finally {
      Files.deleteIfExists(list);
    }
  }

  private static List<String> neededClasses(Path jar) throws IOException {
    try (JarFile file = new JarFile(jar.toFile())) {
      return file.stream()
          .map(entry -> NEEDED.matcher(entry.getName()))
          .filter(Matcher::matches)
          .map(name -> name.group(1))
          .toList();
    }
  }

  /**
   * Lists the JDK's classes and the lambdas that one command uses. The nodes have not started yet,
   * so it calls a server that gives empty results.
   */
  private static boolean runSample(Path jar, Path list) throws IOException, InterruptedException {
    InetAddress loopback = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
    try (ServerSocket server = new ServerSocket(0, 0, loopback)) {
      new Thread(() -> serve(server), "parley-sample").start();
      ProcessBuilder command =
          new ProcessBuilder(
              JAVA,
              "-XX:DumpLoadedClassList=" + list,
              "-jar",
              jar.toString(),
              "totals",
              "sample",
              "--by=key");
      command.environment().keySet().removeIf(name -> name.startsWith("PARLEY_"));
      command.environment().put("PARLEY_URL", "http://127.0.0.1:" + server.getLocalPort());
      return succeeds(command);
    }
  }

  private static boolean succeeds(ProcessBuilder command) throws IOException, InterruptedException {
    Process process = command.redirectErrorStream(true).redirectOutput(Redirect.DISCARD).start();
    try {
      return process.waitFor(1, TimeUnit.MINUTES) && process.exitValue() == 0;
    } finally {
      process.destroyForcibly();
    }
  }

  private static void serve(ServerSocket server) {
    while (true) {
      try (Socket socket = server.accept();
          BufferedReader request =
              new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8))) {
        String line;
        do {
          line = request.readLine();
        } while (line != null && !line.isEmpty());
        socket.getOutputStream().write(RESPONSE.getBytes(UTF_8));
      } catch (IOException commandEnded) {
        return;
      }
    }
  }
}

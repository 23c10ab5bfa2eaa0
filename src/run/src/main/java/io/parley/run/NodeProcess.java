package io.parley.run;

import io.parley.node.monitor.NodeMonitor;
import io.parley.run.NodeSpec.JvmOptions;
import io.parley.run.launch.Launch;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One server of the cluster: its process and its state.
 *
 * <p>Not safe for use by several threads at once.
 */
final class NodeProcess {
  /** How far a node has come. */
  enum State {
    ENDED,
    REFUSED,
    STARTING,
    DEPLOYING,
    JOINING,
    READY
  }

  /**
   * Answers once the node has started. It needs no login, so asking leaves no refusal in the audit.
   */
  private static final String READY_PATH = "/parley/index.html";

  /** Matches the readiness check of a node that has joined. A server may quote the value. */
  private static final Pattern JOINED = Pattern.compile("\"joined\"\\s*:\\s*\"?true");

  private static final int PROBE_TIMEOUT_MILLIS = 2_000;
  private static final int TAIL_BYTES = 6_000;

  private final String id;
  private final NodeSpec spec;
  private final ServerProduct product;
  private final Launch launch;
  private final boolean alone;
  private @Nullable Process process;
  private long logStart;

  /** A node that was not started yet. */
  NodeProcess(String id, NodeSpec spec, ServerProduct product, Launch launch, boolean alone) {
    this.alone = alone;
    this.id = id;
    this.spec = spec;
    this.product = product;
    this.launch = launch;
  }

  /** Its name in messages. Every shop's node is n1, so it goes by the shop's name. */
  String id() {
    return id;
  }

  /** The API. */
  String url() {
    return page() + "api/v1";
  }

  /** The page for people. */
  String page() {
    return "http://127.0.0.1:" + spec.http().number() + "/parley/";
  }

  boolean isAlive() {
    return process != null && process.isAlive();
  }

  void deleteScratch() {
    Scratch.delete(spec.server());
  }

  Path log() {
    return spec.log();
  }

  /** The node's process, which was started. */
  Process process() {
    return Objects.requireNonNull(process, "start() comes first");
  }

  /**
   * Deploys the user's applications again. Call it once the node is ready, so that a broken one
   * cannot keep it from starting.
   */
  void redeployApplications() {
    try {
      moveApplications(waitingApplications(), product.deployments(spec));
    } catch (IOException e) {
      System.out.println(
          "The applications in " + waitingApplications() + " are not deployed: " + e);
    }
  }

  private Path waitingApplications() {
    return spec.directory().resolve("applications");
  }

  /** Moves the archives that the user has deployed. */
  private static void moveApplications(Path from, Path to) throws IOException {
    if (!Files.isDirectory(from)) {
      return;
    }
    try (DirectoryStream<Path> archives = Files.newDirectoryStream(from, "*.{war,ear}")) {
      for (Path archive : archives) {
        if (!archive.endsWith("parley.war")) {
          Files.move(
              archive,
              Files.createDirectories(to).resolve(archive.getFileName()),
              StandardCopyOption.REPLACE_EXISTING);
        }
      }
    }
  }

  /** Starts the server with a fresh configuration and the database it had. */
  void start() throws IOException {
    Directories.createPrivate(spec.directory());
    moveApplications(product.deployments(spec), waitingApplications());
    product.prepare(spec);
    Path war = product.deployments(spec).resolve("parley.war");
    if (Scratch.lacks(spec.server(), Scratch.NEEDED_BYTES)) {
      Files.createSymbolicLink(war, launch.war().toAbsolutePath());
    } else {
      Files.copy(launch.war(), war);
    }
    Files.createDirectories(spec.data());
    Files.createDirectories(log().getParent());
    logStart = Files.exists(log()) ? Files.size(log()) : 0;
    List<String> command = new ArrayList<>(product.command(spec));
    // The last of two options counts, so these come after the server's own.
    command.addAll(command.indexOf(ParentWatchdog.class.getName()), heap());
    command.addAll(command.indexOf(ParentWatchdog.class.getName()), launch.jvmOptions());
    ProcessBuilder builder = new ProcessBuilder(command);
    // A node would refuse this variable as an unknown setting.
    builder.environment().remove(Launch.DATA_VARIABLE);
    Process started =
        builder
            .directory(spec.directory().toFile())
            .redirectErrorStream(true)
            .redirectOutput(spec.console().toFile())
            .start();
    process = started;
    // Nobody types into a server.
    started.getOutputStream().close();
  }

  private List<String> heap() {
    // The launcher has the JVM's default heap limit, which is a quarter of the available memory.
    long memory = 4 * Runtime.getRuntime().maxMemory();
    var variables = Stream.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");
    return JvmOptions.heap(
        alone ? memory : 0, launch.jvmOptions() + " " + variables.map(System::getenv).toList());
  }

  /**
   * Probes the node's state with up to two calls, each with a timeout of {@value
   * #PROBE_TIMEOUT_MILLIS} ms.
   */
  State state() {
    if (!isAlive()) {
      return State.ENDED;
    }
    if (Files.exists(product.refusal(spec))) {
      return State.REFUSED;
    }
    Response health = get(product.health(spec), "/health/ready");
    if (health.status() < 0) {
      return State.STARTING;
    }
    if (get(spec.http(), READY_PATH).status() == 200) {
      // H2 takes no writes below 64 MiB, so the node is never ready. But once it has joined, it
      // serves reads, tells writers of the full disk, and recovers when there is room.
      boolean joinedAndFull =
          JOINED.matcher(health.error()).find() && Scratch.lacks(spec.data(), 64 << 20);
      return health.status() == 200 || joinedAndFull ? State.READY : State.JOINING;
    }
    return State.DEPLOYING;
  }

  /** The status of a GET, or -1 if there was none, and the body if the status is an error. */
  private record Response(int status, String error) {}

  private static Response get(Port port, String path) {
    try {
      HttpURLConnection connection =
          (HttpURLConnection)
              URI.create("http://127.0.0.1:" + port.number() + path)
                  .toURL()
                  .openConnection(Proxy.NO_PROXY);
      connection.setConnectTimeout(PROBE_TIMEOUT_MILLIS);
      connection.setReadTimeout(PROBE_TIMEOUT_MILLIS);
      try {
        int status = connection.getResponseCode();
        try (InputStream error = connection.getErrorStream()) {
          return new Response(
              status,
              error == null ? "" : new String(error.readAllBytes(), StandardCharsets.UTF_8));
        }
      } finally {
        connection.disconnect();
      }
    } catch (IOException e) {
      return new Response(-1, "");
    }
  }

  /** The end of what the node wrote since it was started last. */
  String tail() {
    List<String> causes = causes();
    return tail(spec.console(), 0)
        + tail(log(), logStart)
        + (Files.exists(product.refusal(spec)) ? tail(product.refusal(spec), 0) : "")
        + (causes.isEmpty() ? "" : "--- causes ---\n" + String.join("\n", causes) + "\n");
  }

  /** Says why the server refused the WAR, in one line if the log has the cause. */
  String refusal() {
    List<String> causes = causes();
    if (causes.isEmpty()) {
      return id + " did not deploy Parley:\n" + tail();
    }
    String root = causes.get(causes.size() - 1).replaceFirst("^Caused by: (\\S+: )?", "");
    return id + " did not deploy Parley: " + root + " (see " + log() + ")";
  }

  /** The causes from the log's stack traces. Long traces push them out of the log's tail. */
  private List<String> causes() {
    return lines().stream().filter(line -> line.startsWith("Caused by: ")).distinct().toList();
  }

  /** The rest of each message that the node has logged with this beginning since its start. */
  List<String> logged(String prefix) {
    return lines().stream()
        .map(line -> line.split(Pattern.quote(") " + prefix), 2))
        .filter(parts -> parts.length == 2)
        .map(parts -> parts[1])
        .toList();
  }

  /** How far the node has caught up with its peers, as it last logged that. */
  Optional<String> progress() {
    return lines().stream()
        .map(line -> line.split(NodeMonitor.CATCHING_UP, 2))
        .filter(parts -> parts.length == 2)
        .map(parts -> parts[1])
        .reduce((earlier, later) -> later);
  }

  private List<String> lines() {
    try (InputStream in = Files.newInputStream(log())) {
      in.skipNBytes(logStart > Files.size(log()) ? 0 : logStart);
      return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    } catch (IOException e) {
      return List.of();
    }
  }

  private static String tail(Path file, long from) {
    try (RandomAccessFile content = new RandomAccessFile(file.toFile(), "r")) {
      long length = content.length();
      long start = from > length ? 0 : from;
      byte[] end = new byte[(int) Math.min(TAIL_BYTES, length - start)];
      content.seek(length - end.length);
      content.readFully(end);
      return end.length == 0
          ? ""
          : "--- end of "
              + file
              + " ---\n"
              + new String(end, StandardCharsets.UTF_8).strip()
              + "\n";
    } catch (IOException e) {
      return "--- " + file + " cannot be read: " + e.getMessage() + " ---\n";
    }
  }
}

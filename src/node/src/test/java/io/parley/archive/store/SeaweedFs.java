package io.parley.archive.store;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.parley.Program;
import io.parley.it.server.Ports;
import io.parley.it.support.Eventually;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * A private S3 server on 127.0.0.1, with credentials and one bucket. It never outlives this JVM.
 */
@NullMarked
public final class SeaweedFs implements AutoCloseable {
  public static final String BUCKET = "parley";
  public static final String REGION = "us-east-1";
  public static final String ACCESS_KEY = "parley-tests";
  public static final String SECRET_KEY = "secret-of-the-tests";

  private final Path folder;
  private final int port = Ports.reserved();
  private final List<String> command = new ArrayList<>();
  private @Nullable Process process;
  private @Nullable Process guard;

  private SeaweedFs(String program, Path folder) {
    this.folder = folder;
    Collections.addAll(
        command,
        program,
        "-logtostderr",
        "server",
        "-dir=" + folder,
        "-ip=127.0.0.1",
        "-ip.bind=127.0.0.1",
        "-master.telemetry=false",
        "-master.peers=none",
        "-master.volumeSizeLimitMB=1024",
        "-volume.max=64",
        "-volume.minFreeSpace=0",
        "-filer",
        "-filer.localSocket=filer.sock",
        "-s3",
        "-s3.config=s3.json",
        "-s3.localSocket=s3.sock",
        "-s3.port.iceberg=0",
        "-s3.port=" + port,
        "-s3.port.grpc=" + Ports.reserved());
    for (String part : List.of("master", "volume", "filer")) {
      command.add("-" + part + ".port=" + Ports.reserved());
      command.add("-" + part + ".port.grpc=" + Ports.reserved());
    }
  }

  /**
   * Starts a server with its data and log in a new or empty folder. Skips the test if SeaweedFS is
   * missing.
   */
  public static SeaweedFs create(Path folder) throws IOException, InterruptedException {
    Path installed = Path.of("target/tools/seaweedfs/bin/weed").toAbsolutePath();
    String program = Files.isExecutable(installed) ? installed.toString() : "weed";
    assumeTrue(Program.works(program, "version"), "SeaweedFS (weed) is not installed");
    Files.writeString(
        Files.createDirectories(folder).resolve("s3.json"),
        """
        {"identities": [{"name": "tests", "actions": ["Admin", "Read", "Write", "List"],
          "credentials": [{"accessKey": "%s", "secretKey": "%s"}]}]}
        """
            .formatted(ACCESS_KEY, SECRET_KEY));
    SeaweedFs server = new SeaweedFs(program, folder.toAbsolutePath());
    server.start();
    return server;
  }

  public URI endpoint() {
    return URI.create("http://127.0.0.1:" + port);
  }

  public S3Options options(String prefix) {
    return new S3Options(
        BUCKET, prefix, endpoint(), REGION, ACCESS_KEY, SECRET_KEY, true, Duration.ofMinutes(1));
  }

  /** Starts the server on its ports and data, and waits until it takes writes. */
  public void start() throws IOException {
    Path log = folder.resolve("log");
    Process started =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
            .start();
    process = started;
    guard =
        new ProcessBuilder("sh", "-c", "read -r _; kill -9 \"$0\"", Long.toString(started.pid()))
            .start();
    try (S3Client client = S3Clients.create(options(""));
        S3Store store = new S3Store(options(""))) {
      Eventually.eventually(
          "SeaweedFS takes writes; see " + log,
          () -> {
            if (started.isAlive()) {
              if (client.listBuckets().buckets().isEmpty()) {
                client.createBucket(request -> request.bucket(BUCKET));
              }
              store.check();
            }
          });
    }
    if (!started.isAlive()) {
      kill();
      throw new IOException("SeaweedFS did not start: " + Files.readString(log));
    }
  }

  /** As {@code kill -9}. Keeps the data, and returns when the process is gone. */
  public void kill() {
    // The guard first: another process may reuse the server's id.
    Stream.of(guard, process)
        .filter(Objects::nonNull)
        .forEach(running -> running.destroyForcibly().onExit().join());
  }

  @Override
  public void close() {
    kill();
  }
}

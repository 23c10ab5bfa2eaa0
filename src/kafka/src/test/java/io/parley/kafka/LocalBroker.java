package io.parley.kafka;

import io.parley.it.server.Ports;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.logging.Level;
import java.util.logging.Logger;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;

/** A Kafka broker on loopback, in a child process. It keeps its ports and data over a restart. */
public final class LocalBroker implements AutoCloseable {
  private static final String READY = "ready";

  private final Path folder;
  private final String address;
  private final Properties settings = new Properties();
  private Process process;

  public LocalBroker(Path folder, Map<String, String> moreSettings) {
    this(folder, Ports.reserved(), moreSettings);
  }

  LocalBroker(Path folder, int port, Map<String, String> moreSettings) {
    this.folder = folder;
    this.address = "127.0.0.1:" + port;
    String controller = "127.0.0.1:" + Ports.reserved();
    settings.put("listeners", "PLAINTEXT://" + address + ",CONTROLLER://" + controller);
    settings.put("controller.quorum.voters", "1@" + controller);
    settings.put("log.dirs", folder.resolve("data").toString());
    // Readers wait until the transaction of a killed writer is aborted.
    settings.put("transaction.abort.timed.out.transaction.cleanup.interval.ms", "1000");
    settings.putAll(moreSettings);
  }

  public String bootstrapServers() {
    return address;
  }

  /** Returns once the broker serves clients. */
  public void start() throws IOException {
    Path file = Files.createDirectories(folder).resolve("server.properties");
    try (Writer out = Files.newBufferedWriter(file)) {
      out.write(Files.readString(Path.of("src/kafka/broker.properties")));
      settings.store(out, null);
    }
    Path log = folder.resolve("broker.log");
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    ProcessBuilder command =
        new ProcessBuilder(
            java, "-Xmx768m", "@src/test/jvm.options", getClass().getName(), file.toString());
    command.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    process = command.redirectError(ProcessBuilder.Redirect.appendTo(log.toFile())).start();
    if (process.inputReader().lines().noneMatch(READY::equals)) {
      throw new IOException("The broker did not start:\n" + Files.readString(log));
    }
  }

  /** Ends the broker as a crash does. */
  public void kill() {
    if (process != null) {
      process.destroyForcibly().onExit().join();
    }
  }

  @Override
  public void close() {
    kill();
  }

  /** Runs in the child. Its standard input ends with the parent, even if that is killed. */
  public static void main(String[] args) {
    Logger.getLogger("").setLevel(Level.WARNING);
    try {
      Properties settings = Utils.loadProps(args[0]);
      if (Files.notExists(Path.of(settings.getProperty("log.dirs"), "meta.properties"))) {
        String[] format = {"format", "-c", args[0], "-t", Uuid.randomUuid().toString()};
        StorageTool.execute(format, System.err);
      }
      new KafkaRaftServer(KafkaConfig.fromProps(settings, false), Time.SYSTEM).startup();
      System.out.println(READY);
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (Exception | LinkageError e) {
      Logger.getGlobal().log(Level.SEVERE, "The broker failed", e);
    } finally {
      Runtime.getRuntime().halt(1);
    }
  }
}

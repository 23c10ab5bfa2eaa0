package io.parley.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** An unpacked WildFly with an extra Parley configuration for each kind of installation. */
record WildFly(Installation installation) implements ServerProduct {
  /** The module directory of the PostgreSQL driver, as documented in server-config. */
  private static final String DRIVER = "modules/io/parley/postgresql/main";

  /** Configuring takes about 5 s; a server that cannot start hangs, and must not hang us. */
  private static final long CONFIGURE_DEADLINE_SECONDS = 180;

  WildFly {
    installation.required("WildFly", "jboss-modules.jar");
  }

  Path home() {
    return installation.home();
  }

  /** The file name of Parley's configuration. */
  String configuration() {
    return "parley" + installation.suffix() + ".xml";
  }

  Path modulesJar() {
    return home().resolve("jboss-modules.jar");
  }

  Path modules() {
    return home().resolve("modules");
  }

  Path configurations() {
    return home().resolve("standalone").resolve("configuration");
  }

  /**
   * Builds the configuration from the server's own {@code standalone.xml} and the {@code *.cli}
   * scripts.
   */
  @Override
  public void configure(Path directory) throws IOException, InterruptedException, RunFailure {
    NewerModules.put(this);
    Scripts scripts = Scripts.read(directory, installation, ".cli");
    Path marker = configurations().resolve(configuration() + ".marker");
    if (scripts.wereApplied(marker)) {
      return;
    }
    System.out.println("Configuring " + home().getFileName() + " by " + directory);
    if (installation.needsPostgresDriver()) {
      installDriver(directory.resolve("postgresql").resolve("module.xml"));
    }
    Files.deleteIfExists(marker);
    Files.copy(
        configurations().resolve("standalone.xml"),
        configurations().resolve(configuration()),
        StandardCopyOption.REPLACE_EXISTING);
    List<String> commands = new ArrayList<>();
    commands.add("embed-server --server-config=" + configuration() + " --std-out=discard");
    commands.addAll(scripts.lines());
    commands.add("stop-embedded-server");
    Path all = Files.createTempFile("parley", ".cli");
    try {
      Files.write(all, commands);
      Program.run(
          "configuring WildFly",
          commandLine(all),
          Map.of("JBOSS_HOME", home().toString()),
          CONFIGURE_DEADLINE_SECONDS);
    } finally {
      Files.delete(all);
    }
    scripts.markApplied(marker);
  }

  private void installDriver(Path descriptor) throws IOException {
    Path module = Files.createDirectories(home().resolve(DRIVER));
    Path installed = module.resolve("module.xml");
    // Servers of another configuration may be loading the module.
    if (Files.notExists(installed) || Files.mismatch(descriptor, installed) >= 0) {
      Directories.copyFiles(installation.libraries("postgresql"), module);
      Files.copy(descriptor, installed, StandardCopyOption.REPLACE_EXISTING);
    }
  }

  private List<String> commandLine(Path script) throws IOException {
    Path bin = home().resolve("bin");
    List<String> command = new ArrayList<>();
    command.add(installation.java());
    command.add(Program.BRIEF);
    command.add("-Djboss.cli.config=" + bin.resolve("jboss-cli.xml"));
    command.add("-Dlogging.configuration=" + bin.resolve("jboss-cli-logging.properties").toUri());
    command.addAll(WildFlyCommand.watched(this));
    command.addAll(List.of("-mp", modules().toString(), "org.jboss.as.cli", "--file=" + script));
    return command;
  }

  @Override
  public void prepare(NodeSpec node) throws IOException {
    Scratch.delete(node.server());
    Directories.delete(node.server());
    Scratch.linkIfFull(Files.createDirectories(node.server()));
    Directories.copyFiles(configurations(), node.server().resolve("configuration"));
    Secrets.properties(WildFlyCommand.settings(node), node.settings());
    // This logger lists the system properties at each start, and hides only those named "password".
    Files.writeString(
        WildFlyCommand.bootLogging(node),
        "\nlogger.org.jboss.as.config.level=INFO\n",
        StandardOpenOption.APPEND);
    Files.createDirectories(deployments(node));
  }

  @Override
  public Path deployments(NodeSpec node) {
    return node.server().resolve("deployments");
  }

  @Override
  public List<String> command(NodeSpec node) throws IOException {
    return WildFlyCommand.of(node, this);
  }

  @Override
  public Path refusal(NodeSpec node) {
    return deployments(node).resolve("parley.war.failed");
  }

  @Override
  public Port health(NodeSpec node) {
    return node.management();
  }
}

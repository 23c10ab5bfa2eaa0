package io.parley.run;

import io.parley.run.NodeSpec.JvmOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The command line of a JVM that runs a node on WildFly. */
final class WildFlyCommand {
  /** What the server's own start script opens on a modular JDK. */
  private static final List<String> OPENED =
      List.of(
          "--add-exports=java.desktop/sun.awt=ALL-UNNAMED",
          "--add-exports=java.naming/com.sun.jndi.ldap=ALL-UNNAMED",
          "--add-exports=java.naming/com.sun.jndi.url.ldap=ALL-UNNAMED",
          "--add-exports=java.naming/com.sun.jndi.url.ldaps=ALL-UNNAMED",
          "--add-exports=jdk.naming.dns/com.sun.jndi.dns=ALL-UNNAMED",
          "--add-opens=java.base/java.lang=ALL-UNNAMED",
          "--add-opens=java.base/java.lang.invoke=ALL-UNNAMED",
          "--add-opens=java.base/java.lang.reflect=ALL-UNNAMED",
          "--add-opens=java.base/java.io=ALL-UNNAMED",
          "--add-opens=java.base/java.net=ALL-UNNAMED",
          "--add-opens=java.base/java.security=ALL-UNNAMED",
          "--add-opens=java.base/java.util=ALL-UNNAMED",
          "--add-opens=java.base/java.util.concurrent=ALL-UNNAMED",
          "--add-opens=java.management/javax.management=ALL-UNNAMED",
          "--add-opens=java.naming/javax.naming=ALL-UNNAMED");

  /** As in standalone.conf, which says why. */
  private static final List<String> DEDICATED =
      List.of(
          "-Djdk.serialFilter=maxdepth=32;maxrefs=20000;maxarray=1048576;"
              + "java.lang.*;java.io.*;java.util.ArrayList;java.util.Collections*;java.util.UUID;"
              + "com.hazelcast.core.*;com.hazelcast.spi.exception.*;!*",
          JvmOptions.H2,
          "-Dserver.io.threads=" + (Runtime.getRuntime().availableProcessors() + 1) / 2,
          // Keep no idle server threads, which would retain an application; see 70-threads.cli.
          "-Dorg.jboss.as.server-service.core.threads=0");

  private WildFlyCommand() {}

  static List<String> of(NodeSpec node, WildFly wildFly) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(wildFly.installation().java());
    command.add("-Xmx512m");
    // Exit and let the parent restart the node. A node that has lost threads only looks healthy.
    command.add("-XX:+ExitOnOutOfMemoryError");
    command.addAll(JvmOptions.COMPILATION);
    command.addAll(OPENED);
    command.add("-Djava.awt.headless=true");
    command.add("-Djava.net.preferIPv4Stack=true");
    if (wildFly.installation().dedicated()) {
      command.addAll(DEDICATED);
      command.add("-Dserver.default.db.url=" + node.defaultDatabase());
    }
    // WildFly Preview scans each new jar to convert it to Jakarta EE, which takes 20 s for ours.
    command.add("-Dorg.wildfly.unsupported.skip.jakarta.transformer=true");
    command.add("-Djboss.home.dir=" + wildFly.home());
    command.add("-Djboss.server.base.dir=" + node.server());
    // Each start empties the server's own data folder.
    command.add("-Dapplication.data.dir=" + node.data());
    command.add("-Djboss.server.log.dir=" + node.log().getParent());
    command.add("-Dorg.jboss.boot.log.file=" + node.log());
    command.add("-Dlogging.configuration=" + bootLogging(node).toUri());
    // WildFly would give up after five minutes, before the deadline of the run command.
    command.add("-Djboss.as.management.blocking.timeout=3600");
    command.add("-Djboss.node.name=" + node.id());
    command.add("-Djboss.tx.node.id=" + node.id());
    command.add("-Djboss.bind.address=127.0.0.1");
    command.add("-Djboss.bind.address.management=127.0.0.1");
    command.add("-Djboss.http.port=" + node.http().number());
    command.add("-Djboss.management.http.port=" + node.management().number());
    command.addAll(watched(wildFly));
    command.add("-mp");
    command.add(wildFly.modules().toString());
    command.add("org.jboss.as.standalone");
    command.add("--server-config=" + wildFly.configuration());
    // Everybody on this machine sees a command line, and there may be a password in the settings.
    command.add("--properties=" + settings(node).toAbsolutePath());
    return command;
  }

  /** Configures logging until the server has read its own configuration. */
  static Path bootLogging(NodeSpec node) {
    return settings(node).resolveSibling("logging.properties");
  }

  /** The file with the node's settings. */
  static Path settings(NodeSpec node) {
    return node.server().resolve("configuration").resolve("parley.properties");
  }

  /** The arguments of {@code java} that run JBoss Modules in a JVM that ends with this one. */
  static List<String> watched(WildFly wildFly) throws IOException {
    return Program.watched(
        wildFly.home(), wildFly.modulesJar().toString(), "org.jboss.modules.Main");
  }
}

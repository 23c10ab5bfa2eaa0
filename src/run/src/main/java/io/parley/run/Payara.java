package io.parley.run;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** An unpacked Payara Server with an extra Parley domain for each kind of installation. */
record Payara(Installation installation) implements ServerProduct {
  private static final String MAIN_CLASS = "com.sun.enterprise.glassfish.bootstrap.ASMain";

  private static final String LOG_FILE = "com.sun.enterprise.server.logging.GFFileHandler.file";

  Payara {
    installation.required("Payara", "glassfish/modules/glassfish.jar");
    if (!installation.home().toString().chars().allMatch(c -> c < 128)) {
      throw new IllegalArgumentException(
          "Payara: got "
              + installation.home()
              + ", want a path of ASCII characters: under others it does not find its own files");
    }
  }

  Path home() {
    return installation.home();
  }

  Path asadmin() {
    return home().resolve("glassfish/lib/client/appserver-cli.jar");
  }

  Path domains() {
    return home().resolve("glassfish/domains");
  }

  /** Parley's domain, from which those of the nodes are copied. */
  Path domain() {
    return domains().resolve("parley" + installation.suffix());
  }

  /** The arguments of {@code java} that start {@link #domain}, one a line. */
  Path launchArguments() {
    return domain().resolve("config").resolve("java-arguments");
  }

  /** Builds the domain from the server's own {@code domain1} and the {@code *.asadmin} scripts. */
  @Override
  public void configure(Path directory) throws IOException, InterruptedException, RunFailure {
    Scripts scripts = Scripts.read(directory, installation, ".asadmin");
    Path marker = domains().resolve(domain().getFileName() + ".marker");
    PayaraSetup setup = new PayaraSetup(this);
    if (!scripts.wereApplied(marker) || setup.lacksLibraries()) {
      System.out.println("Configuring " + home().getFileName() + " by " + directory);
      Files.deleteIfExists(marker);
      setup.run(scripts);
      scripts.markApplied(marker);
    }
    if (installation.dedicated()) {
      extendWebDefaults(Files.readString(directory.resolve("dedicated/default-web.fragment")));
    }
  }

  private void extendWebDefaults(String fragment) throws IOException {
    String file = "config/default-web.xml";
    String wanted =
        Files.readString(domains().resolve("domain1").resolve(file), ISO_8859_1)
            .replace("</web-app>", fragment + "</web-app>");
    // Other nodes may be copying the file.
    if (!wanted.equals(Files.readString(domain().resolve(file), ISO_8859_1))) {
      Files.writeString(domain().resolve(file), wanted, ISO_8859_1);
    }
  }

  @Override
  public void prepare(NodeSpec node) throws IOException {
    Path server = node.server();
    Directories.delete(server);
    for (String part : List.of("config", "endpoints", "init-info", "lib")) {
      Directories.copy(domain().resolve(part), server.resolve(part));
    }
    // The server needs this folder, but we do not want its welcome page.
    Files.createDirectories(server.resolve("docroot"));
    logTo(node.log(), server.resolve("config").resolve("logging.properties"));
    if (!node.administered()) {
      lockAdministrator(server.resolve("config").resolve("admin-keyfile"));
    }
    DomainXml xml = DomainXml.of(server);
    xml.drawIndicator();
    xml.port("http-listener-1", node.http().number());
    xml.port("admin-listener", node.management().number());
    xml.systemProperties(node.settings());
    if (installation.dedicated()) {
      xml.defaultDatabase(node.defaultDatabase());
    }
    xml.write();
    Files.createDirectories(deployments(node));
  }

  @Override
  public Path deployments(NodeSpec node) {
    return node.server().resolve("autodeploy");
  }

  /**
   * Gives the administrator a password that nobody knows. By default there is none, so any user of
   * this machine could deploy. The same user's {@code asadmin} still works without a password.
   */
  private static void lockAdministrator(Path users) throws IOException {
    byte[] hashAndSalt = new byte[40];
    new SecureRandom().nextBytes(hashAndSalt);
    String hash = Base64.getEncoder().encodeToString(hashAndSalt);
    Files.writeString(users, "admin;{SSHA256}" + hash + ";asadmin\n");
  }

  private static void logTo(Path log, Path settings) throws IOException {
    List<String> lines = new ArrayList<>(Files.readAllLines(settings));
    lines.removeIf(line -> line.startsWith(LOG_FILE + "="));
    lines.add(LOG_FILE + "=" + escaped(log.toString().replace('\\', '/')));
    Files.write(settings, lines);
  }

  /** Escapes text for {@link java.util.Properties}. */
  private static String escaped(String text) {
    StringBuilder escaped = new StringBuilder();
    text.chars()
        .forEach(c -> escaped.append(c < 128 ? Character.toString(c) : "\\u%04x".formatted(c)));
    return escaped.toString();
  }

  @Override
  public List<String> command(NodeSpec node) throws IOException {
    return launch(Files.readAllLines(launchArguments()), node.server());
  }

  /** The command line that starts a domain in a JVM that ends with this one. */
  List<String> launch(List<String> javaArguments, Path server) throws IOException {
    List<String> arguments =
        javaArguments.stream()
            .map(argument -> argument.replace(domain().toString(), server.toString()))
            .toList();
    int main = arguments.indexOf(MAIN_CLASS);
    int classPath = arguments.indexOf("-cp");
    List<String> command = new ArrayList<>();
    command.add(installation.java());
    command.addAll(arguments.subList(0, classPath));
    command.addAll(arguments.subList(classPath + 2, main));
    command.addAll(Program.watched(home(), arguments.get(classPath + 1), MAIN_CLASS));
    command.addAll(arguments.subList(main + 1, arguments.size()));
    return command;
  }

  @Override
  public Path refusal(NodeSpec node) {
    return deployments(node).resolve("parley.war_deployFailed");
  }

  @Override
  public Port health(NodeSpec node) {
    return node.http();
  }
}

package io.parley.it.upgrade;

import static io.parley.it.upgrade.Calls.download;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.server.Nodes;
import io.parley.it.support.Admin;
import io.parley.it.support.NodeClient;
import io.parley.it.support.SignedHeads;
import io.parley.released.Released;
import io.parley.released.SavedFiles;
import jakarta.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.h2.Driver;
import org.jspecify.annotations.NullMarked;

/** Runs a release's command line and client against a node, and keeps the files that they write. */
@NullMarked
record SamplePrograms(Released release, NodeClient node, String url, SavedFiles saved) {
  static final String STREAM = "visitors";
  static final String LINES = "{\"name\":\"Ann\"}\n{\"name\":\"Zoë\"}\n{\"name\":\"Ann\"}\n";

  /** The receipt needs the peer as a witness. */
  void runWithPeer() throws IOException, InterruptedException, URISyntaxException {
    Files.writeString(saved.appended(), LINES);
    parley("append", STREAM, saved.appended(), "--key-field", "name", "--url", url);
    parley("tail", STREAM, "--from-beginning", "--cursor-file", saved.cursor(), "--url", url);
    String classPath =
        String.join(
            File.pathSeparator,
            ReleasedWar.file(release, "parley-client.jar").toString(),
            location(SampleApplication.class),
            location(Driver.class));
    java(
        Stream.of(
            "-cp",
            classPath,
            SampleApplication.class.getName(),
            url,
            Admin.file(),
            saved.applicationUrl()));
    String entry = "/log/entries/" + node.origin() + "/" + SampleStreams.ARCHIVED;
    download(node, entry + "/receipt?witnesses=1&wait=PT25S", saved.receipt());
    download(node, "/tlog/policy?quorum=1", saved.policy());
    download(node, "/tlog/policy?quorum=none", saved.policyWithoutWitnesses());
    for (int number : List.of(1, 2)) {
      saveStatement("usage", number, saved.customerFile(number), "--entries");
    }
    saveStatement("bill", 2, saved.creditFile(), "--entries");
    saveStatement("bill", 2, saved.correctionsFile(), "--entries", "--corrections");
    saveStatement("bill", 2, saved.totalsFile(), "--totals-only");
  }

  private void saveStatement(String view, int number, Path file, String... contents)
      throws IOException, InterruptedException {
    List<Object> command = new ArrayList<>(List.of("statement", view, SampleViews.MONTH, number));
    command.addAll(List.of("--key=acme", "--witnesses=1", "--receipt=" + file, "--url=" + url));
    command.addAll(List.of(contents));
    parley(command.toArray());
  }

  void exportAndAudit() throws IOException, InterruptedException {
    SignedHeads.awaitOwn(node);
    JsonObject backups = node.call("GET", "/backups", null, null).expect(200).json();
    if (!backups.containsKey("reason")) {
      parley("backup", "--url", url);
      try (Stream<Path> files = Files.list(Path.of(backups.getString("folder")))) {
        Files.move(
            files.filter(file -> file.toString().endsWith(".mv.db")).findAny().orElseThrow(),
            saved.backup());
      }
    }
    parley("export", saved.export(), "--url", url);
    for (Object logs : new Object[] {url, saved.archive()}) {
      parley(
          "audit", logs, "--policy", saved.policyWithoutWitnesses(), "--state", saved.auditState());
    }
    Files.delete(Path.of(saved.auditState() + ".lock"));
    String state = Files.readString(saved.auditState());
    Files.writeString(
        saved.auditState(), state.replace(saved.folder().toString(), SavedFiles.FOLDER));
  }

  private static String location(Class<?> type) throws URISyntaxException {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
  }

  private void parley(Object... arguments) throws IOException, InterruptedException {
    java(
        Stream.of(
                Stream.<Object>of("-jar", ReleasedWar.file(release, "parley-cli.jar")),
                Stream.of(arguments),
                Stream.<Object>of("--user", Admin.NAME, "--password-file", Admin.file()))
            .flatMap(part -> part));
  }

  private static void java(Stream<Object> arguments) throws IOException, InterruptedException {
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");
    Path output = Nodes.folder().resolve("program.log");
    String[] command =
        Stream.concat(Stream.of(java, "-XX:TieredStopAtLevel=1"), arguments)
            .map(Object::toString)
            .toArray(String[]::new);
    int status = ReleasedWar.run(Nodes.folder(), output, command);
    assertEquals(0, status, Files.readString(output));
  }
}

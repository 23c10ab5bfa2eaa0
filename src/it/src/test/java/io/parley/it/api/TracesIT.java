package io.parley.it.api;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.hazelcast.core.HazelcastException;
import com.hazelcast.query.Predicates;
import io.parley.Machine;
import io.parley.access.Role;
import io.parley.it.Tier;
import io.parley.it.server.Nodes;
import io.parley.it.server.Server;
import io.parley.it.support.Admin;
import io.parley.it.support.Eventually;
import io.parley.it.support.Tokens;
import io.parley.run.ParentWatchdog;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InvalidClassException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.StringReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks what a node leaves on its machine after the earlier tests. */
@Tag(Tier.DEFAULT)
class TracesIT extends ApiTest {
  private static final String PASSWORD = "not-to-be-found-anywhere";

  @Test
  void noSecretIsInAnAnswerALogACommandLineOrWhatOthersMayRead() throws Exception {
    String user = "{\"password\":\"" + PASSWORD + "\",\"roles\":[\"parley-reader\"]}";
    api.call("PUT", "/users/traces", bytes(user), "Content-Type", JSON);
    api.get("/stats", Admin.HEADER, Admin.basic("traces", PASSWORD)).is(200);
    StringBuilder answers = new StringBuilder(api.openApi().toString());
    answers.append(
        api.get("/stats", Admin.HEADER, Admin.basic("traces", PASSWORD + "!")).is(401).text());
    String token = Tokens.good(Role.READER).replaceFirst("Bearer ", "");
    api.get("/stats", Admin.HEADER, "Bearer " + token).is(200);
    answers.append(api.get("/stats", Admin.HEADER, "Bearer " + token + "A").is(401).text());
    for (String path : List.of("/metrics", "/status", "/users", "/audit")) {
      answers.append(api.get(path).is(200).text());
    }
    api.call("DELETE", "/users/traces", null).is(204);
    List<String> secrets =
        List.of(PASSWORD, token, Admin.password(), Files.readString(Server.secret()).strip());

    String command = Machine.commandLine(server.process().pid());
    assertTrue(command.contains(ParentWatchdog.class.getName()), command);
    Path folder = Nodes.folder().resolve(server.name());
    List<String> found = new ArrayList<>();
    for (String secret : secrets) {
      assertFalse(command.contains(secret), "a secret in the command line");
      assertEquals(-1, answers.indexOf(secret), "a secret in an answer");
    }
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        try {
          boolean seen = file.startsWith(folder.resolve("log")) || isOpen(folder, file);
          if (seen && secrets.stream().anyMatch(read(file)::contains)) {
            found.add(file.toString());
          }
        } catch (NoSuchFileException e) {
          // The running node deletes files such as its redo log, and nobody can read those any
          // more.
        }
      }
    }
    assertEquals(List.of(), found, "files with secrets");
  }

  /** Returns whether other users who can enter the node's folder can read the file. */
  private static boolean isOpen(Path folder, Path file) throws IOException {
    if (!Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ)) {
      return false;
    }
    for (Path above = file.getParent(); !above.equals(folder); above = above.getParent()) {
      if (!Files.getPosixFilePermissions(above).contains(PosixFilePermission.OTHERS_EXECUTE)) {
        return false;
      }
    }
    return true;
  }

  private static String read(Path file) throws IOException {
    return new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
  }

  /** Otherwise a stranger could rotate the audit out of the log. */
  @Test
  void readingThePageLeavesNoLineInTheLog() throws IOException {
    try (Socket page =
        api.begin("GET /parley/page/proof.js HTTP/1.1\nHost: localhost\nConnection: close\n\n")) {
      page.setSoTimeout((int) Eventually.DEADLINE.toMillis());
      assertTrue(
          new String(page.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
              .startsWith("HTTP/1.1 200"));
    }
    api.call("DELETE", "/users/after-the-page", null);
    eventually("the later call is logged", server::log, log -> log.contains("after-the-page"));
    assertFalse(server.log().contains("page/proof.js"));
  }

  /** With its own writer threads, H2 may leave a damaged file after a kill. */
  @Test
  void h2StoresInNoThreadOfItsOwn() throws Exception {
    assertFalse(server.process().jcmd("Thread.print").contains("\"H2-"), "threads of H2");
    assertFalse(server.log().contains("A workaround for H2 has failed"), "the server's log");
  }

  @Test
  void theWholeProcessDeserialisesOnlyFailuresOfHazelcast() throws Exception {
    Properties properties = new Properties();
    properties.load(new StringReader(server.process().jcmd("VM.system_properties")));
    ObjectInputFilter filter =
        ObjectInputFilter.Config.createFilter(properties.getProperty("jdk.serialFilter"));

    assertEquals(
        "failed", ((Exception) copy(new HazelcastException("failed"), filter)).getMessage());
    assertThrows(InvalidClassException.class, () -> copy(Predicates.equal("class", "any"), filter));
    assertThrows(InvalidClassException.class, () -> copy(new byte[2 << 20], filter));
  }

  private static Object copy(Object object, ObjectInputFilter filter) throws Exception {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
      out.writeObject(object);
    }
    try (ObjectInputStream in =
        new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
      in.setObjectInputFilter(filter);
      return in.readObject();
    }
  }
}

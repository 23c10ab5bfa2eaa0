package io.parley.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.parley.merkle.Hash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.jspecify.annotations.NullMarked;

/** Writes files that look as if nobody had touched them for long. */
@NullMarked
abstract class FilesFixture extends CommandFixture {
  Path write(String name, String text) throws IOException {
    return aged(Files.writeString(folder.resolve(name), text));
  }

  Path extend(String name, String text) throws IOException {
    return aged(Files.writeString(folder.resolve(name), text, CREATE, APPEND));
  }

  static Path aged(Path file) throws IOException {
    return Files.setLastModifiedTime(file, FileTime.fromMillis(0));
  }

  /** Appends as the released command did, with the entries and the register that it wrote. */
  void appendAsReleased(String name, String... members) throws IOException {
    String source = "s:" + name;
    StringBuilder batch = new StringBuilder();
    String hash = "";
    for (int i = 0; i < members.length; i++) {
      batch.append(
          "{'op':'append','stream':'s','source':'%s','sourceSequence':%s,%s}\n"
              .formatted(source, i + 1, members[i]));
      hash = sha256(hash + members[i].replace('\'', '"'));
    }
    batch.append(
        "{'op':'put','name':'%s','json':{'source':'%s','entries':%s,'hash':'%s'}}\n"
            .formatted(register(source), source, members.length, hash));
    cluster.batch(batch.toString());
  }

  static String register(String source) {
    return "append/s/" + sha256(source).substring(0, 32);
  }

  private static String sha256(String text) {
    return Hash.sha256(text.getBytes(UTF_8)).hex();
  }
}

package io.parley.app.load;

import io.parley.app.load.option.Limits;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Problem;
import io.parley.app.load.read.Input;
import io.parley.app.load.read.Line;
import jakarta.json.Json;
import jakarta.json.JsonReader;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.io.TempDir;

/** Reads files without a node. JSON is given and returned with single quotes. */
@NullMarked
abstract class InputFixture {
  @TempDir Path folder;
  final List<Problem> warnings = new ArrayList<>();
  Limits limits = Limits.NONE;

  static LoadOptions options(String json) {
    try (JsonReader reader = Json.createReader(new StringReader(json.replace('\'', '"')))) {
      return LoadOptions.of(reader.readObject());
    }
  }

  /** A tilde stands for a line break. */
  Path write(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text.replace('\'', '"').replace('~', '\n'));
  }

  /** The payloads, with a blank between them. */
  String read(Path file, LoadOptions options) throws IOException {
    try (Input input = Input.open(file, file.toString(), options, limits)) {
      input.verify();
      input.rewind(new Input.Listener(_ -> {}, () -> {}, warnings::add), true);
      StringJoiner payloads = new StringJoiner(" ");
      for (Line line = input.next(); line != null; line = input.next()) {
        payloads.add(line.payload().replace("\"json\":", "").replace('"', '\''));
      }
      return payloads.toString();
    }
  }
}

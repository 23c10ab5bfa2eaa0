package io.parley.cli;

import io.parley.cli.remote.Fields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** Loads the files in {@code src/test/resources/exports} into the stream {@code s}. */
@NullMarked
abstract class ExportsFixture extends FilesFixture {
  static final String[] IDS = {"--key-field", "Customer", "--id-field", "Invoice ID"};

  Path export(String name) throws IOException {
    return write(name, Files.readString(Path.of("src/test/resources/exports", name)));
  }

  /** Defines the view {@code v}, which has the values {@code n} and {@code total}. */
  void defineView(String time, String amount) {
    String definition =
        """
        {"streams":["s"],"time":"/%s","period":"month",
         "values":{"n":{"count":true},"total":{"sum":"/%s"}}}""";
    piped(definition.formatted(time, amount), "views define v").expect(0);
  }

  /** The count and the sum of what counts in the view, as in "3 for 29.00". */
  String totals(Object... filters) {
    String printed = parley("totals v --json", filters).expect(0).out();
    Fields values =
        printed.isBlank() ? Fields.of() : Fields.parse(printed).orElseThrow().object("values");
    return values.number("n") == 0 ? "nothing" : values.text("n") + " for " + values.text("total");
  }
}

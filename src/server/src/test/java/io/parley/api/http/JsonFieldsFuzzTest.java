package io.parley.api.http;

import static org.junit.jupiter.api.Assertions.assertFalse;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.parley.api.problem.RequestException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** Fuzzes JSON objects. The parser must accept each input or refuse it with a reason. */
class JsonFieldsFuzzTest {
  private static final List<String> KNOWN = List.of("by", "id", "timeout", "expectedNodes");

  private static final List<Consumer<JsonFields>> READERS =
      List.of(
          fields -> fields.number("by"),
          fields -> fields.whole("by", 1, Long.MAX_VALUE),
          fields -> fields.text("id", "a name"),
          fields -> fields.secret("id"),
          fields -> fields.duration("timeout", Duration.ofDays(365)),
          fields -> fields.texts("expectedNodes", "node ids"),
          fields -> fields.wholes("expectedNodes", 0, 9),
          fields -> fields.objects("expectedNodes", KNOWN),
          fields -> fields.textsByKey("by", "names"),
          fields -> fields.flag("by"));

  @FuzzTest
  void fieldsAreReadOrRefused(byte[] body) {
    readOrRefused(
        () -> {
          JsonFields fields = JsonFields.parse(body, KNOWN);
          READERS.forEach(reader -> readOrRefused(() -> reader.accept(fields)));
        });
  }

  private static void readOrRefused(Runnable reading) {
    try {
      reading.run();
    } catch (RequestException e) {
      assertFalse(e.getMessage().isEmpty());
    }
  }
}

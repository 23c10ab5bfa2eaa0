package io.parley.api.http;

import static org.junit.jupiter.api.Assertions.assertFalse;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.parley.api.problem.RequestException;
import io.parley.api.text.Json;
import jakarta.json.JsonReader;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Fuzzes line input. No line may be lost, and each must be JSON. */
class LinesFuzzTest {
  @FuzzTest
  void linesAreAllThereOrRefused(byte[] body) {
    List<byte[]> lines;
    try {
      lines = Lines.split(body, 100, 1000);
    } catch (RequestException e) {
      assertFalse(e.getMessage().isEmpty());
      return;
    }
    int kept = 0;
    for (byte[] line : lines) {
      kept += line.length;
      String text = new String(line, StandardCharsets.UTF_8);
      try (JsonReader reader = Json.PROVIDER.createReader(new StringReader(text))) {
        reader.readValue();
      }
    }
    int ends = 0;
    for (byte b : body) {
      ends += b == '\n' ? 1 : 0;
    }
    assertFalse(kept > body.length || kept + 2 * (ends + 1) < body.length, "bytes lost");
  }
}

package io.parley.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
    List<Lines.Line> lines;
    try {
      lines = Lines.split(body, 100, 1000);
    } catch (RequestException e) {
      assertFalse(e.getMessage().isEmpty());
      return;
    }
    StringBuilder kept = new StringBuilder();
    for (Lines.Line line : lines) {
      String text = new String(line.json(), StandardCharsets.UTF_8);
      kept.append(text);
      try (JsonReader reader = Json.PROVIDER.createReader(new StringReader(text))) {
        reader.readValue();
      }
    }
    String whole = new String(body, StandardCharsets.UTF_8);
    lines.forEach(
        line ->
            assertTrue(whole.contains(new String(line.json(), StandardCharsets.UTF_8)), "changed"));
    String separators = "[ \t\r\n\036\uFEFF]";
    assertEquals(whole.replaceAll(separators, ""), kept.toString().replaceAll(separators, ""));
  }
}

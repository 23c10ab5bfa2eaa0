package io.parley.cli.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OwnWordsTest {
  private static List<String> vocabulary() throws IOException {
    try (InputStream in = OwnWords.class.getResourceAsStream("messages.txt")) {
      return Stream.of(new String(in.readAllBytes(), UTF_8).split("\\s+"))
          .filter(word -> word.matches("[a-z]+"))
          .distinct()
          .toList();
    }
  }

  @Test
  void aNameIsHiddenEvenIfItIsOneOfParleysWords() throws IOException {
    OwnWords words = OwnWords.load();
    List<String> names = vocabulary();
    assertFalse(names.isEmpty());
    for (String warning :
        List.of(
            "gossip: paused at %s, so its writes spread only when a peer asks. To resume, run parley gossip set --no-paused there",
            "%s has the data from before a restore, which no erasure reaches; delete it",
            "backup: %s is full: 12 MiB are free, and a backup must leave 256 MiB. Free some space, or keep fewer backups")) {
      String hidden = warning.formatted("[redacted]");
      assertEquals(hidden, words.redact(warning.formatted("miller")));
      assertEquals(
          List.of(),
          names.stream()
              .filter(name -> !words.redact(warning.formatted(name)).equals(hidden))
              .toList(),
          warning);
    }
  }

  @Test
  void aForeignTextIsHiddenEvenIfParleyHasAllItsWords() throws IOException {
    assertEquals(
        "database: [redacted] [redacted] [redacted] [redacted]: Permission denied",
        OwnWords.load().redact("database: admin will leave today: Permission denied"));
  }
}

package io.parley.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArchiveSettingsTest {
  private static Settings read(Map<String, String> given) {
    return Settings.read(
        name -> Optional.ofNullable(given.get(name.replace("parley.archive.", ""))), "n1");
  }

  private static String error(Map<String, String> given) {
    return assertThrows(IllegalArgumentException.class, () -> read(given)).getMessage();
  }

  @ParameterizedTest
  @CsvSource({
    "/mnt/cold store/, /mnt/cold store",
    "file:///mnt/cold%20store, /mnt/cold store",
    "s3://cold/, s3://cold",
    "s3://cold.eu/a/b/, s3://cold.eu/a/b"
  })
  void readsALocation(String text, String location) {
    assertEquals(location, read(Map.of("url", text)).get(ArchiveSettings.URL).orElseThrow());
  }

  @ParameterizedTest
  @CsvSource({
    "url, relative/hunter2",
    "url, s3://",
    "url, s3://key:hunter2@cold",
    "url, s3://cold/a?secret=hunter2",
    "url, https://cold.example",
    "url, file:cold",
    "url, file://host/cold",
    "s3.endpoint, cold.example:9000",
    "s3.endpoint, http://key:hunter2@cold.example",
    "s3.access-key, key hunter2",
    "s3.region, eu west",
    "s3.path-style, yes",
    "timeout, 0s"
  })
  void anErrorNamesTheSettingAndNoSecret(String name, String text) {
    String error = error(Map.of(name, text));
    assertTrue(error.startsWith("parley.archive." + name + ": got"), error);
    assertFalse(error.contains("hunter2"), error);
  }

  @Test
  void refusesContradictions() {
    assertEquals(
        "parley.archive.s3.endpoint is set, but parley.archive.url is not an s3:// URL",
        error(Map.of("url", "/cold", "s3.endpoint", "https://cold.example")));
    assertEquals(
        "Set both parley.archive.s3.access-key and parley.archive.s3.secret-key-file, or neither",
        error(Map.of("url", "s3://cold", "s3.access-key", "key")));
  }
}

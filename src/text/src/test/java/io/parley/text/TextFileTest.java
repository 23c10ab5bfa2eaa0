package io.parley.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFileTest {
  @TempDir Path directory;

  private Path file(String text, String charset) throws IOException {
    return Files.writeString(directory.resolve("file"), text, Charset.forName(charset));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "é\nb",
        "\uFEFFé\r\nb\r\n",
        "é\rb\r",
        "\uFEFF\n é \t\nb \n\n",
        "\uFEFFé\n\uFEFFb\n"
      })
  void howAFileWasSavedMakesNoDifference(String text) throws IOException {
    assertEquals("é\nb", TextFile.read(file(text, "UTF-8")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
  void refusesWideEncodingsWithAndWithoutAMark(String charset) throws IOException {
    for (String mark : List.of("", Utf8.BOM)) {
      Path file = file(mark + "text\r\n", charset);
      String message =
          assertThrows(EncodingException.class, () -> TextFile.lines(file)).getMessage();
      assertTrue(message.startsWith(file + " line 1, column "), message);
      assertTrue(message.contains("UTF-16") && message.endsWith("save the file as UTF-8"), message);
    }
  }

  @Test
  void refusesUtf16ThatBeginsWithoutZeroBytes() throws IOException {
    Path file = file("пароль\n", "UTF-16LE");
    assertThrows(EncodingException.class, () -> TextFile.lines(file));
  }

  @Test
  void locatesWindows1252WithoutShowingTheText() throws IOException {
    Path file = file("a\r\n\r\n# José", "windows-1252");
    String message = assertThrows(EncodingException.class, () -> TextFile.lines(file)).getMessage();
    assertEquals(
        file
            + " line 3, column 6: got bytes that are not UTF-8, perhaps UTF-16 or Windows-1252; save the file as UTF-8",
        message);
  }

  @Test
  void aReplacementCharacterIsValid() throws IOException {
    assertEquals("a\uFFFD", TextFile.read(file("a\uFFFD", "UTF-8")));
  }

  @Test
  void credentialsKeepTheirMark() throws IOException {
    assertEquals(
        List.of("\uFEFFa", "b"), TextFile.credentials(file("\uFEFFa \r\n\uFEFF\r\nb", "UTF-8")));
  }

  @Test
  void readsAStreamOnlyUpToItsFirstLine() throws IOException {
    InputStream in = new ByteArrayInputStream("\uFEFF\r\n \nfirst\nrest".getBytes(UTF_8));
    assertEquals("first", TextFile.firstLine(in));
    assertEquals("rest", new String(in.readAllBytes(), UTF_8));
    assertEquals("", TextFile.firstLine(InputStream.nullInputStream()));
  }
}

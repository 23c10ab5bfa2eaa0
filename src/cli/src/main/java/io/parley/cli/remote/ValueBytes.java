package io.parley.cli.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.cli.support.Terminal;
import io.parley.cli.support.Units;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;

/** Shows the value of a register or of a map's entry. */
public record ValueBytes(byte[] bytes) {
  /** Adds the value as {@code text} or {@code base64}. */
  public Fields addedTo(Fields item) {
    return text()
        .map(text -> item.with("text", text))
        .orElseGet(() -> item.with("base64", base64()));
  }

  /** The beginning of the value, for a table. */
  public String summary() {
    return text()
        .map(text -> Payloads.shortened(text.stripTrailing()))
        .orElseGet(() -> "(binary, %s)".formatted(Units.bytes(bytes.length)));
  }

  /** The whole value as text. */
  public String shown() {
    return text().orElseGet(() -> "base64:" + base64());
  }

  /** Text ends with a line break. A binary value goes unchanged into a file or a pipe. */
  public void print(Terminal terminal) {
    Optional<String> text = text();
    if (terminal.interactive()) {
      shown().lines().forEach(terminal::print);
    } else if (text.isPresent() && !text.get().endsWith("\n")) {
      terminal.data(text.get());
    } else {
      terminal.out().writeBytes(bytes);
    }
  }

  /** Judged by the content, because curl gives text the media type of a form. */
  private Optional<String> text() {
    String text = new String(bytes, UTF_8);
    return text.indexOf(0) < 0 && Arrays.equals(text.getBytes(UTF_8), bytes)
        ? Optional.of(text)
        : Optional.empty();
  }

  private String base64() {
    return Base64.getEncoder().encodeToString(bytes);
  }
}

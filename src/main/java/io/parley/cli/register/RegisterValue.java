package io.parley.cli.register;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.Payloads;
import io.parley.cli.support.Terminal;
import io.parley.cli.support.Units;
import java.io.ByteArrayOutputStream;
import java.net.http.HttpHeaders;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;

/** A register as the node has it now. */
final class RegisterValue {
  private final String name;
  private final HttpHeaders headers;
  private final byte[] bytes;

  private RegisterValue(String name, HttpHeaders headers, byte[] bytes) {
    this.name = name;
    this.headers = headers;
    this.bytes = bytes;
  }

  static String path(String name) {
    return "/registers/" + Api.segment("NAME", name);
  }

  static RegisterValue read(Api api, String name) {
    return api.retrying(
        () -> {
          ByteArrayOutputStream body = new ByteArrayOutputStream();
          HttpHeaders headers = api.stream(api.request(path(name)), body::writeBytes).headers();
          return new RegisterValue(name, headers, body.toByteArray());
        });
  }

  /** The fields of the node's list, and the value as {@code text} or {@code base64}. */
  Fields json() {
    Fields json =
        Fields.of(
            "name", name,
            "stamp", header("ETag").replace("\"", ""),
            "origin", header("Parley-Origin"),
            "timestamp", header("Parley-Timestamp"),
            "mediaType", header("Content-Type"),
            "size", bytes.length);
    headers
        .firstValue("Parley-Expires")
        .ifPresent(time -> json.json().addProperty("expires", time));
    return addedTo(json);
  }

  Fields addedTo(Fields register) {
    text()
        .ifPresentOrElse(
            text -> register.json().addProperty("text", text),
            () -> register.json().addProperty("base64", base64()));
    return register;
  }

  String summary() {
    return text()
        .map(text -> Payloads.shortened(text.stripTrailing()))
        .orElseGet(() -> "(binary, %s)".formatted(Units.bytes(bytes.length)));
  }

  void print(Terminal terminal) {
    Optional<String> text = text();
    if (terminal.interactive()) {
      text.orElseGet(() -> "base64:" + base64()).lines().forEach(terminal::print);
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

  private String header(String header) {
    return headers.firstValue(header).orElse("");
  }
}

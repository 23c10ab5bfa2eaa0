package io.parley.cli.register;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.ValueBytes;
import io.parley.cli.support.Terminal;
import java.io.ByteArrayOutputStream;
import java.net.http.HttpHeaders;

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
    return "/registers/" + Api.anyName("NAME", name);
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
    return new ValueBytes(bytes).addedTo(register);
  }

  String summary() {
    return new ValueBytes(bytes).summary();
  }

  void print(Terminal terminal) {
    new ValueBytes(bytes).print(terminal);
  }

  private String header(String header) {
    return headers.firstValue(header).orElse("");
  }
}

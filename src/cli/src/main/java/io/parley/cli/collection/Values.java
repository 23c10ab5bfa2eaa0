package io.parley.cli.collection;

import io.parley.cli.remote.Fields;
import io.parley.cli.remote.Payloads;
import io.parley.cli.remote.ValueBytes;
import io.parley.cli.support.Units;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** Reads the values in the API's description of a member or an entry. */
final class Values {
  private Values() {}

  /** The latest value and then its rivals. */
  static List<Fields> of(Fields element) {
    List<Fields> values = new ArrayList<>(List.of(element));
    values.addAll(element.objects("rivals"));
    return values;
  }

  static ValueBytes bytes(Fields value) {
    return new ValueBytes(
        value.has("base64")
            ? Base64.getDecoder().decode(value.text("base64"))
            : Payloads.text(value).orElse("").getBytes(StandardCharsets.UTF_8));
  }

  static String changed(Fields value) {
    return Units.time(value.text("timestamp"));
  }

  static String expires(Fields value) {
    return value.has("expires") ? Units.time(value.text("expires")) : "never";
  }
}

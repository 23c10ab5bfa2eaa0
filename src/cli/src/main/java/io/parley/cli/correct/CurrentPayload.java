package io.parley.cli.correct;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import io.parley.cli.remote.Api;
import io.parley.cli.remote.Fields;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import java.io.ByteArrayOutputStream;
import java.net.http.HttpHeaders;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;

/** What an event holds now: its own payload, or that of its last correction. */
record CurrentPayload(String mediaType, byte[] bytes) {
  /**
   * Fetches the payload of the entry that {@code trial}, the result of a dry run, names as current.
   */
  static CurrentPayload read(Api api, Fields trial) {
    String state = trial.text("was");
    if (!state.equals("original") && !state.equals("replaced")) {
      throw new CommandException(
          Exit.REFUSED,
          "the event is %s, so it has no payload to change; give a whole new payload"
              .formatted(state));
    }
    CurrentPayload entry = api.retrying(() -> fetch(api, trial.object("replaces")));
    return state.equals("original") ? entry : entry.replacement();
  }

  private static CurrentPayload fetch(Api api, Fields place) {
    String path =
        "/log/entries/%s/%s".formatted(Api.encode(place.text("origin")), place.text("sequence"));
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    HttpHeaders headers = api.stream(api.request(path), body::writeBytes).headers();
    return new CurrentPayload(headers.firstValue("Content-Type").orElse(""), body.toByteArray());
  }

  /** Unwraps the payload of a correction. */
  private CurrentPayload replacement() {
    Fields correction = Fields.parse(new String(bytes, UTF_8)).orElseThrow();
    return new CurrentPayload(
        correction.text("mediaType"),
        correction.has("text")
            ? correction.text("text").getBytes(UTF_8)
            : Base64.getDecoder().decode(correction.text("base64")));
  }

  byte[] changed(List<Assignment> changes) {
    String text = new String(bytes, UTF_8);
    JsonElement payload =
        Fields.value(text)
            .filter(json -> Arrays.equals(text.getBytes(UTF_8), bytes))
            .orElseThrow(
                () ->
                    CommandException.usage(
                        "--set needs a payload in JSON, and this one is not; give a whole new payload"));
    String before = payload.toString();
    changes.forEach(change -> change.applyTo(payload));
    // The node recognises an unchanged payload by its bytes.
    return payload.toString().equals(before) ? bytes : payload.toString().getBytes(UTF_8);
  }
}

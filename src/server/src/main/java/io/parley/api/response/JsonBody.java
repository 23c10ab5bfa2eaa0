package io.parley.api.response;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.api.text.Json;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonReader;
import java.io.StringReader;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** The body of a response, which is built when it is asked for. */
@NullMarked
@FunctionalInterface
public interface JsonBody extends Supplier<JsonObjectBuilder> {
  /**
   * The body of a write that also reports its <b>rivals</b>, which are the concurrent values of the
   * same key. If the write waits for other nodes, this node first receives what they have, so that
   * the body can include their rivals.
   */
  interface WithRivals extends JsonBody {
    /**
     * The body with what this node knows now.
     *
     * @param majority whether the nodes that hold the write are a majority of the cluster
     */
    JsonBody withRivals(boolean majority);
  }

  default byte[] bytes() {
    return Json.bytes(get());
  }

  /** A body that is text already, and is parsed only for a caller that needs its members. */
  static JsonBody of(String text) {
    return new JsonBody() {
      @Override
      public JsonObjectBuilder get() {
        try (JsonReader reader = Json.PROVIDER.createReader(new StringReader(text))) {
          return Json.PROVIDER.createObjectBuilder(reader.readObject());
        }
      }

      @Override
      public byte[] bytes() {
        return text.getBytes(UTF_8);
      }
    };
  }
}

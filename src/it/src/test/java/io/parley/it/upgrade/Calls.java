package io.parley.it.upgrade;

import io.parley.it.support.NodeClient;
import io.parley.it.support.NodeClient.Answer;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Short forms of the requests that the samples make. */
@NullMarked
final class Calls {
  private Calls() {}

  /** The JSON has single quotes. */
  static Answer send(NodeClient node, String method, String path, String json, String... headers) {
    return node.call(method, path, NodeClient.JSON, json.replace('\'', '"'), headers);
  }

  static JsonObject get(NodeClient node, String path) {
    return node.call("GET", path, null, null).expect(200).json();
  }

  /** Totals that may leave entries out, once the view has read the log. */
  static JsonObject totals(NodeClient node, String path) {
    return accepting(node, "GET", path).expect(200).json();
  }

  /**
   * Accepts a partial result after a refusal. A release neither refuses one, nor knows the
   * parameter for a closing, and with it no node waits for a view that is filling.
   */
  static Answer accepting(NodeClient node, String method, String path) {
    Answer answer = node.call(method, path, null, null);
    return answer.status() == 409 && answer.body().contains("urn:parley:problem:incomplete")
        ? node.call(method, path + (path.contains("?") ? "&" : "?") + "partial=true", null, null)
        : answer;
  }

  static void post(NodeClient node, String path) {
    node.call("POST", path, null, null).expect(200);
  }

  /** Loads a file into a stream, which is given as its path. The options have single quotes. */
  static Answer load(NodeClient node, String stream, String file, String options, String content) {
    String query = URLEncoder.encode(options.replace('\'', '"'), StandardCharsets.UTF_8);
    String path = stream + "/loads?file=" + file + "&options=" + query;
    return node.call("POST", path, "application/octet-stream", content);
  }

  static Path download(NodeClient node, String path, Path file) throws IOException {
    return Files.writeString(file, node.call("GET", path, null, null).expect(200).body());
  }

  static List<JsonObject> items(JsonObject page) {
    return page.getJsonArray("items").getValuesAs(JsonObject.class);
  }
}

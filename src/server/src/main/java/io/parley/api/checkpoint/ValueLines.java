package io.parley.api.checkpoint;

import io.parley.api.problem.Problems;
import io.parley.api.text.Json;
import io.parley.api.text.StrictText;
import io.parley.api.text.Times;
import io.parley.node.revert.Content;
import io.parley.node.revert.Difference;
import io.parley.node.revert.Item;
import jakarta.json.JsonObjectBuilder;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Writes values or differences as JSON lines, with a line of progress about once a second. The last
 * line has either {@code end} or {@code error}. For one thread.
 */
final class ValueLines {
  private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final OutputStream out;
  private final int limit;
  private final String path;
  private final Map<Difference.Reason, Long> skipped = new EnumMap<>(Difference.Reason.class);
  private long items;
  private long shown = System.nanoTime();

  /**
   * @param limit how many items get a line. The last line has the number of all items
   */
  ValueLines(OutputStream out, int limit, String path) {
    this.out = out;
    this.limit = limit;
    this.path = path;
  }

  /**
   * Runs the work, and writes its result as the {@code end} line or its failure as the {@code
   * error} line.
   */
  void send(Supplier<JsonObjectBuilder> work) throws IOException {
    try {
      write(Json.object().add("end", work.get()));
    } catch (UncheckedIOException e) {
      throw e.getCause();
    } catch (RuntimeException e) {
      write(Json.object().add("error", Problems.of(e).json(path)));
      throw e;
    }
  }

  JsonObjectBuilder end(String node) {
    JsonObjectBuilder reasons = Json.object();
    skipped.forEach((reason, count) -> reasons.add(Json.label(reason), count));
    return Json.object().add("node", node).add("items", items).add("skipped", reasons);
  }

  void value(Item item, List<Content> values) {
    if (items++ < limit) {
      write(named(item).add("values", Json.array(values, ValueLines::json)));
    }
  }

  void difference(Difference difference) {
    Difference.Skip skip = difference.skipped();
    if (skip != null) {
      skipped.merge(skip.reason(), 1L, Long::sum);
    }
    if (items++ < limit) {
      JsonObjectBuilder line =
          named(difference.item())
              .add("before", Json.array(difference.before(), ValueLines::json))
              .add("after", Json.array(difference.after(), ValueLines::json));
      write(
          skip == null
              ? line
              : line.add("skipped", Json.label(skip.reason())).add("detail", skip.detail()));
    }
  }

  void progress(double share) {
    long now = System.nanoTime();
    if (now - shown >= PROGRESS_NANOS) {
      shown = now;
      write(Json.object().add("percent", (int) (100 * share)));
      flush();
    }
  }

  void flush() {
    try {
      out.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static JsonObjectBuilder named(Item item) {
    JsonObjectBuilder json =
        Json.object().add("type", Json.label(item.type())).add("name", item.name());
    item.key().ifPresent(key -> json.add("key", key));
    return json;
  }

  private static JsonObjectBuilder json(Content value) {
    JsonObjectBuilder json = Json.object();
    if (value.number() != null) {
      json.add("value", value.number().toString());
    }
    if (value.mediaType() != null) {
      byte[] bytes = value.toBytes();
      json.add("mediaType", value.mediaType());
      StrictText.decode(bytes)
          .ifPresentOrElse(
              text -> json.add("text", text),
              () -> json.add("base64", Base64.getEncoder().encodeToString(bytes)));
    }
    return value.expires() == 0 ? json : json.add("expires", Times.rfc3339(value.expires()));
  }

  private void write(JsonObjectBuilder line) {
    try {
      out.write(Json.bytes(line));
      out.write('\n');
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

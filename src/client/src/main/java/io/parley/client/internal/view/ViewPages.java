package io.parley.client.internal.view;

import io.parley.client.PartialResultException;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.call.Outcome;
import io.parley.client.internal.call.RepeatableCall;
import io.parley.client.internal.json.JsonObject;
import io.parley.text.internal.PathNames;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reads the pages of a view's result, or of a list like it: the first at once, and the others as
 * they are consumed.
 *
 * @param allowsPartial whether to accept a page that the node refuses as incomplete
 * @param check sees each page before its items are used, even an empty one, and may throw
 */
public record ViewPages(
    Nodes nodes, String query, boolean allowsPartial, Consumer<JsonObject> check) {
  public static final int PAGE = 1000;

  public ViewPages(Nodes nodes, String query) {
    this(nodes, query, false, page -> {});
  }

  public <T> Stream<T> items(Function<JsonObject, T> item) {
    return items(PAGE, item);
  }

  /**
   * The items of all pages.
   *
   * @param first the size of the first page
   */
  public <T> Stream<T> items(int first, Function<JsonObject, T> item) {
    return pages(first).flatMap(page -> page.objects("items", item).stream());
  }

  public Stream<JsonObject> pages(int first) {
    return Stream.iterate(
            Optional.of(page(first, "")),
            Optional::isPresent,
            last ->
                last.orElseThrow()
                    .find("next")
                    .map(after -> page(PAGE, "&after=" + PathNames.encoded(after))))
        .map(Optional::orElseThrow);
  }

  private JsonObject page(int limit, String position) {
    String path = Nodes.withParameter(query, "limit", Integer.toString(limit)) + position;
    JsonObject page = read(nodes, path, allowsPartial);
    check.accept(page);
    return page;
  }

  /**
   * Reads totals. It asks for partial ones only after a refusal, because the node would then not
   * wait for a view that is filling.
   */
  public static JsonObject read(Nodes nodes, String path, boolean allowsPartial) {
    try {
      return Outcome.of(Nodes.ifIncomplete(RepeatableCall.read(nodes, path)));
    } catch (PartialResultException e) {
      if (!allowsPartial) {
        throw e;
      }
      return Outcome.of(RepeatableCall.read(nodes, Nodes.withParameter(path, "partial", "true")));
    }
  }
}

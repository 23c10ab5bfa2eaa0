package io.parley.cli.view;

import com.google.gson.JsonObject;
import io.parley.cli.remote.Api;
import io.parley.cli.remote.Fields;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import java.util.function.Function;

/** Joins the pages of periods or of lines. */
final class Pages {
  private Pages() {}

  /** The first page, with the items and the erased lines of all. */
  static Fields all(Function<String, Fields> get, String path, Query query, int size) {
    String url = path + "?limit=" + size + (query.toString().isEmpty() ? "" : "&" + query);
    Fields first = get.apply(url);
    // This is the first page's own object, so the changes below show in the result.
    JsonObject all = first.json();
    for (Fields page = first; page.flag("more"); ) {
      page = get.apply(url + "&after=" + Api.encode(page.text("next")));
      if (!page.text("id").equals(first.text("id"))) {
        throw new CommandException(
            Exit.REFUSED, "the statement was superseded while it was read; run the command again");
      }
      all.getAsJsonArray("items").addAll(page.json().getAsJsonArray("items"));
      if (page.has("erased")) {
        all.addProperty("erased", first.number("erased") + page.number("erased"));
      }
    }
    all.remove("next");
    all.remove("more");
    return first;
  }
}

package io.parley.cli.correct;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.EntryName;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.Payloads;
import io.parley.cli.support.Table;
import io.parley.cli.support.Terminal;
import io.parley.cli.support.Units;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Prints who has changed what, as a table or as lines of JSON. */
record CorrectionList(Api api, Terminal terminal, boolean json) {
  private static final int PAGE = 1000;

  void print(String path, @Nullable String key, int max) {
    Table table = new Table("TIME", "STREAM", "KEY", "CORRECTS", "BY", "REASON", "NEW PAYLOAD");
    String filter = key == null ? "" : "&key=" + Api.encode(key);
    String after = "";
    int left = max;
    do {
      Fields page =
          api.get(
              path
                  + "?limit="
                  + Math.min(left, PAGE)
                  + filter
                  + (after.isEmpty() ? "" : "&after=" + Api.encode(after)));
      List<Fields> items = page.objects("items");
      left -= items.size();
      after = page.text("next");
      if (json) {
        items.forEach(item -> terminal.json(item.toString()));
      } else if (!items.isEmpty() || after.isEmpty()) {
        // An empty page is skipped, unless it is the last one.
        items.forEach(item -> table.row(cells(item)));
        table.flush(terminal);
      }
      terminal.requireOutput();
      if (after.isEmpty() && page.flag("archived")) {
        terminal.error(
            "Older corrections may be in the archive; read them with parley tail --corrections --from-beginning.");
      }
    } while (!after.isEmpty() && left > 0);
  }

  private static String[] cells(Fields item) {
    Fields correction = item.object("correction");
    return new String[] {
      Units.time(correction.has("time") ? correction.text("time") : item.text("timestamp")),
      item.text("stream"),
      item.text("key"),
      EntryName.textOf(correction.object("corrects")),
      correction.text("by"),
      correction.text("reason"),
      Payloads.withSite(item, payload(item))
    };
  }

  private static String payload(Fields item) {
    return item.object("correction").flag("void")
        ? "(void)"
        : Payloads.shortened(Payloads.text(item).orElse("(erased or expired)"));
  }
}

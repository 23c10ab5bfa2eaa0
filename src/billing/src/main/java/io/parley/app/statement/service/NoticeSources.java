package io.parley.app.statement.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.view.service.View;
import io.parley.app.view.service.Views;
import io.parley.json.DefinitionJson;
import io.parley.merkle.Hash;
import io.parley.node.state.DefinitionService;
import io.parley.replica.StreamPattern;
import io.parley.replica.WriteBatch;
import java.util.List;

/**
 * Records which streams a view read when it issued notices, the entries that report a crossed
 * threshold. A notice reveals totals of those streams. The view may later be defined over other
 * streams, whose readers must not get the earlier notices.
 */
public final class NoticeSources {
  private static final String KIND = "notice-source";

  private NoticeSources() {}

  /** Call it in each commit of notices. */
  public static void record(WriteBatch batch, View view) {
    List<String> streams = view.definition().streams().stream().map(StreamPattern::text).toList();
    String json =
        DefinitionJson.object().add("streams", DefinitionJson.strings(streams)).build().toString();
    // Each list has its own record, so that concurrent ones both stay.
    String name = hash(view.name()) + hash(json);
    if (DefinitionService.present(batch, KIND, name).isEmpty()) {
      DefinitionService.record(batch, KIND, name, json);
    }
  }

  static List<StreamPattern> of(Views views, String view) {
    String prefix = hash(view);
    return views.definitions().all(KIND).stream()
        .filter(one -> one.name().startsWith(prefix))
        .flatMap(
            one -> DefinitionJson.streams(DefinitionJson.parse(one.json()).get("streams")).stream())
        .toList();
  }

  private static String hash(String text) {
    return Hash.sha256(text.getBytes(UTF_8)).hex();
  }
}

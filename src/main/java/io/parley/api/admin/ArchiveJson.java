package io.parley.api.admin;

import io.parley.access.Rights;
import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.archive.format.Layout;
import io.parley.node.archive.ArchiveView;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The archive's part of the status. */
@NullMarked
final class ArchiveJson {
  private ArchiveJson() {}

  /**
   * A node's warnings. One about the archive names an object, and thereby its stream. One about a
   * view may name a hidden view; the list of views has the problems of the others. One about a
   * restore names all sinks.
   */
  static List<String> visible(List<String> warnings, Rights rights) {
    return warnings.stream()
        .filter(
            one ->
                rights.readsAllStreams()
                    || !(one.startsWith("view \"")
                        || one.startsWith("restore: ")
                        || one.startsWith("retention: ")
                        || one.startsWith("erasure at site ")
                        || one.startsWith("hard limit of ")))
        .map(one -> Layout.hidingStreams(one, rights::mayReadStream))
        .toList();
  }

  /** Empty if the node has no archive. */
  static JsonObjectBuilder status(ArchiveView view, Rights rights) {
    if (view.url() == null) {
      return Json.object();
    }
    JsonObjectBuilder json =
        Json.object().add("url", view.url()).add("state", Json.label(view.state()));
    if (view.problem() != null) {
      json.add("problem", Layout.hidingStreams(view.problem(), rights::mayReadStream));
    }
    if (view.failingSince() != 0) {
      json.add("failingSince", Times.rfc3339(view.failingSince()));
    }
    json.add("entries", view.entries())
        .add("bytes", view.bytes())
        .add("pendingErasures", view.work().pendingErasures())
        .add("uploadedObjects", view.work().uploadedObjects())
        .add("uploadedBytes", view.work().uploadedBytes());
    return Json.object().add("archive", json);
  }
}

package io.parley.api.admin;

import io.parley.access.Rights;
import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.archive.format.Layout;
import io.parley.node.archive.ArchiveView;
import jakarta.json.JsonObjectBuilder;
import org.jspecify.annotations.NullMarked;

/** The archive's part of the status. */
@NullMarked
final class ArchiveJson {
  private ArchiveJson() {}

  /** An object with the field {@code archive}, or an empty object if the node has no archive. */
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

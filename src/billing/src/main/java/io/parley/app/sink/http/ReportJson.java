package io.parley.app.sink.http;

import io.parley.api.text.Json;
import io.parley.api.text.WarningJson;
import io.parley.app.sink.service.SinkStatus;
import io.parley.app.sink.service.sql.TableReport;
import io.parley.json.DefinitionJson;
import io.parley.replica.EntryRef;
import jakarta.json.JsonObjectBuilder;

/** The JSON of a table's comparison with its view. */
final class ReportJson {
  private ReportJson() {}

  static JsonObjectBuilder of(TableReport report, SinkStatus sink) {
    return WarningJson.add(Json.object(), sink.doubts())
        .add("ok", report.agrees())
        .add("unverified", sink.isUnverified())
        .add("matching", report.matching())
        .add("missing", of(report.missing()))
        .add("extra", of(report.extra()))
        .add("different", of(report.different()))
        .add("expired", report.expired())
        .add("parked", report.parked())
        .add("pending", report.pending())
        .add("beforeStart", report.beforeStart());
  }

  private static JsonObjectBuilder of(TableReport.Findings findings) {

    return Json.object()
        .add("count", findings.count())
        .add("examples", Json.array(findings.examples(), ReportJson::of));
  }

  private static JsonObjectBuilder of(TableReport.Example example) {
    JsonObjectBuilder json = Json.object().add("stream", example.stream());
    EntryRef entry = example.entry();
    if (entry != null) {
      json.add("origin", entry.origin().toString()).add("sequence", example.sequence());
    }
    if (example.row() != null) {
      json.add("row", example.row());
    }
    return example.columns().isEmpty()
        ? json
        : json.add("columns", DefinitionJson.strings(example.columns()));
  }
}

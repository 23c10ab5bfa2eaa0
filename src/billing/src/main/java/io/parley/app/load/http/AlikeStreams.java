package io.parley.app.load.http;

import io.parley.app.load.Loader;
import io.parley.app.load.Target;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.table.ColumnNames;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the streams whose files had the columns of an upload, whatever the files were called. */
final class AlikeStreams {
  /** Not all columns must be on both sides, because exporters add and drop columns. */
  private static final double MIN_SHARE = 0.8;

  /** One row is not enough, because an entry may be erased, and JSON may leave members out. */
  private static final int SAMPLED = 50;

  private final UploadedFile file;
  private final LoadOptions given;

  /** Most streams read their files in the same way, and a workbook takes long to open. */
  private final Map<LoadOptions, Set<String>> readings = new HashMap<>();

  AlikeStreams(UploadedFile file, LoadOptions given) {
    this.file = file;
    this.given = given;
  }

  /** The streams that fit best, in the given order. */
  List<String> among(List<String> streams, Function<String, Target> targets) {
    List<String> best = new ArrayList<>();
    double bestShare = MIN_SHARE;
    for (String stream : streams) {
      double share = share(stream, targets.apply(stream));
      if (share > bestShare) {
        best.clear();
        bestShare = share;
      }
      if (share == bestShare) {
        best.add(stream);
      }
    }
    return best;
  }

  private double share(String stream, Target target) {
    Loader loader = new Loader(target, stream);
    JsonObject options;
    List<String> leftOut;
    try {
      if (loader.loads().stream().allMatch(load -> load.getString("state").equals("undone"))) {
        return 0;
      }
      options = new Choices(target, stream).read();
      leftOut = loader.columns().complete(LoadOptions.NONE).list(Option.LEAVE_OUT);
    } catch (Target.Failure e) {
      // The caller may not see this stream's loads, or their records are damaged.
      if (e.status == 403 || e.status == 409) {
        return 0;
      }
      throw e;
    }
    LoadOptions reading = LoadOptions.NONE.with(JsonText.merged(options, given.json()));
    Set<String> own =
        kept(
            readings.computeIfAbsent(reading, how -> file.columns(how, SAMPLED)).stream(), leftOut);
    Set<String> stored =
        kept(
            JsonText.objects(target.entries(null), "items").stream()
                .filter(entry -> !entry.containsKey("correction"))
                .limit(SAMPLED)
                .flatMap(
                    entry ->
                        entry.get("json") instanceof JsonObject row
                            ? row.keySet().stream()
                            : Stream.empty()),
            leftOut);
    double shared = own.stream().filter(stored::contains).count();
    return shared == 0 ? 0 : shared / (own.size() + stored.size() - shared);
  }

  private static Set<String> kept(Stream<String> columns, List<String> leftOut) {
    List<String> names =
        leftOut.stream().flatMap(item -> ColumnNames.split(item, List.of()).stream()).toList();
    return columns
        .filter(column -> ColumnNames.alike(column, names).isEmpty())
        .map(ColumnNames::folded)
        .collect(Collectors.toSet());
  }
}

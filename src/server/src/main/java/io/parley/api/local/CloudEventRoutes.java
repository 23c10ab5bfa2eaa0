package io.parley.api.local;

import io.parley.api.cloudevents.CloudEventHeaders;
import io.parley.api.cloudevents.CloudEventReader;
import io.parley.api.cloudevents.ContentMode;
import io.parley.api.log.Appends;
import io.parley.api.text.Json;
import io.parley.node.config.LimitSettings;
import io.parley.node.config.Settings;
import io.parley.node.state.Appended;
import io.parley.node.state.EventLog;
import io.parley.replica.NewEntry;
import io.parley.replica.StreamPattern;
import java.util.List;
import java.util.TreeMap;

/** Appends CloudEvents in the modes that the client uses: structured and batched. */
final class CloudEventRoutes {
  private CloudEventRoutes() {}

  static Reply append(RouteNode node, Call call) {
    String stream = StreamPattern.requireName(call.segment(1));
    String type = call.header("Content-Type");
    boolean batched = ContentMode.of(type) == ContentMode.BATCHED;
    Settings settings = node.data().settings();
    byte[] body =
        call.bodyWithin(
            settings, batched ? LimitSettings.MAX_LINES_BYTES : LimitSettings.MAX_VALUE);
    List<NewEntry> entries =
        new CloudEventReader(
                stream,
                Appends.writer(Routes.CALLER),
                settings.get(LimitSettings.MAX_LINES),
                settings.get(LimitSettings.MAX_VALUE),
                false)
            .read(type, new CloudEventHeaders(new TreeMap<>()), body)
            .entries();
    EventLog log = node.data().log();
    List<Appended> all =
        entries.isEmpty()
            ? List.of()
            : log.append(entries, call.idempotencyKey(), Routes.CALLER.tenant())
                .toCompletableFuture()
                .join();
    long duplicates = all.stream().filter(Appended::duplicate).count();
    return Reply.json(
            batched
                ? Json.object()
                    .add("items", Json.array(all, one -> Appends.one(stream, one)))
                    .add("count", all.size() - duplicates)
                    .addAll(Appends.duplicates(all))
                : Appends.one(stream, all.get(0)))
        .withStatus(duplicates == all.size() ? 200 : 201);
  }
}

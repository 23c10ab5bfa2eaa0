package io.parley.api.local;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.access.Rights;
import io.parley.api.tlog.PolicyText;
import io.parley.api.tlog.ReceiptRequest;
import io.parley.api.tlog.SignedLogs;
import io.parley.api.tlog.TileBodies;
import io.parley.api.tlog.TlogJson;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/** Serves the routes for signed logs (their heads, tiles and receipts). */
final class TlogRoutes {
  private TlogRoutes() {}

  static void addTo(Routes<?> routes) {
    Map<String, BiFunction<SignedLogs, Call, Reply>> own =
        Map.of(
            "GET tlog",
            TlogRoutes::list,
            "GET tlog/keys",
            (logs, call) -> Reply.json(TlogJson.keys(logs.heads())),
            "GET tlog/policy",
            TlogRoutes::policy,
            "GET tlog/evidence",
            (logs, call) -> Reply.json(TlogJson.evidence(logs.heads().state())),
            "GET tlog/*/checkpoint",
            (logs, call) -> Reply.of(SignedLogs.TEXT, logs.checkpoint(call.segment(1))),
            "GET tlog/*/tile/*/.+",
            TlogRoutes::tile);
    own.forEach(
        (route, serve) -> routes.put(route, (node, call) -> serve.apply(node.signedLogs(), call)));
    routes.put("GET log/entries/*/*/receipt", TlogRoutes::receipt);
  }

  private static Reply list(SignedLogs logs, Call call) {
    return Reply.json(TlogJson.logs(logs, call.parameter("limit"), call.parameter("after")));
  }

  private static Reply policy(SignedLogs logs, Call call) {
    return Reply.of(
        SignedLogs.TEXT, PolicyText.of(logs.heads(), call.parameter("quorum")).getBytes(UTF_8));
  }

  private static Reply tile(SignedLogs logs, Call call) {
    String origin = call.segment(1);
    String level = call.segment(3);
    String index = call.request().uri().getPath().replaceFirst(".*?/tile/[^/]*/", "");
    if (level.equals("bodies")) {
      List<String> streams = call.query().getOrDefault("stream", List.of());
      return Reply.of(new TileBodies(logs, origin, index, streams, Rights.ALL).download());
    }
    return Reply.of(
        SignedLogs.BINARY,
        level.equals("entries")
            ? logs.bundle(origin, index, Rights.ALL)
            : logs.tile(origin, level, index));
  }

  private static Reply receipt(RouteNode node, Call call) {
    ReceiptRequest.Query query =
        new ReceiptRequest.Query(
            call.parameter("witnesses"),
            call.parameter("wait"),
            call.parameter("payload"),
            call.parameter("of"));
    ReceiptRequest request =
        new ReceiptRequest(
            node.signedLogs(), Routes.CALLER, call.segment(2), call.segment(3), query);
    node.awaitSignatures(request);
    Reply reply = Reply.of(SignedLogs.TEXT, request.read());
    for (Map.Entry<String, String> header : request.headers().entrySet()) {
      reply = reply.with(header.getKey(), header.getValue());
    }
    return reply;
  }
}

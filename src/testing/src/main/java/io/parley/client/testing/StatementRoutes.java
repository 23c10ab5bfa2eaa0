package io.parley.client.testing;

import io.parley.api.csv.CsvRequest;
import io.parley.api.http.AcceptHeader;
import io.parley.api.local.Call;
import io.parley.api.local.Reply;
import io.parley.api.local.Routes;
import io.parley.app.statement.http.CustomerFile;
import io.parley.app.statement.http.StatementCsv;
import io.parley.app.statement.http.StatementQuery;
import io.parley.app.statement.service.Statements;
import io.parley.replica.EntryFilter;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** Serves the routes for the periods of views and their statements in the in-memory cluster. */
record StatementRoutes(MemoryStatements statements, MemoryHeads heads) {
  private static final String PERIOD = "views/*/periods/*";

  void addTo(Routes<MemoryNode> routes) {
    routes.put(
        "GET views/*/periods", (node, call) -> Reply.json(query(node, call).periods().get()));
    routes.put(
        "GET " + PERIOD,
        (node, call) -> Reply.json(query(node, call).period(call.segment(3)).get()));
    routes.put("GET " + PERIOD + "/unbilled", StatementRoutes::unbilled);
    routes.put(
        "GET " + PERIOD + "/statements",
        (node, call) -> Reply.json(query(node, call).statements(call.segment(3)).get()));
    routes.put("POST " + PERIOD + "/statements", this::close);
    routes.put("GET " + PERIOD + "/statements/*", StatementRoutes::statement);
    routes.put("GET " + PERIOD + "/statements/*/receipt", this::receipt);
  }

  private static Reply unbilled(MemoryNode node, Call call) {
    StatementQuery query = query(node, call);
    String period = call.segment(3);
    return jsonOrCsv(
        call, () -> query.unbilled(period).get(), () -> new StatementCsv(query).unbilled(period));
  }

  private static Reply statement(MemoryNode node, Call call) {
    StatementQuery query = query(node, call);
    String period = call.segment(3);
    String number = call.segment(5);
    return jsonOrCsv(
        call,
        () -> query.statement(period, number).get(),
        () -> new StatementCsv(query).statement(period, number));
  }

  private static Reply jsonOrCsv(
      Call call, Supplier<byte[]> json, Supplier<CsvRequest.Table> table) {
    return AcceptHeader.parse(call.request().headers().allValues("Accept"))
        .flatMap(
            accept -> CsvRequest.of(accept, call.parameter("separator"), call.parameter("raw")))
        .map(csv -> Reply.of(csv.download(call.segment(1), table.get())))
        .orElseGet(() -> Reply.json(json.get()));
  }

  private Reply close(MemoryNode node, Call call) {
    StatementQuery query = query(node, call);
    Function<Statements.Closed, byte[]> json = query.closingResponse();
    CompletableFuture<Statements.Closed> closing =
        query.close(call.segment(3), Routes.CALLER.name());
    statements.finish(node);
    Statements.Closed closed = closing.join();
    Reply reply = Reply.json(json.apply(closed));
    return closed.created()
        ? reply
            .withStatus(201)
            .with("Location", StatementQuery.location(call.base(), closed.statement()).toString())
        : reply;
  }

  /** Does not wait, because only the test can bring another witness into reach. */
  private Reply receipt(MemoryNode node, Call call) {
    CustomerFile file =
        new CustomerFile(
            query(node, call), heads.of(node), Routes.CALLER, call.segment(3), call.segment(5));
    return Reply.json(file.bytes())
        .with("Content-Disposition", "attachment; filename=\"" + file.name() + "\"");
  }

  private static StatementQuery query(MemoryNode node, Call call) {
    return new StatementQuery(
        node.views(), node.statements(), EntryFilter.ALL, call.segment(1), call.query());
  }
}

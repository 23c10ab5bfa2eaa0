package io.parley.client.testing;

import io.parley.api.local.Call;
import io.parley.api.local.Reply;
import io.parley.api.local.Routes;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.app.erasure.http.ErasureRoutes;
import io.parley.app.erasure.http.ErasureWrites;

/** The routes of the in-memory cluster, which include those of billing. */
final class MemoryRoutes {
  private MemoryRoutes() {}

  static Routes<MemoryNode> of(MemoryHeads heads, MemoryStatements statements) {
    Routes<MemoryNode> routes = new Routes<>(MemoryRoutes::unknown);
    routes.put("POST streams/*/corrections", CorrectionRoutes::correct);
    routes.put("GET streams/*/corrections", CorrectionRoutes::list);
    routes.put("POST tokens", TokenRoutes::issue);
    routes.put("DELETE tokens/*", TokenRoutes::revoke);
    ErasureRoutes.addTo(
        routes, node -> new ErasureWrites(node.data(), node.views(), node.statements()));
    ViewRoutes.addTo(routes);
    new StatementRoutes(statements, heads).addTo(routes);
    return routes;
  }

  private static Reply unknown(MemoryNode node, Call call) {
    throw new RequestException(
        ProblemKind.NO_SUCH_PATH,
        "path: the in-memory cluster does not serve %s; use parley-testing and parley-client of the same version"
            .formatted(call.path()));
  }
}

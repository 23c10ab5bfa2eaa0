package io.parley.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.parley.api.admin.GossipResource;
import io.parley.api.admin.UserResource;
import io.parley.api.checkpoint.CheckpointPolicyResource;
import io.parley.api.checkpoint.CheckpointResource;
import io.parley.api.data.CounterType;
import io.parley.api.data.MaximumType;
import io.parley.api.http.JsonFields;
import io.parley.api.problem.Problems;
import io.parley.api.problem.RequestException;
import io.parley.crdt.InvalidInputException;
import java.util.List;
import java.util.function.Consumer;

/** Fuzzes JSON request bodies. The node must accept each or refuse it as a client error. */
class BodiesFuzzTest {
  private static final List<String> FIELDS =
      List.of(
          "id expectedNodes timeout automatic interval retain fanout staleRounds paused splitFrom password roles value by"
              .split(" "));

  private static final List<Consumer<JsonFields>> CALLS =
      List.of(
          CheckpointResource::opening,
          CheckpointPolicyResource::change,
          GossipResource::change,
          CounterType::by,
          MaximumType::value,
          fields -> fields.secret("password"),
          fields -> fields.texts("roles", "roles").ifPresent(UserResource::roles));

  @FuzzTest
  void eachBodyIsReadOrRefused(byte[] body) {
    for (Consumer<JsonFields> call : CALLS) {
      try {
        call.accept(JsonFields.parse(body, FIELDS));
      } catch (RequestException | InvalidInputException e) {
        assertEquals(400, Problems.of(e).status(), e::toString);
      }
    }
  }
}

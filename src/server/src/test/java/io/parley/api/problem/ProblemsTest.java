package io.parley.api.problem;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Logged;
import io.parley.access.PasswordHash;
import io.parley.access.User;
import io.parley.checkpoint.CheckpointPolicy;
import io.parley.crdt.InvalidInputException;
import io.parley.crdt.Origin;
import io.parley.group.GroupRefusedException;
import io.parley.node.config.ProtocolSettings;
import io.parley.node.error.CheckpointVerificationFailedException;
import io.parley.node.error.LimitReachedException;
import io.parley.node.error.MergeConflictException;
import io.parley.node.error.NodeNotRegisteredException;
import io.parley.node.error.PreconditionFailedException;
import io.parley.node.error.ReplicationException;
import io.parley.node.error.SerialisationException;
import io.parley.node.error.StaleStateException;
import io.parley.node.error.StateMissingException;
import io.parley.node.error.UnknownNameException;
import io.parley.replica.BarrierCell;
import io.parley.replica.Replicas;
import io.parley.replica.StoreException;
import io.parley.replica.Usage;
import io.parley.replica.WriteBatch;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ProblemsTest {

  static Stream<Arguments> failures() {
    return Stream.of(
        Arguments.of(
            new CheckpointVerificationFailedException("d"), 422, "checkpoint-verification-failed"),
        Arguments.of(new LimitReachedException("d"), 507, "limit-reached"),
        Arguments.of(new MergeConflictException("d"), 409, "merge-conflict"),
        Arguments.of(new NodeNotRegisteredException("d"), 404, "node-not-registered"),
        Arguments.of(new PreconditionFailedException("d"), 412, "precondition-failed"),
        Arguments.of(new ReplicationException("d"), 503, "replication"),
        Arguments.of(new SerialisationException("d"), 400, "serialisation"),
        Arguments.of(new StaleStateException("d"), 409, "stale-state"),
        Arguments.of(new StateMissingException("d"), 409, "state-missing"),
        Arguments.of(
            new GroupRefusedException(GroupRefusedException.Reason.BEHIND, "d"), 503, "behind"),
        Arguments.of(new UnknownNameException("d"), 404, "unknown-name"),
        Arguments.of(RequestException.tooLarge("d"), 413, "too-large"),
        Arguments.of(new InvalidInputException("d"), 400, "invalid-request"));
  }

  @ParameterizedTest
  @MethodSource("failures")
  void eachKnownFailureHasItsStatusAndType(RuntimeException failure, int status, String type) {
    for (Throwable thrown : new Throwable[] {failure, new CompletionException(failure)}) {
      Problem problem = Problems.of(thrown);
      assertEquals(status, problem.status());
      assertEquals("urn:parley:problem:" + type, problem.type());
      assertEquals("d", problem.detail());
    }
  }

  @Test
  void whatIsNotForClientsStaysInside() {
    Problem store = Problems.of(new StoreException("jdbc:h2:secret", new RuntimeException("x")));
    assertEquals(503, store.status());
    assertFalse(store.detail().contains("secret"));
    Problem unexpected = Problems.of(new IllegalStateException("secret"));
    assertEquals(500, unexpected.status());
    assertFalse(unexpected.detail().contains("secret"));
  }

  @Test
  void anIllegalArgumentFromABugIsALogged500() {
    RuntimeException bug = assertThrows(IllegalArgumentException.class, () -> new Usage(-1, 0));
    try (Logged logged = new Logged()) {
      Problem problem = Problems.of(new CompletionException(bug));
      assertEquals(500, problem.status());
      assertFalse(problem.detail().contains("-1"));
      assertTrue(logged.lines().contains("ERROR A call failed unexpectedly " + bug));
    }
  }

  static Stream<Executable> badInput() {
    WriteBatch batch = Replicas.open("n1").begin(Replicas.NOW);
    return Stream.of(
        () -> Origin.parse("n1"),
        () -> Origin.requireNodeId("a b"),
        () -> batch.increment("events", 1),
        () -> batch.increment("", 1),
        () -> BarrierCell.requireId("a b"),
        () -> BarrierCell.requireExpected(new TreeSet<>()),
        () -> BarrierCell.requireTimeout(0),
        () -> new CheckpointPolicy(Optional.empty(), Duration.ZERO, 1),
        () -> ProtocolSettings.FANOUT.value("x"),
        () -> User.requireName("a:b"),
        () -> PasswordHash.of("", new SecureRandom()));
  }

  @ParameterizedTest
  @MethodSource("badInput")
  void inputThatALowerLayerRefusesIsA400(Executable call) {
    RuntimeException refusal = assertThrows(IllegalArgumentException.class, call);
    assertEquals(
        Problem.of(ProblemKind.INVALID_REQUEST, refusal.getMessage()), Problems.of(refusal));
  }

  @Test
  void theBodyIsARfc9457Problem() {
    byte[] body = Problem.of(ProblemKind.STALE_STATE, "got \"a\u0001\", want b").body("/p/%20");
    assertEquals(
        "{\"type\":\"urn:parley:problem:stale-state\",\"title\":\"The request is out of"
            + " date\",\"status\":409,\"detail\":\"got \\\"a\\u0001\\\", want"
            + " b\",\"instance\":\"/p/%20\"}",
        new String(body, StandardCharsets.UTF_8));
  }

  @Test
  void typesAreDistinct() {
    assertEquals(
        ProblemKind.values().length,
        Arrays.stream(ProblemKind.values()).map(ProblemKind::type).distinct().count());
  }
}

package io.parley;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Nodes and commands read {@code PARLEY_} variables, and inherit them from the test that starts
 * them. {@code .ci/run} sets some, to show that the build hides them.
 */
class ShellVariablesTest {
  @Test
  void noVariableOfParleyReachesATest() {
    assertEquals(
        List.of(),
        System.getenv().keySet().stream().filter(name -> name.matches("(?i)parley[_.].*")).toList(),
        "the execution hide-variables in src/parent/pom.xml has to run before the tests");
  }
}

package io.parley.released;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/** With {@code -Dparley.released=COMMIT}, skips each test whose argument is another release. */
@NullMarked
public final class OneRelease implements InvocationInterceptor {
  private static final String PROPERTY = "parley.released";

  @Override
  public void interceptTestTemplateMethod(
      Invocation<Void> invocation,
      ReflectiveInvocationContext<Method> call,
      ExtensionContext context)
      throws Throwable {
    String wanted = System.getProperty(PROPERTY, "");
    for (Object argument : call.getArguments()) {
      if (!wanted.isEmpty() && argument instanceof Released release) {
        List<String> commits = Stream.of(Released.values()).map(Released::commit).toList();
        assertTrue(commits.contains(wanted), PROPERTY + ": want one of " + commits);
        assumeTrue(release.commit().equals(wanted), PROPERTY + " names another release");
      }
    }
    invocation.proceed();
  }
}

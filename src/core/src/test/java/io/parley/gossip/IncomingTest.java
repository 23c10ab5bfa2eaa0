package io.parley.gossip;

import static net.bytebuddy.matcher.ElementMatchers.named;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.replica.Refusal;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.implementation.FixedValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IncomingTest {
  @Test
  void knownKindsAreNotCountedAsUnknown() {
    List<Server> group = Server.group(2);
    group.get(0).append();
    Server.round(group);
    assertEquals(1, group.get(1).replica.state().entries());
    group.forEach(server -> assertEquals(0, server.refused(Refusal.UNKNOWN_KIND)));
  }

  /** {@link Message} is sealed, so the new kind needs a copy of the core in which it is not. */
  @Test
  void aMessageOfAnUnknownKindIsCountedAndChangesNothing(@TempDir Path folder) throws Exception {
    new ByteBuddy().redefine(Message.class).unsealed().make().saveIn(folder.toFile());
    URL[] path = {
      folder.toUri().toURL(), home(Message.class), home(Server.class), home(ByteBuddy.class)
    };
    try (URLClassLoader core = new URLClassLoader(path, ClassLoader.getPlatformClassLoader())) {
      Callable<?> scenario =
          (Callable<?>) core.loadClass(NewKind.class.getName()).getConstructor().newInstance();
      assertEquals("refused {UNKNOWN_KIND=2}, commits 0, sent 0", scenario.call());
    }
  }

  private static URL home(Class<?> type) {
    return type.getProtectionDomain().getCodeSource().getLocation();
  }

  /** A peer sends two messages of a kind that has no handler. */
  public static final class NewKind implements Callable<String> {
    @Override
    public String call() throws ReflectiveOperationException {
      List<Server> group = Server.group(2);
      Server receiver = group.get(0);
      Message message =
          new ByteBuddy()
              .subclass(Message.class)
              .method(named("sender"))
              .intercept(FixedValue.reference(group.get(1).replica.state().current()))
              .make()
              .load(Message.class.getClassLoader())
              .getLoaded()
              .getConstructor()
              .newInstance();
      receiver.receive(message, message);
      return "refused %s, commits %d, sent %d"
          .formatted(
              receiver.gossip.statistics().refused(),
              receiver.store.commits(),
              receiver.take().size());
    }
  }
}

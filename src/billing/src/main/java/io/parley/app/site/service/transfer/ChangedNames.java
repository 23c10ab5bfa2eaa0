package io.parley.app.site.service.transfer;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** The names that an in-memory index must read again. Adding one never blocks. */
@NullMarked
final class ChangedNames {
  private final Set<String> names = ConcurrentHashMap.newKeySet();

  void add(String name) {
    names.add(name);
  }

  /** Passes on each name. One whose read fails stays for the next call. */
  void drain(Consumer<String> read) {
    for (String name : List.copyOf(names)) {
      // The name is removed before the read, so that a commit during the read marks it again.
      names.remove(name);
      try {
        read.accept(name);
      } catch (RuntimeException e) {
        names.add(name);
        throw e;
      }
    }
  }
}

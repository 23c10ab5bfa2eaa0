package io.parley.client.testing;

import io.parley.app.Applications;
import io.parley.node.Components;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.platform.commons.support.ReflectionSupport;

/** Reads the warnings that the status of a server would show, which this cluster does not serve. */
public final class ClusterWarnings {
  private ClusterWarnings() {}

  public static List<Object> of(InMemoryCluster cluster) throws Exception {
    List<Object> warnings = new ArrayList<>();
    for (Object node : ((Map<?, ?>) field(field(cluster, "nodes"), "byHost")).values()) {
      ((MemoryNode) node).advanceViews();
      Components all = ((Applications) field(node, "applications")).components();
      warnings.addAll(
          (List<?>)
              ReflectionSupport.invokeMethod(Components.class.getDeclaredMethod("warnings"), all));
    }
    return warnings;
  }

  private static Object field(Object of, String name) throws Exception {
    return ReflectionSupport.tryToReadFieldValue(of.getClass().getDeclaredField(name), of).get();
  }
}

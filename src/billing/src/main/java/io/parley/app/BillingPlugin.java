package io.parley.app;

import io.parley.app.sink.service.Sinks;
import io.parley.app.site.service.hub.Sites;
import io.parley.app.site.service.link.Link;
import io.parley.app.site.service.transfer.LinkSettings;
import io.parley.app.statement.service.Statements;
import io.parley.node.Plugin;
import io.parley.node.config.Settings;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import java.util.List;
import java.util.Map;

/** What billing adds to the restore of a backup, whether or not the restored node bills. */
interface BillingPlugin extends Plugin {
  @Override
  default void isolateCopy(WriteBatch batch, Store store) {
    Sinks.isolate(batch, store);
    Link.isolate(batch);
  }

  @Override
  default int revokeAgain(WriteBatch batch, Map<String, byte[]> later) {
    return Sites.revokeAgain(batch, later);
  }

  @Override
  default boolean isLinked(Settings settings) {
    return settings.get(LinkSettings.URL).isPresent();
  }

  @Override
  default List<String> stepsAfterRestore(Store store) {
    return Statements.stepsAfterRestore(store);
  }
}

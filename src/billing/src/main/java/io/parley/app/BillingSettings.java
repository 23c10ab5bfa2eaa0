package io.parley.app;

import io.parley.app.sink.service.SinkSettings;
import io.parley.app.site.service.transfer.LinkSettings;
import io.parley.node.config.PluginSettings;
import io.parley.node.config.Setting;
import java.util.List;
import java.util.stream.Stream;

/** The settings of sinks and of a site's link. */
public final class BillingSettings implements PluginSettings {
  @Override
  public List<Setting<?>> all() {
    return Stream.concat(SinkSettings.ALL.stream(), LinkSettings.ALL.stream()).toList();
  }
}

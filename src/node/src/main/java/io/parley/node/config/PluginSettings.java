package io.parley.node.config;

import java.util.List;

/**
 * Declares the settings of a plugin. {@link java.util.ServiceLoader} finds the implementations,
 * because the launcher checks settings without a container. It has no libraries either, so an
 * implementation must load none.
 */
public interface PluginSettings {
  List<Setting<?>> all();
}
